package access

import "gongdi/model"

// PracticeAreas starts the area code of every practice estate, the place where WeChat's reviewers try the
// mini-program. An account's area is all digits, so no list or figure of the office reaches one.
const PracticeAreas = "p"

// InPractice completes the condition that the area code before it is a practice estate's.
// Only a query that is not narrowed to an area needs it.
const InPractice = " BETWEEN '" + PracticeAreas + "' AND '" + PracticeAreas + "~'"

// PracticeEstates is a subquery for the ids of all practice estates, past and present.
const PracticeEstates = "(SELECT id FROM estates WHERE area_code" + InPractice + ")"

// IsPractice reports whether an area code is a practice estate's.
func IsPractice(area string) bool { return model.Within(area, PracticeAreas) }

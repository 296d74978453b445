package access

import "gongdi/model"

// PracticeAreas is the area code prefix of every practice estate (体验小区), where WeChat's reviewers try the mini-program.
// A staff account's area code is all digits, so the office's lists and statistics never include a practice estate.
const PracticeAreas = "p"

// InPractice is an SQL fragment that, appended to an area code column, matches practice estates (体验小区). Only a query
// that is not already limited to an area needs it.
const InPractice = " BETWEEN '" + PracticeAreas + "' AND '" + PracticeAreas + "~'"

// PracticeEstates is a subquery for the ids of all practice estates, past and present.
const PracticeEstates = "(SELECT id FROM estates WHERE area_code" + InPractice + ")"

// IsPractice reports whether an area code is a practice estate's.
func IsPractice(area string) bool { return model.IsWithinArea(area, PracticeAreas) }

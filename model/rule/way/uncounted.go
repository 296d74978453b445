package way

import (
	"fmt"
	"strings"
)

// Uncounted counts the paper forms and phone answers of a willingness poll (意愿征询) that do not count yet. Its JSON is a
// stored format.
type Uncounted struct {
	Typed     int64 `json:"typed" doc:"the number of entered paper forms that still lack their entry in the receipt log, their second check, or a decision between differing sheets"`
	Declared  int64 `json:"declared" doc:"the number of paper forms that are in the receipt log but have not been entered"`
	NoneTyped bool  `json:"none_typed" doc:"true if no paper form is entered or in the receipt log, and nobody has ticked the checklist line enter_papers (没有纸质的)"`
	Printed   bool  `json:"printed" doc:"true if paper forms were printed and none_typed is true"`
	Answers   int64 `json:"answers" doc:"the number of phone answers that await a check, from homes that have no other answer"`
}

// Describe returns a Chinese description of the uncounted forms and answers, or "" if there are none.
func (u Uncounted) Describe() string {
	var parts []string
	if u.Typed > 0 {
		parts = append(parts, fmt.Sprintf("有 %d 张征询表已录入，还没有计入", u.Typed))
	}
	if u.Declared > 0 {
		parts = append(parts, fmt.Sprintf("有 %d 张收到的征询表没有录入", u.Declared))
	}
	if u.Printed {
		parts = append(parts, "征询表已打印，一张也没有录入")
	}
	if u.Answers > 0 {
		parts = append(parts, fmt.Sprintf("有 %d 份手机作答未核对", u.Answers))
	}
	return strings.Join(parts, "；")
}

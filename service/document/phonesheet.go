package document

import (
	"io"

	"gongdi/model"
)

// PhoneSheet holds the data of the form on which staff collect owners' mobile numbers door to door (上门登记电话).
type PhoneSheet struct {
	Estate     string
	Stairwells []PhoneStairwell
	From       model.Provenance
}

// PhoneStairwell is one stairwell of a PhoneSheet.
type PhoneStairwell struct {
	Label string
	Lines []PhoneLine
}

// PhoneLine is one owner's row on the form for collecting mobile numbers. If a home must be handled at the office, the
// field Instead holds a note that says so, which is printed in the space for the number.
type PhoneLine struct{ Door, Name, ListedEnd, Instead string }

// WritePhoneSheet writes the form for collecting owners' mobile numbers as an A4 PDF. Each stairwell starts a new page.
func WritePhoneSheet(w io.Writer, p PhoneSheet) error {
	const title = "上门登记电话"
	return writeSheet(w, p.Estate+title, func(s *sheet) {
		for _, stairwell := range p.Stairwells {
			s.beginPage()
			s.beginSubdocument(p.Estate + stairwell.Label + title)
			s.drawTitle(p.Estate+stairwell.Label, title)
			s.drawPlain("请房主本人报手机号，看一下身份证。要房主自己微信绑定的那个号码。")
			s.drawNote("仅供工作人员使用，不要给其他住户看。用后交回，不得拍照外传。")
			s.drawProvenance(p.From)
			s.drawTable(stairwell.toTable())
		}
	})
}

func (p PhoneStairwell) toTable() table {
	const roomToWrite = "\n" // makes the row two lines high
	t := table{columns: []column{
		{"门牌", 13, flushLeft}, {"名册上的姓名", 13, flushLeft}, {"已有号码尾号", 10, centred}, {"手机号", 26, centred},
	}}
	for _, l := range p.Lines {
		number := roomToWrite
		if l.Instead != "" {
			number = l.Instead
		}
		t.rows = append(t.rows, []string{l.Door, l.Name, l.ListedEnd, number})
	}
	return t
}

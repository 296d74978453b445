package document

import (
	"io"

	"gongdi/model"
)

// PhoneSheet is the sheet on which staff write owners' mobile numbers at their doors (上门登记电话).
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

// PhoneLine is one owner, or a home that is dealt with at the office. Instead then stands in the room for the number.
type PhoneLine struct{ Door, Name, ListedEnd, Instead string }

// WritePhoneSheet writes the sheet: A4, each stairwell on pages of its own.
func WritePhoneSheet(w io.Writer, p PhoneSheet) error {
	const title = "上门登记电话"
	s, err := newSheet(p.Estate + title)
	if err != nil {
		return err
	}
	for _, stairwell := range p.Stairwells {
		s.beginPage()
		s.beginSection(p.Estate + stairwell.Label + title)
		s.drawTitle(p.Estate+stairwell.Label, title)
		s.drawPlain("请房主本人报手机号，看一下身份证。要房主自己微信绑定的那个号码。")
		s.drawNote("仅供工作人员使用，不要给其他住户看。用后交回，不得拍照外传。")
		s.drawProvenance(p.From)
		s.drawTable(stairwell.toTable())
	}
	return s.writeFile(w)
}

func (p PhoneStairwell) toTable() table {
	const roomToWrite = "\n" // two lines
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

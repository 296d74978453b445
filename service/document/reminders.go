package document

import (
	"io"

	"gongdi/model"
)

// Reminder is one row of the list of households that still need a reminder. Names are masked, and no answers are
// included. Estate is empty for a vote, which covers only one estate.
type Reminder struct{ Estate, Building, Unit, Homes, Who string }

// WriteReminders writes the households to remind as .xlsx, in door-to-door order, with a column for ticking them off.
// The list is for building wardens (楼栋长).
func WriteReminders(w io.Writer, rows []Reminder, from model.Provenance) error {
	b := newBook(from)
	fields := []Head{{"楼栋", 12}, {"单元", 12}, {"房屋", 40}, {"产权人", 24}, {"已提醒", 10}, {"备注", 30}}
	if len(rows) > 0 && rows[0].Estate != "" {
		fields = append(fields, Head{"小区", 24}) // last, so that the other columns keep their places
	}
	t := b.newSheet("待提醒名单", fields...)
	for _, r := range rows {
		t.addRow([]any{r.Building, r.Unit, r.Homes, r.Who, "", "", r.Estate}[:len(fields)]...)
	}
	t.finishSheet()
	return b.writeFile(w)
}

package notices

import (
	"context"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/calendar"
)

// DeadlineDiffers is the code of the warning that a text names another deadline than the form.
const DeadlineDiffers = "deadline_differs"

const (
	oneDay = 24 * time.Hour

	longestPublicity = 366 // days
)

// CheckPeriod returns a warning if the text of a publicity notice (公示) gives the period another end than its fields
// do. A notice that is not published yet is checked as if it were published now.
func (s *Service) CheckPeriod(ctx context.Context, n *model.Notice) ([]Warning, error) {
	if n.PublicityDays == 0 {
		return nil, nil
	}
	begins := n.BeginsOn
	if begins == "" {
		begins = quantity.DateOf(s.Now())
	}
	stated := publicityTopic.findDeadlines(n.Title+"\n"+n.Body, begins)
	if len(stated) == 0 {
		return nil, nil
	}
	c, err := calendar.Load(s.DB.Read(ctx), begins)
	if err != nil {
		return nil, err
	}
	end := c.PublicityEnd(begins, n.PublicityDays).Date
	for _, d := range stated {
		if d.isInWorkingDays {
			d.day = c.WorkingDays(begins, d.days).Date
		}
		days := d.days
		if d.day != "" {
			days = int(d.day.Start().Sub(begins.Start()) / oneDay)
		}
		w := Warning{Code: DeadlineDiffers, Quote: d.quote, Message: fmt.Sprintf(
			"文中的期限写着“%s”，所填的却是公示 %d 天，到%s为止。两个期限都会印在公告上", d.quote, n.PublicityDays, end.Words())}
		if days < 1 || days > longestPublicity {
			return []Warning{w}, nil
		}
		if c.PublicityEnd(begins, days).Date != end {
			w.Days = days
			return []Warning{w}, nil
		}
	}
	return nil, nil
}

// TextClose is the close of a vote as the vote's own text states it.
type TextClose struct {
	Quote    string    `json:"quote" doc:"the words of the text that state the deadline"`
	ClosesAt time.Time `json:"closes_at" doc:"the closes_at that would agree with the text"`
}

// FindOtherClose returns the first deadline for voting in a text that contradicts closes, or nil. A deadline without a
// time of day takes that of closes.
func FindOtherClose(text string, opens, closes time.Time) *TextClose {
	first := quantity.DateOf(opens)
	last := quantity.DateOf(closes.Add(-time.Second)) // A vote that closes at midnight ends with the day before.
	for _, d := range votingTopic.findDeadlines(text, first) {
		if d.day == "" {
			countsFirstDay := first.AddDays(d.days-1) == last
			if countsFirstDay || d.isInWorkingDays {
				continue
			}
			d.day = first.AddDays(d.days)
		}
		clock := closes.Sub(last.Start())
		if d.clock != nil {
			clock = *d.clock
		}
		// 23:59 and 24:00 are the same deadline.
		if at := d.day.Start().Add(clock); at.Sub(closes).Abs() > time.Minute {
			return &TextClose{Quote: d.quote, ClosesAt: at}
		}
	}
	return nil
}

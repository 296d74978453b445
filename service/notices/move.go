package notices

import (
	"cmp"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
)

// proposeTimes validates and sets the start and end times of a notice's revision. A nil time leaves the notice's
// current value.
func (s *Service) proposeTimes(tx *gorm.DB, n *model.Notice, r *model.NoticeRevision, from, until *time.Time) error {
	r.HappensFrom = cmp.Or(toMillisecond(from), n.HappensFrom)
	r.HappensUntil = cmp.Or(toMillisecond(until), n.HappensUntil)
	if err := checkTimes(r.HappensFrom, r.HappensUntil); err != nil || !isMoved(n, r) {
		return err
	}
	r.Body = replaceTimeLines(r.Body, n, r)
	_, err := s.findMovedMeeting(tx, n, r)
	return err
}

func checkTimes(from, until *time.Time) error {
	if until != nil && (from == nil || until.Before(*from)) {
		return fault.InvalidField("body.until", "结束不能早于开始")
	}
	return nil
}

// isMoved reports whether a revision changes a notice's start or end time. A revision without a start time changes
// neither.
func isMoved(n *model.Notice, r *model.NoticeRevision) bool {
	isSame := func(a, b *time.Time) bool { return a == b || a != nil && b != nil && a.Equal(*b) }
	return r.HappensFrom != nil && (!isSame(n.HappensFrom, r.HappensFrom) || !isSame(n.HappensUntil, r.HappensUntil))
}

// replaceTimeLines writes a revision's new times into those labelled lines of the body that state exactly the old
// times. Lines in the writer's own wording are unchanged, and so are lines with a label such as 原定时间 (the time
// originally planned).
func replaceTimeLines(body string, n *model.Notice, r *model.NoticeRevision) string {
	if n.HappensUntil == nil {
		return body
	}
	lines := strings.Split(body, "\n")
	for i, line := range lines {
		_, said := document.SplitLabel(line)
		for _, format := range []func(from, until time.Time) string{formatTimes, formatCallTimes} {
			if said == format(*n.HappensFrom, *n.HappensUntil) {
				lines[i] = strings.Replace(line, said, format(*r.HappensFrom, *r.HappensUntil), 1)
			}
		}
	}
	return strings.Join(lines, "\n")
}

func formatTimes(from, until time.Time) string {
	return quantity.InstantWords(from) + "至" + quantity.InstantWords(until)
}

func formatCallTimes(from, until time.Time) string {
	return quantity.InstantWords(from) + " 至 " + until.In(quantity.Shanghai).Format("1月2日 15:04")
}

// moveNotice copies a revision's start and end times to the notice, and to the meeting that the notice announces.
func (s *Service) moveNotice(tx *gorm.DB, n *model.Notice, r *model.NoticeRevision) error {
	n.HappensFrom, n.HappensUntil = r.HappensFrom, r.HappensUntil
	m, err := s.findMovedMeeting(tx, n, r)
	if err != nil || m == nil {
		return err
	}
	const move = "UPDATE meetings SET starts_at = ?, ends_at = ? WHERE id = ?"
	return store.Exec(tx, "move meeting "+m.ID, move, m.StartsAt, m.EndsAt, m.ID)
}

// findMovedMeeting returns the meeting that notice n announces, with its start and end changed to the times in the
// notice's correction r. It returns nil if n announces no meeting, and an error if the new times are invalid for the
// meeting.
func (s *Service) findMovedMeeting(tx *gorm.DB, n *model.Notice, r *model.NoticeRevision) (*model.Meeting, error) {
	before, err := s.lockCalledMeeting(tx, n)
	if err != nil || before == nil {
		return nil, err
	}
	m := *before
	m.StartsAt = *r.HappensFrom
	m.EndsAt = *cmp.Or(r.HappensUntil, &m.EndsAt)
	invalid := func(name, message string) error { return fault.InvalidField("body."+name, message) }
	return &m, s.checkCorrectedTime(tx, before, &m, invalid)
}

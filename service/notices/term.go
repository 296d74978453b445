package notices

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/term"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
	"gongdi/service/support/endings"
)

// Term is the minimum length of the publicity period (公示期) for one subject, with its legal source.
type Term struct {
	Subject  string `json:"subject" enum:"@publicity_subject"`
	Words    string `json:"words"`
	Days     int    `json:"least_days"`
	Citation string `json:"citation"`
	Lawful   int    `json:"lawful_days" doc:"the smallest value to which least_days can be set"`
	ETag     string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

// DefaultTerms are the default minimum publicity periods (公示期) by subject. A street can override them.
var DefaultTerms = []Term{
	{Subject: "vote", Words: "业主表决事项", Days: 15, Lawful: 15,
		Citation: "《物业管理条例》第十四条：应当于会议召开15日以前通知全体业主"},
	{Subject: "lift_scheme", Words: "加装电梯方案", Days: 10, Lawful: 1,
		Citation: "各地通行不少于10日（上海、杭州、广州），由街道设定"},
	{Subject: "renovation_scheme", Words: "改造方案", Days: 7, Lawful: 1, Citation: "推荐值，由街道设定"},
	{Subject: "result", Words: "表决、征询结果", Days: 7, Lawful: 1, Citation: "推荐值，由街道设定"},
	{Subject: "other", Words: "其他", Days: 1, Lawful: 1, Citation: "由街道设定"},
}

const ownTerms county.Setting[int] = "publicity_term"

// Terms returns the minimum publicity periods (公示期) that apply in an area.
func (s *Service) Terms(ctx context.Context, area string) ([]Term, error) {
	return readTerms(s.DB.Read(ctx), area)
}

func readTerms(db *gorm.DB, area string) ([]Term, error) {
	var set []struct {
		Subject   string
		LeastDays int
	}
	if err := db.Raw("SELECT subject, least_days FROM publicity_terms").Scan(&set).Error; err != nil {
		return nil, fmt.Errorf("read the default terms of publicity: %w", err)
	}
	out := slices.Clone(DefaultTerms)
	for _, row := range set {
		if i := indexOfTerm(row.Subject); i >= 0 {
			out[i].Days = row.LeastDays
		}
	}
	own, err := ownTerms.Read(db, area)
	for i := range out {
		out[i].Days = cmp.Or(own[out[i].Subject], out[i].Days)
	}
	return out, err
}

// WarnOfShortPublicity adds warnings to what staff see when they record a publicity period held outside Gongdi (线下登记).
// It warns if the period was shorter than the street's current minimum, and reminds them that objections filed in
// Gongdi must still be handled.
func WarnOfShortPublicity(r *endings.Run, record *outside.Record) error {
	if record.Kind != way.PublicityRecord || record.IsWithdrawn() {
		return nil
	}
	terms, err := readTerms(r.Tx, r.AreaCode)
	if err != nil {
		return err
	}
	subject := SchemeSubject
	if record.ScopeType == model.ScopeUnit {
		subject = "lift_scheme"
	}
	if days := terms[indexOfTerm(subject)].Days; record.EndedOn < record.BeganOn.AddDays(days) {
		r.Describe("公示期不足街道现在要求的 %d 日（开始当日不计），请核对日期", days)
	}
	r.Describe("在本系统里收到的书面异议，仍须逐件处理")
	return nil
}

// SetTerm sets the minimum publicity period of a subject, in days. It applies to notices written from now on.
func (s *Service) SetTerm(ctx context.Context, caller model.Caller, subject string, days int) error {
	i := indexOfTerm(subject)
	if i < 0 {
		return fault.ErrNotFound
	}
	if days < DefaultTerms[i].Lawful {
		return ErrPeriodShort.At("body.least_days", fmt.Sprintf("法规要求至少 %d 日", DefaultTerms[i].Lawful))
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		err := ownTerms.Write(tx, caller, subject, days, func() error {
			return errors.Join(tx.Exec("DELETE FROM publicity_terms WHERE subject = ?", subject).Error,
				tx.Exec("INSERT INTO publicity_terms (subject, least_days) VALUES (?, ?)", subject, days).Error)
		})
		if err != nil {
			return fmt.Errorf("set the term of %s: %w", subject, err)
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.SetRouting, Verb: "set",
			ObjectType: "publicity_term", ObjectID: subject, AreaCode: caller.AreaCode})
	})
}

func indexOfTerm(subject string) int {
	return slices.IndexFunc(DefaultTerms, func(t Term) bool { return t.Subject == subject })
}

const (
	runningPeriods = `SELECT * FROM notices WHERE stage = 'published' AND publicity_days > 0 AND (ends_provisional = ?
OR ends_on >= ?)`
	openDeadlines = `SELECT * FROM objections WHERE status NOT IN ('settled', 'withdrawn', 'unsettled')
AND (due_provisional = ? OR due_on >= ?)`
	moveEnd         = "UPDATE notices SET ends_on = ?, ends_provisional = ? WHERE id = ?"
	moveVersionsEnd = "UPDATE notice_versions SET ends_on = ? WHERE notice_id = ? AND version = ?"
	moveDeadline    = "UPDATE objections SET due_on = ?, due_provisional = ? WHERE id = ?"
)

// Recompute recalculates the publicity periods of published notices and the deadlines of open objections, if they are
// provisional or still running. It is called when a holiday announcement changes the calendar.
func (s *Service) Recompute(_ context.Context, tx *gorm.DB, c term.Calendar) error {
	today := quantity.DateOf(s.Now())
	var periods []model.Notice
	var deadlines []model.Objection
	err := errors.Join(tx.Raw(runningPeriods, true, today).Scan(&periods).Error,
		tx.Raw(openDeadlines, true, today).Scan(&deadlines).Error)
	if err != nil {
		return fmt.Errorf("find what the calendar moves: %w", err)
	}
	for _, n := range periods {
		end := c.PublicityEnd(n.BeginsOn, n.PublicityDays)
		if end.Date == n.EndsOn && end.Provisional == n.EndsProvisional {
			continue
		}
		err := errors.Join(tx.Exec(moveEnd, end.Date, end.Provisional, n.ID).Error,
			tx.Exec(moveVersionsEnd, end.Date, n.ID, n.Version).Error)
		if err != nil {
			return fmt.Errorf("recompute the end of notice %s: %w", n.ID, err)
		}
	}
	for _, o := range deadlines {
		end := c.WorkingDays(quantity.DateOf(o.At), o.DueDays)
		if end.Date == o.DueOn && end.Provisional == o.DueProvisional {
			continue
		}
		if err := tx.Exec(moveDeadline, end.Date, end.Provisional, o.ID).Error; err != nil {
			return fmt.Errorf("recompute the deadline of objection %s: %w", o.ID, err)
		}
	}
	return nil
}

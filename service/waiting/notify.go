package waiting

import (
	"cmp"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// notifyAuthor tells a resident whether the poll or survey answer that they gave while unverified has been counted. An
// author who has been verified since is told which answer counts instead. Anybody else never learns the reason.
func (s *Service) notifyAuthor(tx *gorm.DB, a *answer, counts bool) error {
	n := messages.Notification{Kind: "answer_decided", AboutType: "waiting_answer", AboutID: a.ID, PushText: "您的回答已计入"}
	advice := ""
	if !counts {
		standing, err := s.readStanding(tx, a)
		if err != nil {
			return err
		}
		n.PushText = "这一份没有单独计入"
		advice = "每户只算一份，您家可能已经交过。没交过，或者不是您的意思，请打电话" + cmp.Or(a.Telephone, "给社区") + "。"
		if standing != nil {
			advice = standing.describe()
		}
	}
	n.Text = fmt.Sprintf("%s\n%s%s，%s。%s", n.PushText, a.Estate, a.Label, roster.MaskNumbersIn(a.Title), advice)
	return messages.Send(tx, []string{a.ResidentID}, n, s.Now())
}

// standingAnswer is the answer that counts for a home in the place of a waiting answer, without its content.
type standingAnswer struct {
	Relation   model.Relation
	ResidentID string // empty for a paper or an accepted answer
	IsPaper    bool
	IsProxy    bool
	SignedOn   quantity.Date // empty in a survey, and for a verified phone
	RecordedAt time.Time

	AuthorRelation model.Relation // that of the waiting answer's author
	isAuthors      bool           // the author gave it herself, after she was verified
	isOpen         bool
}

const (
	authorsBinding = registry.ActiveBindingsNow + " x WHERE x.resident_id = @author AND x.property_id = @home"
	standingBallot = `SELECT b.relation, b.resident_id, b.proof = 'paper' AS is_paper, b.channel = 'proxy' AS is_proxy,
b.signed_on, b.cast_at AS recorded_at, x.relation AS author_relation FROM roll_voters v CROSS JOIN ballots b
CROSS JOIN ` + authorsBinding + ` AND v.motion_id = @motion AND v.id = @voter AND b.motion_id = v.motion_id
AND b.voter_id = v.id AND b.version IN (v.current_version, v.unconfirmed) AND b.choice <> 'invalid'
ORDER BY b.relation IN ('tenant', 'family'), b.version LIMIT 1`
	standingResponse = `SELECT r.relation, r.resident_id, r.channel = 'door' AS is_paper, r.answered_at AS recorded_at,
x.relation AS author_relation FROM survey_responses r CROSS JOIN ` + authorsBinding + `
AND r.survey_id = @survey AND r.party_id = @home LIMIT 1`
)

// readStanding returns the valid answer that counts or is pending for the home of a, an owner's first. It returns nil
// if there is none, or if the author of a is not verified for that home.
func (s *Service) readStanding(db *gorm.DB, a *answer) (*standingAnswer, error) {
	query := standingBallot
	if a.SurveyID != "" {
		query = standingResponse
	}
	values := map[string]any{"author": a.ResidentID, "home": a.PropertyID, "motion": a.MotionID, "voter": a.VoterID,
		"survey": a.SurveyID, "now": s.Now()}
	standing, err := store.First[standingAnswer](db, "what counts instead of waiting answer "+a.ID, query, values)
	if err != nil || standing == nil {
		return nil, err
	}
	q, err := findQuestion(db, a.subject(), a.PropertyID, "")
	if err != nil {
		return nil, err
	}
	standing.isAuthors = standing.ResidentID == a.ResidentID
	standing.isOpen = q.describe(s.Now()).CanAnswer
	return standing, nil
}

// describe returns the sentences that tell a verified author which answer counts, and whether she can answer again.
func (t *standingAnswer) describe() string {
	text := "每户只算一份，您家算的是" + t.name() + "。"
	isOutranked := t.AuthorRelation.IsNonOwner() && !t.Relation.IsNonOwner()
	switch {
	case isOutranked:
		return text + "房主答了的，按房主的算。"
	case t.isOpen:
		return text + "要改的话，截止以前可以在手机上再答一次。"
	}
	return text + "不对的话，请告诉社区。"
}

func (t *standingAnswer) name() string {
	who := "房主"
	switch {
	case t.isAuthors:
		who = "您"
	case t.IsProxy:
		who = "房主委托的人"
	case t.Relation == model.RelationTenant:
		who = "租户"
	case t.Relation == model.RelationFamily:
		who = "家里人"
	case t.Relation == "":
		who = ""
	}
	day := cmp.Or(t.SignedOn, quantity.DateOf(t.RecordedAt)).Start().Format("1月2日")
	if t.IsPaper {
		return day + who + "在纸上填的那一份"
	}
	return day + who + "在手机上答的那一份"
}

package voting

import (
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
	"gongdi/service/document"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

// holdForDenials keeps a vote's result from being finalised (暂缓封存), and sends notifications. It is used while staff
// have yet to rule on owners' statements that a ballot is not theirs (否认). Unlike other suspensions, this one is not
// recorded as a motion event, so that it does not become part of the signed result.
func (s *Service) holdForDenials(tx *gorm.DB, m *model.Motion) error {
	m.UpdatedAt = s.Now()
	m.SetHold(&model.Hold{Reason: model.HoldDenialOpen, From: m.CountUntil, Until: m.CountUntil})
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	n := messages.Notification{Kind: "office_denial", AboutType: "motion", AboutID: m.ID, PushText: "有票尚未核实，表决暂缓封存"}
	n.Text = n.PushText + "：" + m.Title + "\n核实完，又没有别的待办事项，系统随即封存。"
	if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, m.AreaCode, n, s.Now()); err != nil {
		return err
	}
	return s.notifyOfHold(tx, m, model.HoldDenialOpen)
}

// EndDenialHold lets a vote be sealed again after sealing was suspended (暂缓封存) because owners denied having cast
// ballots (否认). It does nothing while a denial is still undecided, or if motionID is empty.
func (s *Service) EndDenialHold(r *endings.Run, motionID string) error {
	if motionID == "" {
		return nil
	}
	m, err := s.LockMotion(r.Tx, motionID)
	if err != nil || m.HoldReason != model.HoldDenialOpen {
		return err
	}
	matters, err := s.ListOpenMatters(r.Tx, m)
	if err != nil || matters.Count(way.DenialOpen) > 0 {
		return err
	}
	if matters.AreOpen() {
		r.Describe("这是最后一项否认，表决“%s”还不能封存：%s", m.Title, matters.Describe())
	} else {
		r.Describe("这是最后一项否认，表决“%s”随即封存", m.Title)
	}
	return motion.KeepAuthentic(r.Tx, s.Vault, m, func() error {
		if err := s.endHold(r.Tx, m); err != nil {
			return err
		}
		return motion.Save(r.Tx, m)
	})
}

const (
	papersWithoutScan = `SELECT COUNT(*) AS counted, COALESCE(SUM(NOT EXISTS (SELECT 1 FROM files f
  WHERE f.about_type = 'ballot' AND f.about_id = b.id) AND NOT EXISTS (SELECT 1 FROM files f
  WHERE f.about_type = 'sheet' AND f.about_id = b.sheet_id)), 0) AS unscanned
FROM roll_voters v JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id = ? AND b.staff_id <> '' AND b.word IN ('', 'settle') AND b.choice <> 'invalid'
AND b.proof <> 'accepted'`
	doubtsOfVote = "SELECT cause, status, acts, raised_at, decided_at, by_involved FROM doubts WHERE motion_id = ?"
)

// readPaperDoubts returns the statistics that are printed with a vote's result to show how reliable it is. Examples are
// how many paper ballots staff entered, and how many ballots owners said were not theirs (否认). They are not part of the
// signed result.
func readPaperDoubts(db *gorm.DB, m *model.Motion) (document.PaperDoubts, error) {
	p := document.PaperDoubts{Challenges: m.DescribeChallenges()}
	if m.Ticks.Has(way.TellOwners) {
		p.SpotCheckedOn = quantity.DateOf(m.Ticks[way.TellOwners].At)
	}
	entries, err := CountStaffEntries(db, m.ID, *m.SealedAt)
	if err != nil {
		return p, err
	}
	p.StaffEntries = entries
	phoned, err := answercount.CountInPoll(db, m, *m.SealedAt)
	if err != nil {
		return p, err
	}
	p.PhoneAnswers = phoned.Describe()
	p.Accepted = phoned.Counted
	if p.LateNumbers, _, err = findLateNumbers(db, m); err != nil {
		return p, err
	}
	if m.LeftUncounted != nil {
		p.LeftOut = "出结果时，" + strings.ReplaceAll(m.LeftUncounted.Describe(), " ", "")
	}
	var doubts []model.Doubt
	if err := db.Raw(doubtsOfVote, m.ID).Scan(&doubts).Error; err != nil {
		return p, fmt.Errorf("read the doubts of motion %s: %w", m.ID, err)
	}
	for _, d := range doubts {
		if d.Cause == model.DoubtDenied && d.Latest().Kind != model.ActBallot {
			continue
		}
		isDenied := d.Cause == model.DoubtDenied && !d.RaisedAt.After(*m.SealedAt)
		if isDenied {
			p.Denied++
		}
		switch {
		case d.ByInvolved:
			p.ByInvolved++
		case d.Status != model.DoubtStruck:
		case d.DecidedAt.After(*m.SealedAt):
			p.StruckLater++
			p.LastStruckOn = max(p.LastStruckOn, quantity.DateOf(*d.DecidedAt))
		case isDenied:
			p.Struck++
		}
	}
	return p, nil
}

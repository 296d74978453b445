package voting

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/evidence"
	"gongdi/service/support/messages"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// ErrNothingToVoid is returned by VoidBallots when every ballot passes the integrity check.
var ErrNothingToVoid = fault.New(fault.Conflict, "nothing_to_void", "没有未通过校验的表决票")

// Mismatch lists the records that fail the integrity check in a vote whose result is not yet final (封存).
type Mismatch struct {
	// Motion is true if the stored motion, its history or its voter roll fails the check.
	Motion bool
	Voters []BrokenVoter
}

// BrokenVoter is a voter whose stored ballot fails the integrity check. It does not reveal the voter's choice.
type BrokenVoter struct {
	VoterID string   `json:"voter_id"`
	Homes   []string `json:"homes" doc:"the labels of the voter's homes; empty for a voter who is not on the roll"`
}

func (x Mismatch) refusal() error {
	if !x.Motion && len(x.Voters) == 0 {
		return nil
	}
	return motion.ErrEvidenceBroken.WithExtra("voters", append([]BrokenVoter{}, x.Voters...))
}

// findMismatch runs the integrity check of a published motion. It verifies:
//   - the motion's MAC;
//   - the voter roll, against the digest that this MAC covers;
//   - the digest and MAC of each ballot version;
//   - that each voter's row is consistent with the voter's ballot versions.
func (s *Service) findMismatch(tx *gorm.DB, m *model.Motion, r *records) (Mismatch, error) {
	authentic, err := motion.IsAuthentic(tx, s.Vault, m)
	if err != nil {
		return Mismatch{}, err
	}
	x := Mismatch{Motion: !authentic || evidence.RollDigest(m.ID, r.roll) != m.RollDigest}
	broken := map[string]bool{}
	for i := range r.versions {
		if b := &r.versions[i]; !ballot.IsAuthentic(s.Vault, b, r.refs[b.VoterID]) {
			broken[b.VoterID] = true
		}
	}
	var rows []model.RollVoter
	for i := range r.voters {
		if row := &r.voters[i]; broken[row.ID] || !r.matchesVersions(row) {
			rows = append(rows, *row)
			delete(broken, row.ID)
		}
	}
	for some := range slices.Chunk(rows, 500) {
		homes, err := roll.HomesByVoter(tx, some)
		if err != nil {
			return x, err
		}
		for _, row := range some {
			voter := BrokenVoter{VoterID: row.ID, Homes: []string{}}
			for _, home := range homes[row.ID] {
				voter.Homes = append(voter.Homes, home.Label)
			}
			x.Voters = append(x.Voters, voter)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(broken)) {
		x.Voters = append(x.Voters, BrokenVoter{VoterID: id, Homes: []string{}})
	}
	return x, nil
}

// lockAndCheck locks all voter rows of a motion, reads the vote's stored records and checks their integrity. The caller
// must have locked the motion. That lock blocks new ballots on this database node; the voters' locks block them on
// other nodes.
func (s *Service) lockAndCheck(tx *gorm.DB, m *model.Motion) (*records, Mismatch, error) {
	if err := s.DB.LockRows(tx, "roll_voters", "motion_id = ?", m.ID); err != nil {
		return nil, Mismatch{}, err
	}
	r, err := readRecords(tx, m.ID)
	if err != nil {
		return nil, Mismatch{}, err
	}
	x, err := s.findMismatch(tx, m, r)
	return r, x, err
}

// VoidBallots voids (作废) the ballots that fail the integrity check: those of voterIDs, or all of them if voterIDs is
// empty. The reason is printed in the result. The owners are notified and may vote again while voting is open. Sealing
// stays suspended (暂缓封存).
//
// Its errors include ErrNotHeld, ErrHoldByStreet and ErrNothingToVoid, and ErrEvidenceBroken if the motion or its voter
// roll was altered.
func (s *Service) VoidBallots(ctx context.Context, caller model.Caller, id string, voterIDs []string,
	reason string) (*model.Motion, error) {
	return s.ChangeMotion(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		if err := mayDecideHold(caller, m, reason); err != nil {
			return err
		}
		r, x, err := s.lockAndCheck(tx, m)
		if err != nil {
			return err
		}
		voters, err := x.choose(voterIDs)
		if err != nil {
			return err
		}
		now := s.Now()
		for _, v := range voters {
			voided := model.VoidedBallot{MotionID: id, VoterID: v.VoterID, Ref: r.refs[v.VoterID], Reason: reason,
				VoidedAt: now}
			if err := s.Ballots.Void(tx, voided, len(v.Homes) > 0); err != nil {
				return err
			}
			if err := s.notifyOfVoiding(tx, m, voided); err != nil {
				return err
			}
		}
		m.UpdatedAt = now
		event := model.MotionEvent{Kind: model.EventVoided, Reason: reason, Detail: fmt.Sprint(len(voters))}
		return errors.Join(motion.Save(tx, m), s.RecordEvent(ctx, tx, caller, m, event))
	})
}

// choose returns the voters among voterIDs whose ballots failed the integrity check, or all such voters if voterIDs is
// empty. Any other id is an error.
func (x Mismatch) choose(voterIDs []string) ([]BrokenVoter, error) {
	switch {
	case x.Motion:
		return nil, x.refusal()
	case len(x.Voters) == 0:
		return nil, ErrNothingToVoid
	case len(voterIDs) == 0:
		return x.Voters, nil
	}
	unchosen := slicex.KeyBy(x.Voters, func(v BrokenVoter) string { return v.VoterID })
	var chosen []BrokenVoter
	for i, id := range voterIDs {
		v, ok := unchosen[id]
		if !ok {
			return nil, fault.InvalidField(fmt.Sprintf("body.voter_ids[%d]", i), "只能作废未通过校验的表决票，每户列一次")
		}
		chosen = append(chosen, v)
		delete(unchosen, id)
	}
	return chosen, nil
}

func (s *Service) notifyOfVoiding(tx *gorm.DB, m *model.Motion, voided model.VoidedBallot) error {
	owners, err := authority.OwnersBound(tx, m.ID, voided.VoterID, voided.VoidedAt)
	if err != nil {
		return err
	}
	n := messages.Notification{Kind: "ballot_voided", AboutType: "motion", AboutID: m.ID, PushText: "您家的票有变动，请看一看",
		Text: "您家的票记录出了问题，已经作废：" + m.Title + "\n投票已经截止。如果延长时间，首页会显示，到时请重新投。"}
	if n.Asks = voided.VoidedAt.Before(m.ClosesAt); n.Asks {
		n.Text = "您家的票记录出了问题，已经作废，请重新投一次：" + m.Title + "\n" + quantity.InstantWords(m.ClosesAt) + "截止。"
	}
	n.Text += "理由：" + voided.Reason
	return messages.Send(tx, owners, n, voided.VoidedAt)
}

// voidingsOf groups voided ballots by the decision that voided them (same time and reason), in the form used in the
// signed result.
func voidingsOf(voided []model.VoidedBallot) (out []evidence.Voiding) {
	for _, b := range voided {
		if n := len(out); n == 0 || !out[n-1].At.Equal(b.VoidedAt) || out[n-1].Reason != b.Reason {
			out = append(out, evidence.Voiding{At: b.VoidedAt, Reason: b.Reason, Refs: []string{}})
		}
		if last := &out[len(out)-1]; b.Ref != "" {
			last.Refs = append(last.Refs, b.Ref)
		}
	}
	return out
}

const motionsWithoutMAC = "SELECT id FROM motions WHERE stage = 'published' AND mac = '' ORDER BY id"

// Upgrade adds MACs to the published, unsealed votes of a database that predates MACs. It runs once. Completion is
// recorded inside the encrypted signing key, where nobody without the data key can undo it. From then on, a missing MAC
// fails the integrity check. An interrupted upgrade continues at the next start.
func (s *Service) Upgrade(ctx context.Context) error {
	if done, err := evidence.IsUpgraded(s.DB.Read(ctx), s.Vault); err != nil || done {
		return err
	}
	var ids []string
	if err := s.DB.Read(ctx).Raw(motionsWithoutMAC).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find the votes to authenticate: %w", err)
	}
	for _, id := range ids {
		_, err := s.ForceChange(ctx, id, func(tx *gorm.DB, m *model.Motion) (err error) {
			if m.MAC != "" { // Another replica has already upgraded this motion.
				return nil
			}
			if m.UpgradedBallots, err = s.Ballots.AuthenticateAll(tx, id); err != nil {
				return err
			}
			return errors.Join(motion.Save(tx, m), motion.Authenticate(tx, s.Vault, id))
		})
		if err != nil {
			return err
		}
	}
	return evidence.MarkUpgraded(ctx, s.DB, s.Vault)
}

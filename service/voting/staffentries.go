package voting

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
	"gongdi/service/waiting/answercount"
)

// replacement is a paper ballot, entered by staff, that counts instead of an earlier ballot from the mini-program. That
// earlier ballot came from a verified voter, or from an unverified resident whose answer a clerk had accepted.
type replacement struct {
	PaperID string
	Phone   model.Ballot `gorm:"embedded"` // The replaced ballot; only its id, motion, proof, choice and marks are loaded.
}

func (r replacement) isOfAccepted() bool { return r.Phone.Proof == model.ProofAccepted }

// replacements selects the cases in which a paper ballot entered by staff now counts instead of the voter's earlier
// phone ballot. A phone answer that a clerk accepted from an unverified resident (核对计入) is treated as a phone ballot.
// Papers that the voter confirmed on the phone are left out.
const replacements = `SELECT c.id AS paper_id, o.id, o.motion_id, o.proof, o.choice, o.marks FROM roll_voters v
CROSS JOIN ballots c ON c.motion_id = v.motion_id AND c.voter_id = v.id AND c.version = v.current_version
CROSS JOIN ballots o ON o.motion_id = v.motion_id AND o.voter_id = v.id AND o.version = (SELECT MAX(x.version)
  FROM ballots x WHERE x.motion_id = v.motion_id AND x.voter_id = v.id AND x.word = ''
  AND (x.staff_id = '' OR x.proof = 'accepted' AND x.version < c.version))
WHERE v.motion_id IN ? AND v.current_version > 1 AND c.staff_id <> '' AND c.word IN ('', 'settle')
AND c.proof <> 'accepted' AND o.confirms = 0`

func readReplacements(db *gorm.DB, motionIDs ...string) (map[string][]replacement, error) {
	rows, err := store.All[replacement](db, "the papers that replaced ballots from phones", replacements, motionIDs)
	return slicex.GroupBy(rows, func(r replacement) string { return r.Phone.MotionID }), err
}

// readDenials returns owners' denials of ballots (否认), keyed by vote id.
func readDenials(db *gorm.DB, motionIDs ...string) (map[string][]model.Doubt, error) {
	const query = "SELECT motion_id, status, acts FROM doubts WHERE motion_id IN ? AND cause = 'denied'"
	var doubts []model.Doubt
	if err := db.Raw(query, motionIDs).Scan(&doubts).Error; err != nil {
		return nil, fmt.Errorf("read the denials of ballots: %w", err)
	}
	doubts = slices.DeleteFunc(doubts, func(d model.Doubt) bool { return d.Latest().Kind != model.ActBallot })
	return slicex.GroupBy(doubts, func(d model.Doubt) string { return d.MotionID }), nil
}

// CountStaffEntries returns statistics on the ballots that staff entered in a published or sealed vote, for its result
// and the estate's summary.
func CountStaffEntries(db *gorm.DB, motionID string, now time.Time) (document.StaffEntries, error) {
	var e document.StaffEntries
	if err := db.Raw(papersWithoutScan, motionID).Row().Scan(&e.Counted, &e.Unscanned); err != nil {
		return e, fmt.Errorf("count the papers of motion %s: %w", motionID, err)
	}
	replaced, err := readReplacements(db, motionID)
	if err != nil {
		return e, err
	}
	accepted, err := answercount.Count(db, answercount.Filter{MotionID: motionID}, now)
	if err != nil {
		return e, err
	}
	ofVerified := slices.DeleteFunc(replaced[motionID], replacement.isOfAccepted)
	e.Replaced = len(ofVerified) + int(accepted.Overridden)
	denials, err := readDenials(db, motionID)
	e.AllDenied = len(denials[motionID])
	return e, err
}

// sealedReplacements caches, for sealed votes, the paper ballots that replaced phone ballots. They never change, and
// finding them reads the whole voter roll.
type sealedReplacements struct{ byVote sync.Map }

func (c *sealedReplacements) load(db *gorm.DB, voteIDs []string) (map[string][]replacement, error) {
	all := map[string][]replacement{}
	var unread []string
	for _, id := range voteIDs {
		if known, isKnown := c.byVote.Load(id); isKnown {
			all[id] = known.([]replacement)
		} else {
			unread = append(unread, id)
		}
	}
	if len(unread) == 0 {
		return all, nil
	}
	read, err := readReplacements(db, unread...)
	if err != nil {
		return nil, err
	}
	for _, id := range unread {
		all[id] = read[id]
		c.byVote.Store(id, read[id])
	}
	return all, nil
}

// ListChangedByStaffEntries returns the ids of the motions whose outcome would change in a recount that favours the
// owners' word over staff entries. The motions must have a final result (封存).
//
// In the recount, a phone ballot that staff replaced with a paper counts again. A ballot that its owner denies having
// cast (否认) does not count, unless the denial was found untrue. A vote is recounted only if it has a replaced phone
// ballot or an undecided denial.
func (s *Service) ListChangedByStaffEntries(db *gorm.DB, motions []*model.Motion) (turned []string, _ error) {
	voteIDs := slicex.Map(motions, func(m *model.Motion) string { return m.VoteID() })
	if len(voteIDs) == 0 {
		return nil, nil
	}
	replaced, err := s.replacements.load(db, voteIDs)
	if err != nil {
		return nil, err
	}
	denials, err := readDenials(db, voteIDs...)
	if err != nil {
		return nil, err
	}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(voteIDs))) {
		some, err := listTurnedIn(db, id, replaced[id], denials[id])
		if err != nil {
			return nil, err
		}
		turned = append(turned, some...)
	}
	return turned, nil
}

// listTurnedIn recounts one vote, which may consist of several motions, and returns the ids of the motions whose
// outcome would change. The recount restores the phone ballots that staff replaced with paper ones. It leaves out the
// ballots that owners deny having cast (否认), unless the denial was found untrue.
//
// It returns nil without recounting if no ballot was replaced and staff have ruled on every denial. Ballots that are
// ruled invalid after the result became final get their own recount, in ChallengeAfterStrike.
func listTurnedIn(db *gorm.DB, voteID string, replaced []replacement, denials []model.Doubt) ([]string, error) {
	isOpen := func(d model.Doubt) bool { return d.Status == model.DoubtOpen }
	if len(replaced) == 0 && !slices.ContainsFunc(denials, isOpen) {
		return nil, nil
	}
	var denied []string
	for _, d := range denials {
		if d.Status != model.DoubtStands {
			denied = append(denied, d.ListActIDs()...)
		}
	}
	restored := map[string]model.Ballot{}
	for _, r := range replaced {
		isDisowned := r.isOfAccepted() && slices.Contains(denied, r.Phone.ID)
		if !isDisowned {
			restored[r.PaperID] = r.Phone
		}
	}
	m, err := motion.Read(db, voteID)
	if err != nil {
		return nil, err
	}
	return count.ListChangedOutcomes(db, m, denied, restored)
}

package committees

import (
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/committee"
	"gongdi/model/rule/vote"
	"gongdi/service/county"
	"gongdi/service/voting"
	"gongdi/service/voting/count"
)

// records are all that is stored of an estate's bodies and foundings, with what its elections have chosen.
type records struct {
	estate    *model.Estate
	today     quantity.Date
	rules     committee.Rules
	bodies    []model.ResidentBody // the newest first
	members   []member
	foundings []model.Founding // the newest first
	elections []voting.Decided // published or sealed, the oldest first

	next committee.Slate // elected, and not formed into a committee yet
	own  committee.Slate // the elections of the standing committee, by-elections among them
}

// member is a row with its name decrypted.
type member struct {
	model.BodyMember
	name string
}

func (m *member) asCandidate() committee.Candidate {
	return committee.Candidate{MotionID: m.MotionID, Code: m.OptionCode, Name: m.name, OwnerID: m.OwnerID}
}

func (m *member) hasSeat() bool { return m.LeftOn == "" && m.Office != model.OfficeAlternate }

// ListBodies returns an estate's bodies, the newest first.
func ListBodies(tx *gorm.DB, estateID string) ([]model.ResidentBody, error) {
	var bodies []model.ResidentBody
	err := tx.Raw("SELECT * FROM resident_bodies WHERE estate_id = ? ORDER BY set_up_on DESC, id DESC", estateID).
		Scan(&bodies).Error
	if err != nil {
		return nil, fmt.Errorf("list the bodies of estate %s: %w", estateID, err)
	}
	return bodies, nil
}

func (s *Service) readRecords(tx *gorm.DB, e *model.Estate) (r *records, err error) {
	if r, err = s.readMembers(tx, e); err != nil {
		return nil, err
	}
	if r.rules, err = county.ReadCommitteeRules(tx, e.AreaCode); err != nil {
		return nil, err
	}
	err = tx.Raw("SELECT * FROM foundings WHERE estate_id = ? ORDER BY opened_at DESC, id DESC", e.ID).
		Scan(&r.foundings).Error
	if err != nil {
		return nil, fmt.Errorf("list the foundings of estate %s: %w", e.ID, err)
	}
	if r.elections, err = voting.ListDecided(tx, s.Key, e.ID, "committee"); err != nil {
		return nil, err
	}
	r.sortElections()
	return r, nil
}

// readMembers reads the bodies and their members only.
func (s *Service) readMembers(tx *gorm.DB, e *model.Estate) (r *records, err error) {
	r = &records{estate: e, today: s.today()}
	if r.bodies, err = ListBodies(tx, e.ID); err != nil {
		return nil, err
	}
	var rows []model.BodyMember
	err = tx.Raw("SELECT * FROM body_members WHERE estate_id = ? ORDER BY position, id", e.ID).Scan(&rows).Error
	for _, row := range rows {
		name, errName := s.Vault.Reveal(nameField, row.Name)
		r.members, err = append(r.members, member{row, name}), errors.Join(err, errName)
	}
	if err != nil {
		return nil, fmt.Errorf("list the members of estate %s: %w", e.ID, err)
	}
	return r, nil
}

// findFirst returns the first element that matches; nil for none.
func findFirst[T any](list []T, matches func(*T) bool) *T {
	for i := range list {
		if matches(&list[i]) {
			return &list[i]
		}
	}
	return nil
}

// latestCommittee is the newest committee, whether or not it stands.
func (r *records) latestCommittee() *model.ResidentBody {
	return findFirst(r.bodies, func(b *model.ResidentBody) bool { return b.Kind == model.Committee })
}

func (r *records) standingCommittee() *model.ResidentBody {
	return findFirst(r.bodies, func(b *model.ResidentBody) bool {
		return b.Kind == model.Committee && b.StandsOn(r.today)
	})
}

func (r *records) openFounding() *model.Founding {
	return findFirst(r.foundings, func(f *model.Founding) bool { return f.Stage == model.FoundingOpen })
}

func (r *records) findBody(id string) (*model.ResidentBody, error) {
	if b := findFirst(r.bodies, func(b *model.ResidentBody) bool { return b.ID == id }); b != nil {
		return b, nil
	}
	return nil, fault.ErrNotFound
}

func (r *records) membersOf(bodyID string) (list []*member) {
	for i := range r.members {
		if r.members[i].BodyID == bodyID {
			list = append(list, &r.members[i])
		}
	}
	return list
}

// countVacancies is how many of a body's seats are empty. Members whose names were never entered hold theirs.
func (r *records) countVacancies(b *model.ResidentBody) int {
	named, seated := 0, 0
	for _, m := range r.membersOf(b.ID) {
		if m.hasSeat() {
			seated++
		}
		if m.MotionID == "" && m.FirstOffice != model.OfficeAlternate {
			named++
		}
	}
	if b.Source == model.SourcePapers {
		return max(0, min(named, b.Members)-seated)
	}
	return max(0, r.countSeats(b)-seated)
}

// countSeats is the size that a body is meant to have: its election may have left seats open.
func (r *records) countSeats(b *model.ResidentBody) int {
	if e := findFirst(r.elections, func(e *voting.Decided) bool { return e.Motion.ID == b.MotionID }); e != nil {
		return max(b.Members, e.Seats)
	}
	return b.Members
}

// bodyElectedBy returns the body that has members from an election; empty for none.
func (r *records) bodyElectedBy(motionID string) string {
	if m := findFirst(r.members, func(m *member) bool { return m.MotionID == motionID }); m != nil {
		return m.BodyID
	}
	return ""
}

// sortElections decides for each sealed election whether it belongs to the standing committee, elects the
// next one, or is history.
func (r *records) sortElections() {
	standing, lastUsed := r.standingCommittee(), -1
	for i := range r.elections {
		if r.bodyElectedBy(r.elections[i].Motion.ID) != "" {
			lastUsed = i
		}
	}
	for i := range r.elections {
		e := &r.elections[i]
		round := newRound(e)
		switch {
		case len(round.Elected)+len(round.Tied) == 0:
		case standing != nil && r.bodyElectedBy(round.MotionID) == standing.ID:
			r.own = r.own.Add(round)
		case i <= lastUsed || r.isHistory(e):
		case r.next.IsContinuedBy(round, r.rules):
			r.next = r.next.Add(round)
		case standing != nil && (round.Seats < r.rules.LeastMembers || round.Seats <= r.countVacancies(standing)):
			r.own = r.own.Add(round)
		default:
			r.next = committee.Slate{}.Add(round)
		}
	}
}

// isHistory reports whether an election was sealed before a committee was entered from papers in its place, or
// before the office abandoned its founding.
func (r *records) isHistory(e *voting.Decided) bool {
	if e.Motion.Stage != model.StageSealed {
		return false
	}
	b := r.latestCommittee()
	if b != nil && b.Source == model.SourcePapers && quantity.DateOf(e.SealedAt) <= b.SetUpOn &&
		(e.SealedAt.Before(b.EnteredAt) || quantity.DateOf(e.SealedAt) < b.SetUpOn) {
		return true
	}
	return slices.ContainsFunc(r.foundings, func(f model.Founding) bool {
		return f.Stage == model.FoundingAbandoned && f.BodyID == "" && !f.ClosedAt.Before(e.SealedAt)
	})
}

// newRound reads a sealed election. Any other motion, and one whose outcome is undetermined, chooses nobody.
func newRound(e *voting.Decided) committee.Round {
	round := committee.Round{MotionID: e.Motion.ID, SealedOn: quantity.DateOf(e.SealedAt), Seats: e.Seats,
		TakesAlternates: e.Motion.Contest.Alternates > 0}
	if e.Method != vote.Election || e.Outcome == vote.Undetermined {
		return round
	}
	list := func(standing vote.OptionStanding) (out []committee.Candidate) {
		for _, o := range e.Options {
			if o.Standing == standing {
				out = append(out, newCandidate(round, o))
			}
		}
		return out
	}
	round.Elected, round.Tied, round.Alternates = list(vote.Elected), list(vote.Tied), list(vote.Alternate)
	return round
}

func newCandidate(round committee.Round, o count.Option) committee.Candidate {
	return committee.Candidate{MotionID: round.MotionID, Code: o.Code, Name: o.Label, OwnerID: o.OwnerID,
		PropertyID: o.PropertyID, Heads: o.Count.Heads, Area: o.Count.Area, SealedOn: round.SealedOn}
}

// listNewcomers returns whom by-elections or a lot have chosen for the standing committee, and who is not
// listed so yet.
func (r *records) listNewcomers() (members, alternates []committee.Candidate) {
	standing := r.standingCommittee()
	if standing == nil {
		return nil, nil
	}
	listed := r.membersOf(standing.ID)
	for _, round := range r.own.Rounds {
		for _, c := range round.Elected {
			if !isListed(listed, c, (*member).hasSeat) && !slices.ContainsFunc(members, c.IsSamePerson) {
				members = append(members, c)
			}
		}
	}
	for _, c := range r.own.Alternates {
		if !isListed(listed, c, func(*member) bool { return true }) {
			alternates = append(alternates, c)
		}
	}
	return members, alternates
}

// isListed reports whether a candidate has a row that matches, or has had one and left since that election.
func isListed(listed []*member, c committee.Candidate, matches func(*member) bool) bool {
	return slices.ContainsFunc(listed, func(m *member) bool {
		left := m.LeftOn != "" && (m.MotionID == c.MotionID || m.LeftOn > c.SealedOn)
		return c.IsSamePerson(m.asCandidate()) && (left || m.LeftOn == "" && matches(m))
	})
}

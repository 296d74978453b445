package committees

import (
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/committee"
	"gongdi/service/support/county"
	"gongdi/service/voting"
)

// records holds an estate's stored residents' bodies, members and committee foundings, with the results of its
// elections.
type records struct {
	estate    *model.Estate
	today     quantity.Date
	rules     committee.Rules
	bodies    []model.ResidentBody // newest first
	members   []member
	misplaced []member         // members who were entered in error
	foundings []model.Founding // newest first
	elections []voting.Decided // the sealed ones in order of sealing, then those still running

	next committee.Slate // elected candidates who have not yet formed a committee
	own  committee.Slate // the elections of the committee in office, including by-elections

	guesses    map[string]committee.Purpose // guessed purposes of sealed elections that store none, by motion ID
	annulments map[string]*model.Annulment  // by motion ID, for the elections behind the bodies and members
}

// member is a row of body_members with its name decrypted.
type member struct {
	model.BodyMember
	name     string
	annulled bool // the election that chose the member was annulled
}

func (m *member) asCandidate() committee.Candidate {
	return committee.Candidate{MotionID: m.MotionID, Code: m.OptionCode, Name: m.name, OwnerID: m.OwnerID}
}

func (m *member) hasSeat() bool { return m.LeftOn == "" && m.Office != model.OfficeAlternate }

// ListBodies returns the residents' bodies (committees and groups) of the given estates, newest first.
func ListBodies(tx *gorm.DB, estateIDs ...string) ([]model.ResidentBody, error) {
	return store.All[model.ResidentBody](tx, "the bodies of estates",
		"SELECT * FROM resident_bodies WHERE estate_id IN ? ORDER BY set_up_on DESC, id DESC", estateIDs)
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

// readMembers loads an estate's owners' committees and other residents' bodies, with their members. It leaves out their
// rules, founding procedures (筹建) and elections.
func (s *Service) readMembers(tx *gorm.DB, e *model.Estate) (r *records, err error) {
	r = &records{estate: e, today: s.today()}
	if r.bodies, err = ListBodies(tx, e.ID); err != nil {
		return nil, err
	}
	var rows []model.BodyMember
	err = tx.Raw("SELECT * FROM body_members WHERE estate_id = ? ORDER BY position, id", e.ID).Scan(&rows).Error
	for _, row := range rows {
		name, errName := s.Vault.Decrypt(nameField, row.Name)
		if err = errors.Join(err, errName); row.InError {
			r.misplaced = append(r.misplaced, member{BodyMember: row, name: name})
		} else {
			r.members = append(r.members, member{BodyMember: row, name: name})
		}
	}
	if err != nil {
		return nil, fmt.Errorf("list the members of estate %s: %w", e.ID, err)
	}
	return r, r.readAnnulments(tx)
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

// latestCommittee returns the newest owners' committee, whether or not it is in office, or nil.
func (r *records) latestCommittee() *model.ResidentBody {
	return findFirst(r.bodies, func(b *model.ResidentBody) bool { return b.Kind == model.Committee })
}

func (r *records) standingCommittee() *model.ResidentBody {
	return findFirst(r.bodies, func(b *model.ResidentBody) bool {
		return b.Kind == model.Committee && b.IsActiveOn(r.today)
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

// countVacancies returns the number of vacant seats in an owners' committee or residents' self-management group. A body
// may be registered with more members than staff have entered by name; the unnamed members' seats count as filled.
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

// countSeats returns the number of seats that a body is meant to have. This can exceed its members, because its
// election may have left seats open.
func (r *records) countSeats(b *model.ResidentBody) int {
	if e := r.findElection(b.MotionID); e != nil {
		return max(b.Members, e.Seats)
	}
	return b.Members
}

// bodyElectedBy returns the ID of the residents' body that has members from an election, or "" if there is none.
func (r *records) bodyElectedBy(motionID string) string {
	if m := findFirst(r.members, func(m *member) bool { return m.MotionID == motionID }); m != nil {
		return m.BodyID
	}
	return ""
}

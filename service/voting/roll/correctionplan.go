package roll

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
)

// correctionPlan describes the changes that a correction would make to a voter roll.
type correctionPlan struct {
	motion   *model.Motion
	changes  []model.HomeChange
	standing map[string]model.RollProperty // The roll's homes after the correction, by home id.
	before   []model.RollProperty
	owners   map[string][]model.Owner
}

const homesOfRoll = "SELECT * FROM roll_properties WHERE motion_id = ? ORDER BY position"

func readRollHomes(db *gorm.DB, motionID string) ([]model.RollProperty, error) {
	return store.All[model.RollProperty](db, "the homes on the roll of motion "+motionID, homesOfRoll, motionID)
}

// planCorrection plans a correction that staff propose by hand. It gives the homes their present owners.
func (s *Service) planCorrection(tx *gorm.DB, m *model.Motion, homes []string) (*correctionPlan, error) {
	before, err := readRollHomes(tx, m.ID)
	if err != nil {
		return nil, err
	}
	p := &correctionPlan{motion: m, before: before}
	fresh, err := BuildFromRegistry(tx, s.Vault, m)
	if err != nil {
		return nil, err
	}
	drawing := newRedrawing(p.before, fresh, homes)
	if p.changes, err = drawing.redrawHomes(homes); err != nil {
		return nil, err
	}
	p.standing, p.owners = drawing.standing, fresh.owners
	switch {
	case len(p.changes) == 0:
		return nil, ErrCorrectionEmpty
	case len(p.standing) == 0:
		return nil, fault.InvalidField("body.property_ids", "更正后名册是空的")
	}
	if id := p.findUnmeasured(); id != "" {
		return nil, fault.InvalidField(fmt.Sprintf("body.property_ids[%d]", slices.Index(homes, id)),
			"面积不明的房屋不能列入业主表决的名册，请先补全")
	}
	return p, p.nameOwners(tx)
}

// findUnmeasured returns the id of a home that the plan would put on an owners' vote's roll without an area, or "".
func (p *correctionPlan) findUnmeasured() string {
	for _, c := range p.changes {
		if p.motion.IsOwnersVote() && c.Voter != "" && c.AreaAfter == nil {
			return c.PropertyID
		}
	}
	return ""
}

// nameOwners sets the masked owner names before and after the correction in each change.
func (p *correctionPlan) nameOwners(tx *gorm.DB) error {
	var voters []model.RollVoter
	if err := tx.Raw("SELECT id, owners_masked FROM roll_voters WHERE motion_id = ?",
		p.motion.ID).Scan(&voters).Error; err != nil {
		return fmt.Errorf("read the voters of motion %s: %w", p.motion.ID, err)
	}
	masked := slicex.ToMap(voters, func(v model.RollVoter) (string, string) { return v.ID, v.OwnersMasked })
	for i := range p.changes {
		c := &p.changes[i]
		at := slices.IndexFunc(p.before, func(h model.RollProperty) bool { return h.PropertyID == c.PropertyID })
		if at >= 0 {
			c.OwnersBefore = masked[p.before[at].VoterID]
		}
		if home, on := p.standing[c.PropertyID]; on {
			var row model.RollVoter
			describeVoter(&row, []model.RollProperty{home}, p.owners)
			c.OwnersAfter = row.OwnersMasked
		}
	}
	return nil
}

func homesIn(changes []model.HomeChange) []string {
	homes := make([]string, 0, len(changes))
	for _, c := range changes {
		homes = append(homes, c.PropertyID)
	}
	return homes
}

// touchedVoters returns the ids of the voters that lose or gain homes, or whose homes change.
func (p *correctionPlan) touchedVoters() []string {
	var ids []string
	add := func(id string) {
		if id != "" && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	for _, c := range p.changes {
		for _, h := range p.before {
			if h.PropertyID == c.PropertyID {
				add(h.VoterID)
			}
		}
		add(c.Voter)
	}
	return ids
}

// homesOf returns a voter's homes after the correction, in voter roll order.
func (p *correctionPlan) homesOf(voterID string) []model.RollProperty {
	var own []model.RollProperty
	for _, h := range p.standing {
		if h.VoterID == voterID {
			own = append(own, h)
		}
	}
	slices.SortFunc(own, func(a, b model.RollProperty) int { return a.Position - b.Position })
	return own
}

func (p *correctionPlan) lostBallots(tx *gorm.DB) (int, error) {
	remains := map[string]bool{}
	for _, h := range p.standing {
		remains[h.VoterID] = true
	}
	lost := 0
	for _, id := range p.touchedVoters() {
		if remains[id] {
			continue
		}
		n, err := store.Value[int](tx, "the count of the ballots that a correction of motion "+p.motion.ID+" strikes",
			"SELECT COUNT(*) FROM roll_voters WHERE motion_id = ? AND id = ? AND (choice <> '' OR unconfirmed > 0)",
			p.motion.ID, id)
		if err != nil {
			return 0, err
		}
		lost += n
	}
	return lost, nil
}

// sameAsProposed recomputes the changes that the proposed correction c would make to a voter roll (名册更正), and returns
// them. It returns ErrCorrectionOutdated if they differ from the changes stored in the proposal, which the approver has
// read.
func (s *Service) sameAsProposed(tx *gorm.DB, m *model.Motion, c *model.RollCorrection) (*correctionPlan, error) {
	plan, err := s.planCorrection(tx, m, homesIn(c.Changes))
	if _, ok := errors.AsType[*fault.Error](err); ok {
		return nil, ErrCorrectionOutdated
	}
	if err != nil {
		return nil, err
	}
	was, errWas := json.Marshal(c.Changes)
	is, errIs := json.Marshal(plan.changes)
	if err := errors.Join(errWas, errIs); err != nil {
		return nil, fmt.Errorf("compare correction %s: %w", c.ID, err)
	}
	if string(was) != string(is) {
		return nil, ErrCorrectionOutdated
	}
	return plan, nil
}

// placeOf returns a home's position on the voter roll before the correction, or 0 if the home is being added.
func (p *correctionPlan) placeOf(propertyID string) int {
	for _, h := range p.before {
		if h.PropertyID == propertyID {
			return h.Position
		}
	}
	return 0
}

// assignVoterIDs replaces the placeholder ids of the voters that the plan creates with real ids, and returns those ids.
func (p *correctionPlan) assignVoterIDs() []string {
	ids, made := map[string]string{}, []string(nil)
	for i := range p.changes {
		c := &p.changes[i]
		if c.Voter == "" || slices.ContainsFunc(p.before, func(h model.RollProperty) bool { return h.VoterID == c.Voter }) {
			continue
		}
		if ids[c.Voter] == "" {
			ids[c.Voter] = store.NewID()
			made = append(made, ids[c.Voter])
		}
		home := p.standing[c.PropertyID]
		home.VoterID = ids[c.Voter]
		p.standing[c.PropertyID] = home
		c.Voter = home.VoterID
	}
	return made
}

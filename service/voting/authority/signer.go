package authority

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/roll"
)

// signedGrant is a power of attorney on paper (授权委托书), with what is known of its signer.
type signedGrant struct {
	name  string // the signer's name; empty once it has been erased
	homes []model.GrantProperty
}

func (s *Service) readSignedGrant(db *gorm.DB, g *model.Grant) (*signedGrant, error) {
	name, err := s.Vault.Decrypt(GrantNameField, g.PrincipalName)
	if err != nil {
		return nil, fmt.Errorf("read grant %s: %w", g.ID, err)
	}
	signed := &signedGrant{name: name}
	if err := db.Raw("SELECT * FROM grant_properties WHERE grant_id = ?", g.ID).Scan(&signed.homes).Error; err != nil {
		return nil, fmt.Errorf("read the homes of grant %s: %w", g.ID, err)
	}
	return signed, nil
}

// isSignerOnRoll reports whether the signer of a paper grant is an owner on a vote's roll for the voter's homes.
//
// The signer is whichever present or former owner has the signed name, so the order in which a grant, a sale and a roll
// correction were entered makes no difference. If nobody has that name, as when a guardian signed, all the owners to
// whom the grant was attributed at its entry must be on the roll (see attributeGrant).
func (s *Service) isSignerOnRoll(db *gorm.DB, g *model.Grant, motionID, voterID string) (bool, error) {
	signed, err := s.readSignedGrant(db, g)
	if err != nil {
		return false, err
	}
	homes, err := roll.HomesOf(db, motionID, voterID)
	if err != nil {
		return false, err
	}
	covered := slicex.Map(signed.homes, func(h model.GrantProperty) string { return h.PropertyID })
	owners, err := s.listOwners(db, motionID, covered)
	if err != nil {
		return false, err
	}
	isOfVoter := func(propertyID string) bool {
		return slices.ContainsFunc(homes, func(h model.RollProperty) bool { return h.PropertyID == propertyID })
	}
	onRoll := slices.DeleteFunc(owners.OnRoll(), func(o roll.Owner) bool { return !isOfVoter(o.PropertyID) }).IDs()
	speaks := func(ownerID string) bool { return slices.Contains(onRoll, ownerID) }
	if named := owners.Named(signed.name); len(named) > 0 {
		return slices.ContainsFunc(named.IDs(), speaks), nil
	}
	for _, h := range signed.homes {
		for id := range strings.SplitSeq(h.OwnerIDs, ",") {
			if id != "" && isOfVoter(h.PropertyID) && !speaks(id) {
				return false, nil
			}
		}
	}
	return true, nil
}

// listOwners returns the present and former owners of several homes on a vote's roll as one list.
func (s *Service) listOwners(db *gorm.DB, motionID string, homeIDs []string) (all roll.Owners, _ error) {
	byHome, err := roll.ListOwners(db, s.Vault, motionID, homeIDs)
	for _, id := range homeIDs {
		all = append(all, byHome[id]...)
	}
	return all, err
}

// attributeGrant returns the homes that a new grant covers, each with the owners who are taken to have given it: those
// who have the signed name, or else the home's present owners.
func (s *Service) attributeGrant(db *gorm.DB, g *model.Grant, motionID string,
	homes []model.RollProperty) (covered []model.GrantProperty, _ error) {
	name, err := s.Vault.Decrypt(GrantNameField, g.PrincipalName)
	if err != nil {
		return nil, fmt.Errorf("read grant %s: %w", g.ID, err)
	}
	ids := slicex.Map(homes, func(h model.RollProperty) string { return h.PropertyID })
	owners, err := s.listOwners(db, motionID, ids)
	if err != nil {
		return nil, err
	}
	signers, err := s.findSigners(db, name, owners, ids)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		givers := signers
		if len(givers) == 0 {
			givers = slices.DeleteFunc(owners.Present(), func(o roll.Owner) bool { return o.PropertyID != id })
		}
		covered = append(covered, model.GrantProperty{GrantID: g.ID, PropertyID: id,
			OwnerIDs: strings.Join(givers.IDs(), ",")})
	}
	return covered, nil
}

// findSigners returns those of the homes' owners who have the signed name. If none has, it looks in the homes' history
// for somebody who sold before the vote.
func (s *Service) findSigners(db *gorm.DB, name string, owners roll.Owners, homeIDs []string) (roll.Owners, error) {
	if named := owners.Named(name); len(named) > 0 || name == "" {
		return named, nil
	}
	people, err := registry.ListPastOwners(db, s.Vault, homeIDs)
	var past roll.Owners
	for _, p := range people {
		if owner := (roll.Owner{ID: p.ID, Name: p.Name}); !slices.Contains(past, owner) {
			past = append(past, owner)
		}
	}
	return past.Named(name), err
}

const runningVotersOfGrant = `SELECT DISTINCT m.id AS motion_id, m.title, p.voter_id FROM grant_properties gp
CROSS JOIN roll_properties p ON p.property_id = gp.property_id CROSS JOIN motions m ON m.id = p.motion_id
WHERE gp.grant_id = ? AND m.stage = 'published' AND m.closes_at > ? AND ? IN ('', m.id) ORDER BY m.id`

// explainOffRoll returns a Chinese sentence that names the running votes in which the agent of a paper grant cannot
// vote, because the signer is not on their roll. It returns "" if there are none.
func (s *Service) explainOffRoll(db *gorm.DB, g *model.Grant) (string, error) {
	isInForce := g.Status == model.GrantPending || g.Status == model.GrantActive
	if !isInForce || !s.Now().Before(g.UntilAt) {
		return "", nil
	}
	var voters []struct{ MotionID, Title, VoterID string }
	if err := db.Raw(runningVotersOfGrant, g.ID, s.Now(), g.MotionID).Scan(&voters).Error; err != nil {
		return "", fmt.Errorf("find the votes of grant %s: %w", g.ID, err)
	}
	var closed, open []string
	for _, v := range voters {
		isOnRoll, err := s.isSignerOnRoll(db, g, v.MotionID, v.VoterID)
		if err != nil {
			return "", err
		}
		if isOnRoll {
			open = append(open, "“"+v.Title+"”")
		} else {
			closed = append(closed, "“"+v.Title+"”")
		}
	}
	closed = slices.DeleteFunc(slices.Compact(closed), func(title string) bool { return slices.Contains(open, title) })
	if len(closed) == 0 {
		return "", nil
	}
	return "房屋已过户或产权人有变动，委托人不是" + strings.Join(closed, "、") + "名册上的业主，代理人不能在其中投票", nil
}

package complaints

import (
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/support/access"
)

// A secret case (保密) goes to the street first. Its community is then like a department: it opens the case once it leads
// it, or in a danger, and reads the outward text. It never opens a case about itself.

func hasCommunityAsLead(c *model.Complaint) bool {
	return c.DepartmentCode == model.CommunityHandler(c.AreaCode)
}

// isKeptFromCommunity reports whether the community of a case may not open it. A merged case is given to it with the
// case that is handled for both.
func isKeptFromCommunity(db *gorm.DB, c *model.Complaint) (bool, error) {
	if !c.Secret || c.AboutCommunity || hasCommunityAsLead(c) {
		return c.AboutCommunity, nil
	}
	chain, err := loadChain(db, c, readCase)
	if err != nil {
		return false, err
	}
	handled := chain.handled()
	isGiven := hasCommunityAsLead(handled) || handled.Danger != model.NoDanger
	return handled.AboutCommunity || !isGiven, nil
}

// isKeptFrom reports whether the caller is community staff and may not open a secret case.
func isKeptFrom(db *gorm.DB, caller model.Caller, c *model.Complaint) (bool, error) {
	if caller.Role != model.RoleCommunity {
		return false, nil
	}
	return isKeptFromCommunity(db, c)
}

// checkNotKept returns fault.ErrNotFound for a case that is kept from the caller.
func checkNotKept(db *gorm.DB, caller model.Caller, c *model.Complaint) error {
	isKept, err := isKeptFrom(db, caller, c)
	if err == nil && isKept {
		return fault.ErrNotFound
	}
	return err
}

// keptFromCommunity selects the secret cases of an area, its parameter, that are in no list of their community.
const keptFromCommunity = `SELECT c.id FROM complaints c WHERE c.secret = 1 AND c.area_code BETWEEN ?
AND (c.about_community = 1 OR (c.danger = '' OR c.status = 'merged') AND NOT ` + ledByCommunity + ")"

// dropKept returns those of some cases that are not kept from the caller.
func dropKept(db *gorm.DB, caller model.Caller, cases []model.Complaint) (left []model.Complaint, _ error) {
	for i := range cases {
		isKept, err := isKeptFrom(db, caller, &cases[i])
		if err != nil {
			return nil, err
		}
		if !isKept {
			left = append(left, cases[i])
		}
	}
	return left, nil
}

// listMergedFor returns the cases that are merged into a case, and that the caller, who can open that one, may read.
func listMergedFor(db *gorm.DB, caller model.Caller, id string) ([]model.Complaint, error) {
	merged, err := listAllMerged(db, id)
	if err != nil {
		return nil, err
	}
	return dropKept(db, caller, merged)
}

// matchReadable narrows a query to the cases that the caller's role may list. A department lists those that it has been
// given to lead or to help with (协办), and its dangers.
func (q *caseQuery) matchReadable(caller model.Caller) {
	if caller.Role == model.RoleDepartment {
		q.where("(c.department_code = ? AND "+isGiven+" OR "+handledBy+" AND lead_part = 0))",
			caller.Department, proposalStates, caller.Department)
	}
	if caller.Role == model.RoleCommunity {
		q.where("c.id NOT IN ("+keptFromCommunity+")", access.Area(caller.AreaCode))
	}
}

var errStreetOnly = fault.ErrForbidden.WithDetail("这是保密件，这一步由街道办理")

// checkKnowsReporter refuses everybody but the street on a secret case. It guards all that needs the reporter's
// identity or her own words: calls to her, mediation, and the line for a recording.
func checkKnowsReporter(caller model.Caller, c *model.Complaint) error {
	if c.Secret && caller.Role != model.RoleStreet {
		return errStreetOnly
	}
	return nil
}

// dropSecretCalls takes the secret cases out of the call-back figures (回访率) of communities. The street rings their
// reporters.
func (s *Service) dropSecretCalls(db *gorm.DB, q *caseQuery, by GroupBy, parts caseParts, whole *caseCounts) error {
	secret := q.narrow("c.secret = 1")
	secret.index = "complaints_secret"
	groups, err := s.readGroups(db, secret, by)
	if err != nil {
		return err
	}
	if _, err := s.followHosts(db, groups, by); err != nil {
		return err
	}
	for _, g := range groups {
		var counted caseCounts
		counted.addGroup(g)
		for _, row := range []*caseCounts{parts.get(g.Part), whole} {
			row.Settled -= counted.Settled
			row.CalledBack -= counted.CalledBack
		}
	}
	return nil
}

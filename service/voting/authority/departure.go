package authority

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// EndedGrant records the state of a proxy grant (委托) before a change record (变更登记, such as a death) revoked it.
type EndedGrant struct {
	ID      string            `json:"id"`
	Status  model.GrantStatus `json:"status"`
	OnPaper bool              `json:"on_paper"`
}

const endedGrantsKey = "grants"

// ReadEndedGrants returns the proxy grants (委托) that were revoked by the change record that r processes (变更登记, such as
// a death).
func ReadEndedGrants(r *endings.Run) (grants []EndedGrant, err error) {
	err = r.Load(endedGrantsKey, &grants)
	return grants, err
}

// EndGrants returns the handler that revokes proxy grants (委托) when an owner dies or an account's link to a home (绑定)
// is ended. It is not used for a sale.
//
// It revokes the grants for that home which the person gave in the mini-program or holds as agent. After a death, it
// also revokes the home's paper grants that the deceased may have signed, and the grants that the deceased held as
// agent elsewhere in the estate. Reverting the change restores the grants where possible.
//
// Law: Civil Code art. 173, an agency ends with the death of the agent or the principal.
func (s *Service) EndGrants() endings.Consequence {
	return endings.Consequence{Tables: "grants grant_properties", Apply: registry.WithDeparture(s.endGrants),
		Revert: s.restoreGrants}
}

const grantsAtDeparture = `SELECT * FROM grants WHERE status IN ('offered', 'pending', 'active') AND until_at > ?
AND id IN (SELECT id FROM (SELECT grant_id AS id FROM grant_properties WHERE property_id IN ?
UNION SELECT id FROM grants WHERE agent_id IN ? AND estate_id = ?) concerned) ORDER BY id`

func (s *Service) endGrants(r *endings.Run, d *registry.Departure) error {
	var grants []model.Grant
	err := r.Tx.Raw(s.DB.Locked(grantsAtDeparture), r.Now, d.Homes, d.OwnAccounts, r.EstateID).Scan(&grants).Error
	if err != nil {
		return fmt.Errorf("find the grants of homes: %w", err)
	}
	var ended []EndedGrant
	for _, g := range grants {
		ends := slices.Contains(d.Accounts, g.PrincipalID) || slices.Contains(d.Accounts, g.AgentID)
		if !ends && g.PrincipalID == "" && r.Kind == registry.KindDeath {
			if ends, err = s.isOfNoSurvivor(r, d, &g); err != nil {
				return err
			}
		}
		if !ends {
			continue
		}
		ended = append(ended, EndedGrant{ID: g.ID, Status: g.Status, OnPaper: g.PrincipalID == ""})
		g.Status, g.EndedAt = model.GrantRevoked, &r.Now
		if err := saveAndNotify(r, &g, "grant_ended", "代投票的委托结束了"); err != nil {
			return err
		}
	}
	if len(ended) > 0 {
		r.Describe("结束 %d 项投票委托，并通知双方", len(ended))
	}
	return r.Save(endedGrantsKey, ended)
}

// isOfNoSurvivor reports whether the paper power of attorney g (授权委托书) may be that of the deceased. It is not if it is
// attributed to other owners, such as a seller, or if a living owner of the homes in d.Homes has the signer's name.
func (s *Service) isOfNoSurvivor(r *endings.Run, d *registry.Departure, g *model.Grant) (bool, error) {
	var attributed []string
	const query = "SELECT owner_ids FROM grant_properties WHERE grant_id = ? AND owner_ids <> ''"
	if err := r.Tx.Raw(query, g.ID).Scan(&attributed).Error; err != nil {
		return false, fmt.Errorf("read who gave grant %s: %w", g.ID, err)
	}
	givers := strings.Split(strings.Join(attributed, ","), ",")
	hasDied := func(id string) bool { return slices.Contains(d.Owners, id) }
	if len(attributed) > 0 && !slices.ContainsFunc(givers, hasDied) {
		return false, nil
	}
	name, errName := s.Vault.Decrypt(GrantNameField, g.PrincipalName)
	living, err := registry.ReadLivingOwners(r.Tx, d.Homes...)
	index := registry.NameIndex(s.Vault, name)
	signed := func(o registry.LivingOwner) bool { return o.NameIndex == index }
	return !slices.ContainsFunc(living, signed), errors.Join(errName, err)
}

func saveAndNotify(r *endings.Run, g *model.Grant, kind, text string) error {
	parties := slices.DeleteFunc([]string{g.PrincipalID, g.AgentID}, func(id string) bool { return id == "" })
	if err := saveGrant(r.Tx, g); err != nil {
		return err
	}
	return messages.Send(r.Tx, parties, messages.Notification{
		Kind: kind, AboutType: "grant", AboutID: g.ID, Text: text + "，有疑问请联系社区", PushText: text,
	}, r.Now)
}

func (s *Service) restoreGrants(r *endings.Run) error {
	ended, err := ReadEndedGrants(r)
	if err != nil {
		return err
	}
	for _, past := range ended {
		g, err := readGrant(r.Tx, s.DB.Locked(grantByID), past.ID)
		if err != nil {
			return err
		}
		left, err := identity.HasLeft(r.Tx, g.AgentID)
		if err == nil && past.Status == model.GrantActive {
			err = s.checkPrincipalLimit(r.Tx, g.AgentID, g, r.Now)
		}
		if errors.Is(err, ErrTooManyPrincipals) || err == nil && (left || !r.Now.Before(g.UntilAt)) {
			r.Describe("一项投票委托不恢复：已经到期，或者代理人不能再接受")
			continue
		}
		if err != nil {
			return err
		}
		g.Status, g.EndedAt = past.Status, nil
		r.Describe("恢复一项投票委托，并通知双方")
		if err := saveAndNotify(r, g, "grant_approved", "代投票的委托恢复了"); err != nil {
			return err
		}
	}
	return nil
}

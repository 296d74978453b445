package authority

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// barredIn is the SQL query that checks whether a phone number is on the list of people who may not vote for an owner
// as an agent. It searches the lists of the given area and of the areas that contain it.
//
// Choice: staff of the office or of a property company may not be agents; see docs/develop/law.md.
const barredIn = `SELECT COUNT(*) > 0 FROM barred_agents WHERE phone_index = ? AND phone_index <> ''
AND ? LIKE CONCAT(area_code, '%')`

// notBarred returns ErrAgentBarred if the resident may not act as a voting agent in the area.
func notBarred(tx *gorm.DB, agentID, areaCode string) error {
	agent, err := identity.FindResident(tx, agentID)
	if err != nil {
		return err
	}
	var named bool
	if err := tx.Raw(barredIn, agent.PhoneIndex, areaCode).Scan(&named).Error; err != nil {
		return fmt.Errorf("find whether an agent is barred: %w", err)
	}
	if named {
		return ErrAgentBarred
	}
	return nil
}

const (
	barredName  vault.Field = "barred_agent.name"
	barredPhone vault.Field = "barred_agent.phone"
)

// BarredAgent is a person who may not act as a voting agent (不得担任代理人), with the name and masked phone number shown to
// staff.
type BarredAgent struct {
	model.BarredAgent
	FullName, PhoneMasked string
}

// BarAgent bars a member of the office or of a property company from voting for owners (不得担任代理人). Barring the same
// person again in the same area has no effect. The active proxy grants that the person holds as agent in the caller's
// area are revoked, and owners who gave theirs in the mini-program are notified. Ballots already cast under those
// grants remain valid.
func (s *Service) BarAgent(ctx context.Context, caller model.Caller, name, phone, why string) (BarredAgent, error) {
	number, sound := roster.CleanPhone(phone)
	if !sound {
		return BarredAgent{}, fault.InvalidField("body.phone", "手机号不正确")
	}
	b := model.BarredAgent{
		ID: store.NewID(), AreaCode: caller.AreaCode, PhoneIndex: s.Vault.Index(residentPhone, number),
		Phone: s.Vault.Encrypt(barredPhone, number),
		Name:  s.Vault.Encrypt(barredName, strings.TrimSpace(name)), Why: why, NamedBy: caller.ID, NamedAt: s.Now(),
	}
	id, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		var there []string
		if err := tx.Raw("SELECT id FROM barred_agents WHERE phone_index = ? AND area_code = ?", b.PhoneIndex,
			b.AreaCode).Scan(&there).Error; err != nil {
			return "", fmt.Errorf("find who is barred: %w", err)
		}
		if len(there) > 0 {
			return there[0], nil
		}
		if err := tx.Create(&b).Error; err != nil {
			return "", fmt.Errorf("bar an agent: %w", err)
		}
		if err := s.revokeBarred(tx, b); err != nil {
			return "", err
		}
		return b.ID, s.Audit.Record(ctx, tx, barEntry(caller, b.ID, "bar"))
	})
	if err != nil {
		return BarredAgent{}, err
	}
	return s.readBarred(s.DB.Read(ctx), id)
}

const (
	grantsHeld   = "SELECT * FROM grants WHERE agent_id IN ? AND status = 'active' AND area_code BETWEEN ? ORDER BY id"
	revokeGrants = `UPDATE grants SET status = 'revoked', ended_at = ?, reason = '代理人不得担任代理'
WHERE id IN ? AND status = 'active'`
)

func (s *Service) revokeBarred(tx *gorm.DB, b model.BarredAgent) error {
	agents, err := identity.ResidentsByPhone(tx, b.PhoneIndex)
	if err != nil {
		return err
	}
	var held []model.Grant
	if err := tx.Raw(grantsHeld, agents, access.Area(b.AreaCode)).Scan(&held).Error; err != nil {
		return fmt.Errorf("find the grants of a barred agent: %w", err)
	}
	if len(held) == 0 {
		return nil
	}
	var ids []string
	now := s.Now()
	for _, g := range held {
		ids = append(ids, g.ID)
		if g.PrincipalID == "" {
			continue
		}
		err := messages.Send(tx, []string{g.PrincipalID}, messages.Notification{
			Kind: "grant_ended", AboutType: "grant", AboutID: g.ID, Text: "您请的人不能代您投票，请自己投或者另请人\n街道、社区和物业公司的人不能当代理人。",
			PushText: "您请的人不能代您投票",
		}, now)
		if err != nil {
			return err
		}
	}
	return store.Exec(tx, "revoke the grants of a barred agent", revokeGrants, now, ids)
}

func barEntry(caller model.Caller, id, verb string) audit.Entry {
	return audit.Entry{Actor: caller, Right: model.CheckPaper, Verb: verb, ObjectType: "barred_agent", ObjectID: id,
		AreaCode: caller.AreaCode}
}

// UnbarAgent removes a person from the list of barred agents.
func (s *Service) UnbarAgent(ctx context.Context, caller model.Caller, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Exec("DELETE FROM barred_agents WHERE id = ?", id).Error; err != nil {
			return fmt.Errorf("unbar an agent: %w", err)
		}
		return s.Audit.Record(ctx, tx, barEntry(caller, id, "unbar"))
	})
}

// RequireBarredAgent returns fault.ErrNotFound unless id is an entry, in the caller's area, of the list of people who
// may not vote as an owner's agent (不得担任代理人).
func (s *Service) RequireBarredAgent(ctx context.Context, caller model.Caller, id string) error {
	b, err := s.readBarred(s.DB.Read(ctx), id)
	if err == nil && !caller.Covers(b.AreaCode) {
		err = fault.ErrNotFound
	}
	return err
}

// ListBarredAgents returns the entries, in the caller's area, of the list of people who are barred from acting as
// voting agents.
func (s *Service) ListBarredAgents(ctx context.Context, caller model.Caller) ([]BarredAgent, error) {
	db := s.DB.Read(ctx)
	var ids []string
	if err := db.Raw("SELECT id FROM barred_agents WHERE area_code BETWEEN ? ORDER BY named_at, id",
		access.Area(caller.AreaCode)).Scan(&ids).Error; err != nil {
		return nil, fmt.Errorf("list who is barred: %w", err)
	}
	out := make([]BarredAgent, 0, len(ids))
	for _, id := range ids {
		b, err := s.readBarred(db, id)
		if err != nil {
			return nil, err
		}
		out = append(out, b)
	}
	return out, nil
}

func (s *Service) readBarred(db *gorm.DB, id string) (BarredAgent, error) {
	var b BarredAgent
	err := db.Raw("SELECT * FROM barred_agents WHERE id = ?", id).Take(&b.BarredAgent).Error
	if err != nil {
		return b, fmt.Errorf("read who is barred: %w", store.NotFound(err))
	}
	phone, errPhone := s.Vault.Decrypt(barredPhone, b.Phone)
	if b.FullName, err = s.Vault.Decrypt(barredName, b.Name); err != nil || errPhone != nil {
		return b, fmt.Errorf("read who is barred: %w", errors.Join(err, errPhone))
	}
	b.PhoneMasked = roster.MaskPhone(phone)
	return b, nil
}

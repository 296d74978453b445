package authority

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Errors for proxy grants (委托).
var (
	ErrGrantUntil        = fault.New(fault.Invalid, "grant_period", "委托期限应在现在之后、三年之内")
	ErrOwnGrant          = fault.New(fault.Conflict, "own_grant", "不能委托自己")
	ErrGrantEnded        = fault.New(fault.Conflict, "grant_ended", "这项委托已经撤销、过期或由他人接受")
	ErrGrantUsed         = fault.New(fault.Conflict, "grant_used", "代理人已经按委托提交了表决，委托不能再撤销；您可以在截止前自己重新提交")
	ErrAgentNotVerified  = fault.New(fault.Forbidden, "agent_not_verified", "替人投票要先核实身份：请先找到您家，或者用微信手机号")
	ErrGrantForOther     = fault.New(fault.Forbidden, "grant_for_other", "这项委托指定了其他人的手机号")
	ErrAgentBarred       = fault.New(fault.Forbidden, "agent_barred", "街道、社区工作人员和本小区物业服务企业的人员不能担任代理人")
	ErrTooManyPrincipals = fault.New(fault.Conflict, "too_many_principals", "一人同时接受的委托已达上限")
)

const (
	longestGrant = 3 * 366 * 24 * time.Hour

	grantToken    vault.Field = "grant.token"
	residentPhone vault.Field = "resident.phone" // The same vault field that package identity uses.
)

// GrantRequest is an owner's request to let another person vote for them (委托).
type GrantRequest struct {
	VoterID    string    `json:"voter_id" minLength:"1" maxLength:"64"`
	MotionID   string    `json:"motion_id,omitempty" maxLength:"64"` // If empty, the grant is not limited to one motion.
	AgentPhone string    `json:"agent_phone,omitempty" maxLength:"20" doc:"the agent's phone number; if given, only a resident who has verified this number may accept the grant"`
	Until      time.Time `json:"until"`
}

// GrantDetails is a proxy grant (委托) with the homes that it covers.
type GrantDetails struct {
	model.Grant
	Homes []model.RollProperty
	Token string // The token with which the agent accepts; set only while the grant is offered.
	Used  bool
}

// CreateGrant creates a proxy grant (委托) that lets another verified person vote for the caller's homes (o.VoterID). The
// agent accepts it with the returned token. An agent cannot pass a grant on.
//
// Law: Civil Code arts 165, 169.
func (s *Service) CreateGrant(ctx context.Context, caller model.Caller, o GrantRequest) (GrantDetails, error) {
	motionID, err := s.motionOfVoter(ctx, o.VoterID, o.MotionID)
	if err != nil {
		return GrantDetails{}, err
	}
	e, err := s.MayCast(ctx, caller, motionID, o.VoterID)
	if err == nil && (e.Relation != model.RelationOwner) {
		err = ErrNotYourBallot
	}
	if err != nil {
		return GrantDetails{}, err
	}
	phone := ""
	if o.AgentPhone != "" {
		number, sound := roster.CleanPhone(o.AgentPhone)
		if !sound {
			return GrantDetails{}, fault.InvalidField("body.agent_phone", "手机号不正确")
		}
		phone = s.Vault.Index(residentPhone, number)
	}
	granted, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (GrantDetails, error) {
		m, err := motion.Read(tx, motionID)
		if err != nil {
			return GrantDetails{}, err
		}
		now := s.Now()
		if !o.Until.After(now) || o.Until.After(now.Add(longestGrant)) {
			return GrantDetails{}, ErrGrantUntil.At("body.until", "应在现在之后、三年之内")
		}
		g := model.Grant{
			ID: store.NewID(), PrincipalID: caller.ID, AgentPhoneIndex: phone, EstateID: m.EstateID, AreaCode: m.AreaCode,
			MotionID: o.MotionID, Scope: "在表决、意愿征询中代为提交意见", Source: model.GrantByPhone, Status: model.GrantOffered,
			FromAt: now, UntilAt: store.Millisecond(o.Until), CreatedAt: now,
		}
		g.TokenHash = digestOfToken(s.tokenOf(g.ID))
		return s.insertGrant(tx, g, motionID, o.VoterID)
	})
	granted.Token = s.tokenOf(granted.ID)
	return granted, err
}

// tokenOf returns the token of a proxy grant (委托), which lets an agent vote for an owner. The token is derived from the
// grant's id with the vault's key, so that it can be shown again without being stored.
func (s *Service) tokenOf(grantID string) string { return s.Vault.Index(grantToken, grantID) }

func digestOfToken(token string) string {
	sum := sha256.Sum256([]byte(token))
	return hex.EncodeToString(sum[:])
}

// motionOfVoter returns the id of the motion on whose roll a grant's voter is. If the grant is limited to a motion,
// that must be the same one.
func (s *Service) motionOfVoter(ctx context.Context, voterID, limitedTo string) (string, error) {
	var ids []string
	if err := s.DB.Read(ctx).Raw("SELECT DISTINCT motion_id FROM roll_properties WHERE voter_id = ?",
		voterID).Scan(&ids).Error; err != nil {
		return "", fmt.Errorf("find the motion of voter %s: %w", voterID, err)
	}
	if len(ids) == 0 {
		return "", fault.InvalidField("body.voter_id", "没有这一户")
	}
	if limitedTo != "" && limitedTo != ids[0] {
		return "", fault.InvalidField("body.motion_id", "这一户不在该表决的名册上")
	}
	return ids[0], nil
}

func (s *Service) insertGrant(tx *gorm.DB, g model.Grant, motionID, voterID string) (GrantDetails, error) {
	out := GrantDetails{Grant: g}
	var err error
	if out.Homes, err = roll.HomesOf(tx, motionID, voterID); err != nil {
		return out, err
	}
	if err := tx.Create(&g).Error; err != nil {
		return out, fmt.Errorf("keep grant %s: %w", g.ID, err)
	}
	covered, err := s.attributeGrant(tx, &g, motionID, out.Homes)
	if err != nil {
		return out, err
	}
	for _, home := range covered {
		if err := tx.Create(&home).Error; err != nil {
			return out, fmt.Errorf("keep the homes of grant %s: %w", g.ID, err)
		}
	}
	return out, nil
}

const (
	grantByDigest = "SELECT * FROM grants WHERE token_hash = ?"
	grantByID     = "SELECT * FROM grants WHERE id = ?"
	// principalOf is the SQL expression that identifies the owner who gave a voting proxy (委托人). It is the owner's
	// resident id. For a proxy given on paper, it is the lowest id among the homes that the proxy covers.
	principalOf = `CASE WHEN principal_id <> '' THEN principal_id ELSE (SELECT MIN(p.property_id)
FROM grant_properties p WHERE p.grant_id = grants.id) END`
	principalsOf = "SELECT DISTINCT " + principalOf +
		" FROM grants WHERE agent_id = ? AND status = 'active' AND until_at > ?"
)

// Invitation is the summary of a proxy grant (委托) shown to the invited agent before accepting: whose ballot, for which
// motion, and until when.
type Invitation struct {
	GrantDetails
	Estate    string
	Principal string // The masked name of the owner who gives the grant.
	Motion    *model.Motion
}

const principalMasked = `SELECT COALESCE(MIN(o.name_masked), '') FROM ` + registry.ActiveBindings + ` b JOIN owners o
ON o.id = b.owner_id
JOIN grant_properties g ON g.property_id = b.property_id AND g.grant_id = ? WHERE b.resident_id = ?`

// ReadInvitation returns an invitation to vote as an owner's agent (委托), to anybody who has the invitation's token.
// Once the invitation has been accepted, has ended or has expired, only the agent can still read it; other callers get
// ErrGrantEnded.
func (s *Service) ReadInvitation(ctx context.Context, caller model.Caller, token string) (*Invitation, error) {
	db := s.DB.Read(ctx)
	g, err := readGrant(db, grantByDigest, digestOfToken(token))
	if err != nil {
		return nil, err
	}
	if g.AgentID != caller.ID && (g.Status != model.GrantOffered || !s.Now().Before(g.UntilAt)) {
		return nil, ErrGrantEnded
	}
	out := &Invitation{}
	if out.GrantDetails, err = s.newGranted(db, *g); err != nil {
		return nil, err
	}
	err = errors.Join(
		db.Raw("SELECT name FROM estates WHERE id = ?", g.EstateID).Scan(&out.Estate).Error,
		db.Raw(principalMasked, s.Now(), g.ID, g.PrincipalID).Scan(&out.Principal).Error,
	)
	if err != nil {
		return nil, fmt.Errorf("read grant %s: %w", g.ID, err)
	}
	if g.MotionID != "" {
		out.Motion, err = motion.Read(db, g.MotionID)
	}
	return out, err
}

// AcceptGrant makes the caller the agent of the proxy grant with the given token. If the grant names a phone number,
// only that person may accept; otherwise the first caller who may be an agent does (see mayBeAgent).
func (s *Service) AcceptGrant(ctx context.Context, caller model.Caller, token string) (GrantDetails, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (GrantDetails, error) {
		g, err := readGrant(tx, s.DB.Locked(grantByDigest), digestOfToken(token))
		if err != nil {
			return GrantDetails{}, err
		}
		now := s.Now()
		switch {
		case g.Status == model.GrantActive && g.AgentID == caller.ID:
			return s.newGranted(tx, *g) // A repeated request.
		case g.PrincipalID == caller.ID:
			return GrantDetails{}, ErrOwnGrant
		case g.Status != model.GrantOffered || !now.Before(g.UntilAt):
			return GrantDetails{}, ErrGrantEnded
		}
		if err := s.mayBeAgent(tx, caller.ID, g, now); err != nil {
			return GrantDetails{}, err
		}
		g.AgentID, g.Status, g.AcceptedAt = caller.ID, model.GrantActive, &now
		if err := saveGrant(tx, g); err != nil {
			return GrantDetails{}, err
		}
		err = messages.Send(tx, []string{g.PrincipalID}, messages.Notification{
			Kind: "grant_accepted", AboutType: "grant", AboutID: g.ID, Text: "您请的人答应帮您投票了，您不用再做什么\n想自己投也可以，以您自己投的为准；也可以随时不再委托。",
			PushText: "您请的人答应帮您投票了",
		}, now)
		if err != nil {
			return GrantDetails{}, err
		}
		return s.newGranted(tx, *g)
	})
}

// mayBeAgent returns an error if the resident may not vote as the agent under the proxy grant g (委托). An agent may
// represent only a limited number of owners. It locks the resident's row, so that concurrent grants cannot exceed that
// limit.
func (s *Service) mayBeAgent(tx *gorm.DB, agentID string, g *model.Grant, now time.Time) error {
	agent, err := identity.HoldResident(s.DB, tx, agentID)
	if err != nil {
		return err
	}
	if g.AgentPhoneIndex != "" && agent.PhoneIndex != g.AgentPhoneIndex {
		return ErrGrantForOther
	}
	if err := notBarred(tx, agentID, g.AreaCode); err != nil {
		return err
	}
	homes, err := registry.HomesBoundTo(tx, agentID, s.Now())
	if err != nil {
		return err
	}
	if len(homes) == 0 && agent.PhoneIndex == "" {
		return ErrAgentNotVerified
	}
	return s.checkPrincipalLimit(tx, agentID, g, now)
}

// checkPrincipalLimit returns ErrTooManyPrincipals if accepting g would make the agent represent more owners (委托人) than
// the limit allows. Several grants from one account count once. Grants on paper are counted separately, by home (see
// principalOf).
func (s *Service) checkPrincipalLimit(tx *gorm.DB, agentID string, g *model.Grant, now time.Time) error {
	var running []string
	var one string
	err := errors.Join(
		tx.Raw(principalsOf, agentID, now).Scan(&running).Error,
		tx.Raw("SELECT "+principalOf+" FROM grants WHERE id = ?", g.ID).Scan(&one).Error,
	)
	if err != nil {
		return fmt.Errorf("count an agent's principals: %w", err)
	}
	if len(running) >= s.Terms.MaxPrincipals() && !slices.Contains(running, one) {
		return ErrTooManyPrincipals
	}
	return nil
}

// RevokeGrant revokes a proxy grant (委托) and notifies the other party. The agent may do so at any time. The owner gets
// ErrGrantUsed if the grant is for a single motion and the agent has already voted. Ballots already cast under the
// grant remain valid.
func (s *Service) RevokeGrant(ctx context.Context, caller model.Caller, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		g, err := readGrant(tx, s.DB.Locked(grantByID), id)
		if err != nil {
			return err
		}
		if g.Status == model.GrantRevoked {
			return nil
		}
		used, err := usedGrant(tx, g.ID)
		if err != nil {
			return err
		}
		if used && g.MotionID != "" && g.PrincipalID == caller.ID {
			return ErrGrantUsed
		}
		now := s.Now()
		g.Status, g.EndedAt = model.GrantRevoked, &now
		if err := saveGrant(tx, g); err != nil {
			return err
		}
		other := g.AgentID
		if other == caller.ID {
			other = g.PrincipalID
		}
		if other == "" {
			return nil
		}
		return messages.Send(tx, []string{other}, messages.Notification{
			Kind: "grant_ended", AboutType: "grant", AboutID: g.ID, Text: "代投票的委托取消了，请各自投票", PushText: "代投票的委托取消了",
		}, now)
	})
}

// HasGrant returns fault.ErrNotFound unless the caller is the principal or the agent of the proxy grant.
func (s *Service) HasGrant(ctx context.Context, caller model.Caller, id string) error {
	g, err := readGrant(s.DB.Read(ctx), grantByID, id)
	if err == nil && g.PrincipalID != caller.ID && g.AgentID != caller.ID {
		err = fault.ErrNotFound
	}
	return err
}

const grantsOfResident = "SELECT * FROM grants WHERE principal_id = ? OR agent_id = ? ORDER BY created_at DESC, id DESC"

// GrantsOf returns the proxy grants that the caller has given or received, newest first.
func (s *Service) GrantsOf(ctx context.Context, caller model.Caller) ([]GrantDetails, error) {
	db := s.DB.Read(ctx)
	var rows []model.Grant
	if err := db.Raw(grantsOfResident, caller.ID, caller.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list a resident's grants: %w", err)
	}
	out, err := readGrantDetails(db, rows)
	for i, g := range out {
		if g.Status == model.GrantOffered && g.PrincipalID == caller.ID {
			out[i].Token = s.tokenOf(g.ID)
		}
	}
	return out, err
}

const homesOfGrants = `SELECT g.grant_id, p.id AS property_id, p.label FROM grant_properties g
JOIN properties p ON p.id = g.property_id
WHERE g.grant_id IN ? ORDER BY p.sort_key`

func (s *Service) newGranted(tx *gorm.DB, g model.Grant) (GrantDetails, error) {
	details, err := readGrantDetails(tx, []model.Grant{g})
	if err != nil {
		return GrantDetails{}, err
	}
	return details[0], nil
}

func readGrantDetails(tx *gorm.DB, grants []model.Grant) ([]GrantDetails, error) {
	if len(grants) == 0 {
		return nil, nil
	}
	ids := slicex.Map(grants, func(g model.Grant) string { return g.ID })
	var used []string
	var rows []struct{ GrantID, PropertyID, Label string }
	if err := tx.Raw(homesOfGrants, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the homes of grants: %w", err)
	}
	if err := tx.Raw("SELECT DISTINCT grant_id FROM ballots WHERE grant_id IN ?", ids).Scan(&used).Error; err != nil {
		return nil, fmt.Errorf("find what was cast under grants: %w", err)
	}
	homes := map[string][]model.RollProperty{}
	for _, r := range rows {
		homes[r.GrantID] = append(homes[r.GrantID], model.RollProperty{PropertyID: r.PropertyID, Label: r.Label})
	}
	return slicex.Map(grants, func(g model.Grant) GrantDetails {
		return GrantDetails{Grant: g, Homes: homes[g.ID], Used: slices.Contains(used, g.ID)}
	}), nil
}

func usedGrant(tx *gorm.DB, id string) (bool, error) {
	n, err := store.Value[int64](tx, "what was cast under grant "+id, "SELECT COUNT(*) FROM ballots WHERE grant_id = ?",
		id)
	return n > 0, err
}

func readGrant(tx *gorm.DB, query string, arg any) (*model.Grant, error) {
	return store.One[model.Grant](tx, "a grant", query, arg)
}

func saveGrant(tx *gorm.DB, g *model.Grant) error {
	return store.Update(tx, "save grant "+g.ID, g.ID, g)
}

// EraseGrantNames erases the names, the agent's phone index and the reason from proxy grants.
var EraseGrantNames = store.EmptyColumns("grants", "agent_name", "principal_name", "agent_phone_index", "reason")

// RevokeGrantsOf revokes the proxy grants that a resident has given or holds, when the resident closes the account.
func RevokeGrantsOf(tx *gorm.DB, residentID string, now time.Time) error {
	const revoke = `UPDATE grants SET status = 'revoked', ended_at = ? WHERE (principal_id = ? OR agent_id = ?)
AND status IN ('offered', 'pending', 'active')`
	return store.Exec(tx, "revoke the grants of a resident", revoke, now, residentID, residentID)
}

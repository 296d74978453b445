package authority

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
)

// Errors for proxy grants made on paper (授权委托书).
var (
	ErrGrantDecided = fault.New(fault.Conflict, "grant_decided", "这项委托已经审核过")
	ErrAgentUnknown = fault.New(fault.Conflict, "agent_unknown", "代理人尚未在微信里验证这个手机号，请其先登录并验证")
	ErrOwnGrantWork = fault.New(fault.Forbidden, "own_grant_entry", "不能审核自己录入的委托书")
)

// GrantNameField is the vault field of the names on a paper grant.
const GrantNameField vault.Field = "grant.name"

// PaperGrant is a signed power of attorney (授权委托书) that was photographed.
//
// Law: Civil Code art. 165.
type PaperGrant struct {
	VoterID    string    `json:"voter_id" minLength:"1" maxLength:"64"`
	MotionID   string    `json:"motion_id,omitempty" maxLength:"64" doc:"the id of the motion that the grant covers; if omitted, the grant covers every motion in its period"`
	Principal  string    `json:"principal" minLength:"1" maxLength:"50" doc:"the name of the owner who signed the power of attorney"`
	Agent      string    `json:"agent" minLength:"1" maxLength:"50"`
	AgentPhone string    `json:"agent_phone" minLength:"1" maxLength:"20"`
	Scope      string    `json:"scope" minLength:"1" maxLength:"200"`
	Until      time.Time `json:"until"`
	Pictures   []string  `json:"file_ids" minItems:"1" maxItems:"9"`
}

// EnterGrant records a power of attorney on paper. Another staff member must approve it; see DecideGrant.
func (s *Service) EnterGrant(ctx context.Context, caller model.Caller, p PaperGrant) (PaperGrantView, error) {
	motionID, err := s.motionOfVoter(ctx, p.VoterID, p.MotionID)
	if err != nil {
		return PaperGrantView{}, err
	}
	number, sound := roster.CleanPhone(p.AgentPhone)
	if !sound {
		return PaperGrantView{}, fault.InvalidField("body.agent_phone", "手机号不正确")
	}
	if len(p.Pictures) == 0 {
		return PaperGrantView{}, fault.InvalidField("body.file_ids", "请上传授权委托书的照片")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (PaperGrantView, error) {
		m, err := motion.Read(tx, motionID)
		if err != nil {
			return PaperGrantView{}, err
		}
		now := s.Now()
		switch {
		case !caller.Covers(m.AreaCode):
			return PaperGrantView{}, fault.InvalidField("body.voter_id", "没有这一户")
		case !p.Until.After(now) || p.Until.After(now.Add(longestGrant)):
			return PaperGrantView{}, ErrGrantUntil.At("body.until", "应在现在之后、三年之内")
		}
		g := model.Grant{
			ID: store.NewID(), PrincipalName: s.Vault.Encrypt(GrantNameField, strings.TrimSpace(p.Principal)),
			AgentName:       s.Vault.Encrypt(GrantNameField, strings.TrimSpace(p.Agent)),
			AgentPhoneIndex: s.Vault.Index(residentPhone, number),
			EstateID:        m.EstateID, AreaCode: m.AreaCode, MotionID: p.MotionID, Scope: p.Scope, Source: model.GrantByPaper,
			Status: model.GrantPending, FromAt: now, UntilAt: store.Millisecond(p.Until), CreatedAt: now, EnteredBy: caller.ID,
		}
		// The token is never handed out; it only keeps the column unique.
		g.TokenHash = digestOfToken(s.tokenOf(g.ID))
		if err := files.Attach(tx, caller, PapersOfGrant(g.ID), p.Pictures, "body.file_ids"); err != nil {
			return PaperGrantView{}, err
		}
		if _, err := s.insertGrant(tx, g, motionID, p.VoterID); err != nil {
			return PaperGrantView{}, err
		}
		out, err := s.paperGranted(tx, g)
		if err != nil {
			return PaperGrantView{}, err
		}
		return out, s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, m, "enter_grant", "")
	})
}

// PapersOfGrant returns the reference under which the pictures of a power of attorney are attached.
func PapersOfGrant(id string) model.About { return model.About{Type: "grant", ID: id} }

// DecideGrant approves or refuses a paper power of attorney (授权委托书) that another staff member entered. Staff can also
// revoke an active one at the owner's request, by refusing it. Revoking fails with ErrGrantUsed if the power of
// attorney is for a single motion and the agent has already voted.
func (s *Service) DecideGrant(ctx context.Context, caller model.Caller, id string, approve bool,
	reason string) (PaperGrantView, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (PaperGrantView, error) {
		g, err := readGrant(tx, s.DB.Locked(grantByID), id)
		if err != nil {
			return PaperGrantView{}, err
		}
		if err := s.decideGrant(tx, caller, g, approve); err != nil {
			return PaperGrantView{}, err
		}
		g.Reason = reason
		if err := saveGrant(tx, g); err != nil {
			return PaperGrantView{}, err
		}
		err = s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.CheckPaper, Verb: "decide_grant", ObjectType: "grant", ObjectID: g.ID,
			AreaCode: g.AreaCode, Reason: g.Reason,
		})
		if err != nil {
			return PaperGrantView{}, err
		}
		return s.paperGranted(tx, *g)
	})
}

func (s *Service) decideGrant(tx *gorm.DB, caller model.Caller, g *model.Grant, approve bool) error {
	now := s.Now()
	switch {
	case g.Status == model.GrantActive && !approve:
		used, err := usedGrant(tx, g.ID)
		if err == nil && used && g.MotionID != "" {
			err = ErrGrantUsed
		}
		g.Status, g.EndedAt = model.GrantRevoked, &now
		return err
	case g.Status != model.GrantPending:
		return ErrGrantDecided
	}
	if err := identity.CheckDifferentPerson(caller, g.EnteredBy, ErrOwnGrantWork); err != nil {
		return err
	}
	g.DecidedBy = caller.ID
	if approve {
		return s.activateGrant(tx, g, now)
	}
	g.Status, g.EndedAt = model.GrantRefused, &now
	return nil
}

func (s *Service) activateGrant(tx *gorm.DB, g *model.Grant, now time.Time) error {
	agents, err := identity.ResidentsByPhone(tx, g.AgentPhoneIndex)
	if err != nil {
		return err
	}
	if len(agents) == 0 {
		return ErrAgentUnknown
	}
	if err := s.mayBeAgent(tx, agents[0], g, now); err != nil {
		return err
	}
	g.AgentID, g.Status, g.AcceptedAt = agents[0], model.GrantActive, &now
	offRoll, err := s.explainOffRoll(tx, g)
	if err != nil {
		return err
	}
	terms := "委托书社区已经审核，有效期内都可以投。"
	if offRoll != "" {
		terms = "委托书社区已经审核。" + roster.MaskNumbersIn(offRoll) + "。"
	}
	return messages.Send(tx, agents[:1], messages.Notification{
		Kind: "grant_approved", AboutType: "grant", AboutID: g.ID, Text: "有人请您代投票，请打开投票看一看\n" + terms,
		PushText: "有人请您代投票",
	}, now)
}

// GrantPage holds the filter and paging of a list of paper proxy grants.
type GrantPage struct {
	Status        model.GrantStatus
	Offset, Limit int
}

// PaperGrantView is a paper power of attorney (授权委托书) with the decrypted names and picture ids shown to staff.
type PaperGrantView struct {
	GrantDetails
	Principal, Agent string
	Pictures         []string
	OffRoll          string // In which running votes the agent cannot vote, and why; see explainOffRoll.
}

const paperGrants = "FROM grants WHERE source = 'paper' AND area_code BETWEEN ? AND (? = '' OR status = ?)"

// PaperGrants returns a page of the paper powers of attorney (授权委托书) in the caller's area, oldest first, and their
// total number.
func (s *Service) PaperGrants(ctx context.Context, caller model.Caller, p GrantPage) ([]PaperGrantView, int64, error) {
	db := s.DB.Read(ctx)
	rows, total, err := store.Page[model.Grant](db, store.List{
		Of: "grants on paper", Columns: "*", From: paperGrants, Order: "created_at, id",
		Args: []any{access.Area(caller.AreaCode), p.Status, p.Status},
	}, p.Offset, p.Limit)
	if err != nil {
		return nil, 0, err
	}
	out := make([]PaperGrantView, 0, len(rows))
	for _, row := range rows {
		g, err := s.paperGranted(db, row)
		if err != nil {
			return nil, 0, err
		}
		out = append(out, g)
	}
	return out, total, nil
}

func (s *Service) paperGranted(db *gorm.DB, row model.Grant) (PaperGrantView, error) {
	g, err := s.newGranted(db, row)
	if err != nil {
		return PaperGrantView{}, err
	}
	out := PaperGrantView{GrantDetails: g}
	if out.Principal, err = s.Vault.Decrypt(GrantNameField, row.PrincipalName); err != nil {
		return out, fmt.Errorf("read grant %s: %w", row.ID, err)
	}
	if out.Agent, err = s.Vault.Decrypt(GrantNameField, row.AgentName); err != nil {
		return out, fmt.Errorf("read grant %s: %w", row.ID, err)
	}
	if out.OffRoll, err = s.explainOffRoll(db, &row); err != nil {
		return out, err
	}
	out.Pictures, err = files.ListIDs(db, PapersOfGrant(row.ID))
	return out, err
}

// HasPaperGrant returns fault.ErrNotFound unless the id is that of a paper power of attorney in the caller's area.
func (s *Service) HasPaperGrant(ctx context.Context, caller model.Caller, id string) error {
	g, err := readGrant(s.DB.Read(ctx), grantByID, id)
	if err == nil && (g.Source != model.GrantByPaper || !caller.Covers(g.AreaCode)) {
		err = fault.ErrNotFound
	}
	return err
}

// Package assembly validates and stores the parts of a ballot beyond yes or no: options, candidates, seats, and the
// questions of an owners' assembly (业主大会).
package assembly

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/support/county"
	"gongdi/service/voting/motion"
)

const mostToChooseFrom = 6

// Service checks options and candidates against an estate's records.
type Service struct {
	*motion.Base
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	Committees Committees
}

// FillContest validates a motion's voting method, options and number of seats, and fills in their defaults. If
// unfinished is true, the motion may still have fewer options than its method needs.
func (s *Service) FillContest(db *gorm.DB, m *model.Motion, hasItems, unfinished bool) error {
	c := &m.Contest
	if err := fillPurpose(m); err != nil {
		return err
	}
	if err := checkMethod(m, hasItems); err != nil || !m.HasOptions() {
		return err
	}
	if m.Method == vote.Election {
		c.Order, c.Tie = cmp.Or(c.Order, vote.HeadsThenArea), cmp.Or(c.Tie, vote.Revote)
	} else {
		c.Seats = 1
	}
	if lack := lackOfOptions(m); lack != "" && !unfinished {
		return fault.InvalidField("body.options", lack)
	}
	c.Options = slices.Clone(c.Options)
	for i := range c.Options {
		if err := s.fillOption(db, m, &c.Options[i], c.Options[:i]); err != nil {
			return motion.RelocateFieldErrors(err, "body.", fmt.Sprintf("body.options[%d].", i))
		}
	}
	return nil
}

func checkMethod(m *model.Motion, hasItems bool) error {
	c := m.Contest
	switch {
	case !m.HasOptions() && len(c.Options) > 0:
		return fault.InvalidField("body.options", "只有多选一和选举才有选项")
	case m.Method != vote.Election && (c.Seats > 1 || c.Seats == 1 && !m.HasOptions() || c.Alternates > 0 ||
		c.Order != "" || c.Tie != ""):
		return fault.InvalidField("body.seats", "只有选举才设名额、候补、排序和票数相同时的办法")
	case !m.HasOptions():
		return nil
	case !m.IsOwnersVote() || hasItems:
		return fault.InvalidField("body.method", "意愿征询和附有勾选内容的事项不能多选一或选举")
	case m.Subject == "dismiss_manager":
		return fault.InvalidField("body.method", "解聘只能表决是否同意")
	case m.Method == vote.ChooseOne && len(c.Options) > mostToChooseFrom:
		return fault.InvalidField("body.options", "多选一最多六个选项")
	case m.Method == vote.ChooseOne:
		return nil
	case m.Kind != model.Ordinary:
		return fault.InvalidField("body.kind", "选举依照民法典第二百七十八条适用过半数的规则")
	case c.Seats < 1:
		return fault.InvalidField("body.seats", "请填写应选名额")
	case c.Alternates < 0 || c.Alternates > c.Seats:
		return fault.InvalidField("body.alternates", "候补名额不能多于应选名额")
	}
	return nil
}

// lackOfOptions returns a Chinese explanation if a motion has too few options to be voted on, and otherwise "".
func lackOfOptions(m *model.Motion) string {
	switch n := len(m.Contest.Options); {
	case m.Method == vote.ChooseOne && n < 2:
		return "多选一至少要有两个选项"
	case m.Method == vote.Election && n < m.Contest.Seats:
		return fmt.Sprintf("候选人只有 %d 名，少于应选名额 %d 名", n, m.Contest.Seats)
	}
	return ""
}

func (s *Service) fillOption(db *gorm.DB, m *model.Motion, o *model.Option, earlier []model.Option) error {
	if o.Label = strings.TrimSpace(o.Label); o.Label == "" {
		return fault.InvalidField("body.label", "请填写名称")
	}
	if slices.ContainsFunc(earlier, func(e model.Option) bool { return e.Code == o.Code }) {
		return fault.InvalidField("body.code", "编号重复")
	}
	if err := errors.Join(s.linkCandidate(db, m, o), s.resolveRef(db, m, o)); err != nil {
		return fault.First(err)
	}
	if o.OwnerID != "" && slices.ContainsFunc(earlier, func(e model.Option) bool { return e.OwnerID == o.OwnerID }) {
		return fault.InvalidField("body.owner_id", "这位业主已经是候选人")
	}
	return nil
}

// listedOwner is one owner in the owners' list (业主名册).
type listedOwner struct{ ID, PropertyID, NameIndex, Home, Building string }

const listedOwners = `SELECT o.id, o.property_id, o.name_index, p.label AS home, b.label AS building FROM owners o
JOIN properties p ON p.id = o.property_id JOIN buildings b ON b.id = p.building_id
WHERE p.estate_id = ? AND p.retired_at IS NULL AND `

// findOwners returns the candidate's entry in the estate's owners' list or, if the option has no owner id, all owners
// of the candidate's home.
func findOwners(db *gorm.DB, estateID string, o *model.Option) (owners []listedOwner, _ error) {
	where, id := "o.id = ?", o.OwnerID
	if id == "" {
		where, id = "o.property_id = ?", o.PropertyID
	}
	return store.All[listedOwner](db, "a candidate among the owners of estate "+estateID, listedOwners+where, estateID, id)
}

// linkCandidate finds an election candidate in the owners' list (业主名册), and stores the owner, home and building in the
// ballot option o. It skips a candidate copied from an earlier motion, because that option already has them. It also
// skips an option that names neither an owner nor a home.
func (s *Service) linkCandidate(db *gorm.DB, m *model.Motion, o *model.Option) error {
	if o.OwnerID == "" && o.PropertyID == "" || o.Home != "" {
		return nil
	}
	owners, err := findOwners(db, m.EstateID, o)
	if err != nil {
		return err
	}
	if len(owners) == 0 || o.PropertyID != "" && owners[0].PropertyID != o.PropertyID {
		return fault.InvalidField("body.owner_id", "本小区的业主名册中没有候选人"+o.Label+"，请重新选择")
	}
	if len(owners) > 1 {
		name := registry.NameIndex(s.Vault, o.Label)
		if owners = slices.DeleteFunc(owners, func(l listedOwner) bool { return l.NameIndex != name }); len(owners) != 1 {
			return fault.InvalidField("body.owner_id", "这一户有几位产权人，请指明是哪一位")
		}
	}
	o.OwnerID, o.PropertyID, o.Home, o.Building = owners[0].ID, owners[0].PropertyID, owners[0].Home, owners[0].Building
	return nil
}

// resolveRef validates the scheme, lift plan or management mode that a ballot option refers to. For a scheme or lift
// plan, it stores the digest of the version in the option, so that the vote is on that exact version. It skips a
// reference that already has a digest.
func (s *Service) resolveRef(db *gorm.DB, m *model.Motion, o *model.Option) (err error) {
	if o.Ref == nil || o.Ref.Digest != "" {
		return nil
	}
	o.Ref = new(*o.Ref)
	mode := model.ManagementMode(o.Ref.ID)
	switch find := s.Versions[o.Ref.Type]; {
	case o.Ref.Type == model.RefCompany,
		o.Ref.Type == model.RefMode && (mode == model.SelfManaged || mode == model.CompanyManaged):
		return nil
	case find == nil:
		return fault.UnknownCode("body.ref", "没有这种管理方式或方案",
			[]model.ManagementMode{model.SelfManaged, model.CompanyManaged})
	default:
		err = find(db, m.EstateID, o)
	}
	if errors.Is(err, fault.ErrNotFound) {
		return fault.InvalidField("body.ref", "本小区没有这个方案，或者这一版尚未公布、已经撤回")
	}
	return err
}

// CheckContests validates a draft's options and candidates before publication. It returns the problems that prevent
// publication, and warnings.
func (s *Service) CheckContests(db *gorm.DB, draft *model.Motion) (missing, warnings []motion.Remark, _ error) {
	rules, err := county.ReadCommitteeRules(db, draft.AreaCode)
	if err != nil {
		return nil, nil, err
	}
	for _, m := range draft.Motions() {
		if lack := lackOfOptions(m); lack != "" {
			missing = append(missing, motion.NewRemark("options_too_few", "“%s”：%s", m.Title, lack))
		}
		if m.Method != vote.Election {
			continue
		}
		ofPurpose, err := s.checkPurpose(db, m, rules)
		if err != nil {
			return nil, nil, err
		}
		warnings = append(warnings, ofPurpose...)
		for i := range m.Contest.Options {
			found, err := s.candidateWarnings(db, m, &m.Contest.Options[i])
			if err != nil {
				return nil, nil, err
			}
			warnings = append(warnings, found...)
		}
		dead, err := listDeadCandidates(db, m)
		if err != nil {
			return nil, nil, err
		}
		missing = append(missing, dead...)
	}
	return missing, append(warnings, WarnOfAlikeCandidates(draft)...), nil
}

func listDeadCandidates(db *gorm.DB, m *model.Motion) (out []motion.Remark, _ error) {
	homes := slicex.Map(m.Contest.Options, func(o model.Option) string { return o.PropertyID })
	deaths, err := registry.ReadDeaths(db, homes)
	for _, o := range m.Contest.Options {
		if deaths[o.OwnerID] != "" {
			out = append(out, motion.NewRemark("candidate_died", "候选人%s已登记去世，请从名单中删除", o.Label))
		}
	}
	return out, err
}

func (s *Service) candidateWarnings(db *gorm.DB, m *model.Motion, o *model.Option) (out []motion.Remark, _ error) {
	owners, err := findOwners(db, m.EstateID, o)
	switch {
	case err != nil:
		return nil, err
	case len(owners) == 0:
		out = append(out, motion.NewRemark("candidate_unlinked", "候选人%s没有对应到业主名册中的业主", o.Label))
	case owners[0].NameIndex != registry.NameIndex(s.Vault, o.Label):
		out = append(out, motion.NewRemark("candidate_name_differs", "候选人%s与%s所选产权人的姓名不一致，请核对", o.Label, o.Home))
	}
	if !o.Consented {
		out = append(out, motion.NewRemark("consent_missing", "候选人%s尚未确认同意公示", o.Label))
	}
	return out, nil
}

package voting

import (
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/voting/motion"
)

const usableAccounts = "SELECT role, area_code FROM staff WHERE disabled_at IS NULL AND unconfirmed_by = ''"

// paperWarnings returns the warnings about a draft's paper ballots, such as problems with the printed content or the
// lack of a second account to check the entered ballots.
func (s *Service) paperWarnings(tx *gorm.DB, m *model.Motion, homes []model.RollProperty) ([]motion.Remark, error) {
	out, err := s.Doors.WarnOfPapers(tx, m, homes)
	if m.HasIDNumber() {
		out = append(out, motion.Remark{Code: "id_number",
			Message: "文中有完整的身份证号码，请删去。手机和打印件会遮住号码，但签署的结果和核验材料中仍有全文，发布后不能修改"})
	}
	if err != nil || m.PaperCheck != model.PaperDouble {
		return out, err
	}
	var accounts []model.Staff
	if err := tx.Raw(usableAccounts).Scan(&accounts).Error; err != nil {
		return nil, fmt.Errorf("find who could check the papers of motion %s: %w", m.ID, err)
	}
	checkers := slicex.Count(accounts, func(a model.Staff) bool {
		return a.Role.May(model.CheckPaper) && model.IsWithinArea(m.AreaCode, a.AreaCode)
	})
	if checkers < 2 {
		out = append(out, motion.Remark{Code: "no_second_checker",
			Message: m.Reword("纸质票须两人核对，但本辖区没有第二个可以核对的账号，未经核对的纸质票不计入。") +
				"请管理员增加街道或社区账号，或者发布后指定监票人"})
	}
	return out, nil
}

// warnStreetOfProxies sends the street office, after an automatic seal, the warnings about proxy ballots that it would
// have seen when sealing manually.
func (s *Service) warnStreetOfProxies(tx *gorm.DB, m *model.Motion) error {
	warnings, err := s.Ballots.ProxyWarnings(tx, m)
	if err != nil {
		return err
	}
	for _, w := range warnings {
		n := messages.Notification{Kind: "office_proxy_papers", AboutType: "motion", AboutID: m.ID,
			PushText: "已封存的表决有委托票需要核查"}
		n.Text = store.FitColumn("“"+m.Title+"”已到时封存，下列委托票已按录入计票，请在公告结果前核查："+w.Finding+"\n"+
			strings.Join(w.Homes, "、"), 400)
		if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, m.AreaCode, n, s.Now()); err != nil {
			return err
		}
	}
	return nil
}

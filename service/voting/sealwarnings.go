package voting

import (
	"context"
	"fmt"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/voting/assembly"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

// SealWarning is a warning shown before a vote's result is finalised (封存), with the homes concerned. Unlike an open
// matter, it does not keep the vote from being sealed.
type SealWarning struct {
	Code    string   `json:"code"`
	Message string   `json:"message"`
	Homes   []string `json:"homes"`
}

// ListSealWarnings returns the warnings on a running vote's ballots and roll. Only an owners' vote, which is legally
// binding, is warned of gaps in its receipt log, scans, spot checks and delivery.
func (s *Service) ListSealWarnings(ctx context.Context, m *model.Motion) (warnings []SealWarning, _ error) {
	checks := []func(context.Context, *model.Motion) ([]SealWarning, error){
		s.checkBallots, s.checkProxies, s.checkReceiptLog, s.checkStaffPapers,
		s.checkLateNumbers, s.WarnOfUndelivered,
	}
	for _, check := range checks {
		found, err := check(ctx, m)
		if err != nil {
			return nil, err
		}
		warnings = append(warnings, found...)
	}
	for _, w := range assembly.WarnOfAlikeCandidates(m) {
		warnings = append(warnings, SealWarning{Code: w.Code, Message: w.Message})
	}
	if !m.IsOwnersVote() {
		return wordForPoll(warnings), nil
	}
	return warnings, nil
}

// guardsOfOwnersVotes lists the codes of the warnings that a willingness poll (意愿征询) does not get.
var guardsOfOwnersVotes = []string{"unserved", "receipt_log_empty", "papers_above_log", "papers_without_scan",
	"owners_not_told"}

func wordForPoll(warnings []SealWarning) (kept []SealWarning) {
	for _, w := range warnings {
		if !slices.Contains(guardsOfOwnersVotes, w.Code) {
			w.Message = model.PollWords.Replace(w.Message)
			kept = append(kept, w)
		}
	}
	return kept
}

// warnOfHomes returns one warning about the homes, or none if homes is empty. words is a format string that takes the
// number of homes.
func warnOfHomes(code, words string, homes []string) []SealWarning {
	if len(homes) == 0 {
		return nil
	}
	return []SealWarning{{Code: code, Message: fmt.Sprintf(words, len(homes)), Homes: homes}}
}

// checkBallots warns of ballots that will not count as their paper says.
func (s *Service) checkBallots(ctx context.Context, m *model.Motion) (warnings []SealWarning, _ error) {
	for _, check := range []struct{ code, query, words string }{
		{"paper_conflict", homesInConflict, "%d 处房屋的纸质票与手机票不一致，业主尚未确认，封存后以手机票为准"},
		{"ballot_disputed", homesInDispute, "%d 处房屋的共有人意见不一，封存后按无效票处理"},
		{"paper_spoiled", spoiledOf, "%d 处房屋的纸质票填写有误，封存后按无效票处理"},
	} {
		var homes []string
		if err := s.DB.Read(ctx).Raw(check.query, m.ID).Scan(&homes).Error; err != nil {
			return nil, fmt.Errorf("check the ballots of motion %s: %w", m.ID, err)
		}
		warnings = append(warnings, warnOfHomes(check.code, check.words, homes)...)
	}
	return warnings, nil
}

func (s *Service) checkProxies(ctx context.Context, m *model.Motion) (warnings []SealWarning, _ error) {
	proxies, err := s.Ballots.ProxyWarnings(s.DB.Read(ctx), m)
	for _, w := range proxies {
		warnings = append(warnings, SealWarning{Code: w.Code, Message: w.Message, Homes: w.Homes})
	}
	return warnings, err
}

const (
	loggedAndCounted = `SELECT COUNT(*) AS counted, (SELECT COALESCE(SUM(sheets), 0) FROM paper_receipts
WHERE motion_id = @motion AND struck_at IS NULL) AS logged,
(SELECT ` + motion.SheetsEntered + ` FROM motions m WHERE m.id = @motion) AS entered
FROM roll_voters v JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id = @motion AND b.signed_on <> '' AND b.word = ''`
	typedLateOf = labelsOf + `EXISTS (SELECT 1 FROM ballots b WHERE b.motion_id = v.motion_id AND b.voter_id = v.id
AND b.version = v.current_version AND b.receipt_id <> '')` + byPosition
)

// checkReceiptLog warns if more papers count than the receipt log (收票登记) records. Papers typed without a line may then
// have left their logged sheets to papers that were typed after the close.
func (s *Service) checkReceiptLog(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	db := s.DB.Read(ctx)
	var papers struct{ Counted, Logged, Entered int64 }
	if err := db.Raw(loggedAndCounted, map[string]any{"motion": m.ID}).Scan(&papers).Error; err != nil {
		return nil, fmt.Errorf("count the papers of motion %s: %w", m.ID, err)
	}
	if papers.Logged == 0 && papers.Entered > 0 {
		return []SealWarning{{Code: "receipt_log_empty",
			Message: "本次表决使用了纸质票，但收票登记为空，无法证明纸质票的份数和收到时间。请先补登，封存后不能再登记"}}, nil
	}
	if papers.Counted <= papers.Logged {
		return nil, nil
	}
	var homes []string
	if err := db.Raw(typedLateOf, m.ID).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("list the papers of motion %s that were typed after the close: %w", m.ID, err)
	}
	return warnOfHomes("papers_above_log",
		"计入的纸质票比收票登记的份数多，其中 %d 处房屋的票在截止后录入，请核对是否在截止前收到", homes), nil
}

func (s *Service) checkStaffPapers(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	db := s.DB.Read(ctx)
	papers, err := ballot.ListStaffPapers(db, m.ID)
	if err != nil || len(papers) == 0 {
		return nil, err
	}
	hasScan := slicex.ToMap(papers, func(p ballot.StaffPaper) (string, bool) { return p.VoterID, p.HasScan })
	var homes []model.RollProperty
	const homesOfRoll = "SELECT property_id, voter_id, label FROM roll_properties WHERE motion_id = ? ORDER BY position"
	if err := db.Raw(homesOfRoll, m.ID).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("read the homes of motion %s: %w", m.ID, err)
	}
	homes = slices.DeleteFunc(homes, func(h model.RollProperty) bool {
		_, hasPaper := hasScan[h.VoterID]
		return !hasPaper
	})
	unscanned := warnOfHomes("papers_without_scan", "%d 处房屋的纸质票没有照片或扫描件，业主否认时只能凭原件核实",
		selectLabels(homes, func(h model.RollProperty) bool { return !hasScan[h.VoterID] }))
	untold, err := s.checkOwnersNotified(db, m, homes, papers)
	return append(unscanned, untold...), err
}

func selectLabels(homes []model.RollProperty, matches func(model.RollProperty) bool) (labels []string) {
	for _, h := range homes {
		if matches(h) {
			labels = append(labels, h.Label)
		}
	}
	return labels
}

package voting

import (
	"context"
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/service/voting/assembly"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/roll"
	"gongdi/service/waiting/answercount"
)

// ListSealWarnings returns further warnings to show before sealing, in addition to the unresolved ballots that
// CheckSeal reports.
func (s *Service) ListSealWarnings(ctx context.Context, m *model.Motion) (warnings []SealWarning, _ error) {
	for _, check := range []func(context.Context, *model.Motion) ([]SealWarning, error){
		s.checkWaitingAnswers, s.checkUntyped,
		s.checkUnentered, s.CheckReceiptLog, s.checkRestoredHomes, s.checkStaffPapers, s.checkLatePapers,
		s.checkLateNumbers,
	} {
		found, err := check(ctx, m)
		if err != nil {
			return nil, err
		}
		warnings = append(warnings, found...)
	}
	for _, w := range assembly.WarnOfAlikeCandidates(m) {
		warnings = append(warnings, SealWarning{Code: w.Code, Message: w.Message})
	}
	return warnings, nil
}

// warnOfHomes returns one warning about the homes, or none if homes is empty. words is a format string that takes the
// number of homes.
func warnOfHomes(code, words string, homes []string) []SealWarning {
	if len(homes) == 0 {
		return nil
	}
	return []SealWarning{{Code: code, Message: fmt.Sprintf(words, len(homes)), Homes: homes}}
}

func (s *Service) checkWaitingAnswers(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	phoned, err := answercount.CountInPoll(s.DB.Read(ctx), m, s.Now())
	if err != nil || phoned.Waiting == 0 {
		return nil, err
	}
	return []SealWarning{{Code: "answers_waiting", Message: fmt.Sprintf("%d 份手机作答还没有核对，出结果后不能再计入", phoned.Waiting)}}, nil
}

func (s *Service) checkUntyped(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	if !s.isClosedPoll(m) {
		return nil, nil
	}
	uncounted, err := CountUncounted(s.DB.Read(ctx), m)
	if err != nil || !uncounted.Printed {
		return nil, err
	}
	return []SealWarning{{Code: "papers_untyped", Message: "征询表已打印，一张也没有录入，出结果后不能再录入"}}, nil
}

func (s *Service) checkUnentered(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	papers, err := countPapers(s.DB.Read(ctx), m.ID)
	if err != nil || papers.Unentered <= 0 {
		return nil, err
	}
	message := fmt.Sprintf("收票登记 %d 张，只录入 %d 张，相差 %d 张。请查找补录或更正登记，封存后不能再录入",
		papers.Logged, papers.Entered, papers.Unentered)
	if !m.IsOwnersVote() {
		message = fmt.Sprintf("还有 %d 张收到的征询表没有录入，出结果后不能再录入", papers.Unentered)
	}
	return []SealWarning{{Code: "papers_unentered", Message: message}}, nil
}

func (s *Service) checkRestoredHomes(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	homes, err := roll.ListRestoredHomes(s.DB.Read(ctx), m)
	return warnOfHomes("homes_restored",
		"%d 户在发布后撤回注销或改变用途，不在本次名册内，未计入总数。应当列入的，请先更正名册", homes), err
}

func (s *Service) checkStaffPapers(ctx context.Context, m *model.Motion) ([]SealWarning, error) {
	db := s.DB.Read(ctx)
	papers, err := ballot.ListStaffPapers(db, m.ID)
	if err != nil || len(papers) == 0 {
		return nil, err
	}
	hasScan := make(map[string]bool, len(papers))
	for _, p := range papers {
		hasScan[p.VoterID] = p.HasScan
	}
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

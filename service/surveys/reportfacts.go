package surveys

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// sayRateRule returns the report's explanation of how satisfaction rates and scores were computed, using each
// question's own grade labels. It is empty if the survey has no satisfaction question.
func sayRateRule(figures []opinion.Figure) string {
	var formulas, conflicts []string
	titles := map[string][]string{}
	score := "满意度得分按 100、80、60、40、20 加权平均"
	for _, f := range figures {
		title := "“" + f.Question.Label + "”"
		if conflict := f.Question.GradeConflict(); conflict != "" {
			conflicts = append(conflicts, title+"分级有误，不予计算（"+conflict+"）")
		} else if formula := f.RateFormula(); formula != "" {
			if titles[formula] == nil {
				formulas = append(formulas, formula)
			}
			titles[formula] = append(titles[formula], title)
		}
	}
	for i, formula := range formulas {
		formulas[i] = "满意率＝" + formula
		if i > 0 {
			formulas[i] = "但" + strings.Join(titles[formula], "") + "的" + formulas[i]
		}
	}
	if slices.ContainsFunc(figures, func(f opinion.Figure) bool { return f.Question.HasFewerGrades() }) {
		score += "，不足五级的题各级的分值不变"
	}
	if len(formulas) > 0 {
		formulas = append(formulas, score)
	}
	return strings.Join(append(formulas, conflicts...), "；")
}

// sayEntered returns the survey report's sentence on how many responses were entered by staff.
func sayEntered(r *Results) string {
	if r.Survey.Anonymous {
		return sayPapersAndPhones(r)
	}
	accepted := r.Channels[string(model.SurveyAccepted)]
	text := fmt.Sprintf("工作人员录入 %d 份", r.Channels[string(model.SurveyAtDoor)]+accepted)
	if accepted > 0 {
		text += fmt.Sprintf("，其中 %d 份是“%s”", accepted, model.AcceptedWords)
	}
	return text + "。"
}

// sayPapersAndPhones returns the report's sentences on how an anonymous survey was answered.
func sayPapersAndPhones(r *Results) string {
	phones := r.Channels[string(model.SurveyByPhone)]
	text := fmt.Sprintf("纸质 %d 份，由工作人员录入；", r.Channels[string(model.SurveyAtDoor)])
	switch {
	case r.IsRunning && phones == 0:
		text += "手机作答满 5 份才显示份数。"
	case r.IsPapersOnly:
		text += "手机作答不足 5 份，为保护匿名没有计入，仅按纸质问卷统计。"
	case r.PhonesLeftOut:
		text += fmt.Sprintf("手机 %d 份，其后的手机作答太少，为保护匿名没有计入。", phones)
	default:
		text += fmt.Sprintf("手机 %d 份。", phones)
	}
	if r.LacksRate {
		text += "没有计入的超过全部答卷的十分之一，所以不计算满意率。"
	}
	return text + "纸质问卷不记门牌，同一户可能答了两次。"
}

// sayWithheld returns the report's sentence on why an anonymous survey has no figures, or "" if it has them.
func sayWithheld(r *Results) string {
	switch {
	case r.IsRunning:
		return "匿名问卷截止、纸质问卷录完以后才有结果。"
	case r.Hidden:
		return "匿名问卷计入的答卷不足五份，不公布结果。"
	}
	return ""
}

// nameEstates returns the names of the estates that a community's or street's survey covered. It returns "" for other
// audiences, whose label already names the estate.
func (s *Service) nameEstates(ctx context.Context, v *model.Survey) (string, error) {
	if !isWide(v) {
		return "", nil
	}
	const query = `SELECT name FROM estates
WHERE id IN (SELECT estate_id FROM survey_homes WHERE survey_id = ?) ORDER BY name`
	names, err := store.All[string](s.DB.Read(ctx), "the estates of survey "+v.ID, query, v.ID)
	return strings.Join(names, "、"), err
}

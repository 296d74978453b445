package surveys

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

var (
	errNoRemark          = fault.New(fault.Conflict, "no_such_remark", "没有这条留言，或者留言已经更改、删除，请重新查看")
	errStreetMustRuleOut = fault.ErrForbidden.WithDetail("不是险情的，须由街道确认；要办的，请转为反映")
	errSecretRemark      = fault.ErrForbidden.WithDetail("这段话需要保密，由街道办理")
	errFiledOtherwise    = fault.InvalidField("body.about_community", "这段话已经转为反映；反映的是社区的，请街道在那件反映里改为保密")
)

const remarkField vault.Field = "survey_remark.id"

// digestRemark returns an HMAC that identifies a home's remark in a survey without revealing its text.
func (s *Service) digestRemark(surveyID, home string, words []string) string {
	return s.Vault.Index(remarkField, surveyID+"/"+home+"/"+strings.Join(words, "\n"))
}

// RemarkDecision is a clerk's decision on a free-text remark in a home's survey response: either file the remark as a
// case (诉求件), or record that it reports no real danger (险情).
type RemarkDecision struct {
	Outcome string `json:"outcome" enum:"@survey_remark_outcome" doc:"the decision on the remark; only street staff may choose no_danger"`
	Digest  string `json:"digest,omitempty" maxLength:"64" doc:"the digest of the listed remark to decide; if omitted, the home's latest remark about a danger is used or, failing that and for the outcome case, its latest remark"`

	AboutCommunity bool `json:"about_community,omitempty" doc:"for the outcome case: the remark is about the community, so the case is secret and the community never opens it"`
}

// check refuses a decision that does not fit the survey, or that is not the caller's to make.
func (d RemarkDecision) check(caller model.Caller, v *model.Survey, home string) error {
	switch {
	case !listsRemarks(v) || v.Anonymous != (home == ""):
		return errNotByDoor
	case v.Anonymous && d.Digest == "":
		return fault.InvalidField("body.digest", "匿名问卷没有门牌，请指明是哪一条留言")
	case d.Outcome != "case" && !caller.May(model.ConductCases):
		return errStreetMustRuleOut
	}
	return nil
}

// DecideRemark turns a home's survey remark into a case (转为反映) by calling file, or records that it is no danger (不是险情).
// It returns the id of the remark's case, if any. Repeating a decision changes nothing. In an anonymous survey home
// must be empty, and the digest names the remark. Only the street decides on a secret remark, or learns its case again.
func (s *Service) DecideRemark(ctx context.Context, caller model.Caller, v *model.Survey, home string, d RemarkDecision,
	file func(*gorm.DB, Remark) (string, error)) (string, error) {
	isCase := d.Outcome == "case"
	if err := d.check(caller, v, home); err != nil {
		return "", err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		remarks, outcomes, err := s.lockRemarks(tx, v, home)
		if err != nil {
			return "", err
		}
		r, isFound := pickRemark(remarks, d.Digest, isCase)
		outcome := outcomes[cmp.Or(r.Digest, d.Digest, s.digestRemark(v.ID, home, nil))]
		isRuledOut := !isCase && outcome.NoDanger && !r.IsTask
		k, err := s.readSecrets(tx, v, home)
		if err != nil {
			return "", err
		}
		filed, isFiled := k.cases[outcome.ComplaintID]
		r.Secret = filed.Secret || k.isSecret(home, r.answers)
		isHidden := r.Secret && !readsSecrets(caller)
		switch {
		case isHidden && isFiled:
			return "", nil
		case isHidden:
			return "", errSecretRemark
		case isFiled && d.AboutCommunity && !filed.AboutCommunity:
			return "", errFiledOtherwise
		case outcome.ComplaintID != "", isRuledOut:
			return outcome.ComplaintID, nil
		case !isFound && !isCase:
			return "", errNoRemark.WithDetail("没有这条可能有险情的留言，或者留言已经更改，请重新查看")
		case !isFound:
			return "", errNoRemark
		}
		verb := "rule_out_remark"
		if isCase {
			verb = "file_remark"
			if r.CaseID, err = file(tx, r); err != nil {
				return "", err
			}
		} else {
			r.NoDanger = true
		}
		if err := settleRemark(tx, v.ID, r, remarks); err != nil {
			return "", err
		}
		return r.CaseID, s.Audit.RecordOn(ctx, tx, caller, model.ExportSurveys, v, verb, r.Estate+r.Label)
	})
}

// lockRemarks locks a home's row in a survey and returns the home's remarks: its responses that express dissatisfaction
// or have free text. It also returns staff's decisions on them, keyed by Remark.Digest. In an anonymous survey it locks
// the survey, and returns all remarks.
//
// A response that reported a danger (险情) may have been replaced or erased before staff checked it. If no other remark
// of the home awaits that check, the result includes a remark without text, so that staff can still close the task.
func (s *Service) lockRemarks(tx *gorm.DB, v *model.Survey,
	home string) ([]Remark, map[string]model.SurveyRemark, error) {
	var err error
	if v.Anonymous {
		err = s.DB.LockRows(tx, "surveys", "id = ?", v.ID)
	} else {
		err = s.lockHome(tx, v.ID, home)
	}
	if err != nil {
		return nil, nil, err
	}
	list, err := s.readRemarks(tx, v, home)
	return slices.Concat(list.Items, list.Erased), list.outcomes, err
}

func (s *Service) lockHome(tx *gorm.DB, surveyID, home string) error {
	return s.DB.LockRows(tx, "survey_homes", "survey_id = ? AND property_id = ?", surveyID, home)
}

// pickRemark returns the free-text survey remark that a clerk's decision is about. If isCase is true, the clerk is
// filing a remark as a case, so only remarks with text qualify. If it is false, the clerk is ruling out a danger (险情),
// so only remarks about a possible danger qualify. A non-empty digest must match Remark.Digest, the HMAC of the text.
func pickRemark(remarks []Remark, digest string, isCase bool) (picked Remark, isFound bool) {
	for _, r := range remarks {
		fits := r.Danger || r.IsTask
		if isCase {
			fits = len(r.Words) > 0
		}
		isOther := digest != "" && r.Digest != digest
		if !fits || isOther {
			continue
		}
		isLater := r.Danger == picked.Danger && r.AnsweredAt.After(picked.AnsweredAt)
		if !isFound || isLater || len(r.Words) == 0 { // an erased danger is the only task of its home
			picked = r
			isFound = true
		}
	}
	return picked, isFound
}

// readOutcomes returns how the remarks written in a survey (问卷留言) were handled, for example by filing a case. The map's
// key is the remark's HMAC. A non-empty home (a home's id) limits the result to that home.
func readOutcomes(db *gorm.DB, surveyID, home string) (map[string]model.SurveyRemark, error) {
	const query = "SELECT * FROM survey_remarks WHERE survey_id = ? AND (? = '' OR property_id = ?)"
	rows, err := store.All[model.SurveyRemark](db, "the decided remarks of survey "+surveyID, query, surveyID, home, home)
	return slicex.KeyBy(rows, func(row model.SurveyRemark) string { return row.ID }), err
}

// settleRemark stores staff's decision on the survey remark r: the case filed for it, or that it reports no real danger
// (险情). If staff have an open task to check that danger, settleRemark ends the task, unless another of the home's
// remarks (ofHome) still needs checking. The caller must have locked the home.
func settleRemark(tx *gorm.DB, surveyID string, r Remark, ofHome []Remark) error {
	if err := tx.Exec("DELETE FROM survey_remarks WHERE id = ?", r.Digest).Error; err != nil {
		return fmt.Errorf("replace the outcome of a remark in survey %s: %w", surveyID, err)
	}
	row := model.SurveyRemark{ID: r.Digest, SurveyID: surveyID, PropertyID: r.PropertyID, ComplaintID: r.CaseID,
		NoDanger: r.NoDanger}
	if err := tx.Create(&row).Error; err != nil {
		return fmt.Errorf("store the outcome of a remark in survey %s: %w", surveyID, err)
	}
	if r.CaseID != "" && r.UnreadKey != "" {
		if _, err := markRead(tx, surveyID, r.UnreadKey); err != nil {
			return err
		}
	}
	isOtherTask := func(other Remark) bool { return other.IsTask && other.Digest != r.Digest }
	if !r.IsTask || slices.ContainsFunc(ofHome, isOtherTask) {
		return nil
	}
	const unmark = "UPDATE survey_homes SET danger_at = NULL WHERE survey_id = ? AND property_id = ?"
	return store.Exec(tx, "end the task for a danger in survey "+surveyID, unmark, surveyID, r.PropertyID)
}

package surveys

import (
	"context"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// Only the street reads free text that asks for secrecy (保密), or from which a secret case was filed. This applies to
// all that the home writes in the survey, so that a correction or a second answer does not give her away.

// hiddenWords stands in the place of a secret text.
const hiddenWords = "（这段话需要保密，只有街道能看到）"

// secrets knows which free text of a survey is secret.
type secrets struct {
	service   *Service
	survey    *model.Survey
	questions []opinion.Question
	homes     map[string]bool            // the homes whose words are secret
	digests   map[string]bool            // the remarks of an anonymous survey that are secret cases
	cases     map[string]model.Complaint // the cases of all remarks, by id
}

// readSecrets returns the secrets of a survey, or those of one home if home is not empty.
func (s *Service) readSecrets(db *gorm.DB, v *model.Survey, home string) (_ *secrets, err error) {
	k := &secrets{service: s, survey: v, homes: map[string]bool{}, digests: map[string]bool{}}
	if k.questions, err = Questions(v); err != nil {
		return nil, err
	}
	query := "SELECT property_id FROM survey_homes WHERE survey_id = @survey AND is_secret = 1"
	if home != "" {
		query += " AND property_id = @home"
	}
	marked, err := store.All[string](db, "the secret homes of survey "+v.ID, query,
		map[string]any{"survey": v.ID, "home": home})
	if err != nil {
		return nil, err
	}
	for _, id := range marked {
		k.homes[id] = true
	}
	outcomes, err := readOutcomes(db, v.ID, home)
	if err != nil {
		return nil, err
	}
	return k, k.addCases(db, outcomes)
}

func (k *secrets) addCases(db *gorm.DB, outcomes map[string]model.SurveyRemark) (err error) {
	var ids []string
	for _, outcome := range outcomes {
		if outcome.ComplaintID != "" {
			ids = append(ids, outcome.ComplaintID)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	if k.cases, err = k.service.ReadCases(db, ids); err != nil {
		return err
	}
	for digest, outcome := range outcomes {
		switch {
		case !k.cases[outcome.ComplaintID].Secret:
		case k.survey.Anonymous:
			k.digests[digest] = true
		default:
			k.homes[outcome.PropertyID] = true
		}
	}
	return nil
}

// isSecret reports whether the free text among a home's answers is secret. In an anonymous survey home is empty.
func (k *secrets) isSecret(home string, answers opinion.Answers) bool {
	if k.homes[home] || k.service.hasWishForSecrecy(k.questions, answers) {
		return true
	}
	if len(k.digests) == 0 {
		return false
	}
	words := listDangerWords(listReadByDoor(k.questions), answers, k.survey.EndsAt())
	return k.digests[k.service.digestRemark(k.survey.ID, "", words)]
}

func (s *Service) hasWishForSecrecy(questions []opinion.Question, answers opinion.Answers) bool {
	return slices.ContainsFunc(listWords(questions, answers), s.AsksForSecrecy)
}

func readsSecrets(caller model.Caller) bool { return caller.Role == model.RoleStreet }

// show returns a home's answers as the caller may read them. All that shows free text to staff must read it through
// this function.
func (k *secrets) show(caller model.Caller, home string, answers opinion.Answers) (_ opinion.Answers, isHidden bool) {
	if readsSecrets(caller) || !k.isSecret(home, answers) {
		return answers, false
	}
	shown := maps.Clone(answers)
	for _, q := range k.questions {
		if q.Type == opinion.Text && answers[q.Code].Text != "" {
			shown[q.Code] = opinion.Value{Kind: opinion.Word, Text: hiddenWords}
		}
	}
	return shown, true
}

// eachReadable is eachResponse with the free text, as the caller may read it.
func (s *Service) eachReadable(db *gorm.DB, caller model.Caller, v *model.Survey, and string, fn func(reply)) error {
	k, err := s.readSecrets(db, v, "")
	if err != nil {
		return err
	}
	return s.eachResponse(db, v, true, and, func(one reply) {
		var home string
		if !v.Anonymous {
			home = one.row.PropertyID
		}
		one.answers, _ = k.show(caller, home, one.answers)
		fn(one)
	})
}

// isHiddenRemark reports whether a remark has words that the caller may not read.
func (k *secrets) isHiddenRemark(caller model.Caller, r Remark) bool {
	_, isHidden := k.show(caller, r.PropertyID, r.answers)
	return isHidden && len(r.Words) > 0
}

// showRemarks returns a whole list of remarks as the caller may read it. A hidden remark says only whether the street
// has dealt with it: it has no case, no danger and no task. A list that holds only dangers leaves it out, because its
// row would tell who named one.
func (k *secrets) showRemarks(caller model.Caller, list Remarks) Remarks {
	if readsSecrets(caller) {
		return list
	}
	all := slices.Clone(list.unsorted)
	if !isReadByDoor(k.survey) {
		all = slices.DeleteFunc(all, func(r Remark) bool { return k.isHiddenRemark(caller, r) })
	}
	for i, r := range all {
		if !k.isHiddenRemark(caller, r) {
			continue
		}
		isOpen := r.IsTask || r.UnreadKey != ""
		all[i] = Remark{PropertyID: r.PropertyID, EstateID: r.EstateID, Estate: r.Estate, Label: r.Label, Grade: r.Grade,
			Dissatisfied: r.Dissatisfied, Waiting: r.Waiting, Replaced: r.Replaced, Words: []string{hiddenWords},
			Secret: true, Hidden: true, Handled: r.CaseID != "" || !isOpen}
	}
	shown := sortRemarks(all)
	shown.Graded = list.Graded
	shown.Erased = slices.DeleteFunc(list.Erased, func(r Remark) bool { return k.homes[r.PropertyID] })
	return shown
}

// dropHiddenKeys returns keys without the Remark.UnreadKey values of the remarks that the caller may not read.
func (s *Service) dropHiddenKeys(db *gorm.DB, caller model.Caller, v *model.Survey, keys []string) ([]string, error) {
	if readsSecrets(caller) {
		return keys, nil
	}
	list, k, err := s.readRemarksAndSecrets(db, v)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
		return slices.ContainsFunc(list.Items, func(r Remark) bool {
			return r.UnreadKey == key && k.isHiddenRemark(caller, r)
		})
	}), nil
}

func (s *Service) readRemarksAndSecrets(db *gorm.DB, v *model.Survey) (Remarks, *secrets, error) {
	list, err := s.readRemarks(db, v, "")
	if err != nil {
		return Remarks{}, nil, err
	}
	k, err := s.readSecrets(db, v, "")
	return list, k, err
}

// markSecret records that a home's words in a survey have asked for secrecy. As in a case, that is never taken back.
func markSecret(tx *gorm.DB, surveyID, home string) error {
	const mark = "UPDATE survey_homes SET is_secret = 1 WHERE survey_id = ? AND property_id = ?"
	return store.Exec(tx, "note a wish for secrecy in survey "+surveyID, mark, surveyID, home)
}

// noteWords records the wish for secrecy and the danger (险情) in a home's free-text answers, if they have any.
func (s *Service) noteWords(tx *gorm.DB, v *model.Survey, home, authorID string, questions []opinion.Question,
	answers opinion.Answers) error {
	if s.hasWishForSecrecy(questions, answers) {
		if err := markSecret(tx, v.ID, home); err != nil {
			return err
		}
	}
	return s.noteDanger(tx, v, home, authorID, questions, answers)
}

// BackfillSecretWords is a data upgrade that marks the homes whose remarks ask for secrecy, in the surveys that have
// tasks. The community would otherwise keep a task that only the street can end.
func (s *Service) BackfillSecretWords(ctx context.Context) error {
	const query = `SELECT * FROM surveys WHERE id IN (SELECT survey_id FROM survey_homes WHERE danger_at IS NOT NULL
UNION SELECT survey_id FROM survey_responses WHERE unread_since IS NOT NULL
UNION SELECT survey_id FROM replaced_responses WHERE unread_since IS NOT NULL)`
	withTasks, err := store.All[*model.Survey](s.DB.Read(ctx), "the surveys with tasks", query)
	if err != nil {
		return err
	}
	for _, v := range withTasks {
		list, k, err := s.readRemarksAndSecrets(s.DB.Read(ctx), v)
		if err != nil {
			return err
		}
		for _, r := range list.Items {
			if !s.hasWishForSecrecy(k.questions, r.answers) {
				continue
			}
			if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return markSecret(tx, v.ID, r.PropertyID) }); err != nil {
				return err
			}
		}
	}
	return nil
}

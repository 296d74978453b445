package complaints

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// Erasure rules for the personal data of a case. The case's number, category, dates and star rating remain for the
// statistics.
var (
	EraseCase = store.EmptyColumns("complaints", "resident_id", "words", "place", "rating_words", "contact_name",
		"contact_phone", "summary", "visit_home_id", "outward_text", "outward_place")
	EraseStepText   = store.EmptyColumns("complaint_steps", "words", "outward_text")
	EraseStepAuthor = store.EmptyColumns("complaint_steps", "actor_id", "actor_name")
	EraseJoinText   = store.EmptyColumns("complaint_joins", "rating_words").By("complaint_id")
	UnlinkJoins     = store.UnlinkColumn("complaint_joins", "complaint_id", "resident_id")
)

// FreezeOutwardTexts stores the outward texts of a resident's anonymous cases as they are now. It must run before her
// names are erased, because the filter cannot hide a name that it no longer knows.
func FreezeOutwardTexts(tx *gorm.DB, v *vault.Vault, residentID string) error {
	const query = "SELECT * FROM complaints WHERE resident_id = ? AND anonymous = 1 AND words <> ''"
	cases, err := store.All[model.Complaint](tx, "a resident's anonymous cases", query, residentID)
	if err != nil {
		return err
	}
	s := &Service{Vault: v}
	for i := range cases {
		if err := s.freezeOutward(tx, cases[i]); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) freezeOutward(tx *gorm.DB, c model.Complaint) error {
	c.Danger = model.NoDanger // The door that a danger shows must go when the danger does.
	m, err := s.readProposed(tx, &c, departments)
	if err != nil {
		return err
	}
	additions, err := s.listOutwardAdditions(tx, &c)
	if err != nil {
		return err
	}
	for _, addition := range additions {
		err := store.Exec(tx, "freeze step "+addition.StepID, "UPDATE complaint_steps SET outward_text = ? WHERE id = ?",
			s.Vault.Encrypt(stepOutward, addition.Text), addition.StepID)
		if err != nil {
			return err
		}
	}
	const freeze = "UPDATE complaints SET outward_text = ?, outward_place = ? WHERE id = ?"
	return store.Exec(tx, "freeze case "+c.ID, freeze, s.Vault.Encrypt(outwardText, m.text()),
		s.Vault.Encrypt(outwardPlace, m.place), c.ID)
}

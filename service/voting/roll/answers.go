package roll

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/rollquestion"
)

// ErrUndecided is returned when an owners' vote is published while questions of its roll are open.
var ErrUndecided = fault.New(fault.Conflict, "roll_undecided", "名册上还有会改变表决人数的问题，请先在“发布前核对”中确认")

// FindBasis returns the answers with which a motion's roll was published. It returns nil for a draft, and for a vote
// that was published by a release without questions of the roll.
func FindBasis(db *gorm.DB, motionID string) (*model.RollBasis, error) {
	return store.First[model.RollBasis](db, "the basis of the roll of motion "+motionID,
		"SELECT * FROM roll_bases WHERE motion_id = ?", motionID)
}

// readEstate reads the motion's estate with its answers. It returns nil for a vote that was published without a basis.
func readEstate(tx *gorm.DB, v *vault.Vault, m *model.Motion,
	past map[string]registry.PastOwnership) (*rollquestion.Estate, error) {
	if m.PublishedAt != nil {
		if basis, err := FindBasis(tx, m.ID); err != nil || basis == nil {
			return nil, err
		}
	}
	return rollquestion.ReadEstate(tx, v, m.EstateID, past)
}

// composeWithAnswers builds a roll from the homes in the motion's scope. In an owners' vote it groups them as the list
// and the answers say, and finds the open questions.
func composeWithAnswers(m *model.Motion, e *rollquestion.Estate, homes []rollHome,
	owners map[string][]model.Owner) *Roll {
	basis := model.RollBasis{MotionID: m.ID, LastAnswer: e.LastAnswer}
	var included []rollHome
	var ids []string
	for _, h := range homes {
		if !e.Has(h.ID) { // a concurrent import added it
			continue
		}
		if m.IncludesUse(h.Use) {
			included = append(included, h)
			ids = append(ids, h.ID)
		} else if use, isAnswered := e.FindUseBefore(h.ID); isAnswered && m.IncludesUse(use) {
			basis.LeftOut++
		}
	}
	r := composeRoll(m, included, owners, func(id string) []string { return []string{e.KeyOf(id)} })
	if m.IsOwnersVote() {
		basis.Joined = len(slices.Concat(e.ListJoined(ids)...))
		r.Questions = slices.DeleteFunc(e.ListQuestions(ids), func(q rollquestion.RollQuestion) bool {
			return q.Kind == model.AskCommonRoom && m.IncludesUse(model.UseCommon) // it votes either way
		})
	}
	r.basis = basis
	return r
}

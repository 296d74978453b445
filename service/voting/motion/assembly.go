package motion

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// ErrPartOfAssembly refuses on one question what is done for its assembly as a whole.
var ErrPartOfAssembly = fault.New(fault.Conflict, "part_of_assembly", "业主大会的各项议题须一并办理、一并提交")

// FindVersion completes an option that names an estate's scheme or lift plan: the version's number, for 0 the present
// one's, its digest, and what voters are told of it. It refuses with not found.
type FindVersion func(db *gorm.DB, estateID string, o *model.Option) error

// AssemblyOf returns the id of a question's assembly. It refuses any other id with not found.
func AssemblyOf(tx *gorm.DB, questionID string) (string, error) {
	var id string
	if err := tx.Raw("SELECT assembly_id FROM assembly_motions WHERE id = ?", questionID).Scan(&id).Error; err != nil {
		return "", fmt.Errorf("find the assembly of motion %s: %w", questionID, err)
	}
	if id == "" {
		return "", fault.ErrNotFound
	}
	return id, nil
}

// OrQuestion finds a motion with find, and failing that a question of an assembly that find finds.
func OrQuestion(tx *gorm.DB, id string, find func(id string) (*model.Motion, error)) (*model.Motion, error) {
	m, err := find(id)
	if !errors.Is(err, fault.ErrNotFound) {
		return m, err
	}
	assemblyID, err := AssemblyOf(tx, id)
	if err != nil {
		return nil, err
	}
	if m, err = find(assemblyID); err != nil {
		return nil, err
	}
	if m = m.FindMotion(id); m == nil {
		return nil, fault.ErrNotFound
	}
	return m, nil
}

// FindForStaff is FindAnyForStaff for what has a roll of its own. It refuses a question with ErrPartOfAssembly.
func (s *Base) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Motion, error) {
	m, err := s.FindAnyForStaff(ctx, caller, id)
	if err == nil && m.AssemblyID != "" {
		return nil, ErrPartOfAssembly.Carrying("assembly_id", m.AssemblyID)
	}
	return m, err
}

// OnlyAssembly passes on an assembly that was found, and refuses any other motion with not found.
func OnlyAssembly(m *model.Motion, err error) (*model.Motion, error) {
	if err == nil && !m.IsAssembly() {
		return nil, fault.ErrNotFound
	}
	return m, err
}

// FormOf returns what may be marked on a motion's ballot. Every ballot asks, so that of a published one is cached.
func (s *Base) FormOf(tx *gorm.DB, id string) ([]vote.Question, error) {
	if form, known := s.forms.Load(id); known {
		return form.([]vote.Question), nil
	}
	m, err := Read(tx, id)
	if err != nil {
		return nil, err
	}
	form := m.Form()
	if m.Stage != model.StageDraft {
		s.forms.Store(id, form)
	}
	return form, nil
}

// Relocate moves the fields of a refusal to another place in the body.
func Relocate(err error, from, to string) error {
	refused, ok := errors.AsType[*fault.Error](err)
	if !ok || len(refused.Fields) == 0 {
		return err
	}
	moved := *refused
	moved.Fields = slices.Clone(refused.Fields)
	for i := range moved.Fields {
		moved.Fields[i].Location = strings.Replace(moved.Fields[i].Location, from, to, 1)
	}
	return &moved
}

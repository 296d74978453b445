// Package projects leads estates through the policy's five steps: which are
// eligible, the project ledger, the gates between the steps, and how an estate
// is kept afterwards. What a gate needs to know of votes, notices, surveys and
// money it asks below.
package projects

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/support/audit"
	"gongdi/service/support/corrections"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Service holds what projects depend on.
type Service struct {
	DB      *store.DB
	Vault   *vault.Vault
	Audit   *audit.Log
	Surveys *surveys.Service
	Key     *evidence.Key // that results are checked against
	store.Clock
	Corrections *corrections.Service
	// BuiltUntil is the last eligible year of completion, unless the county's profile sets one.
	BuiltUntil int
	// StrongCases is how many cases of a year are 群众反映强烈.
	StrongCases int

	opened voting.OpenedResults
}

const estateByID = "SELECT * FROM estates WHERE id = ?"

func readEstate(tx *gorm.DB, id string) (*model.Estate, error) {
	return store.One[model.Estate](tx, "estate "+id, estateByID, id)
}

// EstateOf is an estate in the caller's area; a department has none.
func (s *Service) EstateOf(ctx context.Context, caller model.Caller, id string) (*model.Estate, error) {
	e, err := readEstate(s.DB.Read(ctx), id)
	if err == nil && !caller.Covers(e.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return e, err
}

// Package projects manages estates' renewal through the policy's five steps. It covers eligibility, the project ledger
// (项目台账), the conditions for completing each step, and long-term management afterwards. It gets the facts about votes,
// notices, surveys and money that those conditions need from the lower-level packages.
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

// Service implements the operations on renewal projects, and holds their dependencies.
type Service struct {
	DB      *store.DB
	Vault   *vault.Vault
	Audit   *audit.Log
	Surveys *surveys.Service
	Voting  *voting.Service
	Key     *evidence.Key // the key that verifies signed vote results
	store.Clock
	Corrections *corrections.Service
	// BuiltUntil is the latest construction year that makes an estate eligible, unless the county's profile sets another.
	BuiltUntil int
	// StrongCases is the number of cases within a year that counts as strong complaints from residents (群众反映强烈).
	StrongCases int

	opened voting.OpenedResults
}

const estateByID = "SELECT * FROM estates WHERE id = ?"

func readEstate(tx *gorm.DB, id string) (*model.Estate, error) {
	return store.One[model.Estate](tx, "estate "+id, estateByID, id)
}

// EstateOf returns an estate, or fault.ErrNotFound if it is outside the caller's area.
func (s *Service) EstateOf(ctx context.Context, caller model.Caller, id string) (*model.Estate, error) {
	e, err := readEstate(s.DB.Read(ctx), id)
	if err == nil && !caller.Covers(e.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return e, err
}

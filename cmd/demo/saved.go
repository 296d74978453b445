package demo

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"

	"gongdi/api/server"
)

const savedFile = "street.json"

// savedStreet holds the data that a saved demo street needs besides its database and uploads.
type savedStreet struct {
	Logins  []server.DemoAccount
	First   string
	Trial   server.DemoTrial
	OpenIDs []string

	LiftOwners []string
}

// Save finishes the demo data and stores it for a later run, which loads it with LoadOrSeed. It generates a year of
// history, and then writes the demo's accounts to street.json in folder. The folder must be the one that holds the
// demo's database.
func (s *Street) Save(ctx context.Context, folder string) error {
	if err := s.fillYear(ctx); err != nil {
		return err
	}
	saved := savedStreet{Logins: s.logins, First: s.first, Trial: s.Trial, OpenIDs: s.answerers, LiftOwners: s.LiftOwners}
	for _, r := range s.phones {
		saved.OpenIDs = append(saved.OpenIDs, r.openID)
	}
	content, err := json.Marshal(saved)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(folder, savedFile), content, 0o600)
}

// LoadOrSeed loads the demo street that Save wrote to folder, or seeds a new one if there is none. It reports whether
// it loaded one.
func (s *Street) LoadOrSeed(ctx context.Context, folder string) (loaded bool, _ error) {
	content, err := os.ReadFile(filepath.Join(folder, savedFile))
	if errors.Is(err, os.ErrNotExist) {
		return false, s.Seed(ctx)
	}
	if err != nil {
		return false, err
	}
	var saved savedStreet
	if err := json.Unmarshal(content, &saved); err != nil {
		return false, err
	}
	s.logins = saved.Logins
	s.first = saved.First
	s.Trial = saved.Trial
	s.LiftOwners = saved.LiftOwners
	for _, openID := range saved.OpenIDs {
		s.platform.LoginCode(openID) // makes the resident known to the new stand-in
	}
	return true, nil
}

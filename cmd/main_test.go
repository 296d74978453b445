package cmd

import (
	"testing"

	"gongdi/service/support/backup"
	"gongdi/service/support/identity"
)

// TestMain makes passphrases and passwords cheap to hash. Those in the released backups keep their real cost.
func TestMain(m *testing.M) {
	backup.WorkFactor = 4
	identity.DefaultCost = identity.Cost{MemoryKiB: 64, Passes: 1, Lanes: 1}
	m.Run()
}

package store

import (
	"context"
	"testing"
	"time"
)

// SetSilence has a test wait for a silent server for less long.
func SetSilence(t *testing.T, d time.Duration) {
	before := defaultTimeouts
	defaultTimeouts = serverTimeouts{silence: d, ask: 5 * d, pause: d}
	t.Cleanup(func() { defaultTimeouts = before })
}

// MigrateTo brings an older schema about, to be filled and then brought up to
// date.
func (d *DB) MigrateTo(ctx context.Context, version int64) error {
	provider, err := d.newMigrations()
	if err == nil {
		_, err = provider.UpTo(ctx, version)
	}
	return err
}

// IsTestedServer is isTestedServer.
var IsTestedServer = isTestedServer

// NeedFeature has a test need one more feature of a server.
func NeedFeature(t *testing.T, name, probe string) {
	before := serverFeatures
	serverFeatures = append(serverFeatures, struct{ name, probe string }{name, probe})
	t.Cleanup(func() { serverFeatures = before })
}

// Package architecture tests the shape of the source tree: layers, table owners, names and docs.
package architecture

import (
	"log"
	"os"
	"testing"
)

// TestMain runs the tests from the root of the repository, so that paths read as in the docs.
func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}

package architecture

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// Shell functions play go and govulncheck.
const releaseChecks = `set -euo pipefail
go() { case $1 in env) echo "${GOTOOLCHAIN:-go1.26.8}";; list) [ -n "$NEWEST" ] && echo "$NEWEST";; version) $FETCH;; esac; }
govulncheck() { return "$AUDIT"; }
work=.
. ../../deploy/package/checks
choose_toolchain; install_auditor; audit_target linux amd64; report_checks`

func TestAReleaseSaysWhatItCouldNotCheck(t *testing.T) {
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("deploy/release needs bash")
	}
	for settings, want := range map[string]string{
		"NEWEST=1.26.11 FETCH=true AUDIT=0":  "Built with go1.26.11.\ngovulncheck found no",
		"NEWEST=1.26.11 FETCH=false AUDIT=0": "could not check what go1.26.11 has fixed",
		"NEWEST= AUDIT=0":                    "could not check whether go1.26.8 is the newest",
		"NEWEST=1.26.8 AUDIT=1":              "could not check known vulnerabilities",
		"NEWEST=1.26.8 AUDIT=3":              "No release",
		"CHECKS=off":                         "Do not publish",
	} {
		run := exec.Command("bash", "-c", releaseChecks)
		run.Env = append(strings.Fields(settings), "PATH="+os.Getenv("PATH"))
		said, err := run.CombinedOutput()
		if !strings.Contains(string(said), want) || (err != nil) != (want == "No release") {
			t.Errorf("%s: %v\n%s", settings, err, said)
		}
	}
}

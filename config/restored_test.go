package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func readSecretFrom(t *testing.T, content string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "gongdi.env")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := Parse(file)
	if err != nil {
		t.Fatal(err)
	}
	return s.AlarmSecret
}

func TestARemovedSettingInABackupIsNotOffered(t *testing.T) {
	unset(t)
	here, err := Parse("")
	if err != nil {
		t.Fatal(err)
	}
	lines := here.FormatDifferences(map[string]string{"GONGDI_PUBLICITY_DAYS": "result:10", "GONGDI_OBJECTION_DAYS": "9"})
	if strings.Contains(lines, "PUBLICITY") || !strings.Contains(lines, "GONGDI_OBJECTION_DAYS=9") {
		t.Error(lines)
	}
}

func TestRestoredSettingsAreReadAsTheyWere(t *testing.T) {
	unset(t)
	here, err := Parse("")
	if err != nil {
		t.Fatal(err)
	}
	for value, written := range map[string]string{
		`plain`:        `plain`,
		`a b#"$HOME`:   `'a b#"$HOME'`,
		`a\\b`:         `'a\\b'`,
		"a\tb":         "'a\tb'",
		`"quoted"`:     `'"quoted"'`,
		`'quoted'`:     `"'quoted'"`,
		`it's "$a" \n`: `"it's \"\$a\" \\n"`,
		`it's \\ \"`:   `"it's \\\\ \\\""`,
		`ends in \`:    `"ends in \\"`,
	} {
		lines := here.FormatDifferences(map[string]string{"GONGDI_ALARM_SECRET": value})
		if !strings.HasSuffix(lines, "\nGONGDI_ALARM_SECRET="+written+"\n") {
			t.Errorf("%s is written as %s", value, lines)
		}
		if got := readSecretFrom(t, lines); got != value {
			t.Errorf("%s is read as %s", value, got)
		}
	}
}

func TestBackslashesThatAnOperatorQuotedStayLiteral(t *testing.T) {
	unset(t)
	for _, value := range []string{`\\host\share`, `C:\data\`, `it's C:\data`, `a\$b`} {
		if got := readSecretFrom(t, `GONGDI_ALARM_SECRET="`+value+`"`); got != value {
			t.Errorf("%s is read as %s", value, got)
		}
	}
}

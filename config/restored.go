package config

import (
	"slices"
	"strconv"
	"strings"

	"gongdi/service/support/settings"
)

// locations lists the settings that say where the data is stored. A restore may have put the data elsewhere, so they
// need not match those in the backup.
var locations = []string{"GONGDI_DATABASE", "GONGDI_DATABASE_CA", "GONGDI_FILES", "GONGDI_DATA_KEY_FILE"}

// Export returns the settings that a backup includes: the values from the environment and the settings file, and the
// defaults of those that the console cannot set. It includes secrets. Values set in the console are not included,
// because they are in the database.
func (s Settings) Export() map[string]string { return s.exported }

func (s Settings) exportValues() map[string]string {
	values := map[string]string{}
	for _, f := range s.listFields() {
		values[f.name] = strings.ReplaceAll(strings.TrimSpace(f.value), "\n", " ") // a settings file has one line per value
	}
	for name := range s.storable() {
		if s.given[name] == "" { // a default that is written into a file would override the console's value
			values[name] = ""
		}
	}
	return values
}

// Compare returns the settings whose values in a backup differ from those that Export returns, with secrets hidden. It
// leaves out a setting that has been given the backup's value in the console.
func (s Settings) Compare(backup map[string]string) (differences []settings.Difference) {
	for _, f := range s.listFields() {
		then, isKnown := backup[f.name]
		isSetInBrowser := then != "" && then == s.Value(f.name)
		if here := s.exported[f.name]; isKnown && then != here && !isSetInBrowser {
			differences = append(differences, settings.Difference{Name: f.name, Backup: f.show(then), Here: f.show(here)})
		}
	}
	return differences
}

// ListUnrestored returns the settings whose current values differ from those in the backup that was restored. It omits
// differences that an administrator has accepted in the console, and the locations of the database, the uploads and the
// data key.
//
// A restore saves the backup's settings in the database, and WithStored takes them from there. So s must come from
// WithStored.
func (s Settings) ListUnrestored() []settings.Difference {
	return slices.DeleteFunc(s.Compare(s.restored), func(d settings.Difference) bool {
		return slices.Contains(locations, d.Name)
	})
}

// keepLongerRetention raises the retention periods to those of a restored backup if these were longer, so that this
// server deletes nothing that the old one would have kept.
func (s *Settings) keepLongerRetention() {
	for name, days := range map[string]*int{
		"GONGDI_RETENTION_DAYS": &s.RetentionDays, "GONGDI_ACCESS_LOG_DAYS": &s.AccessLogDays,
	} {
		if then, err := strconv.Atoi(s.restored[name]); err == nil {
			*days = max(*days, then)
		}
	}
}

// FormatDifferences returns the settings of a backup that differ from s, as NAME=VALUE lines to append to a settings
// file. The lines that say where the data is stored are commented out. Secrets are not masked.
func (s Settings) FormatDifferences(backup map[string]string) string {
	lines := []string{"", "# 原服务器的配置，取自备份。以 # 开头的是它存放数据的位置，仅供查阅。"}
	for _, d := range s.Compare(backup) {
		line := d.Name + "=" + quoteValue(backup[d.Name])
		if slices.Contains(locations, d.Name) {
			line = "# " + line
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n") + "\n"
}

// The escapes that systemd and Docker Compose both read between double quotes.
var (
	escapeValue   = strings.NewReplacer(`\`, `\\`, `"`, `\"`, `$`, `\$`)
	unescapeValue = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\$`, `$`)
)

// quoteValue quotes a setting's value where needed, so that systemd, Docker Compose and unquoteValue read it literally.
func quoteValue(value string) string {
	switch {
	// Docker Compose reads a backslash before the closing single quote as an escape.
	case strings.Contains(value, "'"), strings.HasSuffix(value, `\`):
		return `"` + escapeValue.Replace(value) + `"`
	case strings.ContainsAny(value, " \t\r\"\\$#"):
		return "'" + value + "'"
	}
	return value
}

// unquoteValue removes the quotes around a value in a settings file. It reads backslashes as escapes only if quoteValue
// writes the value so, and therefore leaves a quoted Windows path such as "\\host\share" intact.
func unquoteValue(text string) string {
	n := len(text)
	isQuoted := n >= 2 && text[n-1] == text[0] && strings.ContainsRune(`"'`, rune(text[0]))
	if !isQuoted {
		return text
	}
	literal := text[1 : n-1]
	if value := unescapeValue.Replace(literal); quoteValue(value) == text {
		return value
	}
	return literal
}

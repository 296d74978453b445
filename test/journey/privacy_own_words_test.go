package journey

import (
	"regexp"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/service/privacy"
)

var (
	rawCode  = regexp.MustCompile(`[a-z]{2}|[A-Z0-9]{26}|[{}\[\]_<>]|` + privacy.UnknownCode)
	onlyTime = regexp.MustCompile(`^\d{4}年\d+月\d+日( \d\d:\d\d)?$`)
)

func TestHerOwnDataIsChineseAndWholeAfterSheHasUsedEveryFeature(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	p := newCountedPhone(h)
	p.playRound(0)
	p.playSingleEvents()
	owner := p.Resident("owner")
	p.exec("UPDATE consent_entries SET reason = 'used_up', delta = -1")
	p.Get(owner, "/api/v1/me/data").Want(200).Has(`"reason":"used_up"`, "微信说次数用完了", "管理规约：同意",
		`{"name":"答","value":"满意"}`, `{"name":"想法","value":"想装"}`).Lacks("form_")

	kinds := map[string]bool{}
	for _, id := range p.column("SELECT id FROM residents") {
		own, err := h.Privacy.CopyOf(t.Context(), id)
		apitest.Check(t, err)
		shown := map[string]int{}
		for _, section := range own.Sections {
			kinds[section.Kind] = true
			shown[section.Kind] = len(section.Entries)
			wantReadable(t, section)
		}
		for kind, records := range own.Kept {
			if shown[kind] != len(records) {
				t.Errorf("%s shows %d of %d records", kind, shown[kind], len(records))
			}
		}
	}
	if len(kinds) < 40 {
		t.Errorf("only %d kinds of data were read: %v", len(kinds), kinds)
	}
}

func wantReadable(t *testing.T, section privacy.Section) {
	t.Helper()
	for _, facts := range section.Entries {
		hasContent := false
		for _, f := range facts {
			isBlank := f.Name == "" || strings.TrimSpace(f.Value) == ""
			if isBlank || rawCode.MatchString(section.Name+f.Name+f.Value) {
				t.Errorf("%s shows %q: %q", section.Kind, f.Name, f.Value)
			}
			hasContent = hasContent || !onlyTime.MatchString(f.Value)
		}
		if !hasContent {
			t.Errorf("%s opens to %v", section.Kind, facts)
		}
	}
}

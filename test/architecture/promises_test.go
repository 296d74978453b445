package architecture

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

// promise matches words that promise a message, or count the reminded without saying how they were reached.
var promise = regexp.MustCompile(`(?:[^不员大开]会|将)(?:再|一直|自动|及时|马上)?(?:告诉|提醒|通知(?:您|业主|居民|住户|本人))|` +
	`(?:[^不]会|将|随时|、)收到[^，。；\n]{0,12}(?:消息|通知|提醒)|提醒了 ?[$%{]`)

func TestPromisesAreRecognised(t *testing.T) {
	for text, want := range map[string]bool{
		"核实了会告诉您": true, "延长时会再通知您": true, "到期会提醒": true, "业主将收到通知": true, "随时收到提醒": true,
		"产权人会收到应补、应退的消息": true, "提醒了 ${n} 户": true,
		"看开会通知": false, "也不会收到微信消息": false, "可在手机的“消息”里看到": false,
	} {
		if promise.MatchString(text) != want {
			t.Errorf("%s: want %v", text, want)
		}
	}
}

// A message reaches only those who use the mini-program and have consented to its template.
func TestNoScreenOrPaperPromisesAMessage(t *testing.T) {
	const knowsConsents = "clients/resident/src/platform/news.ts"
	sources, isText := os.DirFS(root), regexp.MustCompile(`\.(go|vue|ts|md|html|json)$`)
	for _, folder := range []string{"clients/resident/src", "clients/office/src", "service", "api", "model"} {
		err := fs.WalkDir(sources, folder, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !isText.MatchString(path) || strings.HasSuffix(path, "_test.go") || path == knowsConsents {
				return err
			}
			text, err := fs.ReadFile(sources, path)
			for _, words := range promise.FindAll(text, -1) {
				t.Errorf("%s says %s: say where to look, or use sayHowTold or SplitTable", path, words)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

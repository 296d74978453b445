package architecture

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

// oneName has the name of each thing, and what else it could be called.
var oneName = map[string]*regexp.Regexp{
	"意愿征询": regexp.MustCompile(`意愿(调查|表决|投票|征集)|[这本]次调查`),
	"征询表":  regexp.MustCompile(`征询意见表|意见征询表|征求意见表`),
	"公告":   regexp.MustCompile(`撤销通告|海报|张贴稿`),
	"选填":   regexp.MustCompile(`可不[填传选]）|（可选）|非必填`),
	"户":    regexp.MustCompile(`这套房|unit="套"|（套）`),
}

// otherThings may stand: a questionnaire's title, a quotation, the ledger's columns that imports read, and words
// that are recognised in a clerk's title.
var otherThings = strings.NewReplacer("入户意愿调查表", "", "“组织开展居民改造意愿调查工作”", "",
	`agreementColumns("意愿调查"`, "", `"意愿征询", "意愿调查"`, "")

func TestOneThingHasOneName(t *testing.T) {
	sources := os.DirFS(root)
	isSource := regexp.MustCompile(`\.(go|vue|ts|json|yaml)$`)
	isForTests := regexp.MustCompile(`_test\.go$|/testdata/|\.d\.ts$|examples\.json$`)
	for _, folder := range []string{"api", "model", "service", "clients/office/src", "clients/resident/src"} {
		err := fs.WalkDir(sources, folder, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !isSource.MatchString(path) || isForTests.MatchString(path) {
				return err
			}
			text, err := fs.ReadFile(sources, path)
			said := otherThings.Replace(string(clientComment.ReplaceAll(text, nil)))
			for name, others := range oneName {
				if other := others.FindString(said); other != "" {
					t.Errorf("%s says %s for %s", path, other, name)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

package architecture

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// signedOutcomes are the fields that hold an outcome as it was counted, by package.
var signedOutcomes = map[string]string{
	"gongdi/model/rule/vote":   "Result.Outcome Result.Passed Result.Approved",
	"gongdi/service/evidence":  "Result.Outcome Result.Passed Result.Approved",
	"gongdi/service/reporting": "Funnel.Outcome",
}

// countingPackages make and verify the signed count.
var countingPackages = []string{"gongdi/service/evidence", "gongdi/service/voting/count"}

// readsOutcomeAlone are the functions and client files that use an outcome without its caveat, by reason.
var readsOutcomeAlone = map[string]string{
	"the same body has the caveat, from votebody.endOf": `api/body/votebody.AddOutcomes api/body/votebody.readingsOf
		api/body/votebody.TallyOf api/resident.addOutcome api/public.showMotion api/staff/voting.NewMotionBodies`,
	"the same paper has the caveat, from addWording":        "service/voting.addTally service/voting.undeterminedReason",
	"the same figures have the caveat, from computeMotions": "service/reporting.addShortfall",
	"it ranks votes by what their count lacks":              "service/reporting.notYetPassed",
	"it gets only questions without a caveat":               "clients/office/src/assemblies/NextSteps.vue",
	"the server has applied the caveat": `clients/office/src/registry/EstateAgreement.vue
		clients/office/src/board/BoardConsent.vue clients/office/src/batch/willingness.ts
		clients/office/src/batch/BatchBar.vue clients/office/src/projects/WorksCard.vue
		clients/office/src/registry/EstatePage.vue`,
	"an outside record is never signed":   "service/outside.decide",
	"the outcome is a phone's self-check": "clients/resident/src/pages/check/index.vue clients/resident/src/pages/check/steps.ts",
}

// TestNobodyReadsASignedOutcomeAlone requires whoever reads a signed outcome to ask whether it stands:
// through model.Motion's Caveat or Verdict, or by reading voting.Decision instead.
func TestNobodyReadsASignedOutcomeAlone(t *testing.T) {
	t.Chdir(root)
	found := slices.Concat(listLoneGoReaders(t), listLoneClientReaders(t))
	var excepted []string
	for _, names := range readsOutcomeAlone {
		excepted = append(excepted, strings.Fields(names)...)
	}
	for _, name := range found {
		if !slices.Contains(excepted, name) {
			t.Errorf("%s reads a signed outcome without its caveat", name)
		}
	}
	for _, name := range excepted {
		if !slices.Contains(found, name) {
			t.Errorf("%s needs no exception", name)
		}
	}
}

func listLoneGoReaders(t *testing.T) (found []string) {
	const format = `{{.ImportPath}}|{{.Export}}|{{join .GoFiles " "}}`
	listed, err := exec.CommandContext(t.Context(), "go", "list", "-export", "-deps", "-f", format, "./api/server").Output()
	if err != nil {
		t.Fatal(err)
	}
	exports := map[string]string{}
	sources := map[string][]string{}
	for line := range strings.Lines(string(listed)) {
		parts := strings.Split(line, "|")
		exports[parts[0]] = parts[1]
		isReader := strings.HasPrefix(line, "gongdi/service") || strings.HasPrefix(line, "gongdi/api")
		if isReader && !slices.Contains(countingPackages, parts[0]) {
			sources[parts[0]] = strings.Fields(parts[2])
		}
	}
	set := token.NewFileSet()
	config := types.Config{Importer: importer.ForCompiler(set, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})}
	for pkg, names := range sources {
		folder := strings.TrimPrefix(pkg, "gongdi/")
		files := make([]*ast.File, len(names))
		for i, name := range names {
			if files[i], err = parser.ParseFile(set, filepath.Join(folder, name), nil, 0); err != nil {
				t.Fatal(err)
			}
		}
		info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
		if _, err := config.Check(pkg, set, files, info); err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			for _, decl := range file.Decls {
				if f, isFunc := decl.(*ast.FuncDecl); isFunc && readsAlone(f, info) {
					found = append(found, folder+"."+f.Name.Name)
				}
			}
		}
	}
	return found
}

func readsAlone(f *ast.FuncDecl, info *types.Info) bool {
	reads := false
	for node := range ast.Preorder(f) {
		selector, isSelector := node.(*ast.SelectorExpr)
		if !isSelector {
			continue
		}
		used := info.Uses[selector.Sel]
		if used.Name() == "Caveat" || used.Name() == "Verdict" && used.Pkg().Path() == "gongdi/model" {
			return false
		}
		reads = reads || isSignedOutcome(used)
	}
	return reads
}

func isSignedOutcome(used types.Object) bool {
	if used.Pkg() == nil {
		return false
	}
	for name := range strings.FieldsSeq(signedOutcomes[used.Pkg().Path()]) {
		typeName, fieldName, _ := strings.Cut(name, ".")
		if owner := used.Pkg().Scope().Lookup(typeName); owner != nil && used.Name() == fieldName {
			field, _, _ := types.LookupFieldOrMethod(owner.Type(), false, nil, fieldName)
			return field == used
		}
	}
	return false
}

func listLoneClientReaders(t *testing.T) (found []string) {
	showsOutcome := regexp.MustCompile(`outcome!? [!=]== '(not_)?passed'|\b(outcomes?|verdict)\[[\w.?]*outcome|tally\??\.(outcome|passed)`)
	for _, folder := range []string{"clients/office/src", "clients/resident/src"} {
		client := os.DirFS(folder)
		err := fs.WalkDir(client, ".", func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			text, err := fs.ReadFile(client, path)
			if showsOutcome.Match(text) && !strings.Contains(string(text), "caveat") {
				found = append(found, folder+"/"+path)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return found
}

// Package migration holds the schema as numbered SQL files. Every statement is a separate step, because DDL is not
// transactional on MySQL: an interrupted migration resumes where it stopped.
//
// A file whose first line is "-- compatible" declares that the previous release may go on serving the database after
// it, as in a rolling upgrade. Any other file needs older servers stopped.
package migration

import (
	"embed"
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"sync"
)

//go:embed *.sql
var files embed.FS

// Step is one SQL statement of a schema migration. Its version combines the migration file's number and the statement's
// position in the file: the third statement of 0002 is 2003.
type Step struct {
	Version   int64
	Statement string
	// Compatible means that older programs, which do not know this migration step, can still run on the database after it.
	Compatible bool
}

// Steps returns all migration steps in order. Callers share the slice and must not change it.
func Steps() ([]Step, error) { return cachedSteps() }

var cachedSteps = sync.OnceValues(readSteps)

func readSteps() ([]Step, error) {
	names, err := fs.Glob(files, "*.sql")
	if err != nil {
		return nil, fmt.Errorf("list migrations: %w", err)
	}
	var steps []Step
	for _, name := range names {
		number, err := strconv.ParseInt(name[:4], 10, 64)
		if err != nil {
			return nil, fmt.Errorf("migration %s has no number: %w", name, err)
		}
		text, err := files.ReadFile(name)
		if err != nil {
			return nil, fmt.Errorf("read migration %s: %w", name, err)
		}
		for i, statement := range splitStatements(string(text)) {
			steps = append(steps, Step{Version: number*1000 + int64(i) + 1, Statement: statement,
				Compatible: strings.HasPrefix(string(text), "-- compatible\n")})
		}
	}
	return steps, nil
}

// OldestProgram returns the minimum schema version that a release must know to run on the newest schema. This is the
// version of the last migration step that is incompatible with older releases.
func OldestProgram() (version int64, _ error) {
	steps, err := Steps()
	for _, step := range steps {
		if !step.Compatible {
			version = step.Version
		}
	}
	return version, err
}

func splitStatements(text string) []string {
	var lines []string
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "--") {
			lines = append(lines, line)
		}
	}
	var out []string
	for part := range strings.SplitSeq(strings.Join(lines, ""), ";\n") {
		if part = strings.TrimSpace(part); part != "" {
			out = append(out, part)
		}
	}
	return out
}

// Seeds returns, by table, the statements up to version that insert or update seed data, that is, the rows of a new,
// unused database.
func Seeds(version int64) (map[string][]string, error) {
	steps, err := Steps()
	if err != nil {
		return nil, err
	}
	seeds := map[string][]string{}
	for _, step := range steps {
		if step.Version > version {
			break
		}
		if rest, ok := strings.CutPrefix(step.Statement, "INSERT INTO "); ok {
			if table, _, _ := strings.Cut(rest, " "); seeds[table] != nil || strings.Contains(rest, "VALUES") {
				seeds[table] = append(seeds[table], step.Statement)
			}
		} else if rest, ok := strings.CutPrefix(step.Statement, "UPDATE "); ok {
			if table, _, _ := strings.Cut(rest, " "); seeds[table] != nil {
				seeds[table] = append(seeds[table], step.Statement)
			}
		} else if table, ok := strings.CutPrefix(step.Statement, "DROP TABLE "); ok {
			delete(seeds, table)
		}
	}
	return seeds, nil
}

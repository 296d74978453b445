package versions

import (
	"fmt"

	"gongdi/model"
)

// Kind lists the tables that store one kind of draft, such as a motion or notice, each with the condition that selects
// a draft's rows. The table of the draft's main row comes first.
type Kind []part

// part selects the rows of one table that belong to a draft, such as a draft motion. These rows are hashed to detect
// that somebody else has edited the draft. The hash covers every column that is not explicitly ignored, so a column
// added to the table later is included automatically.
type part struct {
	table, where string   // the placeholder in where is the draft's ID
	held         bool     // lock these rows, because they can be written without locking an earlier part
	ignored      []string // columns ignored in addition to bookkeeping
}

// bookkeeping lists the metadata columns that, in every table, are left out of the hash that detects edits to a draft.
var bookkeeping = []string{"lock_version", "created_at", "created_by", "updated_at"}

// The kinds of draft that staff edit, each with the tables that store it. Vote covers both a single motion and an
// owners' assembly (业主大会).
var (
	Vote = Kind{
		{table: "motions", where: "id = ?", held: true, ignored: []string{"check_until", "mac", "ticks"}},
		{table: "surveys", where: "motion_id = ?", held: true, ignored: surveyDelivery},
		{table: "files", where: "about_type = 'motion' AND about_id = ?"},
		{table: "files",
			where: "about_type = 'motion' AND about_id IN (SELECT id FROM assembly_motions WHERE assembly_id = ?)"},
	}
	Notice = Kind{
		{table: "notices", where: "id = ?", held: true, ignored: []string{"reviewed_by"}},
		{table: "notice_revisions", where: "notice_id = ?"},
	}
	Survey = Kind{{table: "surveys", where: "id = ?", held: true, ignored: surveyDelivery}}
	Scheme = Kind{
		{table: "schemes", where: "id = ?", held: true},
		{table: "scheme_versions", where: "scheme_id = ?", ignored: []string{"motion_id", "collection_passed_over"}},
		{table: "scheme_lines", where: "scheme_id = ?"},
		{table: "scheme_funds", where: "scheme_id = ?"},
	}
	LiftPlan = Kind{
		{table: "lift_plans", where: "id = ?", held: true},
		{table: "lift_plan_versions", where: "plan_id = ?",
			ignored: []string{"motion_id", "voted_version", "came_into_force"}},
		{table: "lift_revisions", where: "plan_id = ?"},
	}
	Collection = Kind{
		{table: "collections", where: "id = ?", held: true},
		{table: "collection_homes", where: "collection_id = ? AND reason <> ''"},
	}
)

var surveyDelivery = []string{"reached", "told", "told_at", "ticks", "has_papers"}

// createdID returns the id of a newly created draft, such as a motion or notice. The argument outcome is the value that
// the creating transaction returned.
func createdID(outcome any) (string, error) {
	switch draft := outcome.(type) {
	case *model.Motion:
		return draft.ID, nil
	case *model.Notice:
		return draft.ID, nil
	case *model.Survey:
		return draft.ID, nil
	case *model.Collection:
		return draft.ID, nil
	case interface{ DraftID() string }: // a type defined by a service
		return draft.DraftID(), nil
	}
	return "", fmt.Errorf("%T is not a draft", outcome)
}

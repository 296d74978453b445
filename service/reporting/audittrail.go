package reporting

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
)

// AuditTrail reads the audit log for auditors, adding the name of each entry's object.
type AuditTrail struct {
	DB       *store.DB
	Log      *audit.Log
	Identity *identity.Service
	// Verbs maps the verbs of audit log actions to their Chinese labels. It is built from audit.Verbs, and adds the
	// verbs formed from the code of a step or status, such as complete_survey.
	Verbs map[string]string
}

const (
	homeName = " CONCAT(e.name, ' ', p.label) AS name FROM "
	joinHome = " x JOIN properties p ON p.id = x.property_id JOIN estates e ON e.id = p.estate_id"
)

// objectNames maps an audit object type to the SQL that selects its objects' id and name. A name is a title, a number,
// an address or a username, never a resident's name.
var objectNames = map[string]string{
	"area":           "SELECT code AS id, name FROM areas",
	"binding":        "SELECT x.id," + homeName + "bindings" + joinHome,
	"complaint":      "SELECT id, number AS name FROM complaints",
	"data_request":   "SELECT x.id," + homeName + "data_requests" + joinHome,
	"estate":         "SELECT id, name FROM estates",
	"joint_meeting":  "SELECT id, title AS name FROM joint_meetings",
	"lift":           "SELECT id, unit_label AS name FROM lift_plans",
	"lift_plan":      "SELECT id, unit_label AS name FROM lift_plans",
	"lift_preset":    "SELECT id, name FROM lift_presets",
	"meeting":        "SELECT id, title AS name FROM meetings",
	"motion":         "SELECT id, title AS name FROM motions",
	"notice":         "SELECT id, title AS name FROM notices",
	"collection":     "SELECT id, title AS name FROM collections",
	"pledge":         "SELECT id, label AS name FROM pledges",
	"project":        "SELECT id, name FROM projects",
	"property":       "SELECT p.id," + homeName + "properties p JOIN estates e ON e.id = p.estate_id",
	"report":         "SELECT id, name FROM estates",
	"representation": "SELECT x.id," + homeName + "representations" + joinHome,
	"scheme":         "SELECT id, scope_label AS name FROM schemes",
	"staff":          "SELECT id, username AS name FROM staff",
	"survey":         "SELECT id, title AS name FROM surveys",
}

// AuditLine is an audit log entry with the name of its object. ObjectName is empty if the object has no name or no
// longer exists.
type AuditLine struct {
	audit.Line
	ObjectName string
}

// AuditFilter extends audit.Filter with a substring search on the object's name.
type AuditFilter struct {
	audit.Filter
	ObjectName string
}

// List returns a page of the audit log entries that the auditor may see, newest first, and their total number.
func (t *AuditTrail) List(ctx context.Context, auditor model.Caller, f AuditFilter) ([]AuditLine, int64, error) {
	if name := strings.TrimSpace(f.ObjectName); name != "" {
		queries := slices.Compact(slices.Sorted(maps.Values(objectNames)))
		f.ObjectIDs = gorm.Expr("SELECT id FROM ("+strings.Join(queries, " UNION ALL ")+") n WHERE INSTR(name, ?) > 0", name)
	}
	lines, total, err := t.Log.Lines(ctx, auditor, f.Filter)
	if err != nil {
		return nil, 0, err
	}
	ids := map[string][]string{}
	for _, l := range lines {
		ids[l.ObjectType] = append(ids[l.ObjectType], l.ObjectID)
	}
	names := map[string]map[string]string{}
	for kind := range ids {
		if names[kind], err = t.readNames(ctx, kind, ids[kind]); err != nil {
			return nil, 0, err
		}
	}
	named := make([]AuditLine, len(lines))
	for i, l := range lines {
		named[i] = AuditLine{Line: l, ObjectName: names[l.ObjectType][l.ObjectID]}
	}
	return named, total, nil
}

func (t *AuditTrail) readNames(ctx context.Context, kind string, ids []string) (map[string]string, error) {
	names := map[string]string{}
	if objectNames[kind] == "" {
		return names, nil
	}
	for some := range slices.Chunk(slicex.SortUnique(ids), 500) {
		found, err := store.ReadNames(t.DB.Read(ctx), "SELECT id, name FROM ("+objectNames[kind]+") n WHERE id IN ?", some)
		if err != nil {
			return nil, fmt.Errorf("name the audit log's objects of type %s: %w", kind, err)
		}
		maps.Copy(names, found)
	}
	return names, nil
}

// AuditActor is a staff account that has entries in the audit log.
type AuditActor struct {
	ID       string `json:"id"`
	Username string `json:"username"`
	Name     string `json:"name"`
}

// ListActors returns the staff accounts that have audit log entries in the auditor's area.
func (t *AuditTrail) ListActors(ctx context.Context, auditor model.Caller) ([]AuditActor, error) {
	actors, err := store.All[AuditActor](t.DB.Read(ctx), "the audit log's accounts",
		`SELECT s.id, s.username FROM staff s WHERE EXISTS (SELECT 1 FROM audit_log a
WHERE a.actor_id = s.id AND a.area_code BETWEEN ?) ORDER BY s.username`, access.Area(auditor.AreaCode))
	if err != nil {
		return nil, err
	}
	ids := slicex.Map(actors, func(a AuditActor) string { return a.ID })
	names, err := t.Identity.Names(ctx, ids)
	for i := range actors {
		actors[i].Name = names[actors[i].ID]
	}
	return actors, err
}

const mostAuditLines = 50_000

var errTooManyAuditLines = fault.InvalidField("query.from", "一次最多导出 50,000 条记录，请缩短起止日期")

var auditHeads = []document.Head{
	{Name: "序号", Width: 10}, {Name: "时间", Width: 20}, {Name: "操作人", Width: 16}, {Name: "事项", Width: 14},
	{Name: "操作", Width: 18}, {Name: "对象类型", Width: 14}, {Name: "对象", Width: 36}, {Name: "理由", Width: 36},
	{Name: "结果", Width: 10}, {Name: "校验", Width: 12}, {Name: "操作人编号", Width: 28}, {Name: "对象编号", Width: 28},
}

// Export writes the matching audit log entries as a workbook, and records the export in the audit log. It returns an
// error if more than 50,000 entries match.
func (t *AuditTrail) Export(ctx context.Context, auditor model.Caller, f AuditFilter, w io.Writer) error {
	f.Offset, f.Limit = 0, 1
	_, total, err := t.List(ctx, auditor, f)
	if err != nil {
		return err
	}
	if total > mostAuditLines {
		return errTooManyAuditLines
	}
	f.Limit = mostAuditLines
	lines, _, err := t.List(ctx, auditor, f)
	if err != nil {
		return err
	}
	actors, err := t.ListActors(ctx, auditor)
	if err != nil {
		return err
	}
	names := slicex.ToMap(actors, func(a AuditActor) (string, string) { return a.ID, a.Name })
	from, err := t.Identity.Maker(ctx, auditor)
	if err != nil {
		return err
	}
	err = store.Tx(ctx, t.DB, func(tx *gorm.DB) error {
		return t.Log.Record(ctx, tx, audit.Entry{Actor: auditor, Right: model.ReadAudit, Verb: "export"})
	})
	if err != nil {
		return err
	}
	return document.WriteList(w, "操作记录", from, auditHeads, func(add func(cells ...any)) error {
		for _, l := range lines {
			add(t.cellsOf(l, names)...)
		}
		return nil
	})
}

func (t *AuditTrail) cellsOf(l AuditLine, actors map[string]string) []any {
	parts := strings.Split(l.Action, ".")
	subject, verb := parts[0], parts[len(parts)-1]
	var number any = ""
	if l.Number != 0 {
		number = l.Number
	}
	outcome, check := "成功", "一致"
	if l.Outcome == model.AuditRefused {
		outcome = "拒绝"
	}
	if !l.Sound {
		check = "已被改动"
	}
	return []any{
		number, l.At.In(quantity.Shanghai).Format(time.DateTime), cmp.Or(actors[l.ActorID], audit.Actors[l.ActorKind]),
		cmp.Or(audit.Subjects[subject], subject), cmp.Or(t.Verbs[subject+"."+verb], t.Verbs[verb], l.Action),
		audit.ObjectWords(l.ObjectType), l.ObjectName, l.Reason, outcome, check, l.ActorID, l.ObjectID,
	}
}

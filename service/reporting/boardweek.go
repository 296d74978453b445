package reporting

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
	"gongdi/service/voting/count"
)

// week holds an area's activity in the last seven days, for the weekly progress table (进展表). The period starts at the
// instant in the field from. For events recorded without a time of day, the whole first day counts.
type week struct {
	from time.Time
	sums map[string][]weekSum // by the id of the estate, lift plan, vote or project
}

type weekSum struct {
	ID, Kind string
	Amount   int64
}

var weekQueries = []string{
	"SELECT m.id, 'voters' AS kind, COUNT(*) AS amount FROM motions m CROSS JOIN roll_voters v ON v.motion_id = m.id" +
		count.JoinFirstBallot + `
WHERE m.area_code BETWEEN @area AND (m.stage = 'published' OR m.sealed_at >= @from) AND b.cast_at >= @from
GROUP BY m.id`,
	// A reversed voucher is in no sum. Its reversal is named only if an earlier week has reported the voucher.
	`SELECT v.purpose_id AS id, v.kind, SUM(v.amount) AS amount FROM vouchers v WHERE v.area_code BETWEEN @area
AND v.stage = 'booked' AND v.source <> 'in_kind' AND v.checked_at >= @from AND (v.kind <> 'reversal'
OR EXISTS (SELECT 1 FROM vouchers w WHERE w.id = v.reverses AND w.checked_at < @from)) GROUP BY v.purpose_id, v.kind`,
	`SELECT estate_id AS id, 'filed' AS kind, COUNT(*) AS amount FROM complaints WHERE area_code BETWEEN @area
AND filed_at >= @from GROUP BY estate_id`,
	`SELECT p.id, 'works' AS kind, p.works_done AS amount FROM projects p WHERE p.area_code BETWEEN @area
AND EXISTS (SELECT 1 FROM project_reports r WHERE r.project_id = p.id AND r.on_date >= @day)`,
}

func (s *Service) readWeek(ctx context.Context, area string) (*week, error) {
	from := s.Now().AddDate(0, 0, -7)
	values := map[string]any{"area": access.Area(area), "from": from, "day": quantity.DateOf(from)}
	var all []weekSum
	for _, query := range weekQueries {
		var sums []weekSum
		if err := s.DB.Read(ctx).Raw(query, values).Scan(&sums).Error; err != nil {
			return nil, fmt.Errorf("read the last seven days of area %s: %w", area, err)
		}
		all = append(all, sums...)
	}
	answered, err := s.Complaints.CountAnswered(s.DB.Read(ctx), area, from)
	if err != nil {
		return nil, err
	}
	for estateID, n := range answered {
		all = append(all, weekSum{ID: estateID, Kind: "answered", Amount: n})
	}
	return &week{from: from, sums: slicex.GroupBy(all, func(sum weekSum) string { return sum.ID })}, nil
}

func (w *week) sumOf(id, kind string) int64 {
	for _, sum := range w.sums[id] {
		if sum.Kind == kind {
			return sum.Amount
		}
	}
	return 0
}

func (w *week) includes(instant *time.Time) bool { return instant != nil && !instant.Before(w.from) }

var weekVouchers = []struct {
	kind  model.VoucherKind
	words string
}{{model.Receipt, "到账"}, {model.Refund, "退还"}, {model.Expense, "支出"}, {model.Reversal, "冲销"}}

// listChanges returns short phrases on what changed during the last seven days for the estate or lift in a row of the
// progress board (进展表).
func (w *week) listChanges(row *BoardRow) []string {
	var changes []string
	if row.Since != nil && *row.Since >= quantity.DateOf(w.from) {
		changes = append(changes, "转为“"+row.StageName+"”")
	}
	if row.Consent != nil {
		changes = append(changes, w.listVoteChanges(row.vote.Motion, row.Consent.kindWords())...)
	}
	if done := w.sumOf(row.ProjectID, "works"); done > 0 {
		changes = append(changes, "上报进度 "+quantity.BasisPoints(done).String())
	}
	id := cmp.Or(row.LiftPlanID, row.EstateID)
	for _, v := range weekVouchers {
		if fen := w.sumOf(id, string(v.kind)); fen != 0 {
			changes = append(changes, fmt.Sprintf("%s %s 元", v.words, quantity.Fen(fen)))
		}
	}
	if n := w.sumOf(id, "filed"); n > 0 {
		changes = append(changes, fmt.Sprintf("新增投诉 %d 件", n))
	}
	if n := w.sumOf(id, "answered"); n > 0 {
		changes = append(changes, fmt.Sprintf("答复投诉 %d 件", n))
	}
	return changes
}

func (w *week) listVoteChanges(m *model.Motion, kind string) []string {
	var changes []string
	if w.includes(m.PublishedAt) {
		changes = append(changes, kind+"已发布")
	}
	if n := w.sumOf(m.VoteID(), "voters"); n > 0 {
		changes = append(changes, fmt.Sprintf("新增参与 %d 户", n))
	}
	switch {
	case !w.includes(m.SealedAt):
	case m.IsOwnersVote():
		changes = append(changes, kind+"已封存")
	default:
		changes = append(changes, kind+"已出结果")
	}
	if a := m.Annulment(); a != nil && w.includes(&a.RecordedAt) {
		changes = append(changes, kind+model.Annulled.Words())
	}
	if r := m.Replacement(); r != nil && r.On >= quantity.DateOf(w.from) {
		changes = append(changes, kind+model.Replaced.Words())
	}
	return changes
}

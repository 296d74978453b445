package voting

import (
	"cmp"
	"context"
	"errors"
	"io"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
	"gongdi/service/evidence"
	"gongdi/service/support/identity"
	"gongdi/service/voting/doors"
)

// readServiceCounts returns, from a vote's signed delivery record (送达记录), how many voters were given their ballots. It
// returns nil if the result was finalised (封存) by an earlier release that wrote no such record.
func (s *Service) readServiceCounts(db *gorm.DB, m *model.Motion) (*document.DeliveryCounts, error) {
	r, err := s.Doors.ReadServiceRecord(db, cmp.Or(m.AssemblyID, m.ID))
	if errors.Is(err, doors.ErrServiceBroken) {
		return &document.DeliveryCounts{Broken: true}, nil
	}
	if r == nil || err != nil {
		return nil, err
	}
	count := evidence.Count.VoteCount
	sum := doors.ServiceSummary{Served: count(r.Served), Announced: count(r.Announced), Unserved: count(r.Unserved),
		RecordedLate: r.RecordedLate, Ways: map[vote.ServiceWay]vote.Count{}}
	for _, w := range r.Ways {
		sum.Ways[w.Way] = count(w.Count)
	}
	return new(newServiceCounts(sum, r)), nil
}

func newServiceCounts(sum doors.ServiceSummary, signed *evidence.ServiceRecord) document.DeliveryCounts {
	c := document.DeliveryCounts{Served: newFigure(sum.Served), Announced: newFigure(sum.Announced),
		Unserved: newFigure(sum.Unserved), RecordedLate: sum.RecordedLate}
	for _, way := range vote.ServiceWays {
		if heads := sum.Ways[way].Heads; heads > 0 && way.State() == vote.Served {
			c.Ways = append(c.Ways, document.Item{Label: doors.ServiceWayWords[way], Heads: heads})
		}
	}
	if signed != nil {
		c.Digest = signed.Table
	}
	return c
}

// WriteServiceList writes the ballot delivery list (送达情况表). It is provisional until the vote is sealed, and is then
// based on the signed record, if there is one.
func (s *Service) WriteServiceList(ctx context.Context, caller model.Caller, m *model.Motion, w io.Writer) error {
	m, err := s.SealIfOver(ctx, m)
	if err != nil {
		return err
	}
	t, err := s.Doors.ServiceTable(ctx, caller, m)
	if err != nil {
		return err
	}
	list := document.DeliveryList{DeliveryCounts: newServiceCounts(t.ServiceSummary, t.Record),
		Kind: document.Kind(m.Kind), Title: m.Masked().Title, Scope: m.ScopeLabel}
	list.Rows = slicex.Map(t.Voters, newServiceRow)
	if list.Period, err = periodOf(m, nil); err != nil {
		return err
	}
	if list.From, err = identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now()); err != nil {
		return err
	}
	if err := s.recordExport(ctx, caller, m.ID, model.ExportResult, "pdf", "送达情况表"); err != nil {
		return err
	}
	return document.WriteDeliveryList(w, list)
}

func newServiceRow(v *doors.VoterService) document.DeliveryRow {
	row := document.DeliveryRow{Homes: v.Homes, OwnersMasked: v.OwnersMasked, Area: v.Area, At: v.At,
		State: doors.ServiceStateWords[v.State], Way: doors.ServiceWayWords[v.Way]}
	for _, note := range []struct {
		applies bool
		words   string
	}{
		{v.TrackingNumber != "", v.TrackingNumber}, {v.Returned, "曾有信件退回"}, {v.RecordedLate, "截止后补登"},
		{v.Late, "截止后才送到"}, {v.HomeToVerify != "", "上门时请核实身份"},
	} {
		if note.applies {
			row.Notes = append(row.Notes, note.words)
		}
	}
	return row
}

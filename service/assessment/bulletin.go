package assessment

import (
	"context"
	"errors"
	"io"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/assess"
	"gongdi/service/document"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
)

// Bulletin writes a frozen (定稿) assessment table to w as a circular (考核通报), with the counts behind each score. Ranks,
// points and manual adjustments are included unless the county hides them. It records the printing in the audit log.
func (s *Service) Bulletin(ctx context.Context, caller model.Caller, p assess.Period, version int, w io.Writer) error {
	t, err := readFrozen(s.DB.Read(ctx), p, tableArea(caller), version)
	if errors.Is(err, fault.ErrNotFound) {
		return ErrNotFrozen
	}
	if err != nil {
		return err
	}
	err = s.Audit.CommitOn(ctx, caller, model.ConductAssessments,
		model.Object{Type: "assessment", ID: t.ID, AreaCode: t.AreaCode}, "print", "")
	if err != nil {
		return err
	}
	issuer, err := identity.OfficeOf(s.DB.Read(ctx), t.AreaCode)
	if err != nil {
		return err
	}
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, t.AsOf)
	if err != nil {
		return err
	}
	profile, err := county.ReadProfile(s.DB.Read(ctx))
	if err != nil {
		return err
	}
	if profile.HideRanks {
		t.hideRanks()
	}
	d := t.toDocument(issuer, from.By)
	d.Policy = profile.Policy.CiteSection(" 五（五）")
	return document.AssessmentBulletin(w, d)
}

func (t *Table) toDocument(issuer, author string) document.Assessment {
	d := document.Assessment{
		Period: t.Span.Words(), Author: author, From: t.Span.From, Until: t.Span.Until, Issuer: issuer,
		Day: quantity.DateOf(t.AsOf), AsOf: t.AsOf, Version: t.Version, Reason: t.Reason, Ranked: t.Ranked,
		Hidden: t.Hidden,
	}
	for _, l := range t.Lines {
		if l.Place == 0 && !t.ranksKind(l.UnitKind) {
			continue
		}
		unit := document.AssessedUnit{
			Place: l.Place, Name: l.UnitName, Community: l.UnitKind == assess.Community,
			Score: int64(l.Score), Measured: l.Measured,
		}
		if l.Measured > 0 {
			unit.Reached = int64(l.Result().Percent())
		}
		for _, m := range l.Marks {
			if m.Indicator == "" {
				unit.Items = append(unit.Items, document.AssessedItem{Points: int64(m.Score), Reason: m.Label})
				continue
			}
			unit.Marks = append(unit.Marks, document.AssessedMark{
				Label: m.Label, NumLabel: m.NumLabel, DenLabel: m.DenLabel, Weight: m.Weight, Num: m.Num, Den: m.Den,
				Percent: int64(m.Percent()), Score: int64(m.Score), Note: m.Note,
			})
		}
		d.Units = append(d.Units, unit)
	}
	return d
}

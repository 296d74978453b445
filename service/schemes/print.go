package schemes

import (
	"context"
	"io"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/scheme"
	"gongdi/service/document"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
	"gongdi/service/voting"
)

var stateWords = map[scheme.State]string{scheme.Planned: "纳入本次改造", scheme.Deferred: "需要改造，暂缓", scheme.Sound: "现状完好"}

// Print writes a version as A4 PDF (改造方案).
func (s *Service) Print(ctx context.Context, v *Version, w io.Writer) error {
	warning, err := s.WarningOn(ctx, v)
	if err != nil {
		return err
	}
	found, err := s.VerdictOn(ctx, v)
	if err != nil {
		return err
	}
	issuer, err := identity.OfficeOf(s.DB.Read(ctx), v.Scheme.AreaCode)
	if err != nil {
		return err
	}
	p := document.Scheme{
		Place: v.Scheme.ScopeLabel, Title: v.As.Title, Version: v.As.Version, WrittenAt: v.As.CreatedAt,
		PublishedAt: v.As.PublishedAt,
		Withdrawn:   v.Scheme.Stage == model.SchemeWithdrawn, Approved: found == voting.VerdictPassed,
		Coverage: v.As.Coverage, VoteEnded: found.CaveatText(),
		Focus: v.As.Focus, Measures: v.As.Measures,
		Issuer: issuer, StartsOn: v.As.StartsOn, EndsOn: v.As.EndsOn, Estimate: v.As.Estimate, Funds: v.As.Funds,
		Digest: v.As.Digest, Reason: v.As.Reason, ResidentsPart: v.Financing().DescribeResidents(),
	}
	if v.As.PublishedTitle != "" && v.As.PublishedTitle != v.As.Title {
		p.PublishedTitle, p.CorrectedOn = v.As.PublishedTitle, quantity.DateOf(*v.As.CorrectedAt)
	}
	profile, err := county.ReadProfile(s.DB.Read(ctx))
	if err != nil {
		return err
	}
	if profile.Policy == model.DefaultPolicy {
		p.PartsBy = "《" + profile.Policy.Title + "》二（二）"
	}
	classes, err := readClasses(s.DB.Read(ctx), v.Scheme.AreaCode)
	if err != nil {
		return err
	}
	place := slicex.ToMap(classes, func(c model.SchemeClass) (string, int) { return c.Code, c.Position })
	names := map[string]string{}
	lines := slices.Clone(v.Lines)
	slices.SortStableFunc(lines, func(a, b model.SchemeLine) int { return place[a.ClassCode] - place[b.ClassCode] })
	for _, l := range lines {
		names[l.Code] = l.Name
		line := document.SchemeLine{Name: l.Name, State: stateWords[l.State], Quantity: l.Amount().String() + " " + l.Unit,
			Estimate: l.Estimate, Planned: l.State == scheme.Planned, Note: l.Note}
		if l.Quantity == 0 {
			line.Quantity = "—"
		}
		p.AddLine(l.ClassName, line)
	}
	for _, f := range v.Funds {
		p.Money = append(p.Money, document.SchemeMoney{Source: sourceWords(f.Source), For: names[f.Content],
			Amount: f.Amount, Note: f.Note})
	}
	p.Drawings = slicex.Map(v.As.Drawings, func(d model.SchemeDrawing) string { return d.Title })
	if warning != nil {
		p.Warning = warning.Words()
	}
	return document.WriteScheme(w, p)
}

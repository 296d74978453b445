package votingtest

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/evidence/evidencetest"
	"gongdi/service/voting/roll"
)

// Mend corrects a home's area in the registry.
func (b *Meeting) Mend(at string, area quantity.Area) {
	b.T.Helper()
	b.Exec("UPDATE properties SET area = ? WHERE id = ?", area, b.Estate.Properties[at])
}

// Same makes the registry treat the owners of the home at address at, such as "1-1-2", as the same person as the owner
// with the given name. It does so by storing that owner's identity document number for them.
func (b *Meeting) Same(at, owner string) {
	b.T.Helper()
	b.Exec("UPDATE owners SET document_index = ? WHERE property_id = ?", "index of "+owner, b.Estate.Properties[at])
}

func (b *Meeting) Propose(places ...string) (roll.CorrectionView, error) {
	b.T.Helper()
	var homes []string
	for _, at := range places {
		homes = append(homes, b.Estate.Properties[at])
	}
	return b.Roll.ProposeCorrection(b.Ctx, Clerk, b.Motion.ID, homes, "登记有误，见附件", nil)
}

// Correct proposes and applies a voter roll correction for the given homes.
func (b *Meeting) Correct(places ...string) roll.CorrectionView {
	b.T.Helper()
	c, err := b.Propose(places...)
	b.Must(err)
	b.Must(b.Roll.ApplyCorrection(b.Ctx, Colleague, b.Motion.ID, c.ID))
	voters := b.Meet(b.Estate, b.Motion).Voters
	b.Voters = voters
	return c
}

// ProvenAs exports and verifies the evidence bundle. It asserts that the bundle states the given outcome for the voter
// roll as first published, before its corrections.
func (b *Meeting) ProvenAs(uncorrected vote.Outcome) {
	b.T.Helper()
	var zip bytes.Buffer
	b.Must(b.WriteEvidenceBundle(b.Ctx, Clerk, b.Motion.ID, &zip))
	report, err := evidencetest.Verify(bytes.NewReader(zip.Bytes()), int64(zip.Len()), b.Key.Public())
	b.Must(err)
	if !report.IsValid() {
		b.T.Errorf("%+v", report.Findings)
	}
	if c := report.Sealed.Corrected; c == nil || c.Published != b.Motion.RollDigest || c.Uncorrected != uncorrected {
		b.T.Errorf("corrected: %+v", c)
	}
}

// Fingerprint recomputes the voter roll's digest from the stored rows.
func (b *Meeting) Fingerprint() string {
	b.T.Helper()
	return evidence.RollDigest(b.Motion.ID, b.rollLines())
}

func (b *Meeting) rollLines() []evidence.RollLine {
	b.T.Helper()
	own := map[string][]model.RollProperty{}
	for _, p := range b.Properties() {
		own[p.VoterID] = append(own[p.VoterID], p)
	}
	var lines []evidence.RollLine
	for _, v := range b.RollRows() {
		lines = append(lines, evidence.RollLine{
			Ref: v.Ref, Heads: 1, Area: evidence.Area(v.Area), Incomplete: v.Incomplete, Parts: evidence.PartsDigest(own[v.ID]),
		})
	}
	return lines
}

// Heads returns one string per voter on the roll, with the voter's homes and area.
func (b *Meeting) Heads() []string {
	b.T.Helper()
	places := map[string][]string{}
	for at, voter := range b.Voters {
		places[voter] = append(places[voter], at)
	}
	var out []string
	for _, v := range b.RollRows() {
		slices.Sort(places[v.ID])
		out = append(out, fmt.Sprintf("%s: %s", strings.Join(places[v.ID], " "), v.Area))
	}
	return out
}

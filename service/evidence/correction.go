package evidence

import (
	"fmt"
	"slices"
	"time"

	"gongdi/model/rule/vote"
)

// Correction is one change to a published voter roll (名册更正): the removed lines and the lines that replace them. The
// stored roll is the corrected one; undoing the corrections, latest first, gives the roll as published.
type Correction struct {
	Number       int        `json:"number"` // from 1, without gaps
	At           time.Time  `json:"at"`
	Reason       string     `json:"reason"`
	Before       []RollLine `json:"before"`
	After        []RollLine `json:"after"`
	DigestBefore string     `json:"sm3_before"`
	DigestAfter  string     `json:"sm3_after"`
}

// Corrected is the part of a signed vote result that describes corrections to the voter roll (名册更正). It holds their
// number, the SM3 digest of the roll as first published, and the outcome that the vote would have had without them.
type Corrected struct {
	Count       int64        `json:"count"`
	Published   string       `json:"sm3_published"`
	Uncorrected vote.Outcome `json:"outcome_uncorrected"`
}

func (c Correction) inCanonicalForm() Correction {
	c.At = toMillisecond(c.At)
	c.Before, c.After = append([]RollLine{}, c.Before...), append([]RollLine{}, c.After...)
	return c
}

// undoOn returns the voter roll as it was before the correction.
func (c Correction) undoOn(roll []RollLine) []RollLine {
	before := slices.DeleteFunc(slices.Clone(roll), func(l RollLine) bool {
		return slices.ContainsFunc(c.After, func(a RollLine) bool { return a.Ref == l.Ref })
	})
	before = append(before, c.Before...)
	slices.SortStableFunc(before, byRef)
	return before
}

// publishedRoll returns the voter roll as published, by undoing the corrections on the final roll.
func publishedRoll(roll []RollLine, corrections []Correction) []RollLine {
	for _, c := range slices.Backward(corrections) {
		roll = c.undoOn(roll)
	}
	return roll
}

func correctedOf(m Motion, rule vote.Rule, roll []RollLine, corrections []Correction, lines []BallotLine) *Corrected {
	if len(corrections) == 0 {
		return nil
	}
	first := publishedRoll(roll, corrections)
	tally := Recount(m.Items, first, lines)
	tally.Voided = countMissing(m, first, lines)
	return &Corrected{
		Count: int64(len(corrections)), Published: RollDigest(m.ID, first),
		Uncorrected: verdictOf(m, rule, tally, countQuestions(m, first, lines)).Outcome,
	}
}

// checkCorrections verifies the corrections to the voter roll in a vote's evidence bundle (证据包). It undoes them one by
// one, latest first, and compares the roll's digest before and after each with the recorded digests.
func (c *check) checkCorrections() {
	roll, m := c.roll, c.sealed.Motion
	for i, change := range slices.Backward(c.corrections) {
		where := lineName(correctionsFile, c.correctionAt[i])
		if change.Number != i+1 {
			c.found.addFinding("correction_number", where, "更正的编号不连续")
		}
		if change.At.Before(m.PublishedAt) || change.At.After(m.SealedAt) {
			c.found.addFinding("correction_outside", where, "更正的时间不在发布与封存之间")
		}
		if digest := RollDigest(m.ID, roll); digest != change.DigestAfter {
			c.found.addFinding("correction_differs", where, "更正后的名册指纹不符：记录为 %s，重新计算为 %s", truncatePrintable(change.DigestAfter),
				digest)
		}
		roll = change.undoOn(roll)
		if digest := RollDigest(m.ID, roll); digest != change.DigestBefore {
			c.found.addFinding("correction_differs", where, "更正前的名册指纹不符：记录为 %s，重新计算为 %s", truncatePrintable(change.DigestBefore),
				digest)
		}
	}
	for _, e := range m.Events {
		if e.Kind == "published" && e.Detail != "" && e.Detail != RollDigest(m.ID, roll) {
			c.found.addFinding("published_roll_differs", rollFile, "名册（减去更正）的指纹与发布时公布的不符：公布的为 %s", truncatePrintable(e.Detail))
		}
	}
}

// areasOverTime returns each voter's floor areas, keyed by voter reference: the one on the voter roll, and those before
// and after each correction of the roll (名册更正). Voters whom a correction removed are included.
func (b *Bundle) areasOverTime() map[string][]Area {
	areas := make(map[string][]Area, len(b.roll))
	add := func(lines []RollLine) {
		for _, l := range lines {
			areas[l.Ref] = append(areas[l.Ref], l.Area)
		}
	}
	add(b.roll)
	for _, c := range b.corrections {
		add(c.Before)
		add(c.After)
	}
	return areas
}

const correctedExplanation = `
六、名册更正

本事项的名册在发布后更正过。corrections.jsonl 每行是一次更正：编号、时间、理由、被划去的名册行（before）、代之以的名册行（after）、更正前后的名册指纹。` +
	`roll.jsonl 是更正后的名册；从它起，由后往前把每次更正的 after 换回 before，最后得到发布时公布指纹的名册。被划去的表决人的票仍在 ballots.jsonl 中，但不计入。
result.json 的 corrected 写明更正次数、发布时的名册指纹，以及不作更正时的结论（outcome_uncorrected）。
`

func (c *Corrected) listFigures() []figure {
	if c == nil {
		return nil
	}
	return []figure{
		{"名册更正次数", fmt.Sprint(c.Count)},
		{"发布时的名册指纹", c.Published},
		{"不作更正时的结论", string(c.Uncorrected)},
	}
}

package evidence

import (
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// Sealed is a result as the office signs it (封存结果): what was asked and when,
// by which rule, of which roll, on which ballots, and what came of it.
type Sealed struct {
	Format string `json:"format"`
	// Requires names what a program must know beyond the format.
	Requires []string `json:"requires,omitempty"`

	Motion  Motion  `json:"motion"`
	Rule    Rule    `json:"rule"`
	Roll    Roll    `json:"roll"`
	Ballots Ballots `json:"ballots"`
	Tally   Tally   `json:"tally"`
	Result  Result  `json:"result"`
	Key     KeyName `json:"key"`
	// Corrected is there only when the roll was corrected after publishing.
	Corrected *Corrected `json:"corrected,omitempty"`
	// Papers is there since gongdi-result/2.
	Papers *Papers `json:"papers,omitempty"`
	// Annex is there since gongdi-result/3.
	Annex *Annex `json:"annex,omitempty"`
	// Questions are the counts of Motion.Questions, in their order.
	Questions []QuestionResult `json:"questions,omitempty"`
}

// Annex is what the announcement prints beside the count. It is signed, but a bundle cannot recount it.
type Annex struct {
	// Places is the PlacesDigest of the buildings and stairwells by which the result is broken down.
	Places  string       `json:"places_sm3"`
	Bases   []BasisTally `json:"representatives,omitempty"`
	Silence *Silence     `json:"silence,omitempty"`
	// Wording is the WordingDigest of the scrutineers' names and of what corrections changed.
	Wording string `json:"wording_sm3,omitempty"`
}

// WordingDigest binds texts without telling them; no texts have none.
func WordingDigest(texts []string) string {
	if len(texts) == 0 {
		return ""
	}
	r := newRecord(wordingFormat)
	for _, text := range texts {
		r.addField("text", text)
	}
	return r.sumDigest()
}

// BasisTally is how many voters were voted for on one basis, such as by a guardian.
type BasisTally struct {
	Basis model.Basis `json:"basis"`
	Heads int64       `json:"heads"`
}

// Silence is the estate's own rule on silence, and who was given the ballot and did not answer.
type Silence struct {
	model.Silence
	Silent Count `json:"silent"`
}

// Rule is the arithmetic that decided, with its source.
type Rule struct {
	Code      string   `json:"code"`
	Quorum    Fraction `json:"quorum"`
	Approval  Fraction `json:"approval"`
	Base      string   `json:"agree_base"`
	HeadsOnly bool     `json:"heads_only"`
	Citation  string   `json:"citation"`
}

// Fraction is Num/Den; Strict means more than that (过半数).
type Fraction struct {
	Num    int64 `json:"num"`
	Den    int64 `json:"den"`
	Strict bool  `json:"strict"`
}

func ruleOf(r vote.Rule) Rule {
	return Rule{
		Code: r.Code, Quorum: Fraction(r.Quorum), Approval: Fraction(r.Approval),
		Base: string(r.Base), HeadsOnly: r.HeadsOnly, Citation: r.Citation,
	}
}

// VoteRule returns the rule as it decides.
func (r Rule) VoteRule() vote.Rule {
	return vote.Rule{
		Code: r.Code, Quorum: vote.Fraction(r.Quorum), Approval: vote.Fraction(r.Approval),
		Base: vote.Base(r.Base), HeadsOnly: r.HeadsOnly, Citation: r.Citation,
	}
}

// Roll is the frozen roll in figures. Incomplete is how many of its voters have
// an owner or an area that is not known.
type Roll struct {
	Digest     string `json:"sm3"`
	Heads      int64  `json:"heads"`
	Area       Area   `json:"area_m2"`
	Incomplete int64  `json:"incomplete"`
}

// Ballots is how many versions were recorded, and where their chain ends.
type Ballots struct {
	Count     int64  `json:"versions"`
	ChainHead string `json:"chain_head"`
	// Root is that of the Tree over each voter's counted version, since gongdi-result/3.
	Root string `json:"root,omitempty"`
}

// KeyName says which key signed.
type KeyName struct {
	Name        string `json:"name"`
	Fingerprint string `json:"fingerprint"`
}

// Compose counts a motion from its final roll and its ballot versions alone,
// and says what the roll as published would have come to. The
// office's own tally must come to the same.
func Compose(m Motion, rule vote.Rule, roll []RollLine, corrections []Correction, lines []BallotLine,
	log []ReceiptLine) Sealed {
	return composeAs(resultFormat, m, rule, roll, corrections, lines, log)
}

// composeAs is Compose for a result of any format that was released.
func composeAs(format string, m Motion, rule vote.Rule, roll []RollLine, corrections []Correction, lines []BallotLine,
	log []ReceiptLine) Sealed {
	s := Sealed{Format: format, Motion: m.inCanonicalForm(), Rule: ruleOf(rule), Roll: rollOf(m.ID, roll)}
	s.Ballots.ChainHead, s.Ballots.Count = Chain(m.ID, s.Roll.Digest, lines)
	s.Tally = Recount(m.Items, roll, lines)
	if format != firstFormat && format != secondFormat {
		s.Ballots.Root = NewTree(s.Motion, roll, lines).Root()
		s.Tally.Voided = countMissing(m, roll, lines)
		s.Tally.hideChannelChoices()
	}
	s.addQuestions(rule, roll, corrections, lines)
	s.Corrected = correctedOf(m, rule, roll, corrections, lines)
	if format != firstFormat && !m.BeforeLog {
		s.Papers = papersOf(s.Motion, roll, lines, log)
	}
	return s
}

// Covers reports whether a roll and ballot versions are those that were signed.
func (s Sealed) Covers(roll []RollLine, lines []BallotLine) bool {
	for i := range lines {
		if lines[i].Digest() != lines[i].Recorded {
			return false
		}
	}
	digest := RollDigest(s.Motion.ID, roll)
	head, _ := Chain(s.Motion.ID, digest, lines)
	return digest == s.Roll.Digest && head == s.Ballots.ChainHead
}

func rollOf(motionID string, lines []RollLine) Roll {
	r := Roll{Digest: RollDigest(motionID, lines)}
	for _, l := range lines {
		r.Heads += l.Heads
		r.Area += l.Area
		if l.Incomplete {
			r.Incomplete++
		}
	}
	return r
}

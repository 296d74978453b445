package evidence

import (
	"gongdi/model"
	"gongdi/model/rule/vote"
)

// Sealed is a vote's result as the office signs it (封存结果): the motion and its dates, the rule, the voter roll, the
// ballots, the tally and the outcome.
type Sealed struct {
	Format string `json:"format"`
	// Requires lists the features that a program must support in order to verify this result, in addition to the result's
	// format.
	Requires []string `json:"requires,omitempty"`

	Motion  Motion  `json:"motion"`
	Rule    Rule    `json:"rule"`
	Roll    Roll    `json:"roll"`
	Ballots Ballots `json:"ballots"`
	Tally   Tally   `json:"tally"`
	Result  Result  `json:"result"`
	Key     KeyName `json:"key"`
	// Corrected describes the corrections made to the voter roll (名册更正) after the vote was published. It is nil if there
	// were none.
	Corrected *Corrected `json:"corrected,omitempty"`
	// Papers summarises the paper ballots and the log of their arrival (收票登记). It is nil in results of the oldest
	// format, and for old votes marked Motion.BeforeLog.
	Papers *Papers `json:"papers,omitempty"`
	// Annex holds figures that the announcement prints beside the count, such as how many voters were represented by a
	// guardian or heir. It is nil in results whose Format is older than "gongdi-result/3".
	Annex *Annex `json:"annex,omitempty"`
	// Questions holds the tally and result of each item that was voted on in the same ballot, in the order of
	// Motion.Questions.
	Questions []QuestionResult `json:"questions,omitempty"`
}

// Annex is additional signed data that the announcement of a vote's result prints beside the count. It cannot be
// recomputed from an evidence bundle.
type Annex struct {
	// Places is a digest (see PlacesDigest) of the buildings and stairwells for which the vote's result gives separate
	// counts.
	Places  string       `json:"places_sm3"`
	Bases   []BasisTally `json:"representatives,omitempty"`
	Silence *Silence     `json:"silence,omitempty"`
	// Wording is a digest (see WordingDigest) of two kinds of text: the names of the scrutineers (监票人), and the
	// descriptions of the voter roll's corrections.
	Wording string `json:"wording_sm3,omitempty"`
}

// WordingDigest returns a hash of the texts, such as the names of a vote's scrutineers, or "" if there are none. A
// signed result includes this hash, so that a later change to the texts can be detected although the result does not
// contain them.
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

// BasisTally is the number of voters whose valid ballot was cast by a representative on one legal basis, such as a
// guardian.
type BasisTally struct {
	Basis model.Basis `json:"basis"`
	Heads int64       `json:"heads"`
}

// Silence is the estate's rule that non-voters follow the majority (从多数), with the count of voters who received the
// ballot and did not vote.
type Silence struct {
	model.Silence
	Silent Count `json:"silent"`
}

// Rule is the quorum and majority rule that decided the vote, with its legal citation.
type Rule struct {
	Code      string   `json:"code"`
	Quorum    Fraction `json:"quorum"`
	Approval  Fraction `json:"approval"`
	Base      string   `json:"agree_base"`
	HeadsOnly bool     `json:"heads_only"`
	Citation  string   `json:"citation"`
}

// Fraction is the threshold Num/Den that a count must reach. If Strict is set, the count must exceed it, as in "more
// than half" (过半数).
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

// VoteRule converts the rule to a vote.Rule.
func (r Rule) VoteRule() vote.Rule {
	return vote.Rule{
		Code: r.Code, Quorum: vote.Fraction(r.Quorum), Approval: vote.Fraction(r.Approval),
		Base: vote.Base(r.Base), HeadsOnly: r.HeadsOnly, Citation: r.Citation,
	}
}

// Roll summarises the frozen voter roll (表决名册): its fingerprint, voters and area. Incomplete is the number of voters
// whose owner or area data is missing or invalid.
type Roll struct {
	Digest     string `json:"sm3"`
	Heads      int64  `json:"heads"`
	Area       Area   `json:"area_m2"`
	Incomplete int64  `json:"incomplete"`
}

// Ballots summarises the recorded ballot versions: their number, the head of their hash chain and the Merkle root.
type Ballots struct {
	Count     int64  `json:"versions"`
	ChainHead string `json:"chain_head"`
	// Root is the root of the Merkle Tree built from the ballot version that counts for each voter. It exists since the
	// result format gongdi-result/3.
	Root string `json:"root,omitempty"`
}

// KeyName identifies the signing key by name and fingerprint.
type KeyName struct {
	Name        string `json:"name"`
	Fingerprint string `json:"fingerprint"`
}

// Compose builds a motion's result, ready for signing, by counting its final voter roll and ballot versions. If the
// roll was corrected after publication, it also computes what the outcome would have been on the original roll. The
// tally that the voting service keeps separately must match this count.
func Compose(m Motion, rule vote.Rule, roll []RollLine, corrections []Correction, lines []BallotLine,
	log []ReceiptLine) Sealed {
	return composeAs(resultFormat, m, rule, roll, corrections, lines, log)
}

// composeAs builds a vote's result as Compose does, but in the given format version, which may be that of an earlier
// release.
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
	s.requireOwnerFirst(lines)
	s.requireReranked(lines)
	s.requireSeveralSheets(lines)
	s.Corrected = correctedOf(m, rule, roll, corrections, lines)
	if format != firstFormat && !m.BeforeLog {
		s.Papers = papersOf(s.Motion, roll, lines, log)
	}
	return s
}

// Covers reports whether the voter roll and ballot versions are those that were signed.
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

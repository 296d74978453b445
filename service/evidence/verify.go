package evidence

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gongdi/model/rule/vote"
)

// Verify checks the bundle's files and signature, recounts its ballots and compares the recount with the signed result.
// It verifies signatures with the public key trusted, or with the bundle's own key if that is nil.
func (b *Bundle) Verify(trusted *PublicKey) Report {
	c := &check{Bundle: b, found: findings{list: slices.Clone(b.found.list), further: b.found.further}}
	c.checkFiles()
	c.checkSignature(trusted)
	report := Report{Sealed: b.sealed, HasTrustedKey: trusted != nil}
	if b.legible {
		c.checkMotion()
		c.checkRule()
		c.checkQuestions()
		c.checkRollLines()
		c.checkCorrections()
		c.checkBallotLines()
		c.checkMarks()
		c.checkLatePapers()
		c.remarkOnIncidents()
		counted := composeAs(b.sealed.Format, b.sealed.Motion, b.sealed.Rule.VoteRule(), b.roll, b.corrections,
			b.ballots, b.sealed.receiptLog())
		c.checkResult(counted)
		report.Tally, report.Result = counted.Tally, counted.Result
		report.Questions, report.Lots = counted.Questions, c.checkLots(cmp.Or(trusted, b.key), counted)
	}
	report.Findings, report.Further, report.Remarks = c.found.list, c.found.further, c.remarked.list
	return report
}

// A check holds the state of one verification of a vote's evidence bundle (证据包).
type check struct {
	*Bundle
	found    findings
	remarked findings
}

// checkFiles compares the files of a vote's evidence bundle (证据包) with the bundle's manifest.
func (c *check) checkFiles() {
	if c.manifest.Format != bundleFormat {
		c.found.addFinding("format_unknown", manifestFile, "证据包的格式不是 %s", bundleFormat)
	}
	if c.manifest.MotionID != c.sealed.Motion.ID {
		c.found.addFinding("motion_differs", manifestFile, "清单与封存结果说的不是同一个事项")
	}
	var listed []string
	for _, said := range c.manifest.Files {
		listed = append(listed, said.Name)
		if is, ok := c.facts[said.Name]; ok && is != said {
			c.found.addFinding("file_changed", said.Name, "文件与清单不符：清单为 %d 字节、摘要 %s，实际为 %d 字节、摘要 %s",
				said.Size, truncatePrintable(said.Digest), is.Size, truncatePrintable(is.Digest))
		}
	}
	for _, name := range []string{questionsFile, lotsFile} {
		if _, there := c.facts[name]; there && !slices.Contains(listed, name) {
			c.found.addFinding("file_unknown", name, "证据包里有不属于它的文件")
		}
	}
	if !slices.Equal(listed, contentFiles(c.sealed, len(c.lots) > 0)) {
		c.found.addFinding("manifest_incomplete", manifestFile, "清单所列的文件与证据包应有的文件不一致")
	}
	if c.legible && string(c.explained) != explainBundle(c.sealed) {
		c.remarked.addFinding("explanation_differs", explanationFile, "说明文件与本程序所写的不同，请勿以它为准")
	}
}

func (c *check) checkSignature(trusted *PublicKey) {
	if trusted == nil {
		c.remarked.addFinding("key_not_pinned", keyFile,
			"没有用证据包以外取得的公钥核对，只能证明证据包前后一致，不能证明出自何人；请核对公钥指纹")
	}
	if c.key != nil && c.legible && c.key.Fingerprint() != c.sealed.Key.Fingerprint {
		c.found.addFinding("key_differs", keyFile, "公钥与封存结果中写明的指纹不符")
	}
	if c.key != nil && trusted != nil && c.key.Fingerprint() != trusted.Fingerprint() {
		c.found.addFinding("key_not_trusted", keyFile, "证据包中的公钥不是指定的公钥")
	}
	key := cmp.Or(trusted, c.key)
	if key == nil || !key.Signed(c.resultText, c.manifest.Signature) {
		c.found.addFinding("signature_invalid", resultFile, "封存结果的签名不成立：内容被改动过，或者不是这把密钥签的")
	}
}

func (c *check) checkMotion() {
	m := c.sealed.Motion
	if !slices.Contains([]string{firstFormat, secondFormat, resultFormat}, c.sealed.Format) {
		c.found.addFinding("format_unknown", resultFile, "封存结果的格式不是 %s", resultFormat)
	}
	if m.TextDigest != digestOf(c.text) {
		c.found.addFinding("text_changed", motionFile, "表决原文与封存结果中的摘要不符")
	}
	if m.ClosesAt.Before(m.OpensAt) || m.CountUntil.Before(m.ClosesAt) || m.SealedAt.Before(m.PublishedAt) {
		c.found.addFinding("period_wrong", resultFile, "发布、开始、截止、计票截止、封存的时间先后不对")
	}
	if m.ClosedEarly != m.SealedAt.Before(m.ClosesAt) {
		c.found.addFinding("closed_early_wrong", resultFile, "是否提前截止与截止、封存的时间不符")
	}
}

// checkRule verifies that the quorum and majority stated in the signed result of an owners' vote are those required by
// law. A valid signature does not prove this: the office could have signed a result counted under a lower threshold. A
// willingness poll (意愿征询) may have its own thresholds.
func (c *check) checkRule() {
	r := c.sealed.Rule.VoteRule()
	lawful := r
	switch r.Code {
	case vote.Special.Code:
		lawful = vote.Special
	case vote.Ordinary.Code:
		lawful = vote.Ordinary
	case vote.DefaultWillingness.Code:
		lawful.HeadsOnly = true
	default:
		c.found.addFinding("rule_unknown", resultFile, "不认识的表决规则")
		return
	}
	lawful.Citation = r.Citation // the citation may have been reworded in a later release
	if r != lawful || !r.Valid() || r.Code != c.sealed.Motion.Kind {
		c.found.addFinding("rule_differs", resultFile, "封存结果写明的参与、同意比例不是这类事项的规则")
	}
}

func (c *check) checkRollLines() {
	for i, l := range c.roll {
		where := lineName(rollFile, c.rollAt[i])
		switch {
		case i > 0 && l.Ref == c.roll[i-1].Ref:
			c.found.addFinding("ref_twice", where, "同一个表决人在名册上出现了两次：%s", truncatePrintable(l.Ref))
		case i > 0 && l.Ref < c.roll[i-1].Ref:
			c.found.addFinding("roll_order", where, "名册没有按编号排列")
		}
		if l.Ref == "" || l.Heads != 1 || l.Area < 0 {
			c.found.addFinding("roll_value", where, "名册这一行的编号、人数或者面积不对：一个表决人计一人，面积不小于零")
		}
	}
}

// checkResult compares the signed result with the recount, value by value.
func (c *check) checkResult(counted Sealed) {
	said := c.sealed
	counted.Key, counted.Annex = said.Key, said.Annex
	c.checkFigures("roll_differs", rollFile, said.Roll.listFigures(), counted.Roll.listFigures())
	c.checkFigures("chain_differs", ballotsFile, said.Ballots.listFigures(), counted.Ballots.listFigures())
	c.checkFigures("tally_differs", resultFile, said.Tally.listFigures(), counted.Tally.listFigures())
	c.checkFigures("outcome_differs", resultFile, said.Result.listFigures(), counted.Result.listFigures())
	c.checkFigures("question_differs", resultFile, listQuestionFigures(said.Questions),
		listQuestionFigures(counted.Questions))
	c.checkFigures("corrected_differs", resultFile, said.Corrected.listFigures(), counted.Corrected.listFigures())
	c.checkFigures("papers_differ", resultFile, said.Papers.listFigures(), counted.Papers.listFigures())
	a, errSaid := writeJSON(said)
	b, errCounted := writeJSON(counted)
	if errSaid != nil || errCounted != nil || !bytes.Equal(a, b) {
		c.found.addFinding("result_differs", resultFile, "封存结果与按名册、表决票重新计算的结果不完全相同")
	}
}

func (c *check) checkFigures(code, where string, said, counted []figure) {
	for i, f := range counted {
		switch {
		case i >= len(said) || said[i].name != f.name:
			c.found.addFinding(code, where, "%s：封存结果中没有，重新计算为 %s", f.name, f.value)
			return
		case said[i].value != f.value:
			c.found.addFinding(code, where, "%s：封存结果为 %s，重新计算为 %s", f.name, truncatePrintable(said[i].value), f.value)
		}
	}
}

// truncatePrintable shortens and escapes a text from an untrusted file, so that it is safe to print.
func truncatePrintable(text string) string {
	const most = 64
	if len(text) > most {
		text = strings.ToValidUTF8(text[:most], "") + "…"
	}
	quoted := strconv.Quote(text)
	return quoted[1 : len(quoted)-1]
}

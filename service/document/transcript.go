package document

import "strings"

// surface is the output that a document is drawn on: a sheet for a PDF, or a transcript for display on the phone.
type surface interface {
	drawTitle(parts ...string)
	drawVerdict(text string)
	drawHeading(text string)
	drawParagraph(text string)
	drawPlain(text string)
	drawNote(text string)
	drawFacts(facts ...fact)
	drawTable(t table)
	needHeight(height float64)
	skipHeight(height float64)
	end(e closingBlock)
	drawLastNotes(block float64, notes ...string)
	signedAndSealed(issuer, day string, offices ...string)
}

// TextBlock is one block of a document's text, such as a heading, paragraph or table, for display on the phone.
type TextBlock struct {
	Style   string     `json:"style" doc:"the kind of block: title, warning, heading, paragraph, note or table"`
	Text    string     `json:"text,omitempty" doc:"the block's plain text; omitted for a table"`
	Columns []string   `json:"columns,omitempty"`
	Rows    [][]string `json:"rows,omitempty"`
	IsTerm  bool       `json:"is_term,omitempty" doc:"true if the block is part of an agreement's terms, which come after the amounts"`
}

// transcript collects a document's text as blocks. It leaves out the signature lines and the area for the stamp.
type transcript struct {
	blocks  []TextBlock
	section int64
}

// TranscribeAgreement returns the text of the lift agreement that WriteLiftAgreement prints, as blocks.
func TranscribeAgreement(p LiftPaper) []TextBlock {
	var t transcript
	p.drawHead(&t, agreementName)
	p.drawAgreedSums(&t)
	firstTerm := len(t.blocks)
	p.drawTerms(&t)
	for i := firstTerm; i < len(t.blocks); i++ {
		t.blocks[i].IsTerm = true
	}
	return t.blocks
}

// TranscribeCertificates returns the text of the contribution certificates that WriteCertificates prints, as blocks.
func TranscribeCertificates(all []Certificate) []TextBlock {
	var t transcript
	for i := range all {
		drawCertificate(&t, &all[i])
	}
	return t.blocks
}

func (t *transcript) addBlock(style, text string) {
	if text != "" {
		t.blocks = append(t.blocks, TextBlock{Style: style, Text: text})
	}
}

func (t *transcript) drawTitle(parts ...string) { t.addBlock("title", strings.Join(parts, "\n")) }
func (t *transcript) drawVerdict(text string)   { t.addBlock("warning", text) }
func (t *transcript) drawParagraph(text string) { t.addBlock("paragraph", text) }
func (t *transcript) drawPlain(text string)     { t.drawParagraph(text) }
func (t *transcript) drawNote(text string)      { t.addBlock("note", text) }
func (t *transcript) needHeight(float64)        {}
func (t *transcript) skipHeight(float64)        {}

func (t *transcript) drawHeading(text string) {
	t.section++
	t.addBlock("heading", chineseNumeral(t.section)+"、"+text)
}

func (t *transcript) drawFacts(facts ...fact) {
	for _, f := range facts {
		if f.value != "" {
			t.drawPlain(f.name + "：" + f.value)
		}
	}
}

func (t *transcript) drawTable(of table) {
	if len(of.rows) > 0 {
		t.blocks = append(t.blocks, TextBlock{Style: "table", Columns: of.listHeads(), Rows: of.rows})
	}
}

func (t *transcript) end(e closingBlock) {
	for _, words := range e.words {
		t.drawNote(words)
	}
}

func (t *transcript) drawLastNotes(_ float64, notes ...string) { t.end(closingBlock{words: notes}) }

func (t *transcript) signedAndSealed(issuer, day string, _ ...string) {
	t.drawPlain(issuer)
	t.drawPlain(day)
}

package document

import (
	"bytes"
	"strings"
	"testing"
)

func TestTheSealOfAVotesNoticeStandsUnderItsLastSection(t *testing.T) {
	r := liftMotion()
	for lines := range 34 { // a page has 33, so the end falls on every height
		r.Text = strings.Repeat("一行。\n", lines+1)
		var file bytes.Buffer
		if err := WriteVoteNotice(&file, r); err != nil {
			t.Fatal(err)
		}
		pages := read(t, file.Bytes())
		keepsMargins(t, pages)
		last := body(pages[len(pages)-1:])
		if !strings.Contains(last, "每位参与人可以用回执核对") || !strings.Contains(last, "微信扫一扫参加") {
			t.Fatalf("with %d lines the last page is %q", lines+1, last)
		}
	}
}

func TestNoKindOfSignatureBlockBeginsAPage(t *testing.T) {
	for name, end := range map[string]func(*sheet){
		"seal":       func(s *sheet) { s.drawStampPlace("居委会", "日期") },
		"signatures": func(s *sheet) { s.drawSignatures(fact{"甲方", ""}, fact{"乙方", ""}, fact{"见证人", ""}) },
		"both":       func(s *sheet) { s.signedAndSealed("居委会", "日期", "经办人") },
		"noted":      func(s *sheet) { s.endingSealed("小字", "居委会", "日期") },
		"ending": func(s *sheet) {
			s.end(closingBlock{words: []string{"小字"}, offices: []string{"经办人", "复核人"}})
		},
	} {
		for lines := 22; lines <= 30; lines++ {
			s, err := newSheet("")
			if err != nil {
				t.Fatal(err)
			}
			s.drawParagraph(strings.TrimSpace(strings.Repeat("一行。\n", lines)))
			s.drawParagraph("末段。")
			s.drawFacts(fact{"电话", "12345"})
			end(s)
			var file bytes.Buffer
			if err := s.writeFile(&file); err != nil {
				t.Fatal(err)
			}
			pages := read(t, file.Bytes())
			last := body(pages[len(pages)-1:])
			if !strings.Contains(last, "末段。电话：12345") || strings.Count(body(pages), "一行。") != lines {
				t.Errorf("%s after %d lines: the last page is %q", name, lines, last)
			}
		}
	}
}

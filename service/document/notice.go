package document

import (
	"fmt"
	"io"
	"strings"

	"gongdi/model/quantity"
)

// NoticeText is what a printed notice says beyond a poster.
type NoticeText struct {
	Body        string // see ParseText
	Reference   string // 文号
	Attachments int
	Issuer      string
	IssuedOn    quantity.Date
	Draft       bool    // every page says that it is a preview
	Result      *Result // of a result's notice, which is printed as the result's sheet instead
}

const (
	noticeSize     = 14.0 // read standing, at a notice board
	noticeCodeSide = 130.0
)

// writeNotice writes a notice in full, over as many A4 pages as it needs. Its code stands beside
// the issuer and the date.
func writeNotice(w io.Writer, p PosterText) error {
	n, name := p.Notice, p.Sort+"："+p.Title
	if n.Result != nil {
		return WriteResult(w, *n.Result, WallOnly)
	}
	if n.Draft {
		name = "预览，尚未发布　" + name
	}
	s, err := newSheet(name)
	if err != nil {
		return fmt.Errorf("make a notice: %w", err)
	}
	s.inMiddle(bodySize, bodyLead*1.5, "【"+p.Sort+"】"+p.Where)
	if n.Reference != "" { // above the title, as in GB/T 9704
		s.inMiddle(bodySize, bodyLead*1.5, n.Reference)
	}
	s.drawTitle(p.Title)
	for _, b := range ParseText(n.Body) {
		s.drawBlock(b)
	}
	closing := p.Lines
	if n.Attachments > 0 {
		closing = append([]string{fmt.Sprintf("附件 %d 份，可向发布单位查阅。", n.Attachments)}, closing...)
	}
	words := strings.Join(closing, "\n")
	s.skipHeight(bodyLead / 2)
	s.keepTogether(s.sizedHeight(bodySize, words) + noticeCodeSide + 2*bodyLead)
	if words != "" {
		s.writeInSize(bodySize, words)
	}
	s.drawNoticeEnd(p)
	return s.writeFile(w)
}

func (s *sheet) drawBlock(b Block) {
	switch {
	case b.Rows != nil:
		s.drawTextTable(b.Rows)
	case b.Heading > 0:
		s.skipHeight(bodyLead * 0.3)
		s.needHeight(bodyLead * 4)
		s.drawHead(b.Text, max(18-float64(b.Heading), noticeSize+1))
	default:
		s.writeInSize(noticeSize, b.Text)
		s.skipHeight(noticeSize / 2)
	}
}

// drawTextTable sets a typed table, each column as wide as its longest cell deserves.
func (s *sheet) drawTextTable(rows [][]string) {
	const narrowest, widest = 5 * smallSize, 16 * smallSize
	m := s.newMeasure(smallSize, 0, 0)
	var t table
	for _, row := range rows {
		for i, cell := range row {
			if i == len(t.columns) {
				t.columns = append(t.columns, column{share: narrowest, stand: flushLeft})
			}
			t.columns[i].share = max(t.columns[i].share, min(m.textLength(cell)+2*cellPad, widest))
		}
	}
	// A head that is alone, or too tall to repeat on every page, is set as a row.
	if len(rows) == 1 || rowHeight(s.wrapCells(t.columnWidths(), rows[0])) > 6*smallLead {
		for _, row := range rows {
			s.drawRow(t, t.columnWidths(), nil, s.wrapCells(t.columnWidths(), row))
		}
		s.y += underTable
		return
	}
	for i, head := range rows[0] {
		t.columns[i].head = head
	}
	t.rows = rows[1:]
	s.drawTable(t)
}

// drawNoticeEnd sets the code on the left, and the issuer and date over the seal's place on the right.
func (s *sheet) drawNoticeEnd(p PosterText) {
	s.needClosing(noticeCodeSide + 2*bodyLead)
	y, centre := s.y+bodyLead/2, left+noticeCodeSide/2
	if draw := s.newPictureSquare(p.Code); draw != nil {
		draw(left, y, noticeCodeSide)
		s.drawCentred(centre, y+noticeCodeSide, "微信扫一扫查看", textStyle{size: smallSize})
	} else if p.CodeToCome {
		s.drawFrame(left, y, noticeCodeSide, noticeCodeSide, 0.4)
		s.drawCentred(centre, y+(noticeCodeSide-bodyLead)/2, "发布后生成二维码", textStyle{size: smallSize, shade: 90})
	}
	s.drawSealPlace(p.Notice.Issuer, dayText(p.Notice.IssuedOn))
	s.y = max(s.y, y+noticeCodeSide+bodyLead)
}

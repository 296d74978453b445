package document

import (
	"bytes"
	"fmt"
	"image/jpeg"
	"io"
	"slices"

	"github.com/signintech/gopdf"

	"gongdi/model/quantity"
)

// CaseAssignment holds the data of the printed form that assigns a case to departments (交办单). Empty values are not
// printed.
type CaseAssignment struct {
	CaseAssignmentReport
	Merged                []CaseAssignmentReport // the cases that were merged into this one (并案)
	Category, Due, Danger string
	Instruction           string
	Lead, Clause          string
	Recipients            []string // the receiving departments; each gets its own copy
	Issuer, Telephone     string
	AssignedOn            quantity.Date
}

// CaseAssignmentReport is one resident's report on a case assignment form (交办单).
type CaseAssignmentReport struct {
	Number, Place, Filed string
	Contact, Text        string
	Additions            []string
	Photos               [][]byte // JPEG
	OtherFiles           int      // number of recordings and documents, which cannot be printed
}

// WriteCaseAssignment writes a case assignment form (交办单) as an A4 PDF. Each recipient gets the case, its photos and a
// reply slip.
func WriteCaseAssignment(w io.Writer, h CaseAssignment) error {
	return writeSheet(w, "诉求交办单 "+h.Number, func(s *sheet) {
		for _, recipient := range h.Recipients {
			s.beginPage()
			s.beginSubdocument("诉求交办单 " + h.Number + " " + recipient)
			s.drawHandover(h, recipient)
			s.noteMissing()
			s.drawPhotos("现场照片", h.Photos)
			for _, merged := range h.Merged {
				s.drawPhotos("诉求 "+merged.Number+" 的照片", merged.Photos)
			}
			s.drawReplySlip(h, recipient)
		}
	})
}

func (s *sheet) drawHandover(h CaseAssignment, recipient string) {
	part := recipient + "（主办）"
	if recipient != h.Lead {
		part = recipient + "（协办；" + h.Lead + "主办）"
	}
	s.drawTitle("诉求交办单")
	s.drawFacts(fact{"编号", h.Number}, fact{"承办单位", part}, fact{"分类", h.Category},
		fact{"险情", h.Danger}, fact{"地点", h.Place}, fact{"反映时间", h.Filed}, fact{"诉求人", h.Contact})
	s.drawVerdict("办结期限：" + h.Due)
	s.drawHeading("诉求内容")
	s.drawReportedWords(h.CaseAssignmentReport)
	for _, merged := range h.Merged {
		s.drawHeading("并入的诉求 " + merged.Number)
		s.drawFacts(fact{"地点", merged.Place}, fact{"反映时间", merged.Filed}, fact{"诉求人", merged.Contact})
		s.drawReportedWords(merged)
	}
	s.drawHeading("交办意见")
	s.drawPlain(h.Instruction)
	if recipient == h.Lead && h.Clause != "" {
		s.drawNote("职责依据：" + h.Clause)
	}
	closing := "请在办结期限前填写回执，交回" + h.Issuer + "。本单仅用于办理此件诉求，请勿张贴或转发。"
	if h.Telephone != "" {
		closing += "联系电话：" + h.Telephone + "。"
	}
	s.endingSealed(closing, h.Issuer, dayText(h.AssignedOn))
}

func (s *sheet) drawReportedWords(r CaseAssignmentReport) {
	s.drawPlain(r.Text)
	for _, addition := range r.Additions {
		s.drawPlain(addition)
	}
	if r.OtherFiles > 0 {
		s.drawNote(fmt.Sprintf("另有录音或文件%d份，请向交办单位了解。", r.OtherFiles))
	}
}

// drawPhotos draws JPEG photos two to a row, preserving their aspect ratios.
func (s *sheet) drawPhotos(title string, photos [][]byte) {
	const gap, height = 12.0, 190.0
	const width = (textWidth - gap) / 2
	if len(photos) == 0 {
		return
	}
	heading := fmt.Sprintf("%s（%d张）", title, len(photos))
	s.needHeight(s.headingHeight(heading) + height)
	s.drawHeading(heading)
	for row := range slices.Chunk(photos, 2) {
		s.flushLines()
		s.needHeight(height)
		for i, photo := range row {
			if err := s.drawPhoto(photo, left+float64(i)*(width+gap), width, height); err != nil {
				s.keepError(fmt.Errorf("place a photo: %w", err))
			}
		}
		s.y += height + gap
	}
}

func (s *sheet) drawPhoto(photo []byte, x, width, height float64) error {
	size, err := jpeg.DecodeConfig(bytes.NewReader(photo))
	if err != nil {
		return err
	}
	holder, err := gopdf.ImageHolderByBytes(photo)
	if err != nil {
		return err
	}
	scale := min(width/float64(size.Width), height/float64(size.Height))
	box := gopdf.Rect{W: float64(size.Width) * scale, H: float64(size.Height) * scale}
	return s.pdf.ImageByHolder(holder, x+(width-box.W)/2, s.y+(height-box.H)/2, &box)
}

// drawReplySlip draws the department's reply slip (办理回执) on its own page, so that it can be returned without the
// resident's text or telephone number.
func (s *sheet) drawReplySlip(h CaseAssignment, recipient string) {
	const room = 260.0
	s.beginPage()
	s.drawTitle("办理回执")
	s.drawFacts(fact{"编号", h.Number}, fact{"承办单位", recipient}, fact{"办结期限", h.Due},
		fact{"交回", h.Issuer})
	if recipient == h.Lead {
		s.drawPlain("办理情况和答复（将告知诉求人和遇到同一问题的邻居，请勿写居民姓名）：")
	} else {
		s.drawPlain("协办情况：")
	}
	s.flushLines()
	s.drawFrame(left, s.y+4, textWidth, room, 0.6)
	s.y += room + bodyLead
	s.signedAndSealed(recipient, "　　　年　　月　　日", "经办人", "联系电话")
}

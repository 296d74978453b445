package document

import (
	"io"

	"gongdi/model"
)

// Worklist is what waits in an estate, building by building, to be taken along
// (今日待办清单). Names are masked, and nothing says what anybody chose.
type Worklist struct {
	Estate    string
	Buildings []WorkPlace
	From      model.Provenance
}

// WorkPlace is a building with what waits there.
type WorkPlace struct {
	Label string
	Parts []WorkPart
}

// WorkPart is one kind of work, a line to each thing to do.
type WorkPart struct {
	Title string
	Heads []WorkHead
	Rows  [][]string
}

// WorkHead is the head of a column: its name, its width in relation to the
// others', and whether its text is centred.
type WorkHead struct {
	Name    string
	Share   float64
	Centred bool
}

const keptApart = "本清单含住户信息，仅供入户和办理时使用，用后交回，不得拍照外传。"

// WriteWorklist writes a work list: A4, each building on pages of its own.
func WriteWorklist(w io.Writer, l Worklist) error {
	s, err := newSheet(l.Estate + "今日待办清单")
	if err != nil {
		return err
	}
	if len(l.Buildings) == 0 {
		s.drawTitle(l.Estate, "今日待办清单")
		s.drawProvenance(l.From)
		s.drawPlain("没有待办事项。")
	}
	for _, b := range l.Buildings {
		s.beginPage()
		s.beginSection(l.Estate + b.Label + "今日待办清单")
		s.drawTitle(l.Estate+b.Label, "今日待办清单")
		s.drawNote(keptApart)
		s.drawProvenance(l.From)
		for _, p := range b.Parts {
			s.drawHeading(p.Title)
			s.drawTable(p.toTable())
		}
	}
	return s.writeFile(w)
}

func (p WorkPart) toTable() table {
	t := table{rows: p.Rows}
	for _, h := range p.Heads {
		stand := flushLeft
		if h.Centred {
			stand = centred
		}
		t.columns = append(t.columns, column{h.Name, h.Share, stand})
	}
	return t
}

// drawProvenance sets as of when a paper's figures are and who made it.
func (s *sheet) drawProvenance(from model.Provenance) {
	s.drawNote(provenanceText(from))
	s.skipHeight(smallLead / 2)
}

package document

import (
	"io"

	"gongdi/model"
)

// Worklist is the printed list of today's tasks in an estate, by building, for staff to take on their rounds (今日待办清单).
// Names are masked, and no voter's choice is included.
type Worklist struct {
	Estate    string
	Buildings []WorkPlace
	From      model.Provenance
}

// WorkPlace holds a Worklist's pending tasks in one building, or those that name no building.
type WorkPlace struct {
	Label string
	Parts []WorkPart
}

// WorkPart is a table of the pending tasks of one kind, one row per task.
type WorkPart struct {
	Title string
	Heads []WorkHead
	Rows  [][]string
}

// WorkHead describes a table column: its heading, its relative width, and whether its text is centred. A Report ignores
// Centred.
type WorkHead struct {
	Name    string
	Share   float64
	Centred bool
}

const confidentialityNote = "本清单含住户信息，仅供入户和办理时使用，用后交回，不得拍照外传。"

// WriteWorklist writes the list of today's tasks (今日待办清单) as an A4 PDF. Each building starts a new page.
func WriteWorklist(w io.Writer, l Worklist) error {
	return writeSheet(w, l.Estate+"今日待办清单", func(s *sheet) {
		if len(l.Buildings) == 0 {
			s.drawTitle(l.Estate, "今日待办清单")
			s.drawProvenance(l.From)
			s.drawPlain("没有待办事项。")
		}
		for _, b := range l.Buildings {
			s.beginPage()
			s.beginSubdocument(l.Estate + b.Label + "今日待办清单")
			s.drawTitle(l.Estate+b.Label, "今日待办清单")
			s.drawNote(confidentialityNote)
			s.drawProvenance(l.From)
			for _, p := range b.Parts {
				s.drawHeading(p.Title)
				s.drawTable(p.toTable())
			}
		}
	})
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

// drawProvenance draws a note with the time of the document's data and its author.
func (s *sheet) drawProvenance(from model.Provenance) {
	s.drawNote(provenanceText(from))
	s.skipHeight(smallLead / 2)
}

package document

import "fmt"

// SurveyConsent is the result of a survey's consent question (改造意愿).
type SurveyConsent struct {
	Places []SurveyConsentPlace // the whole audience first; then each estate, if a community or street was surveyed
	Notes  []string
}

// SurveyConsentPlace holds the counts of a survey's question on whether residents agree to the renewal (改造意愿), for the
// survey's whole audience or for one estate. Verdict is the outcome in Chinese. It is empty unless the counts are final
// and cover a whole estate.
type SurveyConsentPlace struct {
	Label, Verdict              string
	Homes, Participating, Agree int64
	IsHidden                    bool
}

func (s *sheet) drawSurveyConsent(c *SurveyConsent) {
	t := table{columns: []column{{"范围", 2, flushLeft}, {"应答户数", 1, centred}, {"参与户数", 1, centred},
		{"占应答", 1, centred}, {"同意户数", 1, centred}, {"占参与", 1, centred}, {"结论", 2, flushLeft}}}
	for _, p := range c.Places {
		counts := []string{"—", "—", "—", "—"}
		if !p.IsHidden {
			counts = []string{fmt.Sprint(p.Participating), percentText(p.Participating, p.Homes),
				fmt.Sprint(p.Agree), percentText(p.Agree, p.Participating)}
		}
		row := append([]string{p.Label, fmt.Sprint(p.Homes)}, counts...)
		t.rows = append(t.rows, append(row, p.Verdict))
	}
	s.needHeight(bodyLead + tableStart)
	s.drawPlain("改造意愿（比例只舍不入）：") // Not a heading: numbered headings are reserved for the questions.
	s.drawTable(t.withoutEmptyColumns())
	s.notes(c.Notes)
}

func (c *SurveyConsent) writeSheet(b *book) {
	t := b.newSheet("改造意愿", Head{"范围", 40}, Head{"应答户数", 10}, Head{"参与户数", 10}, Head{"同意户数", 10}, Head{"结论", 24})
	for _, p := range c.Places {
		if p.IsHidden {
			t.addRow(p.Label, p.Homes, "", "", p.Verdict)
		} else {
			t.addRow(p.Label, p.Homes, p.Participating, p.Agree, p.Verdict)
		}
	}
	for _, note := range c.Notes {
		t.addRow(note, "", "", "", "")
	}
	t.finishSheet()
}

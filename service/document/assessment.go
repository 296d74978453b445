package document

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gongdi/model/quantity"
)

// Assessment holds the finalised performance scores of communities and departments for one period (考核通报). Scores,
// bonuses and deductions are in 0.01 point, weights in whole points, and percentages in 0.01 per cent.
type Assessment struct {
	Period, Issuer, Reason string
	Author                 string
	Policy                 string // the policy document, as cited in the bulletin
	Hidden                 bool   // print only the indicators, without ranks or points
	From, Until, Day       quantity.Date
	AsOf                   time.Time
	Version, Ranked        int
	Units                  []AssessedUnit // in rank order
}

// AssessedUnit is the row of one community or department in an assessment (考核).
type AssessedUnit struct {
	Place     int // rank; 0 for a unit that is not ranked, such as one without data
	Name      string
	Community bool
	Reached   int64 // score as a share of the attainable points (得分率), which decides the rank
	Score     int64
	Measured  int64
	Marks     []AssessedMark
	Items     []AssessedItem
}

func (u AssessedUnit) hasData() bool {
	return slices.ContainsFunc(u.Marks, func(m AssessedMark) bool { return m.Den > 0 })
}

// AssessedMark is a community's or department's score on one indicator of the performance assessment (考核), with the
// numerator and denominator behind the score.
type AssessedMark struct {
	Label, NumLabel, DenLabel, Note string
	Weight, Num, Den, Percent       int64 // Den is 0 if there is no data
	Score                           int64
}

// AssessedItem is a bonus or deduction (加减分) that staff entered by hand, with its reason.
type AssessedItem struct {
	Points int64
	Reason string
}

func pointsText(hundredths int64) string {
	sign := ""
	if hundredths < 0 {
		sign, hundredths = "-", -hundredths
	}
	return fmt.Sprintf("%s%d.%02d", sign, hundredths/100, hundredths%100)
}

// AssessmentBulletin writes the assessment bulletin (考核通报) as an A4 PDF, to be stamped and circulated.
//
// Law: 金府办〔2021〕140号 五(五), 「采取平时督导和定期考核相结合」、「考评通报」.
func AssessmentBulletin(w io.Writer, a Assessment) error {
	return writeSheet(w, a.Period+"老旧小区改造工作考核通报", func(s *sheet) {
		s.drawTitle("老旧小区改造工作考核通报", "（"+a.Period+"）")
		units := fmt.Sprintf("%d 个", len(a.Units))
		if !a.Hidden {
			units += fmt.Sprintf("，其中 %d 个有数据并参加排名", a.Ranked)
		}
		s.drawFacts(
			fact{"考核期", dayText(a.From) + "至" + dayText(a.Until)},
			fact{"参评单位", units},
			fact{"数据截至", instantText(a.AsOf)},
			fact{"制表", a.Author},
			fact{"版次", editionText(a)})
		closing := []string{"百分率向下取到0.01%；本期没有数据的单位不列入。依据：" + a.Policy + "。"}
		if !a.Hidden {
			s.drawHeading("得分和名次")
			s.drawTable(placesTable(a.Units))
			s.drawNote("满分100分。名次按得分率由高到低，得分率相同的名次相同；没有任何数据的单位不参加排名。" +
				"“有数据权重”是该单位本期有数据的指标的权重合计，得分率是指标得分占它的比例，再计加减分。")
			s.drawItems(a.Units)
			closing[0] = "各项得分＝权重×分子÷分母，四舍五入到0.01分；百分率向下取到0.01%。依据：" + a.Policy + "。指标、权重和加减分由街道、县确定。"
		}
		for _, part := range []struct {
			name      string
			community bool
		}{{"社区各项指标", true}, {"部门、单位各项指标", false}} {
			t, labels := marksTable(a, part.community)
			if len(t.rows) == 0 {
				continue
			}
			s.drawHeading(part.name)
			s.drawTable(t)
			if part.community {
				s.notes(labels)
				continue
			}
			closing = append(labels, closing...)
		}
		s.endingSealed(strings.Join(closing, "\n"), a.Issuer, dayText(a.Day))
	})
}

func editionText(a Assessment) string {
	if a.Version == 1 {
		return "第1版"
	}
	return fmt.Sprintf("第%d版，重新定稿的理由：%s", a.Version, a.Reason)
}

func placesTable(units []AssessedUnit) table {
	t := table{columns: []column{{"名次", 2, centred}, {"单位", 8, flushLeft}, {"类别", 2, centred}, {"得分率", 3, centred},
		{"得分", 3, centred}, {"有数据权重", 3, centred}}}
	for _, u := range units {
		place, kind, reached, score := fmt.Sprint(u.Place), "部门", pointsText(u.Reached)+"%", pointsText(u.Score)
		if u.Place == 0 {
			place, reached, score = "不排名", "", "无数据"
			if u.hasData() {
				score = "不计分"
			}
		}
		if u.Community {
			kind = "社区"
		}
		t.rows = append(t.rows, []string{place, u.Name, kind, reached, score, fmt.Sprint(u.Measured)})
	}
	return t
}

// marksTable returns the table of assessment (考核) results for either the communities or the departments: a row for each
// that has data, and a numbered column for each indicator. The returned labels are footnotes, such as what each number
// stands for.
func marksTable(a Assessment, community bool) (t table, labels []string) {
	for _, u := range a.Units {
		if u.Community != community || !u.hasData() {
			continue
		}
		if t.columns == nil {
			t.columns = []column{{"单位", 4, flushLeft}}
			for i, m := range u.Marks {
				head := fmt.Sprintf("指标%d", i+1)
				if !a.Hidden {
					head += "\n" + m.weightText()
				}
				t.columns = append(t.columns, column{head, 3, centred})
				labels = append(labels, fmt.Sprintf("指标%d：%s＝%s ÷ %s", i+1, m.Label, m.NumLabel, m.DenLabel))
			}
		}
		row := []string{u.Name}
		for _, m := range u.Marks {
			row = append(row, m.cellText(a.Hidden))
		}
		t.rows = append(t.rows, row)
	}
	for _, u := range a.Units {
		for _, m := range u.Marks {
			if u.Community == community && m.Note != "" {
				labels = append(labels, u.Name+"的"+m.Label+"："+m.Note)
			}
		}
	}
	return t, labels
}

func (m AssessedMark) weightText() string {
	if m.Weight == 0 {
		return "不计分"
	}
	return fmt.Sprintf("%d分", m.Weight)
}

func (m AssessedMark) cellText(hidePoints bool) string {
	switch {
	case m.Den == 0:
		return "无数据"
	case hidePoints || m.Weight == 0:
		return fmt.Sprintf("%s%% %d/%d", pointsText(m.Percent), m.Num, m.Den)
	}
	return fmt.Sprintf("%s分 %d/%d", pointsText(m.Score), m.Num, m.Den)
}

func (s *sheet) drawItems(units []AssessedUnit) {
	t := table{columns: []column{{"单位", 4, flushLeft}, {"加减分", 2, centred}, {"理由", 9, flushLeft}}}
	for _, u := range units {
		for _, i := range u.Items {
			t.rows = append(t.rows, []string{u.Name, pointsText(i.Points), i.Reason})
		}
	}
	if len(t.rows) > 0 {
		s.drawHeading("加减分")
		s.drawTable(t)
	}
}

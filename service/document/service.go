package document

import (
	"fmt"
	"io"
	"strings"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
)

// DeliveryCounts counts the voters of a vote by whether the ballot was delivered to them (送达).
type DeliveryCounts struct {
	Served, Announced, Unserved Figure
	Ways                        []Item // the served voters, by delivery method
	RecordedLate                int64  // voters who were served in time, but recorded only after the deadline
	Digest                      string // digest of the signed delivery record; empty if none is signed
	Broken                      bool   // the stored delivery record differs from the signed one, so the counts are omitted
}

// DeliveryList holds the data for printing whether and how the ballot was delivered to each voter (送达情况表).
type DeliveryList struct {
	DeliveryCounts
	Kind         Kind
	Title, Scope string
	Period       Period
	Rows         []DeliveryRow
	From         model.Provenance
}

// DeliveryRow is the ballot delivery status (送达) of one voter, as display text.
type DeliveryRow struct {
	Homes, Notes             []string
	OwnersMasked, State, Way string
	Area                     quantity.Area
	At                       *time.Time // time of delivery; nil if undelivered, or if the voter's ballot is the proof
}

const serviceNote = "电话和短信提醒不算送达。送达和公告不改变计票，也不视为参与或者同意。"

func (k Kind) voterUnit() string {
	if k == Willingness {
		return "户"
	}
	return "人"
}

func (c *DeliveryCounts) summaryText(k Kind) string {
	if c.Broken {
		return "送达记录与封存时签署的不符，不予列出。"
	}
	return fmt.Sprintf("已送达%[2]d%[1]s，已公告%[3]d%[1]s，未送达%[4]d%[1]s。", k.voterUnit(), c.Served.Heads,
		c.Announced.Heads, c.Unserved.Heads)
}

func (s *sheet) drawServiceCounts(c *DeliveryCounts, k Kind) {
	if c.Broken {
		s.drawPlain(c.summaryText(k))
		return
	}
	unit := k.voterUnit()
	t := table{columns: []column{{"项目", 1, centred}, {"已送达", 1, centred}, {"已公告", 1, centred}, {"未送达", 1, centred}},
		rows: [][]string{
			{unit + "数", numberText(c.Served.Heads), numberText(c.Announced.Heads), numberText(c.Unserved.Heads)},
		}}
	if k != Willingness {
		t.rows = append(t.rows,
			[]string{"面积（㎡）", c.Served.Area.Grouped(), c.Announced.Area.Grouped(), c.Unserved.Area.Grouped()})
	}
	s.drawTable(t)
	ways := slicex.Map(c.Ways, func(w Item) string { return fmt.Sprintf("%s%d%s", w.Label, w.Heads, unit) })
	if len(ways) > 0 {
		s.drawPlain("送达方式：" + strings.Join(ways, "，") + "。")
	}
	if c.RecordedLate > 0 {
		s.drawPlain(fmt.Sprintf("其中%d%s的送达在截止后补登。", c.RecordedLate, unit))
	}
	s.drawNote(serviceNote)
	if c.Digest != "" {
		s.writeInSize(smallSize-1, "送达记录指纹："+c.Digest)
	}
}

func (a *announcement) drawService() {
	if a.r.Service != nil {
		a.drawHeading("送达情况")
		a.drawServiceCounts(a.r.Service, a.r.Kind)
	}
}

// describeStanding says whether a ballot delivery list (送达情况表) is the signed, final record. mark is a suffix for its
// title, such as （暂定）, or empty for the signed record. basis is a sentence on which records the list is based on.
func (l *DeliveryList) describeStanding() (mark, basis string) {
	switch {
	case l.Digest != "":
		return "", "送达状态、方式和日期取自" + instantText(l.Period.Sealed) + "封存时签署的送达记录。"
	case !l.Period.Sealed.IsZero():
		return "（未经签署）", "封存时没有签署送达记录，本表按现存的登记整理，仅供参考。"
	case !l.Period.Cancelled.IsZero():
		return "（表决已取消）", "表决已于" + instantText(l.Period.Cancelled) + "取消，本表未经签署。"
	}
	return "（暂定）", "结果尚未封存，送达情况仍会变动，以封存后的为准。"
}

// WriteDeliveryList writes the ballot delivery list (送达情况表) as an A4 PDF. The list is final only if it comes from the
// delivery record that was signed when the result was sealed (封存). Otherwise its title and every page's footer carry a
// mark, such as 暂定 (provisional).
func WriteDeliveryList(w io.Writer, l DeliveryList) error {
	mark, basis := l.describeStanding()
	name := "送达情况表" + mark
	return writeSheet(w, name+"　"+l.Title, func(s *sheet) {
		s.drawTitle(name)
		s.drawFacts(fact{"事项名称", l.Title}, fact{"范围", l.Scope}, fact{"发布时间", instantText(l.Period.Published)},
			fact{"截止时间", instantText(l.Period.Closes)}, fact{"说明", basis})
		s.skipHeight(underTable)
		s.drawServiceCounts(&l.DeliveryCounts, l.Kind)
		s.skipHeight(underTable)
		t := table{columns: []column{
			{"序号", 30, centred}, {"房屋", 80, flushLeft}, {"产权人", 56, flushLeft}, {"面积（㎡）", 56, flushRight},
			{"状态", 38, centred}, {"日期", 82, centred}, {"方式和说明", 109, flushLeft},
		}}
		for i, r := range l.Rows {
			day := ""
			if r.At != nil {
				day = dayText(quantity.DateOf(*r.At))
			}
			area := unknownArea
			if r.Area > 0 {
				area = r.Area.Grouped()
			}
			t.rows = append(t.rows, []string{fmt.Sprint(i + 1), joinLabels(r.Homes), r.OwnersMasked, area, r.State,
				day, strings.TrimSpace(r.Way + "\n" + strings.Join(r.Notes, "\n"))})
		}
		s.tableAndEnd(t, closingBlock{words: []string{"本表存档备查，不得张贴。" + provenanceText(l.From)},
			offices: []string{"经办人", "复核人"}, from: l.From, sealed: true})
	})
}

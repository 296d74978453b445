package document

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

// ListedDoor is one home's entry in the published list of which homes took part in a vote (参与情况表).
type ListedDoor struct {
	Building, Unit, Room string
	Floor                int
	TookPart             Participation
}

const (
	doorListName   = "参与情况表"
	doorListNotice = "结果公告附参与情况表，按门牌公布是否交票及方式（手机、纸票、代理），供各户核对，不公布姓名、面积和选择。" +
		"参与者的选择全部相同时，可以由此推知各户的选择。"

	doorSize      = 16.0 // font size of an entry
	doorTextSize  = 14.0
	doorRowHeight = 28.0
	doorGap       = 18.0 // gap between two stairwell tables side by side
	doorShade     = 226  // grey level; darker than a table header
)

// doorListWords holds the phrases of the participation list (参与情况表) that differ between a willingness poll and an
// owners' vote.
type doorListWords struct{ sealed, absent, paper, doubt string }

func (r *Result) doorListWords() doorListWords {
	if r.isPoll() {
		return doorListWords{"出结果", "“—”是没有回答，或者回答没有计入。", "填表", "您家没有回答，这里却写着答了？"}
	}
	return doorListWords{"封存", "“—”是没有交票，或者票没有计入。", "纸票", "您家没有交票，这里却写着交了？"}
}

func (r *Result) describeDoor(door ListedDoor) string {
	return map[Participation]string{Online: "手机", OnPaper: r.doorListWords().paper, ByProxy: "代理"}[door.TookPart]
}

// privacyText returns the privacy notice to print on a ballot. If the list of homes that took part (参与情况表) will be
// published, it is a notice that says so, kept to one line to fit the layout. Otherwise it is withoutList.
func (p Papers) privacyText(withoutList string) string {
	if p.DoorList {
		return "个人信息仅用于本次" + p.procedureName() + "。结果按门牌公布是否交票及方式，不公布选择。"
	}
	return withoutList
}

func (r *Result) doorListText() string {
	if len(r.Doors) == 0 {
		return "本次不公布参与情况表。"
	}
	return "各户请核对参与情况表。"
}

// WriteDoorList writes the list of which homes took part in a vote (参与情况表) as an A4 PDF. Each building starts a new
// page.
func WriteDoorList(w io.Writer, r Result) error {
	return writeSheet(w, r.Estate+doorListName, func(s *sheet) {
		a := &announcement{s, &r}
		a.drawDoorList()
	})
}

func (a *announcement) drawDoorList() {
	words := a.r.doorListWords()
	for _, building := range groupDoors(a.r.Doors, func(d ListedDoor) string { return d.Building }) {
		name := a.r.Estate + " " + building[0].Building + " " + doorListName
		a.noteMissing()
		a.beginPage()
		a.beginSubdocument(name)
		a.drawTitle(name)
		a.y -= bodyLead
		a.writeInSize(bodySize, a.r.Title+"（"+dayText(quantity.DateOf(a.r.Period.Sealed))+words.sealed+"）")
		if a.r.Caveat != "" {
			a.writeInSize(bodySize, a.r.CaveatText)
		}
		a.writeInSize(doorSize+2, "请找到您家，看看对不对。")
		a.writeInSize(doorTextSize, "本表不写选了什么。"+words.absent)
		if a.r.Doubts.PhoneAnswers != "" {
			a.writeInSize(doorTextSize, "用手机答、经社区核对的，也写作“手机”。")
		}
		a.continued = func() { a.writeInSize(doorSize, name+"（续）") }
		a.drawStairwells(building)
		a.drawDoorListEnd(building)
		a.continued = nil
	}
}

// groupDoors groups homes by a key, in the order in which the keys first appear.
func groupDoors(list []ListedDoor, keyOf func(ListedDoor) string) (groups [][]ListedDoor) {
	positions := map[string]int{}
	for _, door := range list {
		key := keyOf(door)
		if _, known := positions[key]; !known {
			positions[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[positions[key]] = append(groups[positions[key]], door)
	}
	return groups
}

// arrangeDoors arranges a stairwell's homes in rows, top floor first. A floor with more homes than columns takes
// several rows.
func arrangeDoors(stairwell []ListedDoor, columns int) (rows [][]ListedDoor) {
	floors := groupDoors(stairwell, func(d ListedDoor) string { return fmt.Sprint(d.Floor) })
	slices.SortFunc(floors, func(a, b []ListedDoor) int { return b[0].Floor - a[0].Floor })
	for _, floor := range floors {
		rows = slices.AppendSeq(rows, slices.Chunk(floor, columns))
	}
	return rows
}

// drawStairwells draws a table of homes for each stairwell, two tables side by side if no floor has more than two
// homes.
func (a *announcement) drawStairwells(building []ListedDoor) {
	stairwells := groupDoors(building, func(d ListedDoor) string { return d.Unit })
	columns := 2
	for _, floor := range groupDoors(building, func(d ListedDoor) string { return fmt.Sprint(d.Unit, "/", d.Floor) }) {
		columns = max(columns, min(len(floor), 4))
	}
	for abreast := range slices.Chunk(stairwells, min(4/columns, len(stairwells))) {
		a.drawAbreast(abreast, columns)
	}
}

// drawAbreast draws the tables of several stairwells side by side, and repeats their names on each page.
func (a *announcement) drawAbreast(stairwells [][]ListedDoor, columns int) {
	step := (textWidth + doorGap) / float64(len(stairwells))
	cell := (step - doorGap) / float64(columns)
	tables := make([][][]ListedDoor, len(stairwells))
	rows := 0
	for i, stairwell := range stairwells {
		tables[i] = arrangeDoors(stairwell, columns)
		rows = max(rows, len(tables[i]))
	}
	for row := range rows {
		line := make([][]ListedDoor, len(tables))
		for i, table := range tables {
			if row < len(table) {
				line[i] = table[row]
			}
		}
		height := a.measureDoors(slices.Concat(line...), cell)
		if row == 0 || a.heightLeft() < height {
			a.needHeight(height + 2*doorRowHeight)
			for i, stairwell := range stairwells {
				centre := left + float64(i)*step + (step-doorGap)/2
				a.drawCentred(centre, a.y+5, a.printableText(stairwell[0].Unit), textStyle{size: doorSize})
			}
			a.y += doorRowHeight
		}
		for i, floor := range line {
			for j, door := range floor {
				a.drawDoor(door, left+float64(i)*step+float64(j)*cell, cell, height)
			}
		}
		a.y += height
	}
}

// roomShare is the fraction of a participation-list cell's width that is used for the room number.
const roomShare = 0.56

func (s *sheet) wrapRoom(door ListedDoor, width float64) []line {
	return s.newMeasure(doorSize, width*roomShare-4, 0).wrapText(s.printableText(door.Room))
}

// measureDoors returns the height of a row of the participation list whose cells have the given width.
func (s *sheet) measureDoors(row []ListedDoor, width float64) float64 {
	lines := 1
	for _, door := range row {
		lines = max(lines, len(s.wrapRoom(door, width)))
	}
	return doorRowHeight + float64(lines-1)*bodyLead
}

func (a *announcement) drawDoor(door ListedDoor, x, width, height float64) {
	room := width * roomShare
	style := textStyle{size: doorSize}
	a.drawShade(x, a.y, room, height, doorShade)
	a.drawFrame(x, a.y, width, height, 0.8)
	lines := a.wrapRoom(door, width)
	y := a.y + (height-float64(len(lines))*bodyLead)/2
	for i, l := range lines {
		a.drawCentred(x+room/2, y+float64(i)*bodyLead, l.text, style)
	}
	a.drawCentred(x+(room+width)/2, a.y+(height-bodyLead)/2, cmp.Or(a.r.describeDoor(door), "—"), style)
}

func (r *Result) countTakingPart(list []ListedDoor) (homes int) {
	return slicex.Count(list, func(door ListedDoor) bool { return r.describeDoor(door) != "" })
}

// drawDoorListEnd draws the end of a building's participation list: the totals, how to object, and the area for the
// official stamp.
func (a *announcement) drawDoorListEnd(building []ListedDoor) {
	const besideCode = 124.0 // the height of the code with its caption
	r := a.r
	totals := fmt.Sprintf("本栋列入%[1]d%[3]s，已参与%[2]d%[3]s。", len(building), r.countTakingPart(building), r.homeUnit())
	if r.isPoll() {
		totals += fmt.Sprintf("本次征询共有%d户参与。", r.Participating.Heads)
	} else {
		totals += fmt.Sprintf("本次表决共有%d套参与，属于%d位表决人；一人有几套的，人数只算一次。",
			r.countTakingPart(r.Doors), r.Participating.Heads)
	}
	advice := "请带身份证件到街道办事处反映。"
	switch {
	case len(r.DoorsCode) == 0:
	case r.Doubts.PhoneAnswers != "": // most homes of such an estate are not verified
		advice = "核实过身份的，请用微信扫右边的码；\n其他住户请带身份证件到街道办事处反映。"
	default:
		advice = "请用微信扫右边的码告诉我们，\n或者带身份证件到街道办事处反映。"
	}
	if r.Telephone != "" {
		advice += "\n咨询电话：" + r.Telephone
	}
	a.y += 8
	a.needHeight(a.sizedHeight(doorTextSize, totals) + besideCode + sealHeight)
	a.writeInSize(doorTextSize, totals)
	a.drawBesideCode(a.newPictureSquare(r.DoorsCode), "微信扫一扫", func(width float64) {
		a.y += 10
		a.drawLines(left, a.newMeasure(doorSize+2, width, 0), r.doorListWords().doubt, doorRowHeight)
		a.drawLines(left, a.newMeasure(doorTextSize, width, 0), advice, doorTextSize*leadOfSize)
	})
	a.drawStampPlace(r.Convener, dayText(r.Signed))
}

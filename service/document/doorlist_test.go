package document

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

func TestTheListOfDoorsPrintsEveryDoorOfATower(t *testing.T) {
	r := liftMotion()
	for floor := 1; floor <= 18; floor++ {
		for room := 1; room <= 6; room++ {
			r.Doors = append(r.Doors, ListedDoor{Building: "1栋", Unit: "1单元", Floor: floor,
				Room: fmt.Sprint(floor*100 + room), TookPart: "paper"})
		}
	}
	r.Doors = append(r.Doors, ListedDoor{Building: "2栋", Room: "临街负一层东侧第十二号门面", TookPart: "none"})
	var file bytes.Buffer
	if err := WriteDoorList(&file, r); err != nil {
		t.Fatal(err)
	}
	keep(t, "door-list.pdf", file.Bytes())
	pages := read(t, file.Bytes())
	keepsMargins(t, pages)
	if got := strings.Count(body(pages), "纸票"); got != 108 {
		t.Errorf("%d papers are listed", got)
	}
	for _, want := range []string{"1806纸票1701", "1栋参与情况表（续）1单元", "2栋参与情况表", "本栋列入1套，已参与0套"} {
		if !strings.Contains(body(pages), want) {
			t.Errorf("the list lacks %q", want)
		}
	}
}

package document

import (
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"testing"
)

// Scans of papers that were printed without the code are measured like those with it.
func TestThePhoneCodeMovesNothingOnABallot(t *testing.T) {
	code, err := QR("https://gongdi.example.cn/d/m:1", 200)
	if err != nil {
		t.Fatal(err)
	}
	for name, p := range map[string]Papers{"vote": papers(1), "assembly": firstAssemblyPapers()} {
		var layouts [2]BallotLayout
		for i, picture := range [][]byte{nil, code} {
			p.PhoneCode = picture
			if layouts[i], err = MeasureBallot(p); err != nil {
				t.Fatal(err)
			}
			var file bytes.Buffer
			if err := WriteBallotPapers(&file, p); err != nil {
				t.Fatal(err)
			}
			if n := bytes.Count(file.Bytes(), []byte("/Subtype /Image")); n != i {
				t.Errorf("%s: %d pictures in the file, want %d", name, n, i)
			}
		}
		if !reflect.DeepEqual(layouts[0], layouts[1]) {
			t.Errorf("%s: %+v became %+v", name, layouts[0], layouts[1])
		}
	}
}

func TestTheLargeCodeOfABallotIsTheResidents(t *testing.T) {
	for name, p := range map[string]Papers{"vote": papers(1), "assembly": firstAssemblyPapers()} {
		p.PhoneCode = codePicture
		layout, err := MeasureBallot(p)
		if err != nil {
			t.Fatal(err)
		}
		if span := layout.Pages[0].CodeSpan; span > phoneCodeSide/2 {
			t.Errorf("%s: the clerk's code spans %v points", name, span)
		}
		pages, _ := printCounted(t, "codes-"+name, p)
		for _, caption := range []string{"也可以用手机投票", "微信扫一扫", "社区录入用"} {
			if !strings.Contains(body(pages[1:2]), caption) {
				t.Errorf("%s lacks %s", name, caption)
			}
		}
	}
}

// The figures are those that 0.6.0 measures.
func TestABallotWithTheClerksLargeCodeKeepsItsLayout(t *testing.T) {
	for want, p := range map[string]Papers{"[477 176 230 573]": papers(1), "[497 111 286 351]": firstAssemblyPapers()} {
		p.HasLargeCode = true
		layout, err := MeasureBallot(p)
		if err != nil {
			t.Fatal(err)
		}
		page := layout.Pages[len(layout.Pages)-1]
		first := layout.Pages[0]
		got := fmt.Sprintf("%.0f", []float64{first.CodeX, first.CodeY, page.Bands[0].Top, page.Bands[1].Top})
		if got != want {
			t.Errorf("the code and the first bands stand at %s, want %s", got, want)
		}
	}
}

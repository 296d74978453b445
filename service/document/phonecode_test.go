package document

import (
	"bytes"
	"reflect"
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
			if err := BallotPapers(&file, p); err != nil {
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

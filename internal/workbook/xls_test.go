package workbook

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"
)

// The workbook was written by LibreOffice: formats, merged cells, formulas, a
// hidden sheet, and texts that go on over several records.
func TestOldWorkbooksAreReadWhole(t *testing.T) {
	file, err := os.ReadFile(filepath.Join("testdata", "shapes.xls"))
	must(t, err)
	want := []string{"[金园小区]", "1: 金园小区业主名册 A1:H1", "2: 楼栋 房号 面积 产权人 证件号码 日期 备注 公式",
		`3: #1<0\栋> @45292<m\月d\日> #80.45 张三 522424195001010008 @45292<yyyy/m/d> 一行` + "\n二行 1栋甲 D3:D4",
		`4: 1栋 #0101<0000> #0.3 - #522424195001010000 @45292.5<yyyy/m/d\ h:mm> TRUE #160.9 D3:D4`,
		`6: - 0101 #1234567.5<#,##0.00> 〇䶮𠮷 - @45292<d\-mmm> 甲乙 !#DIV/0!`, "[长]", "1: 0"}
	for i := 1; i < 12; i++ {
		want = append(want, fmt.Sprintf("%d: %d%s", i+1, i, strings.Repeat("长a"[:3+i%2], 80*i)))
	}
	if got := read(t, file); got != lines(want...) {
		t.Errorf("got\n%.3000s", got)
	}
}

// A stream is made of records by hand.
type stream []byte

func (s *stream) add(kind uint16, fields ...any) {
	var body []byte
	for _, f := range fields {
		switch f := f.(type) {
		case []byte:
			body = append(body, f...)
		case string: // in two bytes a character
			for _, unit := range utf16.Encode([]rune(f)) {
				body = binary.LittleEndian.AppendUint16(body, unit)
			}
		case int:
			body = binary.LittleEndian.AppendUint16(body, uint16(f))
		default:
			body, _ = binary.Append(body, binary.LittleEndian, f)
		}
	}
	*s = binary.LittleEndian.AppendUint16(*s, kind)
	*s = binary.LittleEndian.AppendUint16(*s, uint16(len(body)))
	*s = append(*s, body...)
}

// rowsOf reads the one sheet of a stream, whose records are given.
func rowsOf(t testing.TB, sheet stream, texts ...[]byte) (string, error) {
	t.Helper()
	var s stream
	s.add(recBegin, 0x600, 5)
	for i, part := range texts {
		s.add([]uint16{recTexts, recContinue}[min(i, 1)], part)
	}
	s.add(recStyle, 0, 0)
	s.add(recSheet, uint32(len(s)+4+10+4), byte(0), byte(0), byte(1), byte(1), "甲")
	s.add(recEnd)
	s.add(recBegin, 0x600, 0x10)
	s = append(s, sheet...)
	s.add(recEnd)
	tables, err := (&xls{data: s}).readGlobals()
	if err != nil {
		return "", err
	}
	return readBook(t, &Book{tables: tables, limits: Large})
}

func TestRecordsOfOldWorkbooks(t *testing.T) {
	var s stream
	s.add(recBegin, 0x600, 0x20) // a chart
	s.add(recNumber, 0, 0, 0, 9.0)
	s.add(recEnd)
	s.add(recText, 1, 1, 0, 2, byte(1), "丙丁")
	s.add(recNumbers, 0, 1, 0, uint32(101<<2|2), 0, uint32(8045<<2|3), 2)
	s.add(recShort, 0, 0, 0, uint32(math.Float64bits(0.5)>>32)) // written after its neighbours
	s.add(recFormula, 1, 2, 0, []byte{0, 0, 0, 0, 0, 0, 0xFF, 0xFF})
	s.add(recSharedFormula, 0)
	s.add(recResult, 2, byte(0), []byte("ab"))
	s.add(recFormula, 1, 3, 0, []byte{2, 0, 0x2A, 0, 0, 0, 0xFF, 0xFF})
	s.add(recFormula, 1, 4, 0, -1.5)
	s.add(recBoolean, 1, 5, 0, byte(0), byte(0))
	s.add(recMerges, 1, 0, 1, 0, 0)
	want := lines("[甲]", "1: #0.5 #101 #80.45 A1:A2", "2: - 丙丁 ab !#N/A #-1.5 FALSE A1:A2")
	if got, err := rowsOf(t, s); err != nil || got != want {
		t.Errorf("got\n%s, %v", got, err)
	}
	for name, damage := range map[string]func(*stream){
		"a text that is not there":    func(s *stream) { s.add(recSharedText, 2, 0, 0, uint32(7)) },
		"a text longer than its cell": func(s *stream) { s.add(recText, 2, 0, 0, 9, byte(1), "丙丁") },
		"ranges that are cut off":     func(s *stream) { s.add(recMerges, 9, 0) },
		"a cell that is cut off":      func(s *stream) { s.add(recNumber, 2, 0, 0, 0) },
	} {
		damaged := append(stream(nil), s...)
		damage(&damaged)
		if got, err := rowsOf(t, damaged); !errors.Is(err, ErrUnreadable) {
			t.Errorf("%s: %s, %v", name, got, err)
		}
	}
}

// Records hold 8 KiB; a text goes on in the next one, wherever it is cut.
func TestTextsGoOnInTheNextRecord(t *testing.T) {
	var table stream
	table.add(0, uint32(3), uint32(3),
		2, byte(9), 1, "一二", uint32(0), // with a font
		3, byte(4), uint32(5), []byte("abc"), []byte("12345"), // with its sound
		2, byte(1), "三四")
	table = table[4:]
	var s stream
	for i := range 3 {
		s.add(recSharedText, 0, i, 0, uint32(i))
	}
	inText := map[int]byte{13: 1, 15: 1, 28: 0, 29: 0, 30: 0, 39: 1, 41: 1} // a flag comes before the rest of it
	for _, cut := range []int{8, 13, 15, 21, 28, 29, 30, 33, 36, 39, 41} {
		first, second := table[:cut], append([]byte(nil), table[cut:]...)
		if flag, ok := inText[cut]; ok {
			second = append([]byte{flag}, second...)
		}
		if got, err := rowsOf(t, s, first, second); err != nil || got != lines("[甲]", "1: 一二 abc 三四") {
			t.Errorf("cut at %d: %s, %v", cut, got, err)
		}
	}
}

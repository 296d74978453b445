package workbook

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/fault"
)

// Workbooks that are protected without a password are opened; the three kinds
// of encryption are those of .xls since 1997, of .xls since 2003 and of .xlsx.
func TestAPasswordIsAskedForOnlyWhereThereIsOne(t *testing.T) {
	sheet := `<worksheet><sheetData><row r="1"><c r="A1"><v>1</v></c></row></sheetData></worksheet>`
	encrypt := func(password string) []byte {
		plain := append(xlsxOf(t, sheet), make([]byte, 6_000)...) // the library packs no small file rightly
		sealed, err := excelize.Encrypt(plain, &excelize.Options{Password: password})
		must(t, err)
		return sealed
	}
	if got, want := read(t, encrypt(constantPassword)), lines("[甲&乙]", "1: #1"); got != want {
		t.Errorf("got\n%s", got)
	}
	locked := map[string][]byte{"xlsx": encrypt("another")}
	for _, name := range []string{"protected-1997.xls", "protected-2003.xls"} {
		file, err := os.ReadFile(filepath.Join("testdata", name))
		must(t, err)
		got := read(t, file)
		if want := `2: 验收小区 1栋 1单元 @45292<m\月d\日> 80.5 赵试甲 522424195001010008 19900000000`; !strings.Contains(got, want) {
			t.Errorf("%s: got\n%s", name, got)
		}
		file[2068+4+int(file[2070])-1]++ // the last byte of the digest by which a password is known
		locked[name] = file
	}
	for name, file := range locked {
		_, err := readFile(t, file)
		if refused := new(fault.Error); !errors.Is(err, ErrUnreadable) || !errors.As(err, &refused) ||
			refused.Detail != errPassword.Detail {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// newNestedCompound returns a compound file of 4,000 storages, each within the one before.
func newNestedCompound() []byte {
	const sector, entrySize, tables, directories = 512, 128, 8, 1000
	const free, endOfChain = 0xFFFFFFFF, 0xFFFFFFFE
	file := make([]byte, sector*(1+tables+directories))
	put := func(at int, value uint32) { binary.LittleEndian.PutUint32(file[at:], value) }
	copy(file, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
	copy(file[24:], "\x3e\x00\x03\x00\xfe\xff\x09\x00\x06\x00") // version 3, with sectors of 512 bytes
	put(44, tables)
	put(48, tables) // the directory follows the allocation tables
	put(60, endOfChain)
	put(68, endOfChain)
	for i := range tables {
		put(76+4*i, uint32(i))
	}
	for i := tables; i < tables+directories; i++ {
		put(sector+4*i, uint32(i+1))
	}
	put(sector+4*(tables+directories-1), endOfChain)
	for i := range directories * sector / entrySize {
		at := sector*(1+tables) + entrySize*i
		file[at] = 'a'
		file[at+64] = 4 // the bytes of the name, with its end
		file[at+66] = 1 // a storage
		put(at+68, free)
		put(at+72, free)
		put(at+76, uint32(i+1)) // its child
		put(at+116, endOfChain)
	}
	put(len(file)-entrySize+76, free)
	return file
}

func TestNestedStoragesAreRefusedInLittleMemory(t *testing.T) {
	file := newNestedCompound()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := readFile(t, file)
	runtime.ReadMemStats(&after)
	if !errors.Is(err, ErrUnreadable) {
		t.Errorf("the file is answered with %v", err)
	}
	if used := after.TotalAlloc - before.TotalAlloc; used > 20*uint64(len(file)) {
		t.Errorf("%d bytes took %d of memory", len(file), used)
	}
}

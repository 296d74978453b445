package registry_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/migration"
	"gongdi/service/registry"
	"gongdi/service/registry/importing"
)

const filterByName = "陈试甲"

func TestAHomeIsTheSameWhateverItsZeros(t *testing.T) {
	padded := func(room string) row {
		r := home("0" + room)
		r.building, r.unit, r.floor = "01栋", "01单元", "1"
		return r
	}
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned(filterByName, li), padded("102").owned("周某某", zhou))
		report := o.enter(padded("101").owned(filterByName, li), home("102").owned("周某某", zhou))
		if c := report.Changes; c.Created+c.Missing+c.Buildings+c.Units > 0 || report.Estates[0].Properties != 2 ||
			report.Estates[0].Area != 2*8050 {
			t.Errorf("%+v", report)
		}
		homes, _, err := o.HomesOf(o.ctx, street, registry.HomeFilter{Building: "01栋", Unit: "01", Room: "0102",
			Page: registry.Page{Limit: 10}})
		o.must(err)
		if len(homes) != 1 || homes[0].Label != neighbour || homes[0].Building != "1栋" || homes[0].Unit != "1单元" ||
			homes[0].Room != "102" {
			t.Errorf("%+v", homes)
		}
	})
}

// before70 makes a home look as it was stored before rooms lost their zeros.
func (o *office) before70(label, room string) {
	o.exec("UPDATE properties SET room = ?, label = ? WHERE id = ?", room, roomOf+room, o.door(label))
}

func TestHomesStoredWithZerosAreFoundAfterTheMigration(t *testing.T) {
	steps, err := migration.Steps()
	if err != nil {
		t.Fatal(err)
	}
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned(filterByName, li), home("102").owned("周某某", zhou), home("103").owned("吴某某", wu),
			home("104").owned("郑某某", number(4)))
		id := o.door(neighbour)
		o.before70(neighbour, "00102")
		o.before70(roomOf+"103", "0101") // stored twice
		o.before70(roomOf+"104", "0")
		for _, s := range steps {
			if s.Version/1000 == 70 {
				o.exec(s.Statement)
			}
		}
		var labels []string
		o.must(o.db.Read(o.ctx).Raw("SELECT label FROM properties ORDER BY label").Scan(&labels).Error)
		if want := []string{roomOf + "0", roomOf + "0101", door, neighbour}; !slices.Equal(labels, want) ||
			o.door(neighbour) != id {
			t.Errorf("%v, want %v", labels, want)
		}
		for range 2 { // a list speaks of the first of the two, and never adds a third
			report := o.enter(home("101").owned(filterByName, li), home("102").owned("周某某", zhou))
			if c := report.Changes; c.Created > 0 || c.Missing != 2 || report.Estates[0].Properties != 4 {
				t.Errorf("%+v", report)
			}
		}
	})
}

func TestWhoeverTheListWritesNotesBesideIsVerifiedAtOnce(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned(filterByName, li), home("102").owned("买买提·试甲", zhou))
		for _, c := range []struct{ stored, said, last6, at string }{
			{filterByName + "（户主）", filterByName, li[12:], door},
			{filterByName + "(女)", filterByName, li[12:], door},
			{filterByName + "【户主】", filterByName + "（本人）", li[12:], door},
			{filterByName + "〈共有人〉", " 陈 试 甲 ", li[12:], door},
			{filterByName + "等3人", filterByName, li[12:], door},
			{filterByName + " 19900000001", filterByName, li[12:], door},
			{"买买提・试甲", "买买提·试甲", zhou[12:], neighbour},
			{"买买提．试甲", "买买提•试甲", zhou[12:], neighbour},
			{"買" + "𬬭", "買" + "𬬭\ufe00", zhou[12:], neighbour},
		} {
			// A row from before names were compared without notes.
			o.exec("UPDATE owners SET name = ?, name_index = 'old', phone_end_index = NULL WHERE property_id = ?",
				o.Vault.Encrypt("owner.name", c.stored), o.door(c.at))
			o.must(o.BackfillSearchHashes(o.ctx))
			if b, err := o.bind(o.resident(), c.at, c.said, c.last6); err != nil || b.Status != model.BindingVerified {
				t.Errorf("%s for %s: %+v, %v", c.said, c.stored, b, err)
			}
			if b, err := o.bind(o.resident(), c.at, "陈试乙", c.last6); err != nil || b.Status != model.BindingPending {
				t.Errorf("somebody else for %s: %+v, %v", c.stored, b, err)
			}
			o.exec("DELETE FROM failures")
		}
	})
}

func TestEachKindOfDocumentProvesItsOwner(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned(filterByName, li), home("102").owned("周某某", zhou))
		for _, c := range []struct{ kind, number, last6, other string }{
			{"passport", "e12345678", "345678", "e12345"},
			{"officer_card", "军字第1234567号", "234567", "123456"},
			{"officer_card", "军字第12345号", "12345", "012345"},
			{"hk_macao_permit", "H1234567801", "345678", "567801"},
			{"taiwan_permit", "01234567", "234567", "012345"},
			{"residence_permit", "USA110090010112", "010112", "USA110"},
			{"other", "A123456(7)", "234567", "A12345"},
		} {
			sheet := o.correct(door, registry.Correction{Owners: []registry.OwnerCorrection{{Name: filterByName,
				Document: ptr(c.number), DocumentKind: ptr(c.kind)}}})
			if w := sheet.Owners[0]; string(w.DocumentKind) != c.kind || !w.Sound || w.Kind != model.OwnerPerson ||
				sheet.Incomplete != "" {
				t.Errorf("%s: %+v", c.kind, sheet)
			}
			if b, err := o.bind(o.resident(), door, filterByName, strings.ToLower(c.last6)); err != nil ||
				b.Status != model.BindingVerified || b.Proof != model.ProofDocument {
				t.Errorf("%s %s: %+v, %v", c.kind, c.last6, b, err)
			}
			if b, err := o.bind(o.resident(), door, filterByName, c.other); err != nil || b.Status != model.BindingPending {
				t.Errorf("%s by %s: %+v, %v", c.kind, c.other, b, err)
			}
			o.exec("DELETE FROM failures")
		}
		_, err := o.Correct(o.ctx, street, o.door(door), registry.Correction{Reason: "补正", Owners: []registry.OwnerCorrection{
			{Name: filterByName, Document: ptr("E12345678"), DocumentKind: ptr("taiwan_permit")}}})
		o.refusesAt(err, "body.owners[0].document")
		_, err = o.Correct(o.ctx, street, o.door(neighbour), registry.Correction{Reason: "补正",
			Owners: []registry.OwnerCorrection{
				{Name: "周某某", DocumentKind: ptr("passport")}}})
		o.refusesAt(err, "body.owners[0].document_kind")
	})
}

// A number of digits alone is told to be a permit's by the clerk, who does not
// have to type it again.
func TestTheKindOfAStoredNumberCanBeAdded(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		if report := o.enter(home("101").owned(filterByName, "01234567")); report.Incomplete != 1 {
			t.Fatalf("%+v", report)
		}
		sheet := o.correct(door, registry.Correction{Owners: []registry.OwnerCorrection{{Name: filterByName,
			DocumentKind: ptr("taiwan_permit")}}})
		if w := sheet.Owners[0]; !w.Sound || w.DocumentKind != "taiwan_permit" || sheet.Incomplete != "" {
			t.Errorf("%+v", sheet)
		}
	})
}

func TestWhoeverIsOnlyWrittenDifferentlyStaysBound(t *testing.T) {
	numbered := func(numbers string) row { return home("101").owned(filterByName+"、周某某", numbers) }
	for _, c := range []struct {
		name          string
		before, after row
		stays         bool
	}{
		{"a note beside the name", home("101").owned(filterByName, li), home("101").owned(filterByName+"（户主）", li), true},
		{"a note, and no number", home("101").owned(filterByName+"（户主）", li), home("101").owned(filterByName, ""), true},
		{"spaces within the name", home("101").owned(filterByName, li), home("101").owned("陈 试 甲", li), true},
		{"a number that was missing for the other", numbered(li + "、"), numbered(li + "、" + zhou), true},
		{"another order", numbered(li + "、" + zhou), home("101").owned("周某某、"+filterByName, zhou+"、"+li), true},
		{"a name corrected beside its number", home("101").owned(filterByName, li), home("101").owned("陈式甲", li), true},
		{"zeros before the room", home("101").owned(filterByName, li),
			func() row { r := home("0101").owned(filterByName, li); r.floor = "1"; return r }(), true},
		{"somebody else", home("101").owned(filterByName, li), home("101").owned("吴某某", wu), false},
		{"a namesake with a number of their own", home("101").owned(filterByName, li), home("101").owned(filterByName, wu),
			false},
	} {
		t.Run(c.name, func(t *testing.T) {
			each(t, func(t *testing.T, o *office) {
				o.enter(c.before)
				b, err := o.bind(o.resident(), door, filterByName, li[12:])
				o.must(err)
				o.exec("UPDATE bindings SET status = 'verified', owner_id = ? WHERE id = ?", o.owner(door, 1), b.ID)
				o.enter(c.after)
				if status := o.text("SELECT status FROM bindings WHERE id = ?", b.ID); (status == "verified") != c.stays {
					t.Errorf("is %s", status)
				}
			})
		})
	}
}

func TestTheReportJoinsNoPersonsHomesByNameOrTelephone(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		with := func(room, owner, number, phone string) row {
			r := home(room).owned(owner, number)
			r.phones = phone
			return r
		}
		report := o.enter(
			with("101", filterByName, li, phoneOfLi), with("102", filterByName+"（户主）", "", phoneOfLi),
			with("201", "周某某", zhou, phoneOfZhou), with("202", "周某某", wu, phoneOfZhou), // two numbers: two people
			with("301", "吴某某", "", ""), with("302", "吴某某", "", ""), // without a telephone
			with("401", "郑某某", "", "19900000004"), with("402", "冯某某", "", "19900000004"), // a family's telephone
		)
		if report.Estates[0].Heads != 8 {
			t.Errorf("%d heads, want 8: only numbers join", report.Estates[0].Heads)
		}
	})
}

func TestCoOwnersWhomAListOnlyCountsStay(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned(filterByName+"、周某某", li+"、"+zhou))
		b, err := o.bind(o.resident(), door, "周某某", zhou[12:])
		o.must(err)
		o.enter(home("101").owned(filterByName+"等2人", li))
		if status := o.text("SELECT status FROM bindings WHERE id = ?", b.ID); status != "verified" {
			t.Errorf("the co-owner is %s", status)
		}
		o.enter(home("101").owned("吴某某等2人", wu)) // sold
		if n := o.number("SELECT COUNT(*) FROM owners"); n != 1 {
			t.Errorf("%d owners after a sale", n)
		}
	})
}

func TestAnOwnerIsCorrectedByIDWithoutTheName(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned(filterByName, li))
		o.correct(door, registry.Correction{Owners: []registry.OwnerCorrection{{ID: o.owner(door, 1),
			Phone: ptr(phoneOfLi)}}})
		if b, err := o.bind(o.resident(), door, filterByName, li[12:]); err != nil || b.Status != model.BindingVerified {
			t.Errorf("%+v, %v", b, err)
		}
	})
}

// TestListsOfOfficesBindTheirOwners takes lists as they are written through to
// the owners' phones.
func TestListsOfOfficesBindTheirOwners(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		for _, c := range []struct {
			list string
			last map[string]string // by name
		}{
			{"other-documents", map[string]string{"赵试甲": "345678", "钱试甲": "234567", "孙试甲": "345678"}},
			{"names-with-notes", map[string]string{"陈试甲": "210206", "周试甲": "220214", "李试甲": "230227", "卫试甲": "24023x"}},
		} {
			list, err := os.ReadFile("roster/testdata/cases/" + c.list + ".xlsx")
			o.must(err)
			report, err := o.ImportRoster(o.ctx, street, bytes.NewReader(list), int64(len(list)),
				importing.ImportOptions{FileName: c.list + ".xlsx"})
			if err != nil || report.Valid != len(c.last) {
				t.Fatalf("%s: %+v, %v", c.list, report, err)
			}
			for name, last6 := range c.last {
				found, err := o.FindPeople(o.ctx, street, name, 2)
				o.must(err)
				if len(found) != 1 {
					t.Fatalf("%s: %s is found %d times", c.list, name, len(found))
				}
				if b, err := o.bind(o.resident(), found[0].Label, name, last6); err != nil || b.Status != model.BindingVerified {
					t.Errorf("%s: %s is %s, %v", c.list, name, b.Status, err)
				}
			}
			for _, table := range []string{"bindings", "owners", "properties"} {
				o.exec("DELETE FROM " + table)
			}
		}
	})
}

package registry_test

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/service/registry/importing"
)

// street of homes: so many in a building, each with an owner of its own.
func homesOf(building string, from, to int) []row {
	var rows []row
	for n := from; n <= to; n++ {
		r := home(fmt.Sprintf("%d0%d", n/10+1, n%10)).owned(fmt.Sprintf("赵%c", '一'+rune(n)), "")
		r.building = building
		rows = append(rows, r)
	}
	return rows
}

// sold gives the first homes to other people.
func sold(rows []row, homes int) []row {
	out := append([]row{}, rows...)
	for i := range homes {
		out[i].owners = fmt.Sprintf("钱%c", '一'+rune(i))
	}
	return out
}

func TestTheListOfAnotherEstateStopsBeforeItReplacesAnybody(t *testing.T) {
	first := homesOf("1栋", 0, 19)
	renamed := func(rows []row, change func(r *row)) []row {
		out := append([]row{}, rows...)
		for i := range out {
			change(&out[i])
		}
		return out
	}
	each(t, func(t *testing.T, o *office) {
		for i, c := range []struct {
			name          string
			stored, later []row
			stops         bool
		}{
			{"three homes are sold", first, sold(first, 3), false},
			{"half of the homes are sold", first, sold(first, 10), false},
			{"more than half have other owners", first, sold(first, 11), true},
			{"a list with most homes alone", first, sold(first, 11)[:11], true},
			{"one home of one", first[:1], sold(first[:1], 1), false},
			{"one home of two", first[:2], sold(first[:2], 1), false},
			{"both homes of two", first[:2], sold(first[:2], 2), true},
			{"two homes of five", first[:5], sold(first[:5], 2), false},
			{"a further building", first, homesOf("2栋", 0, 19), false},
			{"a few homes more", first, homesOf("1栋", 0, 24), false},
			{"the homes again under other numbers", first, renamed(first, func(r *row) { r.room = "A" + r.room }), true},
			{"parking spaces of the building", first, renamed(first, func(r *row) { r.room, r.use = "车位"+r.room, "车位" }), false},
			{"names with spaces and notes", first,
				renamed(first, func(r *row) { r.owners = r.owners[:3] + " " + r.owners[3:] + "（户主）" }), false},
			{"names behind stars", first, renamed(first, func(r *row) { r.owners = r.owners[:3] + "*" }), false},
			{"a co-owner more", first, renamed(first, func(r *row) { r.owners += "、孙某某" }), false},
		} {
			place := func(rows []row) []row {
				return renamed(rows, func(r *row) { r.estate = fmt.Sprintf("第%d小区", i+1) })
			}
			o.enter(place(c.stored)...)
			before := o.number("SELECT COUNT(*) FROM property_changes") + o.number("SELECT COUNT(*) FROM properties")
			dry, err := o.take(street, importing.ImportOptions{DryRun: true}, place(c.later)...)
			o.must(err)
			stopped := len(dry.Errors) > 0 && dry.Errors[0].Code == "roster_replaces_estate"
			refused, err := o.take(street, importing.ImportOptions{AcceptValid: true, Replace: true},
				place(c.later)...) // no reason
			if stopped != c.stops || (err != nil) != c.stops {
				t.Errorf("%s: %v, %v", c.name, dry.Errors, err)
				continue
			}
			if !c.stops {
				continue
			}
			o.refuses(err, importing.ErrRosterReplaces)
			if after := o.number("SELECT COUNT(*) FROM property_changes") +
				o.number("SELECT COUNT(*) FROM properties"); after != before || refused.Applied {
				t.Errorf("%s: something is stored", c.name)
			}
			told, err := o.take(street, importing.ImportOptions{Replace: true, Reason: "产权已经转移"}, place(c.later)...)
			o.must(err)
			if n := o.countAuditLines("^产权已经转移$", "object_id = ?", told.ID); n != 1 ||
				len(told.Errors) > 0 {
				t.Errorf("%s: %d lines of the log, %v", c.name, n, told.Errors)
			}
		}
	})
}

func TestTheReportSaysInWordsWhatChangesMost(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		rows := homesOf("1栋", 0, 9)
		o.enter(rows...)
		later := sold(rows, 2)[:9]
		later[1].area, later[5].area, later[6].area = "200", "90.50", "120"
		r, err := o.take(street, importing.ImportOptions{DryRun: true}, later...)
		o.must(err)
		want := []string{
			"2 户换成了其他产权人，如1栋1单元101：赵* 变为 钱*",
			"2 户的面积有变化，最大的是1栋1单元106：80.50 ㎡ 变为 120.00 ㎡",
			"已有的 1 户不在名册中，仍然保留，如1栋1单元109",
		}
		if got := r.Estates[0].Largest; strings.Join(got, "\n") != strings.Join(want, "\n") {
			t.Errorf("%q", got)
		}
	})
}

func TestWhoIsBoundStaysBoundWhenTheListWritesThemOtherwise(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned("李某某", li))
		owner := o.resident()
		_, err := o.bind(owner, "1栋1单元101", "李某某", li[12:])
		o.must(err)
		for _, names := range []string{"李某某（户主）", "李 某某", "李**", "李*某", "周某某、李某某"} {
			o.enter(home("101").owned(names, ""))
			ties, err := o.BindingsOf(o.ctx, owner.ID)
			o.must(err)
			if len(ties) != 1 || ties[0].Status != model.BindingVerified {
				t.Fatalf("%s: %+v", names, ties)
			}
		}
	})
}

func TestAListThatNamesNoEstateIsPlacedByTheCaller(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned("李某某", li))
		other := home("101").owned("李某某", li)
		other.community = "河滨社区"
		o.enter(other) // another 甲园
		for estate, at := range map[string]string{"nobody": "query.estate", store26: "query.estate", "甲园": "query.estate"} {
			_, err := o.take(street, importing.ImportOptions{Estate: estate}, home("102").owned("周某某", zhou))
			o.refusesAt(err, at)
		}
	})
}

const store26 = "06h15zw0000000000000000000"

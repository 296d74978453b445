package registry_test

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/registry/importing"
)

func TestAListDoesNotUndoWhatWasSetByHand(t *testing.T) {
	type owners = []registry.OwnerCorrection
	each(t, func(t *testing.T, o *office) {
		var id string
		var listed row
		correct := func(c registry.Correction) func() { return func() { o.correct("1栋1单元"+listed.room, c) } }
		correctOwner := func(c registry.OwnerCorrection, more ...registry.OwnerCorrection) func() {
			return func() {
				c.ID = o.text("SELECT id FROM owners WHERE property_id = ?", id)
				correct(registry.Correction{Owners: append(owners{c}, more...)})()
			}
		}
		sell := func(name, document string) func() {
			return func() {
				_, err := o.TransferHome(o.ctx, street, id, registry.Transfer{
					Owners: owners{{Name: name, Document: &document}}, On: "2026-09-01", Reason: "买卖"}, false)
				o.must(err)
			}
		}
		list := func(change func(*row)) func() {
			return func() {
				r := listed
				change(&r)
				o.later(importing.ImportOptions{}, r)
			}
		}
		area := func(text string) func() { return correct(registry.Correction{Area: ptr(areaOf(text))}) }
		newArea, newPhone := func(r *row) { r.area = "90" }, func(r *row) { r.phones = "19900000009" }
		toZhou := func(r *row) { *r = r.owned("周某某", zhou) }
		handPhone := correctOwner(registry.OwnerCorrection{Phone: ptr(phoneOfZhou)})
		for i, c := range []struct {
			name   string
			before []func()
			change func(*row)
			want   string // area, and each owner's name with the last digit of the phone
			kept   int
		}{
			{"the same line warns of a sale", []func(){sell("周某某", zhou)}, func(*row) {}, "8050 周某某", 1},
			{"a sale stays while the area changes", []func(){sell("周某某", zhou)}, newArea, "9000 周某某", 1},
			{"the seller's new phone is not the buyer's", []func(){sell("周某某", zhou)}, newPhone, "8050 周某某", 1},
			{"the seller's phone beside the buyer's name", []func(){sell("周某某", zhou)}, toZhou, "8050 周某某", 1},
			{"a namesake gets nothing of the seller", []func(){sell("李某某", "")}, newArea, "9000 李某某", 1},
			{"the seller does not return with a spouse", []func(){sell("周某某", zhou)},
				func(r *row) { *r = r.owned("李某某、吴某某", li+"、"+wu) }, "8050 周某某", 1},
			{"a third owner is news", []func(){sell("吴某某", wu)}, func(r *row) { toZhou(r); newPhone(r) }, "8050 周某某9", 0},
			{"nor does the seller return after a third owner", []func(){sell("吴某某", wu), list(toZhou)}, newArea, "9000 周某某1", 1},
			{"an area stays while the phone changes", []func(){area("85")}, newPhone, "8500 李某某9", 1},
			{"any older area is outdated", []func(){list(newArea), area("85"), area("86")}, newPhone, "8600 李某某9", 1},
			{"a new area is taken", []func(){area("85")}, newArea, "9000 李某某1", 0},
			{"a list may take back what only a list changed", []func(){list(newArea)}, newPhone, "8050 李某某9", 0},
			{"a phone stays", []func(){handPhone}, newArea, "9000 李某某2", 1},
			{"an invalid phone replaces no valid one", nil, func(r *row) { r.phones = "19,900,000,009" }, "8050 李某某1", 0},
			{"a new phone is taken", []func(){handPhone}, newPhone, "8050 李某某9", 0},
			{"a removed phone stays removed", []func(){correctOwner(registry.OwnerCorrection{Phone: ptr("")})}, newArea, "9000 李某某", 1},
			{"a corrected owner is not replaced by an earlier one", []func(){list(toZhou), handPhone}, newArea, "9000 周某某2", 1},
			{"a name stays", []func(){correctOwner(registry.OwnerCorrection{Name: "李某甲"})}, newPhone, "8050 李某甲9", 1},
			{"a document stays", []func(){correctOwner(registry.OwnerCorrection{Document: ptr(wu)})}, newPhone, "8050 李某某9", 1},
			{"an added co-owner stays", []func(){correctOwner(registry.OwnerCorrection{}, registry.OwnerCorrection{Name: "吴某某"})},
				newPhone, "8050 李某某9 吴某某", 1},
			{"a use stays", []func(){correct(registry.Correction{Use: ptr(model.UseOffice)})}, newPhone, "8050 李某某9", 1},
			{"a cellar that was corrected is not added again", []func(){list(func(r *row) { r.use = "储藏室" }),
				correct(registry.Correction{Use: ptr(model.UseResidential), Area: ptr(areaOf("85"))})},
				func(r *row) { r.use = "储藏室"; newPhone(r) }, "8500 李某某9", 1},
		} {
			listed = home(fmt.Sprint(101+i)).owned("李某某", li)
			listed.phones = phoneOfLi
			o.later(importing.ImportOptions{}, listed)
			id = o.door("1栋1单元" + listed.room)
			for _, step := range c.before {
				step()
			}
			c.change(&listed)
			for range 2 {
				report := o.later(importing.ImportOptions{}, listed)
				full, err := o.Reveal(o.ctx, street, id, "核对")
				o.must(err)
				got := o.text("SELECT area FROM properties WHERE id = ?", id)
				for _, owner := range full.Owners {
					got += " " + owner.Name + strings.TrimPrefix(owner.Phone, "1990000000")
				}
				if got != c.want || report.Changes.Kept != c.kept {
					t.Errorf("%s: %s, %+v", c.name, got, report.Changes)
				}
			}
		}
	})
}

func TestTakingAnImportBackKeepsACorrectedYear(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		undated := home("101").owned("李某某", li)
		undated.year = ""
		o.enter(undated)
		dated := o.later(importing.ImportOptions{}, home("101").owned("李某某", li))
		_, _, err := o.ChangeEstate(o.ctx, street, dated.Estates[0].ID,
			registry.EstateChange{Dates: registry.Dates{BuiltYear: ptr(1988), Reason: "查档"}}, false)
		o.must(err)
		o.must(o.revert(dated.ID))
		if o.number("SELECT COUNT(*) FROM estates WHERE built_year = 1988") != 1 {
			t.Error("the corrected year is gone")
		}
	})
}

func TestThePreviewNamesWhoIsBoundByAPhoneThatTheListReplaces(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		listed := home("101").owned("李某某", li)
		listed.phones = phoneOfLi
		o.enter(listed)
		_, err := o.request(o.resident(), binding.BindRequest{PropertyID: o.door("1栋1单元101"), Name: "李某某",
			PhoneCode: phoneOfLi, Relation: model.RelationOwner})
		o.must(err)
		listed.phones = phoneOfZhou
		shown := fmt.Sprint(o.later(importing.ImportOptions{DryRun: true}, listed).Estates[0].Homes)
		if !strings.Contains(shown, "凭原电话号码绑定") || strings.Contains(shown, "1990000") || strings.Contains(shown, "李某某") {
			t.Error(shown)
		}
	})
}

package registry_test

import (
	"reflect"
	"slices"
	"testing"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/roll"
)

// One person's number on the old and on the new card.
const (
	oldCard = "522424750501700"
	newCard = "52242419750501700X"
)

func (o *office) wantBinding(want model.BindingStatus, label, name, lastSix string) {
	o.t.Helper()
	if b, err := o.bind(o.resident(), label, name, lastSix); err != nil || b.Status != want {
		o.t.Errorf("%+q with %s at %s: %s, %v; want %s", name, lastSix, label, b.Status, err, want)
	}
}

func (o *office) drawOwnersRoll() *roll.Roll {
	o.t.Helper()
	estate := o.text("SELECT id FROM estates")
	motion := &model.Motion{ID: "vote", Kind: model.Special, ScopeType: model.ScopeEstate, ScopeID: estate, EstateID: estate}
	drawn, err := roll.BuildFromRegistry(o.db.Read(o.ctx), o.Vault, motion)
	o.must(err)
	return drawn
}

// storeAsBefore rewrites a home's first owner as release 0.3.0 stored this name with a 15-digit number.
func (o *office) storeAsBefore(label, name, number string) {
	o.t.Helper()
	o.exec(`UPDATE owners SET name = ?, name_index = ?, document = ?, document_kind = '', document_index = '',
document_tail_index = ?, document_end_index = 'old', old_tail_index = '' WHERE property_id = ? AND position = 1`,
		o.Vault.Encrypt("owner.name", name), o.Vault.Index("owner.name", name), o.Vault.Encrypt("owner.document", number),
		o.Vault.Index(registry.OwnerTailField, number[9:]), o.door(label))
	o.exec("UPDATE properties SET list_digest = 'old' WHERE label = ?", label)
	o.exec("UPDATE properties SET incomplete = 'id_number_invalid' WHERE label = ? AND area IS NOT NULL", label)
}

func TestFifteenDigitsAreThatPersonsEighteen(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		report := o.enter(home("101").owned("陈试甲", oldCard), home("102").owned("陈试甲", newCard))
		if len(report.Errors) > 0 || len(o.drawOwnersRoll().Voters) != 1 {
			t.Errorf("want one head and no errors: %+v", report)
		}
		o.wantBinding(model.BindingVerified, door, "陈试甲", newCard[12:])
		o.wantBinding(model.BindingVerified, door, "陈试甲", oldCard[9:])
		o.wantBinding(model.BindingPending, neighbour, "陈试甲", oldCard[9:])
		both := []string{door, neighbour}
		for q, want := range map[string][]string{
			oldCard: both, newCard: both, newCard[12:]: both, oldCard[9:]: {door}, oldCard[11:]: {door}, "601700": nil,
		} {
			if got := o.found(q); !slices.Equal(got, want) {
				t.Errorf("%s finds %v, want %v", q, got, want)
			}
		}

		o.correct(door, registry.Correction{Owners: []registry.OwnerCorrection{
			{ID: o.owner(door, 1), Document: ptr("110105491231002")}}})
		o.wantBinding(model.BindingVerified, door, "陈试甲", "31002X")
		o.wantBinding(model.BindingPending, door, "陈试甲", oldCard[9:])
	})
}

func TestAnOwnerTypesTheStandardCodeOfHerName(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned("刘\ue863", li), home("102").owned("\u2ee9试\u2f42", zhou))
		o.wantBinding(model.BindingVerified, door, "刘䶮", li[12:])
		o.wantBinding(model.BindingVerified, door, "刘\ue863", li[12:])
		o.wantBinding(model.BindingVerified, neighbour, "黄试文", zhou[12:])
		o.wantBinding(model.BindingPending, neighbour, "黃试文", zhou[12:])
	})
}

func TestReindexingIsNoSaleAndLeavesRollsAlone(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		second := home("102").owned("刘䶮", newCard)
		o.enter(home("101").owned("刘䶮", newCard), second)
		o.wantBinding(model.BindingVerified, door, "刘䶮", newCard[12:])
		o.storeAsBefore(door, "刘\ue863", oldCard)
		owner := o.owner(door, 1)
		o.must(store.Tx(o.ctx, o.db, o.drawOwnersRoll().Insert))
		published, err := roll.Lines(o.db.Read(o.ctx), "vote")
		o.must(err)

		o.must(o.ReindexOwners(o.ctx))
		o.must(o.ReindexOwners(o.ctx))
		if next := o.drawOwnersRoll(); len(next.Voters) != 1 || len(next.Incomplete) > 0 {
			t.Errorf("the next roll is %+v", next)
		}
		if lines, err := roll.Lines(o.db.Read(o.ctx), "vote"); err != nil || len(lines) != 2 || !reflect.DeepEqual(lines, published) {
			t.Errorf("the published roll became %+v, %v", lines, err)
		}
		for _, listed := range []row{home("101").owned("刘\ue863", oldCard), home("101").owned("刘䶮", newCard)} {
			if changes := o.enter(listed, second).Changes; changes.Unchanged != 2 {
				t.Errorf("importing %s: %+v", listed.numbers, changes)
			}
		}
		withPhone := home("101").owned("刘䶮", newCard)
		withPhone.phones = phoneOfLi
		o.enter(withPhone, second)
		if o.owner(door, 1) != owner || o.number("SELECT COUNT(*) FROM endings") != 0 ||
			o.text("SELECT status FROM bindings") != "verified" {
			t.Error("the home was sold")
		}
		o.wantBinding(model.BindingVerified, door, "刘䶮", newCard[12:])
		o.wantBinding(model.BindingVerified, door, "刘\ue863", oldCard[9:])
	})
}

func TestReindexingCompletesOnlyWhatIsCertain(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		noArea := home("101").owned("陈试甲", li)
		noArea.area = ""
		o.enter(noArea, home("102").owned("陈试甲、陈试乙", li), home("103").owned("陈试甲、陈试乙", li+"、"+zhou),
			home("104").owned("陈试甲", li), home("105").owned("陈试甲", li))
		want := map[string]string{
			"101": "area_missing", "102": "owner_id_mismatch", "103": "", "104": "id_number_invalid", "105": "id_number_invalid",
		}
		for room := range want {
			o.storeAsBefore(roomOf+room, "陈试甲", oldCard)
		}
		o.storeAsBefore(roomOf+"104", "陈试甲", "522424750230700")
		o.exec("UPDATE owners SET name = 'damaged' WHERE property_id = ?", o.door(roomOf+"105"))
		o.must(o.ReindexOwners(o.ctx))
		for room, code := range want {
			if got := o.text("SELECT incomplete FROM properties WHERE room = ?", room); got != code {
				t.Errorf("%s lacks %q, want %q", room, got, code)
			}
		}
	})
}

func TestAHistoryWithFifteenDigitsIsReadLikeTheList(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		o.enter(home("101").owned("陈试甲", newCard), home("102").owned("刘䶮", newCard))
		o.storeAsBefore(door, "陈试甲", oldCard)
		o.storeAsBefore(neighbour, "刘\ue863", oldCard)
		o.correct(door, registry.Correction{Owners: []registry.OwnerCorrection{{Name: "陈试甲", Document: ptr(li)}}})
		sold := o.enter(home("102").owned("周某某", zhou))
		o.must(o.ReindexOwners(o.ctx))

		o.must(o.revert(sold.ID))
		o.wantBinding(model.BindingVerified, neighbour, "刘䶮", newCard[12:])
		o.enter(home("101").owned("陈试甲", oldCard)) // the clerk's correction stays
		o.wantBinding(model.BindingVerified, door, "陈试甲", li[12:])
	})
}

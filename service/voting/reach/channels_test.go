package reach_test

import (
	"reflect"
	"slices"
	"testing"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/reach"
	. "gongdi/service/voting/votingtest"
)

const phonePrefix = "1990000000"

// givePhone gives a Home's owner a name and the number that ends in a digit.
func givePhone(o *Office, owner, digit string) {
	o.Exec("UPDATE owners SET name = ?, name_index = ?, phone = ?, phone_index = ? WHERE document_index = ?",
		o.Vault.Encrypt("owner.name", "测试"+digit), digit, o.Vault.Encrypt(registry.OwnerPhoneField, phonePrefix+digit),
		o.Vault.Index(registry.OwnerPhoneField, phonePrefix+digit), "index of "+owner)
}

func TestChannelsDivideTheRoll(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(append(Flats(4), Home{At: "1-1-5", Area: 20000},
			Home{At: "1-1-6", Owners: []string{"two"}}, Home{At: "1-1-7", Owners: []string{"two"}})...)
		o.Exec("DELETE FROM bindings WHERE property_id <> ?", e.Properties["1-1-1"])
		givePhone(o, "owner of 1-1-1", "1")
		givePhone(o, "owner of 1-1-2", "2")
		for at, occupancy := range map[string]model.Occupancy{"1-1-2": "let", "1-1-4": "let", "1-1-5": "empty",
			"1-1-6": "let", "1-1-7": model.OccupancyOwner} {
			o.Exec("UPDATE properties SET occupancy = ? WHERE id = ?", occupancy, e.Properties[at])
		}
		o.Exec("UPDATE owners SET address = ? WHERE property_id = ?", o.Vault.Encrypt("owner.address", "测试路1号"), e.Properties["1-1-5"])
		e.Bind("tenant", "1-1-4", model.RelationTenant)

		want := reach.Summary{QuorumHeads: 4, QuorumArea: 45334, Unsurveyed: 1, WithAddress: 1, Channels: []reach.ChannelCount{
			{Channel: reach.ByWeChat, Heads: 1, Area: 8000, MissingHeads: 3, MissingArea: 37334},
			{Channel: reach.ByTelephone, Heads: 1, Area: 8000, MissingHeads: 2, MissingArea: 29334},
			{Channel: reach.AtDoor, Heads: 2, Area: 24000, MissingArea: 5334}, // four of six heads are enough
			{Channel: reach.Unreachable, Heads: 2, Area: 28000},
		}}
		for _, m := range []*model.Motion{o.Draft(e), o.Announced(e).Motion} {
			if got, err := o.Reach.Summarize(o.Ctx, m); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s: %+v, %v", m.Stage, got, err)
			}
			rows, total, err := o.Reach.ListVoters(o.Ctx, m, reach.Unreachable, 1, 50)
			if err != nil || total != 2 || len(rows) != 1 || rows[0].Homes[0].Label != "1栋1单元5" || !rows[0].HasAddress {
				t.Errorf("%s: %+v of %d, %v", m.Stage, rows, total, err)
			}
		}
		for _, m := range []*model.Motion{o.Draft(e, Survey), o.Announced(e, Survey).Motion} {
			got, err := o.Reach.Summarize(o.Ctx, m)
			if err != nil || got.QuorumArea != 0 || got.Channels[0].Heads != 2 || got.Channels[3].Heads != 1 ||
				got.ListWarnings() != nil {
				t.Errorf("tenants answer a survey: %+v, %v", got, err)
			}
		}
	})
}

func TestASoldHomeLeadsToItsSeller(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(2)...))
		seller := b.Estate.Of("1-1-2")
		b.Estate.Sell("1-1-2", "buyer")
		givePhone(o, "buyer", "9")
		got, err := reach.Read(o.Store.Read(o.Ctx), o.Vault, b.Motion, o.Now(), b.Voters["1-1-2"])
		if err != nil || len(got) != 1 || len(got[0].Contacts) != 0 || !got[0].Absent() ||
			!slices.Equal(got[0].Residents, []string{seller.ID}) {
			t.Fatalf("%+v, %v", got, err)
		}
		b.Correct("1-1-2")
		got, err = reach.Read(o.Store.Read(o.Ctx), o.Vault, b.Motion, o.Now())
		if err != nil || len(got[1].Phones()) != 1 || got[1].Absent() {
			t.Errorf("once the roll has the buyer: %+v, %v", got, err)
		}
	})
}

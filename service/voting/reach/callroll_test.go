package reach_test

import (
	"testing"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/reach"
	. "gongdi/service/voting/votingtest"
)

func TestTheCallListFollowsTheRegistry(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		d := openDesk(o, Flats(5)...)
		homes := d.Estate.Properties
		// The homes have: a further number, an heir, a buyer, a deceased owner, an invalid number.
		o.Exec("UPDATE properties SET occupancy = 'let', note = ? WHERE id = ?",
			o.Vault.Seal("property.note", registry.SparePhonesRemark+"："+phonePrefix+"7"), homes["1-1-1"])
		o.Insert([]model.SmsRefusal{{PhoneIndex: o.Vault.Index(registry.OwnerPhoneField, phonePrefix+"7"), At: o.Now()}})
		d.Estate.Sell("1-1-2", "heir")
		o.Exec("UPDATE former_owners SET heir_ids = (SELECT id FROM owners WHERE property_id = ?)", homes["1-1-2"])
		givePhone(o, "heir", "8")
		d.Estate.Sell("1-1-3", "buyer")
		givePhone(o, "buyer", "9")
		o.Exec(`INSERT INTO deaths (owner_id, ending_id, died_on)
SELECT id, id, '2026-01-01' FROM owners WHERE property_id = ?`, homes["1-1-4"])
		givePhone(o, "owner of 1-1-5", "555")

		list := d.wantNext("1")
		if list.Counts != (reach.CallCounts{Due: 2, NoNumber: 3, MissingHeads: 4, MissingArea: 26667}) {
			t.Errorf("%+v", list.Counts)
		}
		home := reach.HomeRow{PropertyID: homes["1-1-1"], Label: "1栋1单元1", Occupancy: "let"}
		if c := list.Call; c.Name != "测试1" || c.Homes[0] != home || !c.Bound || c.NoSMS {
			t.Errorf("%+v", c)
		}
		d.ring("1", model.CallWrongNumber)
		o.Exec("DELETE FROM bindings WHERE property_id = ?", homes["1-1-1"])
		if c := d.wantNext("7").Call; c.Bound || !c.NoSMS {
			t.Errorf("%+v", c)
		}
		d.ring("7", model.CallWrongNumber)
		d.ring("8", model.CallReminded)
		d.wantNext("")

		draft, err := o.Reach.ReadCallList(o.Ctx, Clerk, o.Draft(d.Estate))
		if err != nil || draft.Counts.Due != 2 || draft.Counts.NoNumber != 3 {
			t.Errorf("a draft's roll has the heir and the buyer: %+v, %v", draft, err)
		}
	})
}

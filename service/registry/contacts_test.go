package registry_test

import (
	"fmt"
	"testing"

	"gongdi/model"
	"gongdi/service/privacy"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
)

func TestContactsOfCoOwnersStayApart(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		shared := home("101").owned("李试、周试", "")
		shared.phones = phoneOfLi + "、" + phoneOfZhou
		o.enter(shared)
		id, yes := o.door("1栋1单元101"), true
		owners, err := o.ListContacts(o.ctx, id)
		o.must(err)
		o.must(o.MarkNumber(o.ctx, street, id, registry.NumberMarks{OwnerID: owners[0].ID, Version: 1, Wrong: &yes}))
		o.must(o.SetContacts(o.ctx, street, id,
			registry.ContactChange{Addresses: []registry.OwnerAddress{{OwnerID: owners[1].ID, Address: "贵阳市试验路1号"}}}))
		o.must(o.SetDoorContacts(o.ctx, street, &model.RollProperty{PropertyID: id, OwnerIDs: owners[0].ID + "," + owners[1].ID},
			registry.DoorContacts{Address: "遵义市试验路2号"}))
		bind := func(phone string, want model.BindingStatus) model.Caller {
			who := o.resident()
			b, err := o.request(who, binding.BindRequest{PropertyID: id, PhoneCode: phone, Relation: model.RelationOwner})
			if err != nil || b.Status != want {
				t.Fatalf("bound as %s, want %s: %v", b.Status, want, err)
			}
			return who
		}
		bind(phoneOfLi, model.BindingPending) // a wrong number proves nothing
		zhou := bind(phoneOfZhou, model.BindingVerified)
		o.must(o.SetSMSWish(o.ctx, zhou, true))
		data := &privacy.Service{DB: o.db, Vault: o.Vault, Audit: o.Audit, Clock: o.Now}
		own, err := data.CopyOf(o.ctx, zhou.ID)
		o.must(err)
		if r := own.Kept["register"][0]; fmt.Sprint(r["address"], r["wrong_number_since"]) != "贵阳市试验路1号<nil>" ||
			r["no_sms_since"] == nil || o.number("SELECT COUNT(*) FROM sms_refusals") != 1 {
			t.Errorf("the copy has %v", r)
		}
		for _, want := range []int64{1, 0} { // a mark is erased only once its owner has gone
			o.now = o.now.AddDate(4, 0, 0)
			o.must(data.Erase(o.ctx))
			if got := o.number("SELECT COUNT(*) FROM wrong_numbers"); got != want {
				t.Errorf("%d marks, want %d", got, want)
			}
			o.enter(home("101").owned("吴试", ""))
		}
	})
}

package registry_test

import (
	"strings"
	"testing"
	"time"

	"gongdi/model"
	"gongdi/service/registry"
)

const spareRemark = "其他电话：" + phoneOfZhou

// storePhonesInRemarks puts the spare number into every remark, where release 0.3.0 left it even after a sale.
func (o *office) storePhonesInRemarks() {
	o.exec("UPDATE properties SET spare_phones = NULL, note = ?", o.Vault.Encrypt("property.note", spareRemark))
	older := func(encrypted string) string {
		state, err := registry.DecryptState(o.Vault, encrypted)
		o.must(err)
		state.Note = spareRemark
		state.SparePhones = nil
		text, err := state.ToJSON()
		o.must(err)
		return o.Vault.Encrypt(registry.PastStateField, text)
	}
	var rows []model.PropertyChange
	o.must(o.db.Read(o.ctx).Find(&rows).Error)
	for _, row := range rows {
		o.exec("UPDATE property_changes SET before_state = ?, after_state = ? WHERE id = ?", older(row.BeforeState),
			older(row.AfterState), row.ID)
	}
}

func TestSparePhonesLeaveStoredRemarks(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		listed := func(room, owner, area string) row {
			o.now = o.now.Add(time.Minute)
			r := home(room).owned(owner, "")
			r.phones = phoneOfLi + "、" + phoneOfZhou
			r.area = area
			return r
		}
		wantSpare := func(room, want string) {
			t.Helper()
			full, err := o.Reveal(o.ctx, street, o.door("1栋1单元"+room), "核对")
			o.must(err)
			if full.Note != "" || strings.Join(full.OtherPhones, " ") != want {
				t.Errorf("%s has %q and %q, want %q", room, full.Note, full.OtherPhones, want)
			}
		}
		revert := func(id string) {
			_, err := o.RevertImport(o.ctx, street, id, "有误")
			o.must(err)
		}
		o.enter(listed("101", "李试", "80"), listed("102", "周试", "80"))
		sale := o.enter(listed("102", "吴试", "80"))
		measured := o.enter(listed("102", "吴试", "81"))
		wantSpare("102", "") // the list still has the seller's number
		o.storePhonesInRemarks()
		for range 2 {
			o.must(o.MoveSparePhones(o.ctx))
			wantSpare("101", phoneOfZhou)
			wantSpare("102", "")
		}
		again := o.enter(listed("101", "李试", "80"), listed("102", "吴试", "81"))
		if again.Changes.Unchanged != 2 {
			t.Errorf("%+v", again.Changes)
		}
		revert(again.ID)
		revert(measured.ID)
		wantSpare("102", "")
		revert(sale.ID)
		wantSpare("102", phoneOfZhou)
	})
}

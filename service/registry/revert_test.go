package registry_test

import (
	"errors"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/importing"
)

// later enters a list after a while.
func (o *office) later(options importing.ImportOptions, rows ...row) importing.Report {
	o.t.Helper()
	o.now = o.now.Add(time.Hour)
	r, err := o.take(street, options, rows...)
	o.must(err)
	o.now = o.now.Add(time.Hour)
	return r
}

func (o *office) revert(id string) error {
	_, err := o.RevertImport(o.ctx, street, id, "选错了小区")
	return err
}

func TestAnImportIsTakenBackAsAWhole(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		rows := []row{home("101").owned("李某某", li), home("102").owned("周某某", zhou)}
		rows[0].year, rows[1].year = "", ""
		first := o.later(importing.ImportOptions{}, rows...)
		owner, stranger := o.resident(), o.resident()
		_, err := o.bind(owner, "1栋1单元101", "李某某", li[12:])
		o.must(err)
		wrong := []row{home("101").owned("吴某某", wu), home("102").owned("郑某某", number(4)), home("103").owned("王某某", number(5))}
		wrong[0].area, wrong[2].building, wrong[2].community = "99", "9栋", ""
		replaced := o.later(importing.ImportOptions{Replace: true, Reason: "核对过"}, wrong...)
		_, err = o.bind(stranger, "9栋1单元103", "王某某", number(5)[12:])
		o.must(err)

		o.refuses(o.revert(first.ID), importing.ErrImportFollowed)
		o.must(o.revert(replaced.ID))
		o.refuses(o.revert(replaced.ID), importing.ErrImportReverted)
		ties, err := o.BindingsOf(o.ctx, owner.ID)
		o.must(err)
		if len(ties) != 1 || ties[0].Status != model.BindingVerified {
			t.Errorf("the owner from before is bound as %+v", ties)
		}
		ties, err = o.BindingsOf(o.ctx, stranger.ID)
		o.must(err)
		if len(ties) != 0 {
			t.Errorf("bound to a home that is gone: %+v", ties)
		}
		if n := o.number("SELECT COUNT(*) FROM properties WHERE area = 8050"); n != 2 ||
			o.number("SELECT COUNT(*) FROM buildings") != 1 || o.number("SELECT COUNT(built_year) FROM estates") != 0 {
			t.Errorf("%d homes are as before", n)
		}
		if c := o.later(importing.ImportOptions{}, rows...); c.Changes != (importing.Changes{Unchanged: 2}) {
			t.Errorf("the list from before changes something: %+v", c.Changes)
		} else {
			o.must(o.revert(c.ID))
		}
		o.must(o.revert(first.ID))
		left := o.number(`SELECT (SELECT COUNT(*) FROM properties) + (SELECT COUNT(*) FROM owners) + (SELECT COUNT(*)
FROM units) +
(SELECT COUNT(*) FROM buildings) + (SELECT COUNT(*) FROM estates) + (SELECT COUNT(*) FROM areas
WHERE type = 'community') + (SELECT COUNT(*) FROM property_changes)`)
		if left != 0 {
			t.Errorf("%d rows are left of an import that was taken back", left)
		}
	})
}

func TestAnImportStaysOnceSomethingRestsOnIt(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		taken := o.later(importing.ImportOptions{}, home("101").owned("李某某", li))
		o.correct("1栋1单元101", registry.Correction{Area: ptr(areaOf("99.99"))})
		o.refuses(o.revert(taken.ID), importing.ErrImportBuiltOn)
		other := home("101").owned("李某某", li)
		other.estate = "乙园"
		taken = o.later(importing.ImportOptions{}, other)
		frozen := model.RollProperty{MotionID: "m", PropertyID: o.text("SELECT id FROM properties WHERE estate_id = ?",
			taken.Estates[0].ID), VoterID: "v"}
		o.must(store.Tx(o.ctx, o.db, createIn(&frozen)))
		o.refuses(o.revert(taken.ID), importing.ErrImportBuiltOn)
		o.refuses(o.revert("nothing"), fault.ErrNotFound)
	})
}

func TestAVoteOfAnotherBuildingDoesNotKeepAnImport(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		elsewhere := home("201").owned("周某某", zhou)
		elsewhere.building = "2栋"
		o.later(importing.ImportOptions{}, home("101").owned("李某某", li), elsewhere)
		larger := home("101").owned("李某某", li)
		larger.area = "99"
		changed := o.later(importing.ImportOptions{}, larger)
		at := o.now
		vote := func(id, door string) {
			motion := model.Motion{
				ID: id, ScopeType: model.ScopeBuilding, Kind: model.Special, Stage: model.StagePublished,
				LiveTally:  model.LiveParticipation,
				PaperCheck: model.PaperSingle, Items: []model.Item{}, IncludeUses: []model.Use{}, PublishedAt: &at, OpensAt: at,
				ClosesAt: at, CountUntil: at, CreatedAt: at, UpdatedAt: at,
			}
			on := model.RollProperty{MotionID: id, PropertyID: o.door(door), VoterID: "v"}
			o.must(store.Tx(o.ctx, o.db, func(tx *gorm.DB) error {
				return errors.Join(tx.Create(&motion).Error,
					tx.Create(&on).Error)
			}))
		}
		vote("other", "2栋1单元201")
		o.must(o.revert(changed.ID))
		changed = o.later(importing.ImportOptions{}, larger)
		at = o.now
		vote("own", "1栋1单元101")
		o.refuses(o.revert(changed.ID), importing.ErrImportBuiltOn)
	})
}

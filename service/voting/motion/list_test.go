package motion_test

import (
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/voting/motion"
	. "gongdi/service/voting/votingtest"
)

func TestResidentsSeeTheirOwnEstatesMotions(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b, other := o.Open(o.Build(Flats(1)...)), o.Build(Flats(1)...)
		other.Bind("tenant", "1-1-1", model.RelationTenant)
		b.Estate.Bind("tenant", "1-1-1", model.RelationTenant)
		o.Draft(b.Estate)
		list := func(who model.Caller, status model.Status) int64 {
			_, n, err := o.Authority.ForResident(o.Ctx, who, motion.Page{Status: status, Limit: 10})
			o.Must(err)
			return n
		}
		if list(b.Estate.Of("1-1-1"), "") != 1 || list(b.Estate.Of("1-1-1"), model.StatusOpen) != 1 ||
			list(b.Estate.Of("1-1-1"), model.StatusDraft) != 0 || list(other.Of("1-1-1"), "") != 0 {
			t.Error("others' motions, or drafts, are listed")
		}
		_, err := o.Authority.FindForResident(o.Ctx, other.Of("1-1-1"), b.Motion.ID)
		o.Refuses(err, fault.ErrNotFound, "")
		_, err = o.Authority.FindForResident(o.Ctx, b.Estate.Person("tenant"), b.Motion.ID)
		o.Must(err)
		o.Must(o.Authority.RequireOwnerOnRoll(o.Ctx, b.Estate.Of("1-1-1"), b.Motion.ID))
		o.Refuses(o.Authority.RequireOwnerOnRoll(o.Ctx, b.Estate.Person("tenant"), b.Motion.ID), fault.ErrForbidden, "")
		o.Refuses(o.Authority.RequireOwnerOnRoll(o.Ctx, other.Of("1-1-1"), b.Motion.ID), fault.ErrNotFound, "")
	})
}

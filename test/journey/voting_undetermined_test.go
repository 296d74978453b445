package journey

import (
	"testing"
	"time"
)

// sealUndetermined publishes and seals a vote that needs three quarters, and that turns on one spoiled paper.
func (w *households) sealUndetermined(motion string) {
	w.T.Helper()
	w.Post(w.clerk, staffMotion(motion)+"/publish", nil).Want(200)
	w.Wait(2 * time.Minute)
	w.enterYes(motion, 0, nil)
	w.enterYes(motion, 1, fields{"choice": "invalid", "invalid_reason": "spoiled"})
	w.enterYes(motion, 2, nil)
	w.closeAndVerify(motion, "待定")
}

func TestASchemeWhoseVoteIsSealedUndeterminedIsVotedOnAgain(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		path := schemeOffice + "/" + w.scheme("变迁里", nil).Text("id")
		w.Post(w.clerk, path+"/publish", nil).Want(200)
		draftVote := func() string {
			terms := fields{"kind": "special", "opens_at": w.Now().Add(time.Minute), "closes_at": w.Now().Add(time.Hour)}
			return w.Post(w.clerk, path+"/motion", terms).Want(201).Text("id")
		}
		w.sealUndetermined(draftVote())
		w.Get(w.clerk, path).Has(`"verdict":"undetermined"`).Lacks("suspended")
		again := draftVote()
		w.Post(w.clerk, staffMotion(again)+"/publish", nil).Want(200)
		w.Get(w.clerk, path).Has(`"verdict":"pending"`, again)
	})
}

func TestALiftWhoseVoteIsSealedUndeterminedIsVotedOnAgain(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		path := lifts + "/" + w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		first := w.draftLiftVote(nil)
		w.Put(w.clerk, path+"/motion", fields{"motion_id": first}).Want(204)
		w.sealUndetermined(first)
		w.Get(w.clerk, path+"/page").Has(`"verdict":"undetermined"`, `"tie_motion"`)
		w.Put(w.clerk, path+"/motion", fields{"motion_id": w.draftLiftVote(nil)}).Want(204)
		w.Get(w.clerk, path+"/page").Has(`"verdict":"pending"`)
	})
}

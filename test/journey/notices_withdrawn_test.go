package journey

import (
	"slices"
	"testing"

	"gongdi/api/apitest"
)

func TestAnObjectionOutlivesItsWithdrawnNotice(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		project := projects + "/" + e.Post(e.clerk, projects, e.renewal(fields{"estate_id": e.id})).Want(201).Text("id")
		wantHeld := func(want bool) {
			t.Helper()
			lacks := missing(e.Post(e.clerk, project+"/steps/design/complete", fields{}).Code(409, "gate_not_met"))
			if slices.Contains(lacks, "objections") != want {
				t.Errorf("the gate lacks %v", lacks)
			}
		}
		notice := "notices/" + e.publicity(smallName, fields{"subject": "renovation_scheme"})
		owner := e.bind("objector", e.homes[0], "owner")
		objection := e.Post(owner, "/api/v1/"+notice+"/objections", fields{"text": "占用绿化"}).Want(201).Text("id")
		e.Post(e.clerk, staffAPI+notice+"/withdraw", fields{"reason": "重新公示"}).Want(200)
		e.publicity(smallName, fields{"subject": "renovation_scheme"})
		wantHeld(true)

		// Nor does it help to post it as a stored scheme.
		scheme := e.scheme(smallName, nil).Text("id")
		e.Post(e.clerk, schemeOffice+"/"+scheme+"/publish", nil).Want(200)
		e.hold("A", chooseOne("scheme", fields{"label": "改造", "ref": fields{"type": "scheme", "id": scheme}}, fields{"label": "不改"}))
		wantHeld(true)

		e.Get(e.clerk, staffAPI+"objections").Has(objection)
		for _, status := range []string{"accepted", "settled"} {
			e.Post(e.clerk, staffAPI+notice+"/objections/"+objection+"/steps", fields{"status": status, "words": "保留绿化"}).Want(200)
		}
		e.Get(owner, "/api/v1/"+notice).Has("保留绿化")
		wantHeld(false)
	})
}

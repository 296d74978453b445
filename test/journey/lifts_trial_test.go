package journey

import (
	"fmt"
	"testing"

	"gongdi/api/apitest"
)

func listFloorSums(trial apitest.Answer) (sums string) {
	for i := range trial.Want(200).Items("floors") {
		sums += fmt.Sprintf("%.0f×%.0f ", trial.Number("floors", i, "homes"), trial.Number("floors", i, "each_fen"))
	}
	return sums
}

func TestAnOwnerTriesPricesAndNothingIsStored(t *testing.T) {
	eachLedStairwell(t, func(t *testing.T, w *ledStairwell) {
		presets := w.readOrganiser("301")
		trial := w.tryPrice("301", nil).Has(`"own_floor":3`, presets.Text("presets", 0, "name"))
		// 380,000 yuan over weights that add up to 10.2
		wantText(t, "the floors", listFloorSums(trial), "2×0 2×1862745 2×3725490 2×4098039 2×4470588 2×4843138 ")

		byArea := fields{"preset_id": presets.Text("presets", 2, "id")}
		before := listFloorSums(w.tryPrice("301", byArea))
		w.exec("UPDATE properties SET area = 15000 WHERE id = ?", w.homeAt("601"))
		w.exec("UPDATE properties SET area = NULL WHERE id = ?", w.homeAt("401"))
		wantText(t, "the floors with other areas", listFloorSums(w.tryPrice("301", byArea)), before)

		w.tryPrice("301", fields{"subsidy_fen": 600_000_00}).Code(422, "subsidy_above_cost")
		w.tryPrice("301", fields{"preset_id": "unknown"}).Want(422)
		w.tryPrice("301", fields{"property_id": w.homeAt("302")}).Code(403, "not_your_home")
		w.tryPrice("301", fields{"propose": true}).Code(403, "organiser_only")
		for _, table := range []string{"lift_trials", "lift_requests", "idempotency_keys"} {
			if n := w.count("SELECT COUNT(*) FROM " + table); n != 0 {
				t.Errorf("%d rows in %s", n, table)
			}
		}

		w.exec("UPDATE properties SET floor = 7 WHERE id = ?", w.homeAt("602"))
		w.tryPrice("301", fields{"preset_id": presets.Text("presets", 1, "id")}).Code(422, "preset_unfit")
		w.exec("UPDATE properties SET room = '东户', floor = NULL WHERE id = ?", w.homeAt("602"))
		w.tryPrice("301", nil).Code(422, "floor_unknown")
		w.exec("DELETE FROM lift_presets")
		w.tryPrice("301", nil).Code(409, "no_preset")
	})
}

func TestTheOrganisersTrialIsShownOnlyWhileItIsCurrent(t *testing.T) {
	eachLedStairwell(t, func(t *testing.T, w *ledStairwell) {
		propose := func(room string) apitest.Answer { return w.tryPrice(room, fields{"propose": true}) }
		inOffice := func() apitest.Answer { return w.Get(w.clerk, staffAPI+"units/"+w.unit+"/lift-intents").Want(200) }
		wantNone := func() {
			t.Helper()
			w.readOrganiser("301").Lacks("estimate")
			inOffice().Lacks(`"trial"`)
		}
		w.offer(organiserRoom, fields{"volunteer": true}).Want(200)
		propose(organiserRoom).Code(403, "organiser_only")
		w.decideOrganiser(true).Want(204)
		w.wantDoors("try_prices", "signed", "------------")

		w.Put(w.clerk, staffAPI+"units/"+w.unit+"/lift-deferral", fields{"reason": "管线未查明"}).Want(204)
		w.readOrganiser(organiserRoom).Has("社区暂不办理")
		propose(organiserRoom).Want(200)
		proposedAt := inOffice().Has(`"cost_fen":58000000`, `"mode":"coefficient"`, `"status":"waiting"`).
			Text("trial", "proposed_at")
		propose(organiserRoom).Want(200)
		wantText(t, "the date after a repeat", inOffice().Text("trial", "proposed_at"), proposedAt)
		w.readOrganiser("301").Has(`"each_fen":3725490`)
		w.readOrganiser("101").Has(`"each_fen":0`)
		w.wantDoors("wait", "signed", "------------")

		w.offer(organiserRoom, fields{"volunteer": false}).Want(200)
		wantNone()
		w.appoint("601")
		propose("601").Want(200)
		w.Post(w.clerk, staffHomes+w.homeAt("601")+"/transfer",
			fields{"owners": []fields{{"name": "测试买家"}}, "transferred_on": w.day, "reason": "买卖"}).Want(200)
		wantNone()
		w.appoint(organiserRoom)
		wantNone()

		propose(organiserRoom).Want(200)
		w.draftPlan()
		wantNone()
		propose(organiserRoom).Code(409, "lift_plan_exists")
		w.tryPrice("301", nil).Want(200)
		w.Post(w.clerk, w.at("/withdraw"), fields{"reason": "价钱变了"}).Want(204)
		wantNone()
		w.wantDoors("try_prices", "signed", "------------")
		propose(organiserRoom).Want(200)
		inOffice().Has(`"trial"`, `"status":"waiting"`)
	})
}

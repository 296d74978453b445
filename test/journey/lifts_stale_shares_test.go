package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (l *liftAccount) correctHome(i int, change fields) {
	l.T.Helper()
	l.Do("PATCH", l.clerk, staffHomes+l.home(i), withFields(fields{"reason": "产权证"}, change)).Want(200)
}

// draftLinkedVote returns the path of a draft vote on the plan's present version.
func (l *liftAccount) draftLinkedVote() string {
	id := l.draftLiftVote(nil)
	l.Put(l.clerk, l.at("/motion"), fields{"motion_id": id}).Want(204)
	return staffAPI + "motions/" + id
}

// newLiftBy returns a stairwell of six with a plan that is shared by floor, changed as told.
func newLiftBy(h *apitest.App, terms fields) *liftAccount {
	l := newPlannedLift(h, sixOf(50_000)...)
	l.saveVariant(l.plan, terms)
	return l
}

var sharedByArea = fields{"sharing": fields{"mode": "area"}}

func TestAVoteWaitsUntilCorrectedSharesAreRevisedOrKept(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftBy(h, sharedByArea)
		vote := l.draftLinkedVote()
		l.correctHome(2, fields{"floor": 4})
		l.Get(l.clerk, vote+"/preflight").Want(200).Lacks("stale_shares")
		l.correctHome(1, fields{"area_m2": 99})
		seen := l.Get(l.clerk, vote+"/preflight").Has("1栋1单元201", "由 80.00 ㎡更正为 99.00 ㎡").Text("stale_shares", "digest")
		l.Post(l.clerk, vote+"/publish", nil).Code(409, "lift_shares_stale")

		l.correctHome(1, fields{"area_m2": 98})
		now := l.Post(l.clerk, vote+"/publish?keep_shares="+seen, nil).Code(409, "lift_shares_stale").Text("stale_shares", "digest")
		l.Post(l.clerk, vote+"/publish?keep_shares="+now, nil).Want(200)
		l.Get(h.Staff(model.RoleAuditor, apitest.Street), auditLog).Has("keep_shares", "98.00")

		l = newLiftBy(h, nil)
		old := l.draftLinkedVote()
		l.correctHome(3, fields{"area_m2": 99})
		l.Get(l.clerk, old+"/preflight").Want(200).Lacks("stale_shares")
		l.correctHome(0, fields{"floor": 2})
		l.Post(l.clerk, old+"/publish", nil).Code(409, "lift_shares_stale").Has("楼层已由 1 层更正为 2 层")
		l.saveVariant(l.plan, nil)
		l.Post(l.clerk, old+"/publish", nil).Code(409, "lift_shares_stale").Has(`"outdated":true`)
		l.Post(l.clerk, l.draftLinkedVote()+"/publish", nil).Want(200)
	})
}

func TestACorrectionThatChangesNoShareHoldsUpNoVote(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftBy(h, fields{"sharing": fields{"mode": "coefficient",
			"coefficients": fields{"1": 0, "2": 100, "3": 100, "4": 100, "5": 100, "6": 100, "7": 100}}})
		l.correctHome(5, fields{"floor": 7})
		l.Post(l.clerk, l.draftLinkedVote()+"/publish", nil).Want(200)
	})
}

func TestEveryWayToTheBallotChecksTheShares(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		for name, prepare := range map[string]func(l *liftAccount) (method, path string, body any){
			"an option": func(l *liftAccount) (string, string, any) {
				other := l.Post(l.clerk, lifts, l.variant(nil)).Want(201).Text("id")
				return "POST", staffAPI + "motions/" + l.draftLiftVote(fields{"method": "choose_one", "options": []fields{
					{"code": "A", "label": "甲", "ref": fields{"type": "lift_plan", "id": other}},
					{"code": "B", "label": "乙", "ref": fields{"type": "lift_plan", "id": l.plan}},
				}}) + "/publish", nil
			},
			"an assembly's motion": func(l *liftAccount) (string, string, any) {
				assembly := l.Post(l.clerk, staffAPI+"assemblies", fields{"scope": fields{"type": "unit", "id": l.unit},
					"title": "业主大会", "opens_at": l.Now(), "closes_at": l.Now().Add(time.Hour),
					"motions": []fields{{"kind": "special", "subject": "lift", "title": "加装电梯", "text": "是否同意？"}}}).Want(201)
				l.Put(l.clerk, l.at("/motion"), fields{"motion_id": assembly.Text("motions", 0, "id")}).Want(204)
				return "POST", staffAPI + "assemblies/" + assembly.Text("id") + "/publish", nil
			},
			"a link to a running vote": func(l *liftAccount) (string, string, any) {
				id := l.draftLiftVote(nil)
				l.Post(l.clerk, staffAPI+"motions/"+id+"/publish", nil).Want(200)
				return "PUT", l.at("/motion"), fields{"motion_id": id}
			},
		} {
			l := newLiftBy(h, sharedByArea)
			method, path, body := prepare(l)
			l.correctHome(1, fields{"area_m2": 99})
			digest := l.Do(method, l.clerk, path, body).Code(409, "lift_shares_stale").Text("stale_shares", "digest")
			if kept := l.Do(method, l.clerk, path+"?keep_shares="+digest, body); kept.Status >= 300 {
				t.Errorf("%s: %s", name, kept.Raw)
			}
		}
	})
}

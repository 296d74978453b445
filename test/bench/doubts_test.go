package bench

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
)

// BenchmarkDoubtsBeforeSeal reads the seal's preflight of 5,000 voters with 4,000 papers, and with 36 each of deaths,
// backdated sales and denials. The baseline is that request less its doubts; the aim is that they add at most 0.2.
func BenchmarkDoubtsBeforeSeal(b *testing.B) {
	const each = 36
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 1, 0)
		t.importOwners(5000)
		id := t.open(voting.Draft{Kind: model.Special, Title: "表决", Text: "是否同意", PaperCheck: model.PaperSingle}).ID
		t.raiseDoubts(t.enterPapers(b, id, 4000)[:3*each])
		m, err := t.Voting.FindPublished(b.Context(), id)
		apitest.Check(b, err)

		var doubts, rest []float64
		for range 31 {
			began := time.Now()
			warnings, err := t.Doubts.ListMatters(t.DB.Read(b.Context()), m)
			own := time.Since(began)
			apitest.Check(b, err)
			if len(warnings) != 2 || len(warnings[0].Homes) != each || len(warnings[1].Homes) != each {
				b.Fatalf("want the denials and the papers of the dead: %+v", warnings)
			}
			began = time.Now()
			apitest.Check(b, t.send(http.MethodGet, t.clerk, "/api/v1/staff/motions/"+id+"/seal-preflight", "", http.StatusOK))
			rest = append(rest, (time.Since(began) - own).Seconds())
			doubts = append(doubts, own.Seconds())
		}
		b.ReportMetric(1000*median(doubts), "ms/doubts")
		b.ReportMetric(1000*median(rest), "ms/baseline")
		b.ReportMetric(median(doubts)/median(rest), "added")
	})
}

// importOwners makes the town's estate one whose homes each have an owner on the list.
func (t *town) importOwners(homes int) {
	list := []byte("小区,楼栋,单元,房号,面积,产权人,联系电话\n")
	for i := range homes {
		list = fmt.Appendf(list, "核实小区,%d栋,%d单元,%d0%d,%d.5,测试%c,1990%07d\n",
			i/80+1, i%80/20+1, i%20/2+1, i%2+1, 60+i%50, '一'+rune(i), i)
	}
	t.estate = t.Upload(t.clerk, "/api/v1/staff/roster-imports", "list.csv", list).
		Want(http.StatusCreated).Text("estates", 0, "id")
}

type paperVoter struct{ VoterID, PropertyID, OwnerID string }

func (t *town) enterPapers(b *testing.B, motionID string, papers int64) (voters []paperVoter) {
	const query = `SELECT voter_id, property_id, o.id AS owner_id FROM roll_properties JOIN owners o USING (property_id)
WHERE motion_id = ? ORDER BY voter_id LIMIT ?`
	apitest.Check(b, t.DB.Read(b.Context()).Raw(query, motionID, papers).Scan(&voters).Error)
	clerk := model.Caller{Kind: model.StaffSession, ID: "clerk", Role: model.RoleStreet, AreaCode: apitest.Street}
	castAll(b, papers, func(i int64) error {
		_, err := t.Voting.Ballots.EnterPaper(b.Context(), clerk, ballot.Paper{MotionID: motionID, VoterID: voters[i].VoterID,
			Channel: vote.Paper, Choice: vote.Agree, SignedOn: quantity.DateOf(t.Now())})
		return err
	})
	return voters
}

// raiseDoubts records in turn a death, a sale from before the vote, and a denial.
func (t *town) raiseDoubts(voters []paperVoter) {
	second := t.Staff(model.RoleStreet, apitest.Street)
	earlier := quantity.DateOf(t.Now()).AddDays(-30)
	for i, v := range voters {
		home := "/api/v1/staff/properties/" + v.PropertyID
		switch i % 3 {
		case 0:
			death := t.Post(t.clerk, home+"/deaths", object{"owner_id": v.OwnerID, "on": earlier, "reason": "死亡证明"}).
				Want(http.StatusOK)
			t.Post(second, "/api/v1/staff/endings/"+death.Text("id")+"/confirm", nil).Want(http.StatusOK)
		case 1:
			buyer := object{"name": "测试买主", "phone": fmt.Sprintf("19901%06d", i)}
			t.Post(t.clerk, home+"/transfer", object{"owners": []object{buyer}, "transferred_on": earlier, "reason": "新证"}).
				Want(http.StatusOK)
		default:
			entry := t.Get(t.clerk, home+"/entries").Want(http.StatusOK).Text("items", 0, "id")
			t.Post(t.clerk, home+"/entries/"+entry+"/denial", object{"name": "测试来人"}).Want(http.StatusCreated)
		}
	}
}

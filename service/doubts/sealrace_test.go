package doubts_test

import (
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/doubts"
)

func TestADenialComesBeforeTheSealOrAfterIt(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) { raceDenials(t, h, h.DB) })
}

func TestOnAClusterADenialComesBeforeTheSealOrAfterIt(t *testing.T) {
	nodes := dbtest.Cluster(t)
	raceDenials(t, apitest.Open(t, nodes[0], nil), nodes[1])
}

const motionsPath = "/api/v1/staff/motions"

// raceDenials closes votes through the API while their papers are denied on a node.
func raceDenials(t *testing.T, h *apitest.App, node *store.DB) {
	const list = "小区,楼栋,单元,房号,建筑面积,产权人,联系电话\n先后里,1栋,1单元,101,80,测试甲,19900000001\n"
	clerk := h.Staff(model.RoleStreet, apitest.Street)
	estate := h.Upload(clerk, "/api/v1/staff/roster-imports", "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
	counter := model.Caller{Kind: model.StaffSession, ID: store.NewID(), Role: model.RoleStreet, AreaCode: apitest.Street}
	replica := *h.Doubts
	replica.DB = node

	var lead time.Duration // of the denial; each round's loser starts earlier in the next, so that the two meet
	closes := map[int]int{}
	for range 30 {
		motionID, paper := openVoteWithPaper(h, clerk, estate)
		target, err := replica.Locate(t.Context(), counter, paper)
		apitest.Check(t, err)
		var denying sync.WaitGroup
		denying.Go(func() {
			time.Sleep(-lead)
			_, err = replica.Deny(t.Context(), counter, target, doubts.Denial{Name: "测试甲"})
		})
		time.Sleep(lead)
		closed := h.Post(clerk, motionsPath+"/"+motionID+"/close", map[string]any{"reason": "都投了"})
		denying.Wait()
		apitest.Check(t, err)
		checkOrder(t, h, motionID, closed)
		closes[closed.Status]++
		if step := time.Millisecond + lead.Abs()/3; closed.Status == 200 {
			lead += step
		} else {
			lead -= step
		}
	}
	t.Logf("closes by status: %v", closes)
}

func openVoteWithPaper(h *apitest.App, clerk, estate string) (motionID string, paper doubts.Target) {
	id := h.Post(clerk, motionsPath, map[string]any{"scope": map[string]any{"type": "estate", "id": estate},
		"kind": "ordinary", "title": "门禁", "text": "是否同意？", "paper_check": "single",
		"opens_at": h.Now().Add(-time.Minute), "closes_at": h.Now().Add(time.Hour)}).Want(201).Text("id")
	path := motionsPath + "/" + id
	h.Post(clerk, path+"/publish", nil).Want(200)
	voters := h.Get(clerk, path+"/voters").Want(200)
	h.Put(clerk, path+"/ballots/"+voters.Text("items", 0, "voter_id"),
		map[string]any{"channel": "paper", "choice": "agree", "signed_on": quantity.DateOf(h.Now())}).Want(200)
	home := voters.Text("items", 0, "properties", 0, "id")
	entries := h.Get(clerk, "/api/v1/staff/properties/"+home+"/entries").Want(200)
	for i := range entries.Items("items") {
		if entries.Text("items", i, "motion_id") == id {
			paper = doubts.Target{PropertyID: home, EntryID: entries.Text("items", i, "id")}
		}
	}
	return id, paper
}

// checkOrder wants the denial stored, and the vote either unsealed because of it or sealed before it.
func checkOrder(t *testing.T, h *apitest.App, motionID string, closed apitest.Answer) {
	t.Helper()
	open, err := h.Doubts.Find(h.DB.Read(t.Context()), doubts.Filter{MotionID: motionID, Status: model.DoubtOpen})
	apitest.Check(t, err)
	if len(open) != 1 {
		t.Fatalf("%d denials are open, want 1", len(open))
	}
	m, err := h.Voting.FindPublished(t.Context(), motionID)
	apitest.Check(t, err)
	if m.SealedAt == nil {
		closed.Code(409, "denial_open")
		return
	}
	closed.Want(200)
	if open[0].RaisedAt.Before(*m.SealedAt) {
		t.Fatalf("the vote was sealed at %v over a denial of %v", m.SealedAt, open[0].RaisedAt)
	}
}

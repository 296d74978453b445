package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

func TestTheResultSaysWhenOneAgentSignedTooManyPapers(t *testing.T) {
	t.Parallel()
	eachNamesOnly(t, func(t *testing.T, w *namesOnly) {
		bar := func(name, phone string) {
			w.Post(w.clerk, staffAPI+"barred-agents", object{"name": name, "phone": phone, "why": "property_company"}).Want(201)
		}
		bar("吴物业", "19900000077")
		for home, agent := range []string{"郑邻居", "郑邻居", "郑 邻居", "郑邻居", "冯亲戚", "吴物业"} {
			proxy := object{"agent": agent, "matter": "改造", "scope": "代为投票", "until": w.day(0)}
			w.typePaper(home, "agree", object{"channel": "proxy", "proxy": proxy}).Want(200)
		}
		w.wantResult(6, 0, "一名代理人签了4张", "最多3份", "有1张")
		bar("冯亲戚", "19900000078") // what is learnt after the seal changes nothing
		w.verifyResult(w.poll, "有1张")
		w.tally().Has("一名代理人签了4张", "有1张委托票的代理人").Lacks("郑邻居", "公示")
	})
}

func TestTheResultSaysWhenAVoteRanDuringItsSchemesPublicity(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const estate = "临江花园"
		seal := func(subject string) string {
			id := s.put(estate, object{"kind": "ordinary", "subject": subject})
			s.Post(s.clerk, staffMotion(id)+"/close", object{"reason": "都投了"}).Want(200)
			return staffMotion(id)
		}
		before := seal("scheme")
		notice := s.publicity(estate, object{"subject": "renovation_scheme"})
		lastDay := quantity.Date(s.Get(s.clerk, staffAPI+"notices/"+notice).Want(200).Text("ends_on"))
		during := seal("scheme")
		unrelated := seal("other")
		wantPrinted(t, s.Get(s.clerk, during+"/result.pdf?part=wall"), "改造方案的公示尚未结束")
		wantPrinted(t, s.Get(s.clerk, during+"/result.pdf?part=annex"), "改造方案的公示尚未结束")
		s.Get(s.clerk, during+"/tally").Has("公示尚未结束（公示到" + lastDay.Words() + "）")

		s.Wait(12 * 24 * time.Hour)
		s.clerk = s.Staff("street", apitest.Street)
		for _, vote := range []string{before, unrelated, seal("scheme")} {
			s.Get(s.clerk, vote+"/tally").Want(200).Lacks("irregularities")
		}
	})
}

func TestTheStampedSummaryNamesABallotThatWasStruckAfterTheSeal(t *testing.T) {
	t.Parallel()
	eachCollecting(t, func(t *testing.T, c *collecting) {
		motion := c.voteOnScheme(nil, "agree", "agree", "agree")
		c.strikePaper(motion, 1)
		c.Wait(2 * time.Second)
		estate := c.Get(c.clerk, staffAPI+"estates").Text("items", 0, "id")
		wantPrinted(t, c.Get(c.clerk, staffAPI+"estates/"+estate+"/consent.pdf"), "有1张票在封存后查实作废")
		wantPrinted(t, c.Get(c.clerk, decisionPath+motion+"/result.pdf?part=wall"), "封存后有票被作废（1张）")
		c.Get(c.clerk, decisionPath+motion+"/tally").Has("有1张票在计票结束后查实作废")
		c.Get(c.owners[0], "/api/v1/motions/"+motion+"/tally").Has("有1张票在计票结束后查实作废")
	})
}

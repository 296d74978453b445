package journey

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/registry"
)

func (w *households) wantChoices(motion string, agree, oppose float64) {
	w.T.Helper()
	tally := w.Get(w.clerk, staffMotion(motion)+"/tally").Want(200)
	if tally.Number("agree", "heads") != agree || tally.Number("oppose", "heads") != oppose {
		w.T.Errorf("want %v for and %v against: %s", agree, oppose, tally.Raw)
	}
}

func TestAPollAnswerOfAVoterWhoIsFoundToBeATenantRanksAsATenants(t *testing.T) {
	t.Parallel()
	for steps, isOwnersCounted := range map[string]bool{
		"phone found":             false,
		"phone found paper":       true,
		"phone paper found":       true,
		"paper phone found":       true,
		"sheet found paper":       true,
		"phone paper found owner": false,
	} {
		t.Run(steps, func(t *testing.T) {
			apitest.Each(t, func(t *testing.T, h *apitest.App) {
				w, callTenant := importOwnerThenTenant(h, "周试兰")
				w.second = w.Staff(model.RoleStreet, apitest.Street)
				her, _ := w.claim("her", 0, "甲", "document", "verified")
				poll := w.put("变迁里", object{"paper_check": "single"})
				typePaper := func(choice string) {
					w.Put(w.clerk, staffAPI+w.ballotOf(poll, 0),
						fields{"channel": "paper", "choice": choice, "signed_on": w.day(0), "another": true}).Want(200)
				}
				for step := range strings.FieldsSeq(steps) {
					w.Wait(time.Second)
					switch step {
					case "phone":
						w.cast(her, poll, 0, "agree").Want(200)
					case "sheet": // hers, typed as the owner's
						typePaper("agree")
					case "paper": // the real owner's
						typePaper("oppose")
					case "found":
						callTenant()
						w.answerRoll("is_owner", false, 0).Want(200)
					case "owner": // The answer was a mistake.
						w.answerRoll("is_owner", true, 0).Want(200)
					}
				}
				w.applyCorrections(poll)
				w.wantDoubts()
				w.closeAndVerify(poll)
				if isOwnersCounted {
					w.wantChoices(poll, 0, 1)
				} else {
					w.wantChoices(poll, 1, 0)
				}
			})
		})
	}
}

func TestAnOwnersWaitingAnswerOutranksThatOfAVoterWhoIsFoundToBeATenant(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "周试兰")
		w.second = w.Staff(model.RoleStreet, apitest.Street)
		her, _ := w.claim("her", 0, "甲", "document", "verified")
		poll := w.put("变迁里", object{"paper_check": "single"})
		w.cast(her, poll, 0, "agree").Want(200)
		(&namesOnly{households: w, t: t, poll: poll}).arrive(0, object{"name": "测试戊"}).choose("oppose")
		w.wantMatters(poll)
		callTenant()
		w.answerRoll("is_owner", false, 0).Want(200)
		w.applyCorrections(poll)
		w.wantMatters(poll, "answers_waiting 1")
	})
}

func TestAnOwnersPaperCountsWheneverAnImpostorsBallotIsStruck(t *testing.T) {
	t.Parallel()
	for _, steps := range []string{"phone strike paper check", "phone paper strike check", "paper check phone strike"} {
		t.Run(steps, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				vote := w.openVote()
				stranger, binding := w.claim("stranger", 0, "甲", "phone", "verified")
				for step := range strings.FieldsSeq(steps) {
					w.Wait(time.Second)
					switch step {
					case "phone":
						w.cast(stranger, vote, 0, "abstain").Want(200)
						w.cast(stranger, vote, 0, "agree").Want(200)
					case "paper":
						w.Put(w.clerk, staffAPI+w.ballotOf(vote, 0),
							fields{"channel": "paper", "choice": "oppose", "signed_on": w.day(0)}).Want(200)
					case "check":
						w.wantMatters(vote, "paper_unconfirmed 1")
						w.Post(w.second, staffAPI+w.ballotOf(vote, 0)+"/confirm", nil).Want(200)
					case "strike":
						w.act(w.second, w.endBinding(binding, "not_the_person"), "confirm").Want(200)
						w.strikeTogether(w.second, w.wantDoubts("ballot impostor")...)
					}
				}
				w.closeAndVerify(vote, "作废1户无权提交的表决票")
				w.wantChoices(vote, 0, 1)
			})
		})
	}
}

func TestATenantsPaperKeepsItsRankWhenItGetsItsReceiptLine(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "周试兰")
		w.second = w.Staff(model.RoleStreet, apitest.Street)
		b := w.openBox(t, fields{"kind": "willingness", "closes_at": w.Now().Add(time.Minute)})
		inTime := w.Now()
		w.Wait(2 * time.Minute)
		b.enter("agree").Want(200).Has(`"receipt_missing":true`)
		callTenant()
		w.answerRoll("is_owner", false, 0).Want(200)
		w.applyCorrections(b.motion)
		w.Wait(time.Second)
		line := b.log(2, inTime)
		voter, _ := homeOf(w.voters(b.motion)[0])
		attach := fmt.Sprint(decisionPath, b.motion, "/receipts/", line["receipt_id"], "/papers")
		w.Post(w.clerk, attach, fields{"voter_ids": []string{voter}}).Want(200)
		b.enter("oppose", line, asAnotherSheet).Want(200)
		b.wantSealed("0 1 0")
	})
}

func TestTheUpgradeRanksATenantWhoWasFoundBeforeIt(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		w, callTenant := importOwnerThenTenant(h, "周试兰")
		w.second = w.Staff(model.RoleStreet, apitest.Street)
		her, _ := w.claim("her", 0, "甲", "document", "verified")
		b := w.openBox(t, fields{"kind": "willingness"})
		w.cast(her, b.motion, 0, "agree").Want(200)
		h.Registry.HomesChanged = func(context.Context, *gorm.DB, registry.HomesChange) ([]registry.RollProposal, error) {
			return nil, nil // as in release 0.8.0
		}
		w.Wait(time.Second)
		callTenant()
		w.answerRoll("is_owner", false, 0).Want(200)
		apitest.Check(t, h.Doubts.BackfillReranks(t.Context()))
		b.enter("oppose", asAnotherSheet).Want(200)
		b.wantSealed("0 1 0")
	})
}

func TestAnEntryOutlastsAnImpostorsBallotAlsoWhereAnotherAccountHasVoted(t *testing.T) {
	t.Parallel()
	for _, steps := range []string{
		"owner phone strike paper", "owner phone paper strike",
		"wait phone strike accept", "wait accept phone strike",
	} {
		t.Run(steps, func(t *testing.T) {
			eachHouseholds(t, func(t *testing.T, w *households) {
				poll := w.put("变迁里", object{"paper_check": "single"})
				waiting := &namesOnly{households: w, t: t, poll: poll}
				stranger, binding := w.claim("stranger", 0, "甲", "phone", "verified")
				var owner string
				var applicant *answerer
				for step := range strings.FieldsSeq(steps) {
					w.Wait(time.Second)
					switch step {
					case "owner":
						owner, _ = w.claim("owner", 0, "甲", "document", "verified")
						w.cast(owner, poll, 0, "oppose").Want(200)
					case "wait":
						applicant = waiting.arrive(0, object{"name": inventedPerson("甲").name()})
						applicant.choose("oppose")
					case "accept":
						waiting.decide("accept", "accepted", applicant)
					case "phone":
						w.cast(stranger, poll, 0, "agree").Want(200)
					case "paper":
						w.Put(w.clerk, staffAPI+w.ballotOf(poll, 0),
							fields{"channel": "paper", "choice": "oppose", "signed_on": w.day(0)}).Want(200)
					case "strike":
						w.endBinding(binding, "not_the_person")
						w.strikeTogether(w.second, w.wantDoubts("ballot impostor")...)
						if owner != "" {
							w.Get(owner, "/api/v1/inbox").Want(200).Has("请重新投一次")
						}
					}
				}
				w.closeAndVerify(poll)
				w.wantChoices(poll, 0, 1)
			})
		})
	}
}

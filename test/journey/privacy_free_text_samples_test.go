package journey

import (
	"net/http"
	"net/url"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

// journeysWithPersonalTexts together send every personal field of testdata/freetexts.txt.
var journeysWithPersonalTexts = []func(*testing.T){
	TestAnEstateBeginsWhereItsPaperLeftOff,
	sendTextsOnPapers,
	sendTextsOfAnAssembly,
	sendTextsAboutHomes,
	sendTextsAboutLiftsAndMoney,
	TestABuyerIsAskedAnewAboutTheCompensation,
	sendTextsOfCases,
	sendTextsOfANeighbour,
	sendTextsOfAnAnonymousPaper,
	TestTheClerkEditsTheOutwardText,
	TestAnOwnersVoteWaitsForTheAnswersOfItsRollAndPrintsThem,
	TestAWaitingAnswerBecomesHerOwnWhenSheIsVerifiedInTime,
	TestANumberVerifiesHerRequestHoweverItReachesTheList,
	TestAWaitingRequestIsCompletedWithoutATry,
	TestAWaitingRequestKeepsItsDetailsWhenCorrected,
	TestACaseFromItsFilingToTheLastWord,
	TestACaseOffersExactlyTheActionsThatWork,
	TestACollectionIsDraftedFrozenAndCorrected,
	TestACommitteeIsFoundedAndFiled,
	TestACorrectedAreaIsATaskOnACollectionByArea,
	TestADenialOfAnAssemblysPaperIsWholeAndAPollWaitsForOne,
	TestADepartmentWithoutAnAccountWorksOnPaper,
	TestAGuardianVotesInAChildsPlace,
	TestAHomeIsAddedByHandAndRemovedWhileUnused,
	TestALateSubsidyIsSettled,
	TestAMotionIsWarnedOfObjections,
	TestAPayerIsCorrected,
	TestAPowerOfAttorneyOnPaper,
	TestAPublishedRollIsCorrectedOverHTTP,
	TestAResidentReadsCorrectsAndLeaves,
	TestASaleMovesTheShareAndLeavesPaymentsAndGifts,
	TestASalePassesNothingOfTheSellerOn,
	TestASettledOverrunIsOwedOnlyOnceAccepted,
	TestASurveyFromItsDraftToItsFigures,
	TestATieIsEndedByALotOrAnotherVote,
	TestAWrittenObjectionHasADoorAMaskedNumberAndOnlyADay,
	TestAnAssemblysPaperIsJudgedByQuestionAndAsAWhole,
	TestAnEndingIsPreviewedConfirmedAndTakenBackByTwoPeople,
	TestAnOfferIsATaskUntilAClerkAnswersIt,
	TestAClerkEntersAnOfferWithoutAPrice,
	TestAnOwnerReadsTheRegisterAndTheirPaper,
	TestAnUnfinishedAnswerIsResumed,
	TestChoiceAndAnswersAreOneForm,
	TestCoOwnersDifferAndAgree,
	TestCorrectingACaseMovesItToItsCommunity,
	TestCorrectingEachKindOfRecord,
	TestCountingDayAttachesPapersToOneReceipt,
	TestDepartureOfAStrangerWithTheOwnersOldPhone,
	TestMendingOneClerkCorrectsANameWhoseDigitsMatched,
	TestMendingRefusesWhatCannotBeMeant,
	TestDoubtsFollowPapersDatedAfterTheOnlyOwnersDeath,
	TestFiguresAreThoseOfTheCodedData,
	TestFromAListInExcelToACheckedResult,
	TestLikeCasesAreShownWithoutAWordAndJoined,
	TestMembersChangeAndATermEnds,
	TestNeighboursAreMediatedAndSignWhatTheyAgreed,
	TestOnlyTheOfficeReadsRepresentativesAndOtherSavesKeepThem,
	TestOnlyWhatPassedIsShownToOthers,
	TestOwnersCheckTheRollBeforeItIsFrozen,
	TestPaperCarriesAnswersToo,
	TestReimportFindsFormerLabels,
	TestReimportKeepsASaleUnlessOverruled,
	TestSellerAndBuyerEachCopyOnlyTheirOwnExemptionsAndPayments,
	TestServiceByLettersIsCorrectedAndTakenBack,
	TestTheBundleGoesToScrutineersAndToOwnersWhomTheStreetAnswered,
	TestTheClerksLineIsErasedWithItsCase,
	TestTheCommunitySeesWhichHomeIsGuessedAt,
	TestTheMaintenanceFundIsRaisedAfterASpecialVote,
	TestTwoPeopleOfAHomeEachGive,
	TestUnmergingTakesOnlyWhatTheMergeBrought,
	TestWhatAStreetSetsIsItsOwn,
	TestWhoLeavesNoContactIsNotFoundByTheirDoor,
	TestWhoServesTheOfficeIsNobodysAgent,
}

// The journeys below send the optional fields that no other does.

const privateText = "本人住院，由女儿办理"

// wantAccepted fails the test unless a request succeeded, and lets it go on.
func wantAccepted(a apitest.Answer) apitest.Answer {
	a.T.Helper()
	if a.Status >= 300 {
		a.T.Errorf("status %d: %s", a.Status, a.Raw)
	}
	return a
}

func (s *street) proxyPaper(more fields) fields {
	proxy := fields{"agent": "测试代理", "matter": privateText, "scope": privateText, "until": s.day(30)}
	return withFields(fields{"channel": "proxy", "signed_on": s.day(0), "proxy": proxy, "reason": privateText}, more)
}

func sendTextsOnPapers(t *testing.T) {
	h := apitest.SQLite(t)
	s := open(t, h)
	motion, _ := s.form("临江花园", fields{"paper_check": "double"})
	staff := staffMotion(motion)
	voters := s.voters(motion)
	voter, _ := homeOf(voters[len(voters)-1])
	_, home := homeOf(voters[0])
	form := func(choice string) fields {
		return fields{"choice": choice, "answers": fields{"w": []string{"roof"}, "t": privateText}}
	}
	wantAccepted(s.Post(s.clerk, staff+"/voters/"+voter+"/deliveries",
		fields{"way": "letter", "tracking_number": "XA12345678952"}))
	wantAccepted(s.Put(s.clerk, staff+"/ballots/"+voter, s.proxyPaper(form("agree"))))
	wantAccepted(s.Put(h.Staff(model.RoleStreet, apitest.Street), staff+"/ballots/"+voter+"/reading", form("oppose")))
	watcher := s.bind("watcher", home, "owner")
	s.Post(s.clerk, staff+"/scrutineers", fields{"binding_id": s.Get(watcher, "/api/v1/me").Text("bindings", 0, "id")})
	wantAccepted(s.Put(watcher, "/api/v1/motions/"+motion+"/papers/"+voter+"/reading", form("abstain")))
	s.Post(s.clerk, staffAPI+"sheets/print", fields{"motion_ids": []string{motion}, "building": "1栋"}).Want(200)
	entry := withFields(form("agree"), fields{"motion_id": motion})
	wantAccepted(s.Post(s.clerk, staffAPI+"sheets/"+codesOf(t, h, motion)[0],
		s.proxyPaper(fields{"entries": []fields{entry}})))
}

func sendTextsOfAnAssembly(t *testing.T) {
	v := openTwelve(t, apitest.SQLite(t))
	v.holdAssembly(nil, nil)
	wantAccepted(v.enter(2, v.proxyPaper(fields{"answers": v.answers("AB")})))
	ballot := "/ballots/" + v.voterIDs[0]
	owner := v.bind("owner", v.homes[0], "owner")
	wantAccepted(v.Put(owner, v.phone+ballot, fields{"answers": v.answers("G"), "comment": privateText}))
	v.Post(v.bind("spouse", v.homes[0], "owner"), "/api/v1/motions/"+v.id+ballot+"/dispute", fields{"reason": privateText})
	disputes := staffMotion(v.id) + "/disputes"
	wantAccepted(v.Post(v.clerk, disputes+"/"+v.Get(v.clerk, disputes).Text("items", 0, "id")+"/settle", fields{
		"by": "agreement", "signed_on": v.day(0), "choice": "abstain", "marks": v.answers("A"), "words": privateText}))
}

func sendTextsAboutHomes(t *testing.T) {
	eachHouseholds(t, func(t *testing.T, w *households) {
		why := fields{"reason": privateText}
		estate := staffAPI + "estates/" + w.estates["变迁里"]
		buyer := inventedPerson("戊")
		owners := []fields{{"name": buyer.name(), "document": buyer.document(), "phone": buyer.phone()}}
		deed := fields{"owners": owners, "certificate": "黔2026不动产权第77号", "reason": privateText}
		added := wantAccepted(w.Post(w.clerk, estate+"/properties",
			withFields(fields{"building": "1栋", "unit": "1单元", "room": "601", "area_m2": 80}, deed))).Text("id")
		retirement := wantAccepted(w.Post(w.clerk, staffHomes+added+"/retire", why)).Text("id")
		wantAccepted(w.Post(w.second, staffAPI+"endings/"+retirement+"/confirm", why))

		collection := w.Post(w.clerk, collectionsPath, fields{"scope": fields{"type": "unit", "id": w.unit}, "title": "整修",
			"basis": "per_home", "amount_fen": 500, "due_on": w.day(30),
			"exemptions": []fields{{"property_id": w.home(0), "reason": privateText}}}).Want(201).Text("id")
		w.Post(w.clerk, collectionsPath+"/"+collection+"/publish", nil).Want(200)
		motion := w.openVote()
		wantAccepted(w.enterYes(motion, 2, nil))
		owner, binding := w.claim("乙", 1, "乙", "document", "verified")
		voter, _ := homeOf(w.voters(motion)[1])
		first, _ := homeOf(w.voters(motion)[0])
		wantAccepted(w.Post(w.clerk, staffMotion(motion)+"/voters/"+first+"/occupancy",
			fields{"property_id": w.home(0), "occupancy": "let", "address": "贵阳市试验路1号"}))
		wantAccepted(w.Do(http.MethodPatch, w.clerk, staffHomes+w.home(0)+"/contacts",
			fields{"addresses": []fields{{"owner_id": w.owner(0), "address": "遵义市试验路2号"}},
				"add_other_phones": "19900000089"}))
		wantAccepted(w.Do(http.MethodPatch, w.clerk, staffHomes+w.home(0), withFields(fields{"note": privateText}, why)))
		building := w.Get(w.clerk, estate+"/buildings").Text("items", 0, "id")
		wantAccepted(w.Post(w.clerk, staffAPI+"buildings/"+building+"/reveal", why))
		wantAccepted(w.Post(owner, "/api/v1/me/grants",
			fields{"voter_id": voter, "agent_phone": "19900000088", "until": w.Now().Add(time.Hour)}))
		wantAccepted(w.cast(owner, motion, 1, "agree"))
		departure := wantAccepted(w.Post(w.clerk, binding+"/end", why)).Text("id")
		wantAccepted(w.Post(w.second, staffAPI+"endings/"+departure+"/confirm", why))

		// A sale from before the vote proposes a correction of its roll, whose reason is public.
		wantAccepted(w.Post(w.clerk, staffHomes+w.home(0)+"/transfer", withFields(fields{"transferred_on": w.day(-60)}, deed)))
		sale := w.endings(0)
		task := sale.Text("items", 0, "id") + "/tasks/" + sale.Text("items", 0, "tasks", 0, "id")
		wantAccepted(w.Post(w.clerk, staffAPI+"endings/"+task+"/complete", why))
		wantAccepted(w.Upload(w.clerk, importsPath+"?replace=true&reason="+url.QueryEscape(privateText), "list.csv",
			householdList("己")))

		people := []fields{{"name": "测试组长", "office": "director"}, {"name": "测试组员", "office": "member"},
			{"name": "测试委员", "office": "member"}}
		setUpGroup := func(more fields) string {
			wantAccepted(w.Post(w.clerk, estate+"/bodies", withFields(fields{"kind": "group", "name": "自管小组", "members": 3,
				"set_up_on": w.day(0), "file_ids": []string{w.paperPicture(t)}}, more)))
			var id string
			apitest.Check(t, w.DB.Read(t.Context()).Raw("SELECT MAX(id) FROM resident_bodies").Scan(&id).Error)
			return estate + "/bodies/" + id
		}
		wantAccepted(w.Do(http.MethodPatch, w.clerk, setUpGroup(nil), fields{"people": people, "reason": privateText}))
		setUpGroup(fields{"name": "议事小组", "people": people})
	})
}

func sendTextsAboutLiftsAndMoney(t *testing.T) {
	eachHouseholds(t, func(t *testing.T, w *households) {
		words := fields{"words": privateText}
		atCounter := fields{"name": "测试丁", "words": privateText}
		purpose := fields{"type": "estate", "id": w.estates["变迁里"]}
		pledge := func(contributor fields) string {
			return w.Post(w.clerk, pledges,
				fields{"purpose": purpose, "contributor": contributor, "source": "cash", "amount_fen": 100}).Want(201).Text("id")
		}
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		other, _ := w.claim("丁", 2, "丁", "document", "verified")
		pledge(fields{"type": "household", "property_id": w.home(0)})
		pledge(fields{"type": "household", "property_id": w.home(2)})
		entryOf := func(token string) string { return w.Get(token, ownEntries).Text("items", 0, "id") }
		wantAccepted(w.Post(owner, ownEntries+"/"+entryOf(owner)+"/denial", words))
		wantAccepted(w.Post(w.clerk, staffHomes+w.home(2)+"/entries/"+entryOf(other)+"/denial", atCounter))

		gift := pledges + "/" + pledge(fields{"type": "household", "property_id": w.home(1), "name": "测试捐款人"})
		receipt := wantAccepted(w.Post(w.clerk, gift+"/receipts",
			fields{"amount_fen": 100, "received_on": w.day(0), "reference": "1", "note": privateText})).Text("id")
		w.Post(w.second, staffAPI+"receipts/"+receipt+"/check", nil).Want(200)
		wantAccepted(w.Post(w.clerk, gift+"/refunds",
			fields{"amount_fen": 10, "received_on": w.day(0), "reference": "2", "note": privateText}))
		wantAccepted(w.Post(w.clerk, staffAPI+"expenses", fields{"purpose": purpose, "source": "cash", "amount_fen": 10,
			"paid_on": w.day(0), "reference": "3", "payee": "测试工匠", "note": "修门"}))

		plan := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		w.enterSigned(plan, 0, 2)
		sheet := w.Post(w.clerk, lifts+"/"+plan+"/sheets", fields{"kind": "agreement", "agreement_version": 1,
			"accept": true, "homes": []fields{{"property_id": w.home(1), "signed_on": w.day(0)}},
			"scan_file_ids": []string{w.paperPicture(t)}}).Want(201).Text("id")
		wantAccepted(w.Post(w.second, lifts+"/"+plan+"/sheets/"+sheet+"/return", fields{"reason": privateText}))
	})
}

func sendTextsOfCases(t *testing.T) {
	eachHouseholds(t, func(t *testing.T, w *households) {
		wantAccepted(w.Post(w.clerk, staffAPI+"complaints",
			fields{"text": "台阶开裂", "estate_id": w.estates["变迁里"], "name": "测试来访", "place": privateText}))
		id := w.Post(w.Resident("caller"), "/api/v1/complaints",
			fields{"text": "路灯坏了", "contact": "phone", "phone": "19900000089"}).Want(201).Text("id")
		called := w.Post(w.clerk, staffAPI+"complaints",
			fields{"text": "楼道灯不亮", "estate_id": w.estates["变迁里"], "phone": "19900000088"}).Want(201).Text("id")
		wantAccepted(w.Post(w.clerk, cases+called+"/answer", fields{"direct": true, "text": "灯换好了"}))
		wantAccepted(w.Post(w.clerk, cases+called+"/tell", fields{"reached": false, "text": privateText}))
		const nextStreet = "520523002"
		w.exec("INSERT INTO areas (code, name, type, parent, created_at) VALUES (?, '邻街道', ?, '520523', ?)",
			nextStreet, model.Street, w.Now().UTC())
		w.Staff(model.RoleStreet, nextStreet)
		wantAccepted(w.Post(w.clerk, staffAPI+"complaints/"+id+"/transfer",
			fields{"street_code": nextStreet, "text": privateText}))
	})
}

func sendTextsOfANeighbour(t *testing.T) {
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		reportDrain(d).meToo(object{"text": privateText, "place": privateText, "contact": "phone", "phone": "19900000087"})
	})
}

func sendTextsOfAnAnonymousPaper(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstates(t, h, 3)
		survey := e.askEstate(0, []object{{"code": "t", "type": "text", "label": "其他意见"}}, true)
		wantAccepted(e.addPaper(survey, object{"t": privateText}))
	})
}

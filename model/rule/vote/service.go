package vote

import (
	"slices"
	"time"
)

// ServiceState says whether a voter was given the ballot (送达).
type ServiceState string

// The states of delivering a ballot to a voter (送达): delivered (已送达), announced publicly instead (已公告), or not
// delivered (未送达). Each voter is in exactly one state.
const (
	Served    ServiceState = "served"
	Announced ServiceState = "announced"
	Unserved  ServiceState = "unserved"
)

// ServiceWay is the evidence that a ballot was delivered to a voter (送达); empty for none.
type ServiceWay string

// The kinds of evidence that a ballot was delivered to a voter (送达). A message, a call and an SMS are only reminders,
// and do not count as delivery.
const (
	ByTakingPart   ServiceWay = "took_part"
	ByBallotBack   ServiceWay = "ballot_back" // the ballot was returned, but does not count or does not count yet
	ByOpening      ServiceWay = "opened"
	ByHand         ServiceWay = "handed"
	ByLetterbox    ServiceWay = "posted"
	ByLetter       ServiceWay = "letter"
	ByAnnouncement ServiceWay = "announced"
)

// ServiceWays lists the kinds of delivery evidence, strongest first.
var ServiceWays = []ServiceWay{ByTakingPart, ByBallotBack, ByOpening, ByHand, ByLetterbox, ByLetter, ByAnnouncement}

// State returns whether a voter counts as having been given the ballot (送达), when w is the strongest evidence of
// delivery. An empty w gives Unserved, a public announcement Announced, and any other way Served.
func (w ServiceWay) State() ServiceState {
	switch w {
	case "":
		return Unserved
	case ByAnnouncement:
		return Announced
	default:
		return Served
	}
}

// Attempt is one attempt to deliver the ballot to a voter (送达).
type Attempt struct {
	Way ServiceWay
	At  time.Time

	ByOwner   bool // a verified owner opened the vote
	Picture   bool // there is a photo of the letterbox
	Numbered  bool // the letter has a tracking number
	Published bool // the announcement is published and not withdrawn
	Withdrawn bool // withdrawn as a mistake, or because the letter came back
}

func (a Attempt) isValid() bool {
	return !a.Withdrawn && (a.Way == ByOpening && a.ByOwner || a.Way == ByHand || a.Way == ByLetterbox && a.Picture ||
		a.Way == ByLetter && a.Numbered || a.Way == ByAnnouncement && a.Published)
}

func (a Attempt) outranks(b Attempt) bool {
	if a.Way == b.Way {
		return a.At.Before(b.At)
	}
	return slices.Index(ServiceWays, a.Way) < slices.Index(ServiceWays, b.Way)
}

// Service is the result of delivering the ballot to one voter (送达).
type Service struct {
	Way     ServiceWay
	Attempt int  // the index of the attempt that proves delivery; -1 for none
	Late    bool // not delivered in time, but there is a valid attempt after voting closed
}

// DecideService returns the strongest evidence that the ballot was delivered to a voter before voting closed. It does
// not affect the tally.
//
// Law: 《业主大会和业主委员会指导规则》 (建房〔2009〕274号) art. 22 para. 2, 「采用书面征求意见形式的，应当将征求意见书
// 送交每一位业主；无法送达的，应当在物业管理区域内公告」.
// Choice: the article names no delivery methods; see docs/use/ballot-delivery.md.
func DecideService(tookPart, ballotBack bool, attempts []Attempt, closesAt time.Time) Service {
	switch {
	case tookPart:
		return Service{Way: ByTakingPart, Attempt: -1}
	case ballotBack:
		return Service{Way: ByBallotBack, Attempt: -1}
	}
	s := Service{Attempt: -1}
	for i, a := range attempts {
		switch {
		case !a.isValid():
		case !a.At.Before(closesAt):
			s.Late = s.Way == ""
		case s.Way == "" || a.outranks(attempts[s.Attempt]):
			s = Service{Way: a.Way, Attempt: i}
		}
	}
	return s
}

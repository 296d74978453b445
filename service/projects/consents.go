package projects

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
	"gongdi/service/registry"
	"gongdi/service/schemes"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// Consents holds the results of an estate's votes and surveys on its renewal: willingness, scheme approval and
// satisfaction.
type Consents struct {
	Willing, Scheme project.Consent
	// WillingVote and SchemeVote are the states of the estate-wide votes on willingness to renew (改造意愿) and on the
	// renewal scheme (改造方案). Of several votes, the newest that passed is usually preferred (see
	// voting.EstateVotes.Latest). These two fields are set even if the estate's result is taken from elsewhere, such as
	// the buildings' own votes or a survey.
	WillingVote, SchemeVote voting.VoteState
	Survey                  *surveys.EstateSurvey // the latest closed survey with a consent question
	Satisfaction            *Rate                 // the satisfaction rate; nil if there is none

	WillingSurvey *model.Survey   // the survey that Willing is based on, if any
	Running       []*model.Motion // the running votes whose results Willing and Scheme await
	Sealed        []*model.Motion // the sealed votes, or assembly questions, on which Willing and Scheme are based

	// Asking is a survey on residents' willingness to renew (改造意愿) that is still running or had too few answers. It is set
	// only if the estate has no other valid result on that willingness. It is for display, and plays no part in deciding
	// whether a project step can be completed.
	Asking *project.Consent
}

// ShownAsking returns c.Asking, the running or inconclusive survey on residents' willingness to renew, if it should
// still be displayed. It returns nil once the estate has reached a later stage: a vote on its renewal scheme (改造方案),
// running or decided. A withdrawn record of an offline vote (线下登记) does not count as such a vote.
func (c *Consents) ShownAsking() *project.Consent {
	if c.Scheme.Source != "" && !c.Scheme.IsTakenBack() {
		return nil
	}
	return c.Asking
}

// Shown returns the result on residents' consent to display for an estate. That is normally the vote on its renewal
// scheme (改造方案). The result on residents' willingness to renew (改造意愿) is shown instead in two cases:
//   - there is no vote on the scheme;
//   - the scheme vote was held offline and its record (线下登记) was withdrawn, and a willingness result exists.
func (c *Consents) Shown() project.Consent {
	if c.Scheme.Source == "" || c.Scheme.IsTakenBack() && c.Willing.Source != "" {
		return c.Willing
	}
	return c.Scheme
}

// ConsentsOf returns the results of an estate's votes and surveys on its renewal, without the satisfaction rate.
func (s *Service) ConsentsOf(ctx context.Context, estateID string) (Consents, error) {
	records, err := s.readConsents(s.DB.Read(ctx), []string{estateID})
	if err != nil {
		return Consents{}, err
	}
	return records.findConsents(estateID)
}

// consentsOf returns the results of the renewal votes and surveys of several estates, keyed by estate ID.
func (s *Service) consentsOf(ctx context.Context, estateIDs []string) (map[string]*Consents, error) {
	rates, err := s.ReadRates(ctx, estateIDs, s.Now())
	if err != nil {
		return nil, err
	}
	out := map[string]*Consents{}
	for some := range slices.Chunk(estateIDs, mostRows) {
		records, err := s.readConsents(s.DB.Read(ctx), some)
		if err != nil {
			return nil, err
		}
		for _, id := range some {
			c, err := records.findConsents(id)
			if err != nil {
				return nil, err
			}
			c.Satisfaction = rates[id]
			out[id] = &c
		}
	}
	return out, s.AddEntered(ctx, rates)
}

// readConsents loads the data from which findConsents works out whether the estates' residents consent to renewal:
// votes, surveys and records of offline votes (线下登记).
func (s *Service) readConsents(tx *gorm.DB, estateIDs []string) (*records, error) {
	r := &records{now: s.Now()}
	return r, s.addConsents(tx, r, estateIDs)
}

func (s *Service) addConsents(tx *gorm.DB, r *records, estateIDs []string) (err error) {
	subjects := append([]model.Subject{schemeSubject}, ManagementSubjects...)
	if r.votes, err = voting.ReadEstateVotes(tx, s.Key, &s.opened, estateIDs, subjects); err != nil {
		return err
	}
	if r.surveys, err = s.Surveys.ListByEstate(tx, estateIDs); err != nil {
		return err
	}
	if r.outside, err = outside.ListByScope(tx, estateIDs...); err != nil {
		return err
	}
	isAskedByBuilding := func(id string) bool {
		return slices.ContainsFunc(r.votes[id].OfBuildings,
			func(m *model.Motion) bool { return isOnWillingness(m) || isOnScheme(m) })
	}
	return r.addBuildings(tx, estateIDs, isAskedByBuilding)
}

// addBuildings loads the residential buildings of each estate for which needs returns true, unless they are already
// loaded.
func (r *records) addBuildings(tx *gorm.DB, estateIDs []string, needs func(estateID string) bool) error {
	ids := slices.DeleteFunc(slices.Clone(estateIDs), func(id string) bool { return r.buildings[id] != nil || !needs(id) })
	if len(ids) == 0 {
		return nil
	}
	rows, err := registry.ListDwellingBuildings(tx, ids)
	if r.buildings == nil {
		r.buildings = map[string][]model.Building{}
	}
	for _, b := range rows {
		r.buildings[b.EstateID] = append(r.buildings[b.EstateID], b)
	}
	return err
}

// renewalSubjects are the values of Motion.Subject that a poll on willingness to renew (改造意愿) may have. A single
// building's poll with any other subject, such as a lift, is not treated as one on the estate's renewal.
var renewalSubjects = []model.Subject{"", "other", "alteration", schemeSubject}

func isOnWillingness(m *model.Motion) bool {
	return m.Kind == model.Willingness && !m.OtherMatter &&
		(m.ScopeType == model.ScopeEstate || slices.Contains(renewalSubjects, m.Subject))
}

func isOnScheme(m *model.Motion) bool { return schemes.IsOnScheme(m) && !m.OtherMatter }

var motionsOn = map[project.Matter]func(*model.Motion) bool{project.OnWillingness: isOnWillingness,
	project.OnScheme: isOnScheme}

func (r *records) findConsents(estateID string) (Consents, error) {
	var c Consents
	var err error
	votes := r.votes[estateID]
	if c.WillingVote, err = votes.Latest(isOnWillingness); err != nil {
		return c, err
	}
	if c.SchemeVote, err = votes.Latest(isOnScheme); err != nil {
		return c, err
	}
	if c.Willing, err = r.findConsent(estateID, project.OnWillingness); err != nil {
		return c, err
	}
	if c.Scheme, err = r.findConsent(estateID, project.OnScheme); err != nil {
		return c, err
	}
	for _, m := range votes.Motions {
		if m.Stage == model.StagePublished && (m.ID == c.Willing.ID || m.ID == c.Scheme.ID) {
			c.Running = append(c.Running, m)
		}
	}
	for _, m := range slices.Concat(votes.Motions, votes.OfBuildings) {
		if c.Willing.RestsOn(m.ID) || c.Scheme.RestsOn(m.ID) {
			c.Sealed = append(c.Sealed, m)
		}
	}
	for i := range r.surveys[estateID] {
		e := &r.surveys[estateID][i]
		if e.Survey.ID == c.Willing.ID {
			c.WillingSurvey = e.Survey
		}
		if c.Survey == nil && e.Consent != nil {
			c.Survey = e
		}
	}
	c.Asking = cmp.Or(r.findAsking(estateID, c.Willing), c.findTooFew())
	return c, nil
}

// findTooFew returns the inconclusive result of a closed survey on residents' willingness to renew (改造意愿), for display.
// Its outcome is TooFew (too few answers), or Hidden if the counts are withheld to protect anonymity. It stays Pending
// while an answer is in doubt. It returns nil if the estate already has a result on that willingness, or has no such
// survey.
func (c *Consents) findTooFew() *project.Consent {
	if c.Willing.Source != "" || c.Survey == nil {
		return nil
	}
	result := newSurveyResult(c.Survey)
	if result.Outcome != project.Hidden && !result.IsDoubted {
		result.Outcome = project.TooFew
	}
	return &project.Consent{Matter: project.OnWillingness, Source: project.FromSurvey, Result: result}
}

// findAsking returns the running survey that asks an estate's residents whether they want renewal (改造意愿), as a Consent
// with a pending outcome, or nil if there is none. The argument willing is the result on that question so far. If there
// is such a result, findAsking returns nil even while a survey is running. The exceptions are results from an unusable
// anonymous survey or a withdrawn offline record (线下登记).
func (r *records) findAsking(estateID string, willing project.Consent) *project.Consent {
	if willing.Source != "" && !willing.IsVoid() && !willing.IsTakenBack() {
		return nil
	}
	for i := range r.surveys[estateID] {
		e := &r.surveys[estateID][i]
		if e.AsksConsent && e.Survey.Stage == model.SurveyPublished && !r.isOver(e) {
			return &project.Consent{Matter: project.OnWillingness, Source: project.FromSurvey,
				Result: project.Result{ID: e.Survey.ID, Outcome: project.Pending, Roll: e.Homes, Participating: e.Answered}}
		}
	}
	return nil
}

func (r *records) isOver(e *surveys.EstateSurvey) bool {
	return e.Survey.HasResult(r.now)
}

func (r *records) findConsent(estateID string, matter project.Matter) (project.Consent, error) {
	sources := project.Sources{Matter: matter}
	var err error
	if sources.Estate, err = newPlaceVotes(r.votes[estateID], matter); err != nil {
		return project.Consent{}, err
	}
	for _, b := range r.buildings[estateID] {
		votes, err := newPlaceVotes(r.votes[estateID].OfBuilding(b.ID), matter)
		if err != nil {
			return project.Consent{}, err
		}
		votes.Label = b.Label
		sources.Buildings = append(sources.Buildings, votes)
	}
	for i := range r.surveys[estateID] {
		if e := &r.surveys[estateID][i]; matter == project.OnWillingness && e.Consent != nil {
			sources.Surveys = append(sources.Surveys, newSurveyResult(e))
		}
	}
	if err := r.addRecord(&sources, estateID); err != nil {
		return project.Consent{}, err
	}
	return sources.FindConsent(), nil
}

func newPlaceVotes(votes *voting.EstateVotes, matter project.Matter) (project.PlaceVotes, error) {
	var place project.PlaceVotes
	matches := motionsOn[matter]
	for _, m := range votes.Motions {
		if m.Stage == model.StagePublished && matches(m) {
			place.Running = NewVoteResult(voting.VoteState{Motion: m})
			break
		}
	}
	isSealed := func(m *model.Motion) bool { return m.Stage == model.StageSealed && matches(m) }
	sealed, err := votes.Latest(isSealed)
	if err != nil || sealed.Motion == nil {
		return place, err
	}
	place.Sealed = NewVoteResult(sealed)
	if matter != project.OnWillingness {
		return place, nil
	}
	for _, subject := range renewalSubjects { // A rejection of the renewal counts, whichever subject the clerk chose.
		other, err := votes.Latest(func(m *model.Motion) bool { return isSealed(m) && m.Subject == subject })
		if err != nil {
			return place, err
		}
		if other.Outcome != vote.NotPassed {
			continue
		}
		no := NewVoteResult(other)
		if !no.IsInconclusive() && (place.Sealed.IsInconclusive() || no.EndedAt.After(place.Sealed.EndedAt)) {
			place.Sealed = no
		}
	}
	return place, nil
}

// NewVoteResult converts a vote's state to a project.Result. The outcome is pending until the vote is sealed (封存).
func NewVoteResult(v voting.VoteState) project.Result {
	m := v.Motion
	if m.Stage != model.StageSealed {
		return project.Result{ID: m.ID, Outcome: project.Pending, Roll: m.RollHeads}
	}
	r := project.Result{ID: m.ID, Outcome: sealedOutcomes[v.Outcome], HasQuorum: v.QuorumMet,
		IsChallenged: m.IsChallenged(), Roll: v.Totals.Roll.Heads, Participating: v.Totals.Participating().Heads,
		Agree: v.Totals.Agree.Heads, Approval: project.Approval(m.Rule().Approval)}
	if m.IsOwnersVote() {
		r.RollArea = v.Totals.Roll.Area
		r.ParticipatingArea = v.Totals.Participating().Area
		r.AgreeArea = v.Totals.Agree.Area
	} else {
		r.IsOpposed = project.IsOverAThird(v.Totals.Oppose.Heads, r.Roll)
	}
	if m.SealedAt != nil {
		r.EndedAt = *m.SealedAt
	}
	return r
}

var sealedOutcomes = map[vote.Outcome]project.Outcome{vote.Passed: project.Passed, vote.NotPassed: project.NotPassed,
	vote.Undetermined: project.Undetermined, voting.OutcomeAnnulled: project.Annulled,
	voting.OutcomeReplaced: project.Replaced}

func newSurveyResult(e *surveys.EstateSurvey) project.Result {
	r := project.Result{ID: e.Survey.ID, Outcome: project.NotPassed, EndedAt: e.EndedAt, Roll: e.Homes,
		Approval: project.Approval(vote.DefaultWillingness.Approval)}
	if e.Consent.IsHidden {
		r.Outcome = project.Hidden
		r.HasQuorum, _ = opinion.DecideConsent(e.Homes, e.Answered, 0)
		return r
	}
	r.Participating = e.Consent.Participating
	r.Agree = e.Consent.Agree
	hasQuorum, isAgreed := opinion.DecideConsent(r.Roll, r.Participating, r.Agree)
	r.HasQuorum = hasQuorum
	switch {
	case e.IsDoubted:
		r.Outcome = project.Pending
		r.IsDoubted = true
	case isAgreed && e.Survey.CanGiveConsent():
		r.Outcome = project.Passed
	case isAgreed:
		r.Outcome = project.NotCounted
	}
	return r
}

// listVotes returns an estate's or a building's votes on one topic, willingness to renew or the renewal scheme, for the
// progress display. countedID identifies the vote whose result counts.
func (r *records) listVotes(of *voting.EstateVotes, matter project.Matter, countedID string) (project.Votes, error) {
	var votes project.Votes
	for _, m := range of.Motions {
		if !motionsOn[matter](m) {
			continue
		}
		outcome, err := of.OutcomeOf(m, nil)
		if err != nil {
			return votes, err
		}
		one := voting.NewWayVote(m, outcome, r.results, r.now)
		one.Turnout = r.turnouts[m.ID]
		votes.All = append(votes.All, one)
		if m.ID == countedID {
			votes.Counted = one
		}
	}
	return votes, nil
}

func (r *records) listBuildingVotes(of *voting.EstateVotes, matter project.Matter) (project.Votes, error) {
	counted, err := of.Latest(motionsOn[matter])
	if err != nil {
		return project.Votes{}, err
	}
	return r.listVotes(of, matter, counted.MotionID)
}

// addSurveys adds survey data to an estate's renewal progress p. It adds how many homes were asked and answered, which
// is used to explain that too few answered. It also adds the willingness and satisfaction surveys, which are used to
// suggest the next step.
func (r *records) addSurveys(p *project.Progress, c *Consents) {
	if e := c.Survey; e != nil {
		p.Asked = e.Homes
		p.Answered = e.Consent.Participating
		if e.Consent.IsHidden {
			p.Answered = e.Answered
		}
	}
	p.Satisfaction = p.AcceptedOn != "" && r.isEvaluated(p.EstateID, p.AcceptedOn)
	for i := range r.surveys[p.EstateID] {
		e := &r.surveys[p.EstateID][i]
		v := e.Survey
		poll := project.EstateSurvey{IsDraft: v.Stage == model.SurveyDraft, IsOver: r.isOver(e),
			IsShared: v.AudienceType != model.ToEstate, PublishedOn: dayOf(v.PublishedAt)}
		poll.Survey = way.Survey{ID: v.ID, Title: v.Title, ClosesOn: quantity.DateOf(v.ClosesAt.Add(-time.Millisecond)),
			Ticks: v.Ticks, ByStreet: v.AudienceType == model.ToStreet, HasAnswers: e.Answered > 0,
			IsAnonymous: v.Anonymous}
		if v.IsCounting(r.now) {
			poll.CountEndsOn = quantity.DateOf(v.CountUntil().Add(-time.Millisecond))
		}
		if v.MotionID != "" || poll.IsDraft && poll.IsShared { // Its next steps belong to its vote, or to the draft's author.
			continue
		}
		if e.Rated != nil {
			p.RateSurveys = append(p.RateSurveys, poll)
		}
		if e.AsksConsent {
			p.WishSurveys = append(p.WishSurveys, poll)
		}
	}
}

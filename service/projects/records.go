package projects

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/committees"
	"gongdi/service/notices"
	"gongdi/service/schemes"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// records are what the gates and the way read of some estates, by estate.
type records struct {
	now         time.Time
	candidates  map[string][]Candidate
	votes       map[string]*voting.EstateVotes
	surveys     map[string][]surveys.EstateSurvey
	versions    map[string][]schemes.EstateVersion
	managements map[string][]model.EstateManagement
	bodies      map[string][]model.ResidentBody
	marks       map[string][]entryMark // by project
	posted      notices.SchemeNotices
	results     []notices.ResultNotice
}

// readConsents reads only the votes and the surveys.
func (s *Service) readConsents(tx *gorm.DB, estateIDs []string) (*records, error) {
	r := &records{now: s.Now()}
	return r, s.addConsents(tx, r, estateIDs)
}

func (s *Service) addConsents(tx *gorm.DB, r *records, estateIDs []string) (err error) {
	subjects := append([]model.Subject{schemeSubject}, ManagementSubjects...)
	if r.votes, err = voting.ReadEstateVotes(tx, s.Key, &s.opened, estateIDs, subjects); err != nil {
		return err
	}
	asked, err := surveys.ListOfEstates(tx, estateIDs)
	r.surveys = store.GroupBy(asked, func(v *surveys.EstateSurvey) string { return v.Survey.AudienceID })
	return err
}

// readResultNotices follows addConsents.
func (r *records) readResultNotices(tx *gorm.DB) (err error) {
	var voteIDs []string
	for _, votes := range r.votes {
		for _, m := range votes.Motions {
			if m.Stage == model.StageSealed {
				voteIDs = append(voteIDs, m.ID, m.VoteID())
			}
		}
	}
	r.results, err = notices.ListResultNotices(tx, slices.Compact(voteIDs))
	return err
}

// addOfficeRecords reads findings, schemes and management. It touches nothing that addConsents does.
func (s *Service) addOfficeRecords(tx *gorm.DB, r *records, estateIDs []string, views []View) error {
	judged, err := s.judgeBy(tx, briefCandidates, briefFindings, estateIDs)
	if err != nil {
		return err
	}
	r.candidates = store.GroupBy(judged, func(c *Candidate) string { return c.ID })
	if err := r.readSchemes(tx, estateIDs); err != nil {
		return err
	}
	if len(views) == 0 { // the rest is read by a project's gates only
		return nil
	}
	if r.marks, err = readEntryMarks(tx, views); err != nil {
		return err
	}
	return r.readManagements(tx, estateIDs)
}

func (r *records) readSchemes(tx *gorm.DB, estateIDs []string) error {
	versions, err := schemes.ListEstateVersions(tx, estateIDs)
	if err != nil {
		return err
	}
	r.versions = store.GroupBy(versions, func(v *schemes.EstateVersion) string { return v.EstateID })
	var schemeIDs []string
	for _, v := range versions {
		if v.ScopeType == model.ScopeEstate && v.Version == 1 {
			schemeIDs = append(schemeIDs, v.SchemeID)
		}
	}
	r.posted, err = notices.ListSchemeNotices(tx, estateIDs, schemeIDs)
	return err
}

func (r *records) readManagements(tx *gorm.DB, estateIDs []string) error {
	var rows []model.EstateManagement
	if err := tx.Raw("SELECT * FROM estate_managements WHERE estate_id IN ?", estateIDs).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read how estates are managed: %w", err)
	}
	r.managements = store.GroupBy(rows, func(m *model.EstateManagement) string { return m.EstateID })
	bodies, err := committees.ListBodies(tx, estateIDs...)
	r.bodies = store.GroupBy(bodies, func(b *model.ResidentBody) string { return b.EstateID })
	return err
}

// newProgress puts together what is known of an estate and of one of its projects, which may be nil.
func (r *records) newProgress(estateID string, v *View) (project.Progress, Consents, error) {
	var p project.Progress
	if v != nil {
		p = newLedgerProgress(v, r.marks[v.ID])
	}
	p.EstateID = estateID
	p.Today = quantity.DateOf(r.now)
	r.addFindings(&p)
	r.addSurveys(&p)
	c, err := r.findConsents(estateID)
	if err != nil {
		return p, c, err
	}
	p.Willing = newOutcome(c.Willing)
	p.Scheme = newOutcome(c.Scheme)
	if p.Willingness, err = r.listVotes(estateID, isOnWillingness, c.Willing); err != nil {
		return p, c, err
	}
	if p.SchemeVotes, err = r.listVotes(estateID, isOnScheme, c.Scheme); err != nil {
		return p, c, err
	}
	if err := r.addScheme(&p); err != nil {
		return p, c, err
	}
	return p, c, r.addManagement(&p)
}

func isOnWillingness(m *model.Motion) bool { return m.Kind == model.Willingness && !m.OtherMatter }

func isOnScheme(m *model.Motion) bool { return schemes.IsOnScheme(m) && !m.OtherMatter }

func (r *records) findConsents(estateID string) (Consents, error) {
	var c Consents
	var err error
	if c.Willing, err = r.votes[estateID].Latest(isOnWillingness); err != nil {
		return c, err
	}
	if c.Scheme, err = r.votes[estateID].Latest(isOnScheme); err != nil {
		return c, err
	}
	for i := range r.surveys[estateID] {
		switch v := &r.surveys[estateID][i]; {
		case v.Survey.StatusAt(r.now) != model.SurveyClosed:
		case v.Satisfaction && c.Satisfaction == nil:
			c.Satisfaction = v
		case !v.Satisfaction && c.Survey == nil:
			c.Survey = v
		}
	}
	return c, nil
}

func (r *records) listVotes(estateID string, matches func(*model.Motion) bool,
	counted voting.VoteState) (project.Votes, error) {
	var votes project.Votes
	for _, m := range r.votes[estateID].Motions {
		if !matches(m) {
			continue
		}
		outcome, err := r.votes[estateID].OutcomeOf(m, nil)
		if err != nil {
			return votes, err
		}
		one := voting.NewWayVote(m, outcome, r.results, r.now)
		votes.All = append(votes.All, one)
		if m.ID == counted.MotionID {
			votes.Counted = one
		}
	}
	return votes, nil
}

func (r *records) addFindings(p *project.Progress) {
	for _, c := range r.candidates[p.EstateID] {
		p.Verdict = c.Verdict
		for _, point := range c.Points {
			if point.Found == nil {
				continue
			}
			if day := quantity.DateOf(point.Found.FoundAt); p.FirstFindingOn == "" || day < p.FirstFindingOn {
				p.FirstFindingOn = day
			}
		}
	}
}

func (r *records) addSurveys(p *project.Progress) {
	for _, e := range r.surveys[p.EstateID] {
		v := e.Survey
		poll := project.Poll{ID: v.ID, Title: v.Title, IsDraft: v.Stage == model.SurveyDraft,
			IsOver: v.StatusAt(r.now) == model.SurveyClosed, PublishedOn: dayOf(v.PublishedAt),
			ClosesOn: quantity.DateOf(v.ClosesAt.Add(-time.Millisecond))}
		switch {
		case v.MotionID != "": // its steps are those of its vote
		case e.Satisfaction:
			p.RateSurveys = append(p.RateSurveys, poll)
		default:
			p.WishSurveys = append(p.WishSurveys, poll)
		}
		switch {
		case !poll.IsOver:
		case e.Satisfaction:
			p.Satisfaction = p.Satisfaction || p.AcceptedOn != "" && !e.EndedAt.Before(p.AcceptedOn.Start())
		case v.Base > 0 && (p.Asked == 0 || e.Answered*p.Asked > p.Answered*v.Base):
			p.Answered = e.Answered
			p.Asked = v.Base
		}
	}
}

// addScheme looks for the estate's scheme in the version that the owners' vote passed, and how it was shown; an estate
// whose scheme is on paper has the vote on the subject, and what was shown to the whole estate.
func (r *records) addScheme(p *project.Progress) error {
	var own []schemes.EstateVersion
	for _, v := range r.versions[p.EstateID] {
		if v.ScopeType == model.ScopeEstate {
			own = append(own, v)
		} else if v.PublishedAt != nil {
			p.HasPartialSchemes = true
		}
	}
	approved, err := schemes.FindApproved(own, r.votes[p.EstateID])
	if err != nil {
		return err
	}
	shown := r.posted.ShownTo(p.EstateID, func(model.Matter) bool { return true })
	p.Plan = project.Plan{PublicityDraftID: shown.DraftID}
	if len(own) > 0 {
		p.Plan = r.newPlan(own)
	}
	if approved != nil {
		p.Scheme = project.Passed
		p.Plan.IsApproved = true
		if ofVersion := r.posted.ShownOf(approved.Matter()); ofVersion.LastDay != "" {
			shown = ofVersion
		}
	}
	p.ShownUntil = shown.LastDay
	p.PublicityID = shown.NoticeID
	p.Objections = shown.Unsettled
	p.ObjectedToID = shown.ObjectedToID
	return nil
}

// newPlan describes an estate's own scheme from its versions, the highest first.
func (r *records) newPlan(versions []schemes.EstateVersion) project.Plan {
	present := versions[0]
	shown := r.posted.ShownAsPresent(present.EstateID, present.Matter())
	plan := project.Plan{ID: present.SchemeID, IsPublished: present.PublishedAt != nil, ShownUntil: shown.LastDay,
		PublicityID: shown.NoticeID, PublicityDraftID: shown.DraftID}
	for _, v := range versions {
		if v.PublishedAt != nil {
			plan.PublishedOn = dayOf(v.PublishedAt)
		}
	}
	motions := r.votes[present.EstateID].Motions
	if i := slices.IndexFunc(motions, isOnScheme); i >= 0 && motions[i].PublishedAt != nil {
		plan.IsNewerThanVote = present.MotionID != motions[i].ID && !present.CreatedAt.Before(*motions[i].PublishedAt)
	}
	return plan
}

func (r *records) addManagement(p *project.Progress) error {
	var k Management
	if rows := r.managements[p.EstateID]; len(rows) > 0 {
		k.Management = &rows[0]
		votes, err := r.votes[p.EstateID].ListSealed(ManagementSubjects...)
		if err != nil {
			return err
		}
		k.applyVotes(votes)
	}
	for _, b := range r.bodies[p.EstateID] {
		k.Bodies = append(k.Bodies, Body{ResidentBody: b})
	}
	p.Unmanaged = k.whyUnsettled(p.Today)
	return nil
}

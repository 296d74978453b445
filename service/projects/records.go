package projects

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/committees"
	"gongdi/service/funds/dues"
	"gongdi/service/notices"
	"gongdi/service/outside"
	"gongdi/service/schemes"
	"gongdi/service/support/corrections"
	"gongdi/service/surveys"
	"gongdi/service/voting"
)

// records holds the votes, surveys, renewal schemes and other data of some estates, loaded in bulk. They are used to
// work out how far each estate's renewal has come, and whether a project step can be completed. The maps are keyed by
// estate ID unless noted.
type records struct {
	now         time.Time
	candidates  map[string][]Candidate
	votes       map[string]*voting.EstateVotes
	surveys     map[string][]surveys.EstateSurvey
	versions    map[string][]schemes.EstateVersion
	managements map[string][]model.EstateManagement
	bodies      map[string][]model.ResidentBody
	// buildings holds each estate's residential buildings. They are loaded only if a building has its own vote or renewal
	// scheme.
	buildings        map[string][]model.Building
	collections      map[string]dues.EstateCollections
	outside          map[string]outside.Records
	marks            map[string][]entryMark                         // by project ID
	sentBack         map[string]map[project.Step]*corrections.Entry // by project ID
	posted           notices.SchemeNotices
	postedByBuilding notices.SchemeNotices
	results          []notices.ResultNotice
	turnouts         map[string]way.Turnout // by the ID of a running poll
}

// addDependents loads the rest of the estates' records: buildings, the buildings' notices, the turnout of running
// polls, and the notices of vote results. Call it after addConsents and addOfficeRecords, whose results it needs.
func (s *Service) addDependents(tx *gorm.DB, r *records, estateIDs []string) (err error) {
	if err := r.addBuildings(tx, estateIDs, r.hasBuildingScheme); err != nil {
		return err
	}
	if err := r.readBuildingNotices(tx); err != nil {
		return err
	}
	var voteIDs []string
	var running []*model.Motion
	for _, votes := range r.votes {
		for _, m := range slices.Concat(votes.Motions, votes.OfBuildings) {
			if m.Stage == model.StageSealed {
				voteIDs = append(voteIDs, m.ID, m.VoteID())
			}
			if m.Stage == model.StagePublished {
				running = append(running, m)
			}
		}
	}
	if r.turnouts, err = s.Voting.ReadPollTurnouts(tx, running...); err != nil {
		return err
	}
	r.results, err = notices.ListResultNotices(tx, slices.Compact(voteIDs))
	return err
}

// addOfficeRecords loads into r the estates' eligibility findings and renewal schemes. If views holds any projects, it
// also loads which documents and reports they have, and who manages the estates in the long term (长效管理). It shares no
// fields with addConsents, so the two can run concurrently.
func (s *Service) addOfficeRecords(tx *gorm.DB, r *records, estateIDs []string, views []View) error {
	judged, err := s.evaluateByQueries(tx, gorm.Expr(briefCandidates, s.Now().AddDate(-1, 0, 0), estateIDs),
		gorm.Expr(briefFindings, estateIDs))
	if err != nil {
		return err
	}
	r.candidates = slicex.GroupBy(judged, func(c Candidate) string { return c.ID })
	if err := r.readSchemes(tx, estateIDs); err != nil {
		return err
	}
	if len(views) == 0 { // The rest is needed only for the conditions of a project's steps.
		return nil
	}
	if r.marks, err = readEntryMarks(tx, views); err != nil {
		return err
	}
	r.sentBack = map[string]map[project.Step]*corrections.Entry{}
	for i := range views {
		if r.sentBack[views[i].ID], err = s.readSentBack(tx, &views[i]); err != nil {
			return err
		}
	}
	return r.readManagements(tx, estateIDs)
}

func (r *records) readManagements(tx *gorm.DB, estateIDs []string) error {
	var rows []model.EstateManagement
	if err := tx.Raw("SELECT * FROM estate_managements WHERE estate_id IN ?", estateIDs).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read how estates are managed: %w", err)
	}
	r.managements = slicex.GroupBy(rows, func(m model.EstateManagement) string { return m.EstateID })
	bodies, err := committees.ListBodies(tx, estateIDs...)
	r.bodies = slicex.GroupBy(bodies, func(b model.ResidentBody) string { return b.EstateID })
	return err
}

// newProgress builds the progress and the vote results of an estate and of its project v, which may be nil.
func (r *records) newProgress(estateID string, v *View) (project.Progress, Consents, error) {
	var p project.Progress
	if v != nil {
		p = newLedgerProgress(v, r.marks[v.ID])
		for step, entry := range r.sentBack[v.ID] {
			p.Project.SentBack[step] = entry.Reason
		}
	}
	p.EstateID = estateID
	p.Today = quantity.DateOf(r.now)
	r.addFindings(&p)
	c, err := r.findConsents(estateID)
	if err != nil {
		return p, c, err
	}
	p.Willing = c.Willing
	p.Scheme = c.Scheme
	r.addSurveys(&p, &c)
	if p.Willingness, err = r.listVotes(r.votes[estateID], project.OnWillingness, c.Willing.ID); err != nil {
		return p, c, err
	}
	if p.SchemeVotes, err = r.listVotes(r.votes[estateID], project.OnScheme, c.Scheme.ID); err != nil {
		return p, c, err
	}
	if err := r.addSchemes(&p); err != nil {
		return p, c, err
	}
	r.addOutside(&p)
	return p, c, r.addManagement(&p)
}

func (r *records) addFindings(p *project.Progress) {
	for _, c := range r.candidates[p.EstateID] {
		p.Verdict = c.Verdict
		p.Obstacles = c.ListObstacles()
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

func (r *records) addManagement(p *project.Progress) error {
	var k Management
	if rows := r.managements[p.EstateID]; len(rows) > 0 {
		k.Management = &rows[0]
		votes, err := r.votes[p.EstateID].ListSealed(ManagementSubjects...)
		if err != nil {
			return err
		}
		k.applyVotes(votes, r.outside[p.EstateID])
	}
	k.Bodies = slicex.Map(r.bodies[p.EstateID], func(b model.ResidentBody) Body { return Body{ResidentBody: b} })
	p.Unmanaged = k.whyUnsettled(p.Today)
	return nil
}

package county

import (
	"fmt"
	"slices"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/project"
)

// scope is the latest year of construction that the renewal policy covers by default.
const scope = 2000

// addRenewal generates the demo's renewal data for one estate, at random. Of all estates, 40% get no data, 10% are
// recorded as due for demolition, and 50% are recorded as eligible for renewal (排查记录) unless they are too new. Three in
// five of the eligible estates also get a renewal project that was accepted and handed over.
func (b *builder) addRenewal(r *rows) {
	lot := b.chance.IntN(10)
	if lot >= 6 {
		return
	}
	at := b.timeBeforeEnd(301 + b.chance.IntN(50))
	for _, rule := range project.Rules {
		if rule.Aspect == project.BuiltBefore {
			continue
		}
		answer := project.Yes
		if rule.Excludes && (lot != 0 || rule.Aspect != project.Rebuilding) {
			answer = project.No
		}
		r.findings = append(r.findings, model.EstateFinding{EstateID: r.estate.ID, Aspect: rule.Aspect, Answer: answer,
			Words: "模拟", FoundAt: at})
	}
	r.excluded = lot == 0
	if lot%2 == 0 || *r.estate.BuiltYear > scope {
		return
	}
	accepted := b.timeBeforeEnd(b.chance.IntN(300))
	r.estate.AcceptedOn = quantity.DateOf(accepted)
	p := model.Project{
		ID: store.NewID(), Number: "模拟-" + r.estate.ID[16:], BatchYear: at.Year(), EstateID: r.estate.ID,
		AreaCode: r.estate.AreaCode, Name: r.estate.Name + "改造项目",
		WorksDone: project.AllDone, Result: model.Qualified, CreatedAt: at, UpdatedAt: accepted,
	}
	r.projects = append(r.projects, p)
	for i, m := range model.Milestones {
		day := quantity.DateOf(at.Add(accepted.Sub(at) * time.Duration(i+1) / time.Duration(len(model.Milestones))))
		if m.Milestone == model.Accepted {
			day = r.estate.AcceptedOn
		}
		r.dates = append(r.dates, model.ProjectDate{ProjectID: p.ID, Milestone: m.Milestone,
			Planned: day.AddDays(b.chance.IntN(20) - 5), Actual: day})
	}
	for _, step := range project.Steps[:4] {
		r.steps = append(r.steps, model.ProjectStep{ProjectID: p.ID, Step: step, DoneAt: accepted, Lacked: []project.Gap{}})
	}
}

// needsRenewal reports whether the estate is due for renewal: it is old enough and not excluded.
func (r *rows) needsRenewal() bool { return !r.excluded && *r.estate.BuiltYear <= scope }

const satisfaction = `[{"code":"whole","type":"satisfaction","label":"对改造的总体评价","required":true,"overall":true}]`

// possibleAnswers returns every encoded answer to the satisfaction question, the best grade first.
func possibleAnswers() []string {
	var out []string
	for _, grade := range append(slices.Clone(opinion.Grades), opinion.Option{Code: opinion.Unknown}) {
		text, err := opinion.Encode(opinion.Answers{"whole": {Kind: opinion.Word, Text: grade.Code}})
		if err != nil {
			panic(err) // cannot happen: the answers are plain strings
		}
		out = append(out, text)
	}
	return out
}

func floorGroup(floor int) string {
	return []string{"1", "2-3", "4-5", "6+"}[min(floor/2, 3)]
}

// addSurveys adds two rounds of a satisfaction survey of all the estate's homes. Six in ten homes answer each round.
func (b *builder) addSurveys(r *rows) {
	replies := possibleAnswers()
	before, ago := "", 60+b.chance.IntN(200)
	for round := range 2 {
		opens := b.timeBeforeEnd(ago - 30*round)
		v := model.Survey{
			ID: store.NewID(), AreaCode: r.estate.AreaCode, Title: fmt.Sprintf("%s满意度调查（第%d轮）", r.estate.Name, round+1),
			AudienceType: model.ToEstate, AudienceID: r.estate.ID,
			AudienceLabel: r.estate.Name, Unit: model.PerHousehold, FairlyCounts: true, OpensAt: opens,
			ClosesAt: opens.AddDate(0, 0, 20), Questions: satisfaction,
			Stage: model.SurveyPublished, Version: 1, FollowsID: before, Base: int64(len(r.homes)), PublishedAt: &opens,
			CreatedAt: opens, UpdatedAt: opens, ToldAt: &opens,
		}
		r.surveys, before = append(r.surveys, v), v.ID
		for i := range r.homes {
			home := &r.homes[i]
			r.asked = append(r.asked, model.SurveyHome{SurveyID: v.ID, PropertyID: home.ID, EstateID: home.EstateID,
				BuildingID: home.BuildingID, UnitID: home.UnitID, FloorGroup: floorGroup(*home.Floor)})
			if b.chance.IntN(10) >= 6 {
				continue
			}
			at := opens.Add(time.Duration(b.chance.IntN(20*24)) * time.Hour)
			reply := replies[min(b.chance.IntN(len(replies)), b.chance.IntN(len(replies)))]
			r.answers = append(r.answers, model.SurveyResponse{
				ID: store.NewID(), SurveyID: v.ID, PartyID: home.ID, PropertyID: home.ID, EstateID: home.EstateID,
				BuildingID: home.BuildingID, UnitID: home.UnitID,
				FloorGroup: floorGroup(*home.Floor), Channel: model.SurveyByPhone, Answers: reply, Version: 1, AnsweredAt: at,
				UpdatedAt: at,
			})
		}
	}
}

package demo

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
)

// assemblySealed seeds a sealed first owners' assembly (业主大会) that chose a property management company and elected a
// full committee.
func (s *Street) assemblySealed(ctx context.Context) error {
	m, err := s.publishAssembly(ctx, "供电局家属院", 24, 8)
	if err != nil {
		return err
	}
	s.clock.daysAgo(12)
	if err := s.castMarks(ctx, m, "pwpwpwx.wpwpw"); err != nil {
		return err
	}
	s.clock.daysAgo(4)
	_, err = s.Voting.EnsureSealed(ctx, m.ID)
	return err
}

// assemblyOpen seeds an open first owners' assembly (业主大会) in which some owners have voted, and some paper ballots
// await their second check.
func (s *Street) assemblyOpen(ctx context.Context) error {
	m, err := s.publishAssembly(ctx, "粮站大院", 5, -10)
	if err != nil {
		return err
	}
	s.clock.daysAgo(2)
	return s.castMarks(ctx, m, "w.p.u.x.w..")
}

// publishAssembly publishes an estate's first owners' assembly (业主大会). Its vote opens opensAgo days ago and closes
// closesAgo days ago; a negative number means a day in the future.
func (s *Street) publishAssembly(ctx context.Context, estate string, opensAgo, closesAgo int) (*model.Motion, error) {
	s.clock.daysAgo(0)
	today := s.today()
	candidates, err := s.nominate(ctx, estate)
	if err != nil {
		return nil, err
	}
	rules := func(name, text string) voting.Draft {
		return voting.Draft{Kind: model.Ordinary, Subject: "rules", Title: name, Text: text,
			Question: "是否同意《" + estate + name + "》"}
	}
	company := func(code, name, fee string) model.Option {
		return model.Option{Code: code, Label: name + "物业服务有限公司", Detail: "物业费每月每平方米" + fee + "元",
			Ref: &model.OptionRef{Type: model.RefCompany}}
	}
	s.clock.daysAgo(50)
	return s.publishMotion(ctx, estate, voting.Draft{
		Method: vote.Assembly, Title: estate + "首次业主大会", Convener: estate + "首次业主大会筹备组", BallotBox: "小区门卫室",
		OpensAt: today.AddDays(-opensAgo).Start().Add(opensAt), ClosesAt: today.AddDays(-closesAgo).Start().Add(closesAt),
		Motions: []voting.Draft{
			rules("业主大会议事规则", "第一条　业主大会由本小区全体业主组成，定期会议每年召开一次。\n第二条　业主委员会设委员五名，任期五年。"),
			rules("管理规约", "第一条　不得占用楼道和消防通道。\n第二条　共有部分的收益归全体业主，每半年公布一次。"),
			{Kind: model.Ordinary, Subject: "hire_manager", Method: vote.ChooseOne, Title: "选聘物业服务企业",
				Question: "选聘物业服务企业", Text: "合同期限三年。", Contest: model.Contest{Options: []model.Option{
					company("a", "栖桐", "0.60"), company("b", "澄溪", "0.50"), company("c", "禾邻", "0.70"),
				}}},
			{Kind: model.Ordinary, Subject: "committee", Method: vote.Election, Title: "选举业主委员会委员",
				Question: "选举业主委员会委员", Text: "委员任期五年。",
				Contest: model.Contest{Options: candidates, Seats: committeeSeats, Alternates: 2}},
		},
	})
}

const (
	committeeSeats    = 5
	opensAt, closesAt = 9 * time.Hour, 18 * time.Hour // times of day
)

// nominate picks seven owners in a demo estate as election candidates. Each is the only owner of a home.
func (s *Street) nominate(ctx context.Context, estate string) (candidates []model.Option, _ error) {
	details := []string{"退休教师。", "楼栋长。", "做过会计。", "水电工。", "社区志愿者。", "退休工人。", "个体经营者。"}
	var homes []struct{ ID, Label string }
	const query = "SELECT id, label FROM properties WHERE estate_id = ? ORDER BY room, label"
	if err := s.DB.Read(ctx).Raw(query, s.estates[estate]).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("list the homes of %s: %w", estate, err)
	}
	for _, home := range homes {
		owners := s.owners[estate+home.Label]
		if len(owners) != 1 || !owners[0].DocumentSound || len([]rune(owners[0].Name)) > 3 ||
			slices.ContainsFunc(candidates, func(c model.Option) bool { return c.Label == owners[0].Name }) {
			continue
		}
		n := len(candidates)
		candidates = append(candidates, model.Option{Code: fmt.Sprint("c", n+1), Label: owners[0].Name,
			Detail: details[n], PropertyID: home.ID, Consented: true})
		if len(candidates) == len(details) {
			return candidates, nil
		}
	}
	return nil, fmt.Errorf("%s has too few candidates", estate)
}

// castMarks casts the voters' ballots in an assembly by a repeating pattern, one character per voter: w votes in WeChat
// (if bindOwner can bind an owner), p on paper, u on a paper that awaits its second check, x on a paper with one tick
// too many in the election, and . does not vote.
func (s *Street) castMarks(ctx context.Context, m *model.Motion, pattern string) error {
	list, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Limit: 1000})
	if err != nil {
		return err
	}
	for i, door := range list {
		marks := marksOf(m, i)
		switch way := pattern[i%len(pattern)]; way {
		case '.':
		case 'w':
			err = s.castOnPhone(ctx, m, door, ballot.Vote{Marks: marks})
		case 'x':
			marks[3].Choice, marks[3].Options = vote.Invalid, nil
			fallthrough
		default:
			err = s.enterMarks(ctx, m, door, marks, way != 'u')
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// marksOf returns the n-th voter's answers to the four motions of a demo assembly (业主大会). Most voters agree, and the
// last two election candidates get the fewest votes.
func marksOf(m *model.Motion, n int) []vote.Mark {
	marks := make([]vote.Mark, len(m.Questions))
	for i, q := range m.Questions {
		marks[i] = vote.Mark{MotionID: q.ID, Choice: vote.Agree}
	}
	if n%9 == 4 {
		marks[0].Choice = vote.Abstain
	}
	if n%7 == 3 {
		marks[1].Choice = vote.Oppose
	}
	marks[2].Options = []string{string("bbabbcb"[n%7])}
	for _, digit := range []string{"12345", "12346", "12356", "12345", "12457", "1234", "13456"}[n%7] {
		marks[3].Options = append(marks[3].Options, "c"+string(digit))
	}
	return marks
}

func (s *Street) enterMarks(ctx context.Context, m *model.Motion, door doors.Door, marks []vote.Mark,
	checked bool) error {
	_, err := s.Voting.Ballots.EnterPaper(ctx, s.clerk, ballot.Paper{MotionID: m.ID, VoterID: door.ID,
		Channel: vote.Paper, Choice: vote.Abstain, Marks: marks, SignedOn: s.today()})
	if err != nil || !checked {
		return err
	}
	_, err = s.Voting.Ballots.ConfirmPaper(ctx, s.colleague, m.ID, door.ID, 0)
	return err
}

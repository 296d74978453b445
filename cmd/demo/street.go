// Package demo seeds the made-up street that `gongdi demo` serves.
package demo

import (
	"bytes"
	"context"
	_ "embed" // the demo's list of owners
	"fmt"
	"time"

	"gongdi/api/server"
	"gongdi/internal/store"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/assessment"
	"gongdi/service/notices"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/registry/importing"
	"gongdi/service/registry/roster"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
	"gongdi/service/support/ticks"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
)

//go:embed demodata/roster.xlsx
var demoRoster []byte

// Street is the demo's made-up street (街道) and seeds its data: estates at different stages of renewal, the owners,
// staff of each role, and scheduled, open and finished votes.
type Street struct {
	*server.Server
	platform    *standin.Platform
	clock       *Clock
	colleague   model.Caller // a community account that checks the clerk's entries
	clerk       model.Caller
	secondClerk model.Caller
	water       model.Caller // the water department's account
	logins      []server.DemoAccount
	estates     map[string]string         // estate ids by name
	owners      map[string][]roster.Owner // owners by estate name plus home label
	phones      map[string]resident       // resident accounts by the owner's identity document number
	lift        string                    // id of the lift plan that a stairwell votes on
	first       string                    // openid of the resident whose login code is printed at the start
	listed      map[string]smallOwner     // owners in the small estates, by estate name plus home label
	answerers   []string                  // openids of the residents of small estates
	Trial       server.DemoTrial
	LiftOwners  []string // openids of a stairwell's organiser and of its compensated owner
}

// New returns a Street that fills the database of the server s with demo data when Seed is called. The server must run
// on the given clock.
func New(s *server.Server, platform *standin.Platform, clock *Clock) *Street {
	return &Street{Server: s, platform: platform, clock: clock}
}

// Logins returns the demo's staff accounts, and the WeChat openid of an owner who has yet to vote.
func (s *Street) Logins() ([]server.DemoAccount, string) { return s.logins, s.first }

type resident struct {
	openID string
	caller model.Caller
}

// Seed fills the database with the demo street's data, dated from more than a year ago to the present.
func (s *Street) Seed(ctx context.Context) error {
	s.estates, s.owners, s.phones = map[string]string{}, map[string][]roster.Owner{}, map[string]resident{}
	s.clock.daysAgo(400)
	if err := store.Tx(ctx, s.DB, assessment.InstallDefaults); err != nil {
		return err
	}
	for _, step := range []func(context.Context) error{
		s.importRoster, s.createStaff, s.seedAbsentOwners, s.importSmallEstates, s.seedWaitingAnswers, s.seedTrial,
		s.prepareVotes, s.foundCommittee,
		s.liftVariants, s.liftSettled, s.liftSealed, s.liftIntents, s.signHalf, s.liftSteps,
		s.liftMoney, s.schemeOpen, s.createSchemes, s.liftScheduled, s.surveyWishes, s.publiciseParking, s.seedClosingPoll,
		s.fileCases, s.createProjects, s.assemblySealed, s.assemblyOpen,
		s.estateMoney, s.runCollection, s.seedStages, s.seedOrganiser, s.seedWishes, s.askToBind,
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	s.clock.daysAgo(0)
	return nil
}

// StreetCode is the administrative division code of the demo's street. It is a variable because a test seeds a street
// of another county.
var StreetCode = "520523001"

func (s *Street) importRoster(ctx context.Context) error {
	s.clerk = model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: StreetCode}
	if err := s.importList(ctx, demoRoster); err != nil {
		return err
	}
	list := bytes.NewReader(demoRoster)
	_, err := roster.Read(ctx, list, int64(len(demoRoster)), roster.Options{Today: s.today(),
		BuiltThrough: 2000}, func(r roster.Row) error {
		s.owners[r.Estate+r.Label()] = r.Owners
		return nil
	})
	return err
}

func (s *Street) importList(ctx context.Context, list []byte) error {
	report, err := s.Imports.ImportRoster(ctx, s.clerk, bytes.NewReader(list), int64(len(list)),
		importing.ImportOptions{AcceptValid: true})
	if err != nil {
		return err
	}
	for _, e := range report.Estates {
		s.estates[e.Name] = e.ID
	}
	return nil
}

// createStaff makes an account of each role, and one for a second clerk.
func (s *Street) createStaff(ctx context.Context) error {
	community := StreetCode + "001"
	for _, account := range []struct {
		role model.Role
		area string
	}{
		{model.RoleStreet, StreetCode}, {model.RoleCommunity, community}, {model.RoleGrid, community}, {model.RoleDepartment,
			StreetCode},
		{model.RoleCounty, StreetCode[:6]}, {model.RoleAuditor, StreetCode}, {model.RoleAdmin, StreetCode[:6]},
		{model.RoleStreet, StreetCode},
	} {
		l := server.DemoAccount{Role: account.role, Username: "demo-" + string(account.role), Password: "Gong-Di-2026"}
		name := "演示账号"
		clerk := &s.clerk
		if l.Role == model.RoleStreet && s.clerk.ID != "" {
			l.Username = "demo-colleague"
			name = "演示同事"
			clerk = &s.secondClerk
		}
		made, err := s.Identity.CreateStaff(ctx, identity.Console, identity.NewStaff{
			Username: l.Username, Role: l.Role, AreaCode: account.area, Name: name, Password: l.Password,
			Department: map[model.Role]string{model.RoleDepartment: waterDepartment}[l.Role],
		})
		if err != nil {
			return fmt.Errorf("hire %s: %w", l.Role, err)
		}
		switch l.Role {
		case model.RoleStreet:
			*clerk = model.Caller{Kind: model.StaffSession, ID: made.ID, Role: l.Role, AreaCode: account.area}
		case model.RoleCommunity:
			s.colleague = model.Caller{Kind: model.StaffSession, ID: made.ID, Role: l.Role, AreaCode: account.area}
		case model.RoleDepartment:
			s.water = model.Caller{Kind: model.StaffSession, ID: made.ID, Role: l.Role, AreaCode: account.area,
				Department: waterDepartment}
		case model.RoleGrid:
			if err := s.assignGrid(ctx, made.ID); err != nil {
				return err
			}
		case model.RoleCounty, model.RoleAuditor, model.RoleAdmin:
		}
		s.logins = append(s.logins, l)
	}
	address := "示范路18号 便民服务中心"
	hours := "工作日上午9点至下午5点"
	contact := county.Contact{Telephone: "0857-7200000", Address: &address, Hours: &hours}
	return s.Identity.SetContact(ctx, s.clerk, StreetCode, contact)
}

// assignGrid assigns the first two buildings of the estate 临江花园 to a grid worker (网格员).
func (s *Street) assignGrid(ctx context.Context, id string) error {
	member, err := s.Voting.Doors.FindGridMember(ctx, s.clerk, id)
	if err != nil {
		return err
	}
	buildings, _, err := s.Registry.Buildings(ctx, s.estates["临江花园"], registry.Page{Limit: 2})
	if err != nil {
		return err
	}
	ids := make([]string, 0, len(buildings))
	for _, b := range buildings {
		ids = append(ids, b.ID)
	}
	return s.Voting.Doors.AssignBuildings(ctx, s.clerk, member, ids)
}

// liftSealed seeds a sealed owners' vote in which one stairwell approved a lift.
func (s *Street) liftSealed(ctx context.Context) error {
	s.clock.daysAgo(38)
	unit, err := s.findStairwell(ctx, "供电局家属院")
	if err != nil {
		return err
	}
	m, err := s.publishLiftMotion(ctx, unit, "供电局家属院1栋1单元",
		"是否同意在1栋1单元加装电梯一部，方案见公示。费用分摊另行签订协议。", 30)
	if err != nil {
		return err
	}
	if err := s.Lifts.LinkMotion(ctx, s.clerk, s.lift, m.ID); err != nil {
		return err
	}
	s.clock.daysAgo(15)
	if err := s.castBallots(ctx, m, 4, "aaaaoaaaaa.a"); err != nil {
		return err
	}
	return s.sealAndPost(ctx, m)
}

// schemeOpen seeds an open vote on an estate's renewal scheme. Some owners have voted and many have not. The ballots
// include a spoiled paper, and a paper that conflicts with the same voter's ballot on the phone.
func (s *Street) schemeOpen(ctx context.Context) error {
	s.clock.daysAgo(40)
	shown, err := s.publishScheme(ctx, model.ScopeEstate, s.estates["临江花园"], estateScheme)
	if err != nil {
		return err
	}
	s.clock.daysAgo(18)
	m, err := s.publishSchemeVote(ctx, shown)
	if err != nil {
		return err
	}
	s.clock.daysAgo(1)
	if err := s.castBallots(ctx, m, 12, "aaoa.a.a.bc....."); err != nil {
		return err
	}
	return s.bindVisitor(ctx, m)
}

// liftScheduled seeds a vote on a lift that is published but not open yet.
func (s *Street) liftScheduled(ctx context.Context) error {
	s.clock.daysAgo(0.1)
	unit, err := s.findStairwell(ctx, "石岭小区")
	if err != nil {
		return err
	}
	_, err = s.publishLiftMotion(ctx, unit, "石岭小区1栋1单元", "是否同意在1栋1单元加装电梯一部。", 30)
	return err
}

// publiciseParking seeds a running publicity period (公示) on parking spaces, with one objection from the phone, one on
// paper and an answered suggestion. It also calls a meeting.
func (s *Street) publiciseParking(ctx context.Context) error {
	s.clock.daysAgo(3)
	n, err := s.postPublicity(ctx, notices.Draft{Subject: "other", Title: "关于临江花园临时停车位的公示",
		AudienceType: model.ToEstate, AudienceID: s.estates["临江花园"],
		Body: "拟在1栋南侧和东门内划设临时停车位20个，供本小区住户使用。\n\n有异议的，请在公示期内提出。"})
	if err != nil {
		return err
	}
	s.clock.daysAgo(2)
	for _, r := range s.phones {
		if r.openID != s.first {
			continue
		}
		objection, err := s.Notices.FileObjection(ctx, r.caller, n.ID, "停车位挡住了一楼的采光", nil)
		if err != nil {
			return err
		}
		if err := s.Notices.MoveObjection(ctx, s.clerk, n, objection.ID, model.ObjectionAccepted, "已受理，社区将上门查看"); err != nil {
			return err
		}
		idea, err := s.Notices.Suggest(ctx, r.caller, n.ID, "单元门口加一盏灯")
		if err != nil {
			return err
		}
		if err := s.Notices.AnswerSuggestion(ctx, s.clerk, n, idea.ID, model.SuggestionAdopted, "采纳，列入公共照明"); err != nil {
			return err
		}
	}
	_, err = s.Notices.EnterObjection(ctx, s.clerk, n.ID, notices.PaperObjection{Name: "一楼住户", Words: "施工不要占用绿化"})
	if err != nil {
		return err
	}
	s.clock.daysAgo(1)
	from := s.today().AddDays(4).Start().Add(15 * time.Hour)
	m, err := s.Notices.CallMeeting(ctx, s.clerk, notices.MeetingRequest{
		Kind: model.Mobilisation, Title: "临江花园改造动员会", Place: "社区党群服务中心二楼", Agenda: "1. 介绍改造方案\n2. 现场答疑",
		AudienceType: model.ToEstate, AudienceID: s.estates["临江花园"], From: from, Until: from.Add(2 * time.Hour),
	})
	if err != nil {
		return err
	}
	if _, err := s.Notices.Publish(ctx, s.clerk, m.NoticeID, nil); err != nil {
		return err
	}
	if err := s.Notices.Deliver(ctx); err != nil {
		return err
	}
	return s.Messages.Push(ctx)
}

// seedClosingPoll seeds a willingness poll (意愿征询) that closes in a day and a half, and reminds the voters who have not
// answered. It makes one WeChat push fail, so that the office has an undelivered message to look at.
func (s *Street) seedClosingPoll(ctx context.Context) error {
	s.clock.daysAgo(12)
	now := s.clock.Now()
	m, err := s.publishMotion(ctx, "石岭小区", voting.Draft{
		Kind: model.Willingness, Title: "石岭小区老旧小区改造", OpensAt: now, ClosesAt: now.AddDate(0, 0, 13).Add(12 * time.Hour),
		Summary: pollWorks, Text: pollWorks,
	})
	if err != nil {
		return err
	}
	s.clock.daysAgo(10)
	if err := s.castBallots(ctx, m, 8, "aaoa....a......."); err != nil {
		return err
	}
	if err := s.bindNonVoters(ctx, m, 6); err != nil {
		return err
	}
	s.clock.daysAgo(0.1)
	if err := s.Voting.SendReminders(ctx); err != nil {
		return err
	}
	if err := s.platform.Fail(standin.Fault{Path: "/cgi-bin/message/subscribe/send", Errcode: 47003,
		Times: 1}); err != nil {
		return err
	}
	return s.Messages.Push(ctx)
}

// bindNonVoters creates accounts for owners who have not voted on the motion, and links each to its home (绑定). The
// argument most limits their number.
func (s *Street) bindNonVoters(ctx context.Context, m *model.Motion, most int) error {
	doors, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Participation: doors.NotYet, Limit: most})
	for _, door := range doors {
		if _, _, err := s.bindOwner(ctx, m, door); err != nil {
			return err
		}
	}
	return err
}

func (s *Street) findStairwell(ctx context.Context, estate string) (id string, err error) {
	const query = `SELECT u.id FROM units u JOIN buildings b ON b.id = u.building_id
WHERE u.estate_id = ? AND b.label = ? AND u.label = ?`
	err = s.DB.Read(ctx).Raw(query, s.estates[estate], "1栋", "1单元").Row().Scan(&id)
	return id, err
}

// countingDays is the length of counting in calendar days. With working days, holidays would move the seeded history.
const countingDays = 3

func (s *Street) publishMotion(ctx context.Context, estate string, d voting.Draft) (*model.Motion, error) {
	d.DoorList = true
	d.CountUntil = new(d.ClosesAt.AddDate(0, 0, countingDays))
	if d.ScopeType == "" {
		d.ScopeType, d.ScopeID = model.ScopeEstate, s.estates[estate]
	}
	m, err := s.Voting.CreateDraft(ctx, s.clerk, d)
	if err != nil {
		return nil, err
	}
	return s.announceVote(ctx, m.ID)
}

// announceVote publishes a draft motion, and ticks off the office's first checklist items: posting the notice, printing
// the ballots and telling the chat group.
func (s *Street) announceVote(ctx context.Context, id string) (*model.Motion, error) {
	p, err := s.Voting.Publish(ctx, s.clerk, id)
	if err != nil {
		return nil, err
	}
	return p.Motion, s.Voting.Tick(ctx, s.clerk, id, ticks.Change{Code: way.PostNotice, Done: true})
}

// castBallots casts a motion's ballots by a repeating pattern, one character per voter: a agrees, o opposes, b agrees
// on the phone but opposes on paper, c hands in a spoiled paper, and . does not vote. For a and o, every phoneEvery-th
// voter uses the phone and the others use paper; if phoneEvery is 0, all use paper.
func (s *Street) castBallots(ctx context.Context, m *model.Motion, phoneEvery int, pattern string) error {
	doors, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Limit: 1000})
	if err != nil {
		return err
	}
	for i, door := range doors {
		mark := pattern[i%len(pattern)]
		if mark == '.' {
			continue
		}
		choice := map[byte]vote.Choice{'o': vote.Oppose, 'b': vote.Agree, 'c': vote.Invalid}[mark]
		if choice == "" {
			choice = vote.Agree
		}
		onPhone := mark == 'b' || phoneEvery > 0 && i%phoneEvery == 0 && choice != vote.Invalid
		if onPhone {
			answer := ballot.Vote{Choice: choice, Items: tickedItems(m, door.Position)}
			if err := s.castOnPhone(ctx, m, door, answer); err != nil {
				return err
			}
		}
		if mark == 'b' {
			choice = vote.Oppose
		}
		if !onPhone || mark == 'b' {
			if err := s.enterPaper(ctx, m, door, choice); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Street) enterPaper(ctx context.Context, m *model.Motion, door doors.Door, choice vote.Choice) error {
	p := ballot.Paper{MotionID: m.ID, VoterID: door.ID, Channel: vote.Paper, Choice: choice,
		SignedOn: s.today()}
	if choice == vote.Invalid {
		p.InvalidReason = model.InvalidSpoiled
	} else {
		p.Items = tickedItems(m, door.Position)
	}
	standing, err := s.Voting.Ballots.EnterPaper(ctx, s.clerk, p)
	isRunning := m.ClosesAt.After(s.clock.now())
	if err != nil || standing != vote.Unconfirmed || isRunning && m.Kind == model.Ordinary && door.Position%5 == 0 {
		return err // some papers are left waiting for their second check
	}
	_, err = s.Voting.Ballots.ConfirmPaper(ctx, s.secondClerk, m.ID, door.ID, 0)
	return err
}

func (s *Street) castOnPhone(ctx context.Context, m *model.Motion, door doors.Door, answer ballot.Vote) error {
	r, ok, err := s.bindOwner(ctx, m, door)
	if err != nil || !ok {
		return err
	}
	answer.MotionID = m.ID
	answer.VoterID = door.ID
	_, err = s.Voting.Ballots.Cast(ctx, r.caller, answer)
	return err
}

func tickedItems(m *model.Motion, n int) []string {
	var codes []string
	for i, item := range m.Items {
		if (n*11+i)%(i+4) > 1 { // a different share of the voters ticks each item
			codes = append(codes, item.Code)
		}
	}
	return codes
}

// bindOwner logs in an owner of the voter's first home and binds (绑定) the account to that home. It returns false if the
// home has no owner, or its first owner has no valid identity document number.
func (s *Street) bindOwner(ctx context.Context, m *model.Motion, door doors.Door) (resident, bool, error) {
	var estate string
	if err := s.DB.Read(ctx).Raw("SELECT name FROM estates WHERE id = ?", m.EstateID).Row().Scan(&estate); err != nil {
		return resident{}, false, err
	}
	home := door.Properties[0]
	owners := s.owners[estate+home.Label]
	if len(owners) == 0 || !owners[0].DocumentSound {
		return resident{}, false, nil
	}
	owner := owners[0]
	r, known := s.phones[owner.Document]
	if !known {
		r.openID = fmt.Sprintf("demo-resident-%03d", len(s.phones)+1)
		caller, err := s.logIn(ctx, r.openID)
		if err != nil {
			return resident{}, false, err
		}
		r.caller = caller
		s.phones[owner.Document] = r
	}
	_, err := s.bind(ctx, r.caller, binding.BindRequest{
		PropertyID: home.PropertyID, Name: owner.Name, IDLast6: owner.Document[len(owner.Document)-6:],
		Relation: model.RelationOwner,
	})
	return r, err == nil, err
}

// logIn logs a resident in through the WeChat stand-in.
func (s *Street) logIn(ctx context.Context, openID string) (model.Caller, error) {
	_, person, err := s.Identity.LogInResident(ctx, s.platform.LoginCode(openID), "演示手机")
	return model.Caller{Kind: model.ResidentSession, ID: person.ID}, err
}

// bind accepts the privacy notice, requests a binding and returns its id.
func (s *Street) bind(ctx context.Context, caller model.Caller, request binding.BindRequest) (_ string, err error) {
	if request.PrivacyVersion, _, err = s.Identity.ShowPrivacy(ctx, "", ""); err != nil {
		return "", err
	}
	b, err := s.Bindings.Bind(ctx, caller, request)
	if err != nil {
		return "", err
	}
	return b.ID, nil
}

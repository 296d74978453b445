// Package votingtest provides fixtures for the tests of the voting packages: an office with a manual clock, estates
// with invented owners, and votes among them.
package votingtest

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/committees"
	"gongdi/service/complaints"
	"gongdi/service/doubts"
	"gongdi/service/evidence"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/support/audit"
	"gongdi/service/support/endings"
	"gongdi/service/support/sms"
	"gongdi/service/surveys"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/texting"
)

// Start is the initial time of every test office's clock: 09:00 in Shanghai.
var Start = time.Date(2026, 9, 1, 1, 0, 0, 0, time.UTC)

const (
	Day         = 24 * time.Hour
	Millisecond = time.Millisecond

	StreetCode    = "520523001"
	CommunityCode = "520523001001"
)

var (
	Street    = model.Caller{Kind: model.StaffSession, ID: "street", Role: model.RoleStreet, AreaCode: StreetCode}
	Clerk     = model.Caller{Kind: model.StaffSession, ID: "clerk", Role: model.RoleCommunity, AreaCode: CommunityCode}
	Colleague = model.Caller{Kind: model.StaffSession, ID: "colleague", Role: model.RoleCommunity, AreaCode: CommunityCode}
	Neighbour = model.Caller{Kind: model.StaffSession, ID: "neighbour", Role: model.RoleCommunity,
		AreaCode: "520523001002"}
	County = model.Caller{Kind: model.StaffSession, ID: "county", Role: model.RoleCounty, AreaCode: "520523"}
)

// tester holds the methods that testing.T and a run of a property-based test have in common.
type tester interface {
	Helper()
	Errorf(format string, args ...any)
	Fatal(args ...any)
	Fatalf(format string, args ...any)
}

// clock is a fake clock that moves only when a test sets it.
type clock struct {
	mu sync.Mutex
	at time.Time
}

func (c *clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.at
}

func (c *clock) Set(t time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at = t
}

// Office is a test fixture: the voting service of one community on one database.
type Office struct {
	T     tester
	Ctx   context.Context
	Store *store.DB
	Time  *clock
	*voting.Service
}

func EachRow(t *testing.T, test func(t *testing.T, o *Office)) {
	t.Helper()
	dbtest.Each(t, func(t *testing.T, db *store.DB) { test(t, NewOffice(t, db)) })
}

func NewOffice(t *testing.T, db *store.DB) *Office {
	t.Helper()
	o := &Office{T: t, Ctx: context.Background(), Store: db, Time: &clock{at: Start}}
	v, err := vault.Open(filepath.Join(t.TempDir(), "data.key"), true)
	o.Must(err)
	o.Must(db.UseVault(v))
	key, err := evidence.LoadKey(o.Ctx, db, v)
	o.Must(err)
	log := &audit.Log{DB: db, Vault: v, Now: o.Time.Now}
	o.Service = newVoting(&motion.Base{
		Files: &files.Service{DB: db},
		DB:    db, Vault: v, Audit: log, Key: key, Clock: o.Time.Now,
		Surveys: &surveys.Service{DB: db, Vault: v, Audit: log, Clock: o.Time.Now, Hooks: surveyHooks},
		Notices: &notices.Service{DB: db, Vault: v, Audit: log, Clock: o.Time.Now},
		Terms:   motion.Terms{NoticeDays: 15, CountingDays: 3},
	})
	o.Insert(&[]model.Area{
		{Code: StreetCode, Name: "测试街道", Type: model.Street, Parent: "520523", CreatedAt: Start},
		{Code: CommunityCode, Name: "测试社区", Type: model.Community, Parent: StreetCode, CreatedAt: Start},
	})
	return o
}

// newVoting returns a voting service that is connected to the other services that it cannot run without: lifts, owners'
// committees, doubted ballots (待核实) and SMS.
func newVoting(b *motion.Base) *voting.Service {
	s := voting.New(b)
	s.Lifts = lifts.FindVoted
	s.CompareShares = lifts.CompareShares
	s.Assembly.Committees = &committees.Service{DB: b.DB, Vault: b.Vault, Key: b.Key, Clock: b.Clock}
	doubted := &doubts.Service{DB: b.DB, Vault: b.Vault, Voting: s, Clock: b.Clock,
		Endings: &endings.Service{DB: b.DB, Vault: b.Vault, Clock: b.Clock}}
	s.SummarizeDoubts = doubted.Summarize
	s.ListDoubtMatters = doubted.ListMatters
	s.TextOwners = texting.New(b, &sms.Service{DB: b.DB, Vault: b.Vault, Clock: b.Clock}).QueueForBallot
	return s
}

// Replica returns a second Office on the same database, simulating another server process.
func (o *Office) Replica() *Office { return o.On(o.Store) }

// On returns a second Office that uses db, simulating another server process on another database node.
func (o *Office) On(db *store.DB) *Office {
	r := *o
	r.Store = db
	o.Must(db.UseVault(o.Vault))
	log := &audit.Log{DB: db, Vault: o.Vault, Now: o.Now}
	r.Service = newVoting(&motion.Base{DB: db, Vault: o.Vault, Audit: log, Key: o.Key, Clock: o.Now,
		Notices: &notices.Service{DB: db, Vault: o.Vault, Audit: log, Clock: o.Now},
		Surveys: &surveys.Service{DB: db, Vault: o.Vault, Audit: log, Clock: o.Now, Hooks: surveyHooks}, Terms: o.Terms})
	return &r
}

// During returns a copy of the office that reports failures to t, such as one run of a property-based test.
func (o *Office) During(t tester) *Office {
	r := *o
	r.T = t
	return &r
}

func (o *Office) Must(err error) {
	o.T.Helper()
	if err != nil {
		o.T.Fatal(err)
	}
}

// Refuses asserts that err is the wanted error and, if location is not empty, that it names exactly that field.
func (o *Office) Refuses(err error, want *fault.Error, location string) {
	o.T.Helper()
	var got *fault.Error
	if !errors.As(err, &got) || !errors.Is(got, want) {
		o.T.Fatalf("got %v, want %s", err, want.Code)
	}
	if location != "" && (len(got.Fields) != 1 || got.Fields[0].Location != location || got.Fields[0].Message == "") {
		o.T.Fatalf("fields %+v, want %s", got.Fields, location)
	}
}

// Number reads one whole number from the database.
func (o *Office) Number(query string, args ...any) int64 {
	o.T.Helper()
	var n int64
	o.Must(o.Store.Read(o.Ctx).Raw(query, args...).Scan(&n).Error)
	return n
}

// CountAuditLines counts the lines of the audit log that meet a condition and whose reason matches a pattern.
func (o *Office) CountAuditLines(pattern, where string, args ...any) int {
	query := "SELECT reason FROM audit_log WHERE " + where
	return dbtest.CountDecrypted(o.Must, o.DB, o.Vault, "audit.reason", pattern, query, args...)
}

// CountMessages counts the messages that meet a condition and whose text matches a pattern.
func (o *Office) CountMessages(pattern, where string) int {
	query := "SELECT text FROM resident_tidings WHERE " + where
	return dbtest.CountDecrypted(o.Must, o.DB, o.Vault, "message.text", pattern, query)
}

var surveyHooks = surveys.Hooks{AsksForSecrecy: complaints.AsksForSecrecy}

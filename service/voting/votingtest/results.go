package votingtest

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/document/papertest"
	"gongdi/service/evidence"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

// SixOwners opens an ordinary vote among six owners, and casts the given choices for the first ones.
func (o *Office) SixOwners(choices ...vote.Choice) *Meeting {
	o.T.Helper()
	b := o.Open(o.Build(Flats(6)...), Plainly)
	for i, choice := range choices {
		b.Cast(fmt.Sprint("1-1-", i+1), choice)
	}
	return b
}

// RewriteChoice tampers with a ballot in the database, as consistently as is possible without the key.
func (b *Meeting) RewriteChoice(at string, choice vote.Choice) {
	b.T.Helper()
	row := b.Voter(at)
	v := b.VersionsOf(at)[row.CurrentVersion-1]
	v.Choice = choice
	b.Exec("UPDATE ballots SET choice = ?, digest = ? WHERE motion_id = ? AND voter_id = ? AND version = ?",
		choice, ballot.VersionOf(&v, row.Ref).Digest(), b.Motion.ID, row.ID, v.Version)
	b.Exec("UPDATE roll_voters SET choice = ? WHERE motion_id = ? AND id = ?", choice, b.Motion.ID, row.ID)
}

// InsertBallot forges a ballot in the database, to test that tampering is detected. It copies the first ballot of the
// home at address from, including its integrity code (MAC), to the home at address at, which has not voted.
func (b *Meeting) InsertBallot(at, from string) {
	b.T.Helper()
	row, v := b.Voter(at), b.VersionsOf(from)[0]
	v.ID, v.VoterID, v.Area = store.NewID(), row.ID, row.Area
	v.Digest = ballot.VersionOf(&v, row.Ref).Digest()
	b.Insert(&[]model.Ballot{v})
	b.Exec(`UPDATE roll_voters SET choice = ?, channel = 'online', by_owner = 1, version = 1, current_version = 1
WHERE motion_id = ? AND id = ?`, v.Choice, b.Motion.ID, row.ID)
}

// WantHold asserts that the motion is unsealed, and that its sealing is suspended (暂缓封存) for the given reason.
func (b *Meeting) WantHold(reason model.HoldReason) {
	b.T.Helper()
	m := b.Reread()
	if m.Stage != model.StagePublished || m.HoldReason != reason {
		b.T.Fatalf("it is %s with hold %q, want hold %q", m.Stage, m.HoldReason, reason)
	}
	if n := b.Number("SELECT COUNT(*) FROM results WHERE motion_id = ?", m.ID); n != 0 {
		b.T.Fatal("a result was signed")
	}
}

// WantBroken asserts that sealing fails because the ballots of these homes fail the integrity check.
func (b *Meeting) WantBroken(homes ...string) {
	b.T.Helper()
	_, err := b.Seal(b.Ctx, Street, b.Motion.ID, "封存")
	b.Refuses(err, motion.ErrEvidenceBroken, "")
	refusal, _ := errors.AsType[*fault.Error](err)
	var got, want []string
	for _, v := range refusal.Extra["voters"].([]voting.BrokenVoter) {
		got = append(got, v.VoterID)
	}
	for _, at := range homes {
		want = append(want, b.Voters[at])
	}
	if !slices.Equal(got, want) {
		b.T.Fatalf("voters %v are listed, want those of %v", got, homes)
	}
	b.WantHold(model.HoldEvidenceBroken)
}

// Announcement returns the text of the result's PDF, without white space.
func (b *Meeting) Announcement(t *testing.T) string {
	t.Helper()
	var pdf bytes.Buffer
	b.Must(b.WriteResultAnnouncement(b.Ctx, Street, b.Motion.ID, &pdf))
	return strings.Join(strings.Fields(strings.Join(papertest.Paragraphs(t, pdf.Bytes()), "")), "")
}

// RunUpgrade tests the upgrade that adds integrity codes (MACs) to votes. It removes the MACs of motions and ballots,
// as in an old database, and then runs the upgrade.
func (o *Office) RunUpgrade() {
	o.T.Helper()
	var encrypted string
	o.Must(o.Store.Read(o.Ctx).Raw("SELECT private_key FROM signing_keys").Scan(&encrypted).Error)
	key, err := o.Vault.Decrypt("signing_key.private", encrypted)
	o.Must(err)
	o.Exec("UPDATE signing_keys SET private_key = ?", o.Vault.Encrypt("signing_key.private", key[:64]))
	o.Exec("UPDATE motions SET mac = ''")
	o.Exec("UPDATE ballots SET mac = ''")
	o.Must(o.Upgrade(o.Ctx))
}

// Accepted reports whether a voting operation in a test succeeded, given its error. motion.ErrNotOpen (voting is not
// open) and motion.ErrCancelled yield false; any other error fails the test.
func (o *Office) Accepted(err error) bool {
	o.T.Helper()
	if err != nil {
		o.Refuses(err, motion.ErrNotOpen, "")
	}
	return err == nil
}

// RunUntil simulates a server that ran until the given time and then stopped.
func (o *Office) RunUntil(at time.Time) {
	o.T.Helper()
	o.Time.Set(at)
	o.Exec("DELETE FROM heartbeats")
	o.Must(o.StartHeartbeat(o.Ctx))
}

func (b *Meeting) Result() model.Result {
	b.T.Helper()
	var rows []model.Result
	b.Must(b.Store.Read(b.Ctx).Where("motion_id = ?", b.Motion.ID).Find(&rows).Error)
	if len(rows) != 1 {
		b.T.Fatalf("%d results", len(rows))
	}
	return rows[0]
}

// ReadBundle exports the evidence bundle, verifies it with the office's key and returns it.
func (b *Meeting) ReadBundle() *evidence.Bundle {
	b.T.Helper()
	var file bytes.Buffer
	b.Must(b.WriteEvidenceBundle(b.Ctx, Clerk, b.Motion.ID, &file))
	opened, err := evidence.Open(bytes.NewReader(file.Bytes()), int64(file.Len()))
	b.Must(err)
	if report := opened.Verify(b.Key.Public()); !report.IsValid() {
		b.T.Fatalf("the bundle does not hold: %+v", report.Findings)
	}
	return opened
}

// Recompose recomputes a motion's result from its stored rows, checking each ballot's digest.
func (b *Meeting) Recompose() evidence.Sealed {
	b.T.Helper()
	m := b.Reread()
	refs := map[string]string{}
	for _, v := range b.RollRows() {
		refs[v.ID] = v.Ref
	}
	var struck []model.StruckVoter
	b.Must(b.Store.Read(b.Ctx).Where("motion_id = ?", b.Motion.ID).Find(&struck).Error)
	for _, v := range struck {
		refs[v.ID] = v.Ref
	}
	var rows []model.Ballot
	b.Must(b.Store.Read(b.Ctx).Where("motion_id = ?", b.Motion.ID).Find(&rows).Error)
	var lines []evidence.BallotLine
	for _, r := range rows {
		v := ballot.VersionOf(&r, refs[r.VoterID])
		if v.Digest() != r.Digest {
			b.T.Fatalf("version %d of %s has another digest than was recorded", r.Version, r.VoterID)
		}
		lines = append(lines, evidence.BallotLine{Version: v, Recorded: r.Digest})
	}
	return evidence.Compose(evidence.MotionOf(m, nil, b.Time.Now()), m.Rule(), b.rollLines(), nil, lines, nil)
}

// Filled returns a test fixture: an open motion over several buildings, with phone, paper, proxy and invalid ballots
// already cast.
func (o *Office) Filled() *Meeting {
	o.T.Helper()
	b := o.Open(o.Build(
		Home{At: "1-1-1", Owners: []string{"甲"}}, Home{At: "1-1-2", Area: 9001}, Home{At: "1-2-1", Area: 7777},
		Home{At: "2-1-1", Area: 10103},
		Home{At: "2-1-2", Owners: []string{"甲"}}, Home{At: "2-2-1", Area: 6050}, Home{At: "10-1-1"}, Home{At: "10-1-2"},
		Home{At: "10-1-3", Area: 1},
	), Wishes, Shown)
	for at, v := range map[string]ballot.Vote{
		"1-1-1": {Choice: vote.Agree, Items: []string{"lift", "pipes"}}, "1-1-2": {Choice: vote.Oppose},
		"1-2-1": {Choice: vote.Abstain, Items: []string{"lift"}},
	} {
		v.MotionID, v.VoterID = b.Motion.ID, b.Voters[at]
		_, err := b.Try(b.Estate.Of(at), v)
		o.Must(err)
	}
	b.Enter("2-1-1", vote.Agree, func(p *ballot.Paper) { p.Items = []string{"pipes"} })
	b.Enter("2-2-1", vote.Oppose, func(p *ballot.Paper) { p.Channel, p.Proxy = vote.Proxy, Agent("某") })
	b.Enter("10-1-1", vote.Invalid)
	b.Enter("10-1-2", vote.Invalid, Invalid(model.InvalidForged), func(p *ballot.Paper) { p.Items = []string{"lift"} })
	return b
}

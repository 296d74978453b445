package doors_test

import (
	"slices"
	"strings"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/doors"
	. "gongdi/service/voting/votingtest"
)

func TestLettersGoToUnservedOwnersWhoLiveElsewhere(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		e := o.Build(Flats(7)...)
		for at, occupancy := range map[string]model.Occupancy{
			"1-1-1": model.OccupancyOwner, "1-1-2": model.OccupancyLet, "1-1-3": model.OccupancyUnknown,
			"1-1-4": model.OccupancyEmpty, "1-1-5": model.OccupancyLet, "1-1-6": model.OccupancyLet,
		} {
			o.Exec("UPDATE properties SET occupancy = ? WHERE id = ?", occupancy, e.Properties[at])
			o.Exec("UPDATE owners SET address = ? WHERE property_id = ?", o.Vault.Encrypt("owner.address", "外地路"+at),
				e.Properties[at])
		}
		o.Exec("UPDATE owners SET address = '' WHERE property_id = ?", e.Properties["1-1-4"])
		b := o.Open(e)
		b.Cast("1-1-5", vote.Agree)
		_, err := o.Doors.RecordDelivery(o.Ctx, Clerk, b.Motion,
			doors.NewDelivery{VoterID: b.Voter("1-1-6").ID, Way: model.Handed})
		o.Must(err)

		p := doors.LetterPrinting{Purpose: "邮寄表决票", ReturnTo: "社区"}
		wantLetters := func(unaddressed int, want ...string) {
			t.Helper()
			papers, err := o.Doors.PrepareLetters(o.Ctx, Clerk, b.Motion, p)
			o.Must(err)
			var got []string
			for i, to := range papers.Mailing.To {
				got = append(got, strings.TrimPrefix(to.Address, "外地路"))
				_, lines, err := o.Doors.FindSheet(o.Ctx, Clerk, papers.Voters[i].Code)
				if o.Must(err); lines[0].Voter.ID != b.Voter(got[i]).ID {
					t.Errorf("the letter to %s holds another owner's paper", got[i])
				}
			}
			if !slices.Equal(got, want) || len(papers.Mailing.Unaddressed) != unaddressed {
				t.Errorf("letters to %v, none to %v", got, papers.Mailing.Unaddressed)
			}
		}
		wantLetters(1, "1-1-2", "1-1-3")
		p.VoterID = b.Voter("1-1-1").ID
		wantLetters(0, "1-1-1")

		p.VoterID = b.Voter("1-1-4").ID
		_, err = o.Doors.PrepareLetters(o.Ctx, Clerk, b.Motion, p)
		o.Refuses(err, doors.ErrNothingToPrint, "body")
		_, err = o.Doors.PrepareLetters(o.Ctx, Clerk, b.Motion, doors.LetterPrinting{Purpose: " ", ReturnTo: "社区"})
		o.Refuses(err, fault.InvalidField("body.purpose", ""), "body.purpose")
		if n := o.CountAuditLines("^"+p.Purpose+"$", "action = 'person.reveal.print'"); n != 3 {
			t.Errorf("%d addresses are logged, want 3", n)
		}
	})
}

func TestThePrintedResultHasOnlySignedCountsOfService(t *testing.T) {
	EachRow(t, func(t *testing.T, o *Office) {
		b := o.Open(o.Build(Flats(3)...))
		b.Cast("1-1-1", vote.Agree)
		b.Finish()
		if text := b.Announcement(t); !strings.Contains(text, "已送达1人，已公告0人，未送达2人") {
			t.Errorf("signed: %s", text)
		}
		o.Exec("UPDATE service_records SET voters = '[]'")
		if text := b.Announcement(t); strings.Contains(text, "已送达") || !strings.Contains(text, "签署的不符") {
			t.Errorf("altered: %s", text)
		}
		o.Exec("DELETE FROM service_records")
		if text := b.Announcement(t); strings.Contains(text, "送达") {
			t.Errorf("sealed by an earlier release: %s", text)
		}
	})
}

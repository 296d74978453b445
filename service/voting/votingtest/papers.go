package votingtest

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence/evidencetest"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
)

// Own returns the first owner of a home and that owner's entitlement to vote for it.
func (b *Meeting) Own(at string) (model.Caller, authority.Entitlement) {
	b.T.Helper()
	who := b.Estate.Of(at)
	e, err := b.Authority.MayCast(b.Ctx, who, b.Motion.ID, b.Voters[at])
	b.Must(err)
	return who, e
}

// Inbox counts a resident's inbox messages of one kind.
func (b *Meeting) Inbox(who model.Caller, kind string) int64 {
	return b.Number("SELECT COUNT(*) FROM resident_tidings WHERE resident_id = ? AND kind = ?", who.ID, kind)
}

func (b *Meeting) As(name string) (model.Caller, authority.Entitlement) {
	b.T.Helper()
	who := b.Estate.People[name]
	e, err := b.Authority.MayCast(b.Ctx, who, b.Motion.ID, b.Voters["1-1-1"])
	b.Must(err)
	return who, e
}

func (b *Meeting) Object(name string) (*model.Dispute, error) {
	b.T.Helper()
	who, e := b.As(name)
	return b.Ballots.Dispute(b.Ctx, who, e, b.Motion.ID, b.Voters["1-1-1"], "没有商量过")
}

func (b *Meeting) Agreed(d *model.Dispute, choice vote.Choice) ballot.Agreement {
	return ballot.Agreement{
		MotionID: b.Motion.ID, DisputeID: d.ID, By: model.ByAgreement, Choice: choice,
		SignedOn: quantity.DateOf(b.Time.Now()),
	}
}

func AsIs(*ballot.Paper) {}

func On(receiptID string) func(*ballot.Paper) {
	return func(p *ballot.Paper) { p.ReceiptID = receiptID }
}

// Receive logs the arrival of the given number of paper ballots in the receipt log (收票登记), and returns the entry's id.
// They are logged as received now or, if voting has closed, just before the close. The street logs them once a clerk
// may not.
func (b *Meeting) Receive(sheets int, collectors ...string) string {
	b.T.Helper()
	received := b.Time.Now()
	if !received.Before(b.Motion.ClosesAt) {
		received = b.Motion.ClosesAt.Add(-Millisecond)
	}
	by := Clerk
	if b.Reread().IsLateForReceipts(b.Time.Now()) {
		by = Street
	}
	line, err := b.Ballots.LogReceipt(b.Ctx, by, ballot.NewReceipt{
		MotionID: b.Motion.ID, Way: "box", Place: "门厅", Sheets: sheets, Collectors: collectors, ReceivedAt: received,
		Reason: "票箱刚找到",
	})
	b.Must(err)
	return line.ID
}

// CheckAllPapers has a colleague confirm every paper that awaits its second check.
func (b *Meeting) CheckAllPapers() {
	b.T.Helper()
	papers, _, err := b.Ballots.ListPendingPapers(b.Ctx, Clerk, b.Motion.ID, ballot.PendingFilter{Unchecked: true},
		0, 1000)
	b.Must(err)
	for _, p := range papers {
		_, err := b.Ballots.ConfirmPaper(b.Ctx, Colleague, b.Motion.ID, p.VoterID, 0)
		b.Must(err)
	}
}

// WriteOff writes off logged papers, with a colleague's confirmation.
func (b *Meeting) WriteOff(sheets int) {
	b.T.Helper()
	m, err := b.Ballots.WriteOff(b.Ctx, Clerk, b.Motion.ID, sheets, "多数了")
	b.Must(err)
	_, err = b.Ballots.ConfirmWriteOff(b.Ctx, Colleague, b.Motion.ID, m.WriteOffs[len(m.WriteOffs)-1].ID)
	b.Must(err)
}

// WantMatters asserts the vote's open matters, each written as its code and count.
func (b *Meeting) WantMatters(want ...string) {
	b.T.Helper()
	matters, err := b.ListOpenMatters(b.Store.Read(b.Ctx), b.Reread())
	b.Must(err)
	var got []string
	for _, m := range matters.Open {
		got = append(got, fmt.Sprint(m.Code, " ", m.Count))
	}
	if !slices.Equal(got, want) {
		b.T.Errorf("open matters %v, want %v", got, want)
	}
}

// WantValidBundle asserts that the evidence bundle passes verification.
func (b *Meeting) WantValidBundle() {
	b.T.Helper()
	var zip bytes.Buffer
	b.Must(b.WriteEvidenceBundle(b.Ctx, Street, b.Motion.ID, &zip))
	report, err := evidencetest.Verify(bytes.NewReader(zip.Bytes()), int64(zip.Len()), b.Key.Public())
	b.Must(err)
	if !report.IsValid() {
		b.T.Errorf("the bundle says %+v", report.Findings)
	}
}

func Agent(name string) *ballot.Proxy {
	return &ballot.Proxy{Agent: name, Matter: "表决加装电梯", Scope: "同意或反对", Until: "2099-12-31"}
}

func Invalid(reason model.InvalidReason) func(*ballot.Paper) {
	return func(p *ballot.Paper) { p.Choice, p.InvalidReason = vote.Invalid, reason }
}

// Scan creates a file uploaded by a staff member, and returns its id.
func (o *Office) Scan(by model.Caller) string {
	o.T.Helper()
	f := model.File{ID: store.NewID(), OwnerKind: by.Kind, OwnerID: by.ID, MediaType: "image/png", Size: 1,
		CreatedAt: Start}
	o.Insert([]model.File{f})
	return f.ID
}

// RetractAndWant retracts the paper ballot entered for a home, and asserts that the home's choice afterwards equals
// counts. who is the staff member who retracts it, and at is the home's address, such as "1-1-1".
func (b *Meeting) RetractAndWant(who model.Caller, at string, counts vote.Choice) {
	b.T.Helper()
	row, err := b.Ballots.RetractPaper(b.Ctx, who, b.Motion.ID, b.Voters[at], 0, "录错了户")
	b.Must(err)
	if kept := b.Voter(at); kept.Choice != counts || *row != kept {
		b.T.Errorf("kept %+v, answered %+v, want %q", kept, row, counts)
	}
}

// Supervisors exports the vote's result as a workbook, and returns the names in its row 监票人 (scrutineers).
func (b *Meeting) Supervisors() string {
	b.T.Helper()
	var file bytes.Buffer
	b.Must(b.WriteResultWorkbook(b.Ctx, Street, b.Motion.ID, &file))
	book, err := excelize.OpenReader(&file)
	b.Must(err)
	rows, err := book.GetRows("结果")
	b.Must(err)
	for _, row := range rows {
		if len(row) > 1 && row[0] == "监票人" {
			return row[1]
		}
	}
	return ""
}

// StrikeLine has the clerk strike a line of the receipt log, and the colleague confirm that where it is needed.
func (b *Meeting) StrikeLine(id, reason string) {
	line, err := b.Ballots.StrikeReceipt(b.Ctx, Clerk, b.Motion.ID, id, reason)
	b.Must(err)
	if line.StruckAt == nil {
		_, err = b.Ballots.StrikeReceipt(b.Ctx, Colleague, b.Motion.ID, id, "")
		b.Must(err)
	}
}

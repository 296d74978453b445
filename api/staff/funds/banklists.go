package funds

import (
	"cmp"
	"context"
	"fmt"
	"net/http"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/bank"
)

// largestBankList is the size limit, in bytes, of an uploaded bank statement (银行流水). It leaves room for the 5,000 rows
// that a file may have.
const largestBankList = 8 << 20

func (h *handlers) bankLists(a *api.API) {
	load := staff.CreateRoute("/bank-lists", fundsTag,
		"read a bank's statement list (.xlsx, .xls, .et, .csv) and propose to which pledges its rows belong; "+
			"200 for a dry run",
		model.EnterFunds)
	load.MaxBody = largestBankList
	api.Handle(a, load, h.loadBankList)
	api.HandleOn(a, h.onBankList(staff.GetRoute("/bank-lists/{id}", fundsTag,
		"an imported bank statement with the current status of its rows", model.EnterFunds)), h.showBankList)
	api.HandleOn(a, h.onBankList(staff.PostRoute("/bank-lists/{id}/book", fundsTag,
		"enter rows of a bank statement as receipts; another person books them", model.EnterFunds)), h.bookBankList)
	api.Handle(a, staff.GetRoute("/bank-candidates", fundsTag,
		"find the homes and pledges that a transfer can be booked to", model.EnterFunds), h.searchBankCandidates)
	api.Handle(a, staff.PostRoute("/twin-answers", fundsTag, "say whether records that look alike are the same payment",
		model.EnterFunds), h.answerTwins)
}

func (h *handlers) onBankList(r api.Route) api.RouteOn[*model.BankList] {
	return api.On(r, api.ByID(h.Bank.BankListOf))
}

type bankListBody struct {
	ID       string             `json:"id,omitempty" doc:"the id of the imported bank statement; omitted for a dry run"`
	Rows     int                `json:"rows" doc:"the number of rows that hold a transaction, whether readable or not"`
	Valid    int                `json:"valid" doc:"the number of readable rows"`
	Known    int                `json:"known" doc:"the number of rows that already appeared in an earlier bank statement"`
	Outgoing int                `json:"outgoing" doc:"the number of outgoing payments (支出), which are shown but not matched to pledges"`
	Entered  int                `json:"entered" doc:"the number of rows fully covered by receipts that were entered from a bank statement or that a clerk confirmed to be the same payment"`
	Errors   []workbook.Finding `json:"errors" doc:"the errors of the rows that were skipped"`
	Warnings []workbook.Finding `json:"warnings"`
	Items    []bankRowBody      `json:"items"`
	Total    int                `json:"total"`
}

type bankRowBody struct {
	Sheet      string              `json:"sheet"`
	Row        int                 `json:"row" doc:"the row number in the spreadsheet"`
	Status     model.VoucherStage  `json:"status" enum:"@bank_row"`
	Known      bool                `json:"known" doc:"true if the transaction already appeared in an earlier bank statement"`
	Direction  model.Direction     `json:"direction" enum:"@bank_direction"`
	OnDate     quantity.Date       `json:"on" format:"date"`
	Amount     quantity.Fen        `json:"amount_fen"`
	Reference  string              `json:"reference,omitempty" doc:"the bank's reference number for the transaction"`
	Payer      string              `json:"payer,omitempty"`
	Words      string              `json:"words,omitempty" doc:"the transaction's summary, remark and purpose (摘要、附言、用途)"`
	ReceiptID  string              `json:"receipt_id,omitempty"`
	Proposed   string              `json:"proposed_pledge_id,omitempty" doc:"the id of the one pledge that matches the row with high certainty"`
	Candidates []bankCandidateBody `json:"candidates" doc:"the pledges that the row may belong to, most likely first"`

	Open     quantity.Fen             `json:"open_fen" doc:"the part of the row's amount that can still be entered as a receipt"`
	Receipts []bankReceiptBody        `json:"receipts" doc:"the receipts entered or booked for the row; several if the amount was split"`
	Parts    []bankCandidateBody      `json:"proposed_parts" doc:"a proposed split of the row: the candidates whose left_fen add up to open_fen"`
	Caution  string                   `json:"caution,omitempty" doc:"the reason why no pledge is proposed, such as a doubt about the most likely candidate or a possible duplicate in twins"`
	Twins    []bank.PossibleDuplicate `json:"twins,omitempty" doc:"the existing receipts that may be the same payment as this row"`
}

type bankReceiptBody struct {
	ID     string       `json:"id"`
	Label  string       `json:"label,omitempty" doc:"the label of the home"`
	Amount quantity.Fen `json:"amount_fen"`
	SameAs string       `json:"same_as,omitempty" doc:"the receipt's reference, if a clerk has confirmed that the receipt and this row are the same payment"`
}

type bankCandidateBody struct {
	PledgeID    string                   `json:"pledge_id"`
	Purpose     fundbody.PurposeBody     `json:"purpose"`
	Contributor fundbody.ContributorBody `json:"contributor"`
	Source      model.Source             `json:"source,omitempty" enum:"@source" doc:"the funding source of the pledge that the payment would count towards; omitted if the clerk has to choose it, and in search results"`
	Estate      string                   `json:"estate"`
	Collection  string                   `json:"collection_title,omitempty"`
	Left        quantity.Fen             `json:"left_fen" doc:"the amount of the pledge that is still to be received"`
	Sure        bank.Certainty           `json:"sure" enum:"@certainty"`
	Reasons     []bank.Reason            `json:"reasons" enum:"@bank_reason"`

	MayExceed bool `json:"may_exceed,omitempty" doc:"true if more than left_fen can be entered: for a home in a collection, and with above_share for a lift share"`
}

type bankListAnswer struct {
	Status int
	Body   bankListBody
}

func (h *handlers) loadBankList(ctx context.Context, in *struct {
	api.Upload
	DryRun bool `query:"dry_run" doc:"if true, returns the report and the proposed matches without storing anything"`
}) (*bankListAnswer, error) {
	content, size, _, err := in.Content()
	if err != nil {
		return nil, err
	}
	list, err := h.Bank.ImportStatement(ctx, api.Caller(ctx), content, size, in.DryRun)
	if err != nil {
		return nil, err
	}
	answer := &bankListAnswer{Status: http.StatusCreated, Body: bankListOf(list)}
	if in.DryRun {
		answer.Status = http.StatusOK
	}
	return answer, nil
}

func (h *handlers) showBankList(ctx context.Context, bankList *model.BankList, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[bankListBody], error) {
	list, err := h.Bank.BankList(ctx, api.Caller(ctx), bankList, in.Offset(), in.PageSize)
	return api.Convert(list, err, bankListOf)
}

func bankListOf(l *bank.List) bankListBody {
	b := bankListBody{
		ID: l.List.ID, Rows: l.Counts.Rows, Valid: l.Counts.Rows, Known: l.Counts.Known, Outgoing: l.Counts.Outgoing,
		Entered: l.Counts.Entered, Total: l.Counts.Rows,
		Items: slicex.Map(l.Rows, bankRowOf),
	}
	for _, f := range l.Findings {
		if f.Warning {
			b.Warnings = append(b.Warnings, f.Finding)
		} else {
			b.Errors, b.Rows = append(b.Errors, f.Finding), b.Rows+1
		}
	}
	return b
}

func bankRowOf(r bank.Row) bankRowBody {
	m := &r.Movement
	b := bankRowBody{
		Sheet: r.Sheet, Row: r.Line, Status: "open", Known: r.Known, Direction: m.Direction, OnDate: m.OnDate,
		Amount: m.Amount, Reference: m.Reference,
		Payer: r.Payer, Words: r.Words, Open: r.OpenAmount(), Twins: r.Twins,
	}
	switch {
	case m.Direction == model.MoneyOut:
		b.Status = "outgoing"
	case !r.Open():
		b.Status = r.Receipts.Stage()
		b.ReceiptID = r.Receipts[0].ID
	case bank.HasUnanswered(r.Twins):
		b.Caution = bank.TwinCaution
	case len(r.Proposed) == 0:
	case r.Proposed[0].Sure == bank.SureHigh:
		b.Proposed = r.Proposed[0].Pledge.ID
	default:
		b.Caution = r.Proposed[0].Caution
	}
	for _, v := range r.Receipts {
		receipt := bankReceiptBody{ID: v.ID, Label: v.Label, Amount: v.Amount}
		if v.IsSame {
			receipt.SameAs = v.Reference
		}
		b.Receipts = append(b.Receipts, receipt)
	}
	b.Candidates = slicex.Map(r.Proposed, newBankCandidateBody)
	b.Parts = slicex.Map(r.Parts, newBankCandidateBody)
	return b
}

func newBankCandidateBody(c bank.Candidate) bankCandidateBody {
	p := c.Pledge
	return bankCandidateBody{
		PledgeID: p.ID, Purpose: fundbody.PurposeBody{Type: p.PurposeType, ID: p.PurposeID}, Source: c.Source,
		Left: c.Left, Sure: c.Sure, Reasons: c.Reasons, Collection: p.CollectionTitle, Estate: c.Estate,
		MayExceed: p.IsLiftShare() || p.CollectionID != "",
		Contributor: fundbody.ContributorBody{Type: p.Contributor, PropertyID: p.PropertyID, Label: p.Label,
			Name: p.ContributorName},
	}
}

func (h *handlers) searchBankCandidates(ctx context.Context, in *struct {
	api.Page
	Words string `query:"q" maxLength:"100" doc:"the search text: an estate's name, door numbers or remittance codes"`
}) (*api.Body[api.List[bankCandidateBody]], error) {
	found, err := h.Bank.SearchCandidates(ctx, api.Caller(ctx), in.Words)
	if err != nil {
		return nil, err
	}
	rest := found[min(in.Offset(), len(found)):]
	return api.Answer(api.ListOf(rest[:min(in.PageSize, len(rest))], int64(len(found)), newBankCandidateBody)), nil
}

func (h *handlers) bookBankList(ctx context.Context, bankList *model.BankList, in *struct {
	api.IDPath
	Body struct {
		Rows []struct {
			Sheet    string       `json:"sheet,omitempty" maxLength:"100" doc:"the name of the worksheet; required if several worksheets have a row with this number"`
			Row      int          `json:"row" minimum:"1" maximum:"2000000"`
			PledgeID string       `json:"pledge_id,omitempty" minLength:"1" maxLength:"64" doc:"the id of the pledge that receives the row's whole open amount (open_fen)"`
			Parts    []bank.Part  `json:"parts,omitempty" maxItems:"100" doc:"divides the row among pledges, instead of pledge_id; the amounts must add up to open_fen, and all parts are entered or none"`
			Source   model.Source `json:"source,omitempty" maxLength:"24" doc:"the source of the money, for a pledge that has several sources"`

			AboveShare bool `json:"above_share,omitempty" doc:"allows any amount of cash for a home's lift share; the excess is owed back to the home"`
		} `json:"rows" minItems:"1" maxItems:"200"`
	}
}) (*api.Body[bank.Entered], error) {
	choices := make([]bank.Choice, 0, len(in.Body.Rows))
	for i, r := range in.Body.Rows {
		field := fmt.Sprintf("body.rows[%d]", i)
		if (r.PledgeID == "") == (len(r.Parts) == 0) {
			return nil, fault.InvalidField(field+".pledge_id", "请选择一位出资人，或者分给几户，二者取一")
		}
		choice := bank.Choice{Sheet: r.Sheet, Row: r.Row, AboveShare: r.AboveShare}
		if r.PledgeID != "" {
			choice.Parts = []bank.Part{{Field: field, PledgeID: r.PledgeID, Source: r.Source}}
		}
		for j, part := range r.Parts {
			part.Field = fmt.Sprintf("%s.parts[%d]", field, j)
			part.Source = cmp.Or(part.Source, r.Source)
			choice.Parts = append(choice.Parts, part)
		}
		choices = append(choices, choice)
	}
	return api.AnswerWith(h.Bank.EnterStatementRows(ctx, api.Caller(ctx), bankList, choices))
}

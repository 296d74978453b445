package funds

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/funds"
)

// fundPapers declares the routes that export certificates, pledges and ledgers as PDF files or workbooks.
func (h *handlers) fundPapers(a *api.API) {
	api.HandleOn(a, h.onPledge(staff.GetRoute("/pledges/{id}/certificate.pdf", fundsTag,
		"what a contributor has pledged and paid, with owners' names, A4; logged", model.PrintPapers)), h.writeCertificate)
	api.Handle(a, staff.GetRoute("/certificates.pdf", fundsTag,
		"the certificates of all contributors to a lift or an estate, with owners' names, A4; logged", model.PrintPapers),
		h.writeCertificates)
	api.Handle(a, staff.GetRoute("/pledges.pdf", fundsTag, "the pledges to a lift or an estate, A4; logged",
		model.ReadFunds),
		h.pledgeList)
	api.Handle(a, staff.GetRoute("/pledges.xlsx", fundsTag, "the pledges to a lift or an estate as a workbook; logged",
		model.ReadFunds),
		h.pledgeBook)
	api.Handle(a, staff.GetRoute("/ledger.pdf", fundsTag, "income and expenditure, A4; logged", model.ReadFunds),
		h.ledgerList)
	api.Handle(a, staff.GetRoute("/ledger.xlsx", fundsTag, "income and expenditure as a workbook; logged",
		model.ReadFunds),
		h.ledgerBook)
}

// answerWithFile renders the data with the given function and returns it as a file download, or returns err if it is
// not nil.
func answerWithFile[T any](mediaType, name string, write func(io.Writer, T) error, of T, err error) (*api.File, error) {
	if err != nil {
		return nil, err
	}
	return api.NewDownload(mediaType, name, func(w io.Writer) error { return write(w, of) })
}

func (h *handlers) writeCertificate(ctx context.Context, pledge *model.Pledge, in *api.IDPath) (*api.File, error) {
	all, err := h.Funds.Certificate(ctx, api.Caller(ctx), pledge)
	return answerWithFile(staff.PDFType, "certificate-"+in.ID+".pdf", document.WriteCertificates, all, err)
}

func (h *handlers) writeCertificates(ctx context.Context, in *struct{ PurposeQuery }) (*api.File, error) {
	p, err := h.findPurpose(ctx, in.PurposeQuery)
	if err != nil {
		return nil, err
	}
	all, err := h.Funds.CertificatesFor(ctx, api.Caller(ctx), p)
	return answerWithFile(staff.PDFType, "certificates-"+p.ID+".pdf", document.WriteCertificates, all, err)
}

func (h *handlers) pledgeList(ctx context.Context, in *struct{ PurposeQuery }) (*api.File, error) {
	p, err := h.findPurpose(ctx, in.PurposeQuery)
	if err != nil {
		return nil, err
	}
	list, err := h.Funds.BuildPledgeList(ctx, api.Caller(ctx), p, funds.MaxPrintedRows)
	return answerWithFile(staff.PDFType, "pledges-"+p.ID+".pdf", document.WritePledges, list, err)
}

func (h *handlers) pledgeBook(ctx context.Context, in *struct{ PurposeQuery }) (*api.File, error) {
	p, err := h.findPurpose(ctx, in.PurposeQuery)
	if err != nil {
		return nil, err
	}
	list, err := h.Funds.BuildPledgeList(ctx, api.Caller(ctx), p, funds.MaxWorkbookRows)
	return answerWithFile(staff.WorkbookType, "pledges-"+p.ID+".xlsx", document.PledgeBook, list, err)
}

func (h *handlers) ledgerList(ctx context.Context, in *struct{ LedgerQuery }) (*api.File, error) {
	list, err := h.ledgerPaper(ctx, in.LedgerQuery, funds.MaxPrintedRows)
	return answerWithFile(staff.PDFType, "ledger.pdf", document.WriteLedger, list, err)
}

func (h *handlers) ledgerBook(ctx context.Context, in *struct{ LedgerQuery }) (*api.File, error) {
	list, err := h.ledgerPaper(ctx, in.LedgerQuery, funds.MaxWorkbookRows)
	return answerWithFile(staff.WorkbookType, "ledger.xlsx", document.LedgerBook, list, err)
}

func (h *handlers) ledgerPaper(ctx context.Context, q LedgerQuery, most int) (document.LedgerList, error) {
	p, err := h.findLedger(ctx, q)
	if err != nil {
		return document.LedgerList{}, err
	}
	return h.Funds.BuildLedgerList(ctx, api.Caller(ctx), q.toFilter(ctx), p, most)
}

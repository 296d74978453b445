package complaints

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/term"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/registry/address"
	"gongdi/service/support/calendar"
)

// Errors that reject a whole import file from the 12345 hotline.
var (
	ErrNoTickets = fault.New(fault.Invalid, "tickets_no_header",
		"没有找到表头：第一行应有“工单编号”和“诉求内容”"+workbook.AdviceForNoHeader)
	ErrTooManyTickets = fault.New(fault.TooLarge, "tickets_too_many", "一个文件最多 5000 行，请分成几个文件")
)

const mostTickets = 5000

// TicketImportResult is the result of importing a file of 12345 hotline tickets (工单).
type TicketImportResult struct {
	Rows     int                `json:"rows"`
	Filed    int                `json:"filed"`
	Known    int                `json:"known" doc:"the number of rows whose tickets were already filed"`
	Closed   int                `json:"closed" doc:"the number of rows skipped, with a warning, because the 12345 centre has closed the ticket"`
	Errors   []workbook.Finding `json:"errors" doc:"the errors in rows that were not filed"`
	Warnings []workbook.Finding `json:"warnings" doc:"the warnings, such as those about rows counted in filed, known or closed"`
	Items    []TicketFiled      `json:"items" doc:"the cases that were filed"`

	UnknownColumns []workbook.Finding `json:"unknown_columns" doc:"the unrecognised columns, which are read only if the parameter columns maps them; the error tickets_no_header also lists them"`
}

// TicketFiled is a row of a 12345 hotline file that was filed as a case or, in a dry run, would be.
type TicketFiled struct {
	Row        int              `json:"row"`
	Ticket     string           `json:"ticket_12345"`
	ID         string           `json:"id,omitempty"`
	Number     string           `json:"number,omitempty"`
	Category   string           `json:"category"`
	Label      string           `json:"category_label"`
	Department TicketDepartment `json:"department"`
	DueAt      time.Time        `json:"due_at"`
	Anonymous  bool             `json:"anonymous" doc:"true if the caller's name and numbers are hidden from departments"`
	EstateID   string           `json:"estate_id,omitempty"`

	Gist           string `json:"gist" doc:"the first words of the ticket"`
	Secret         bool   `json:"secret,omitempty" doc:"true if the case is secret (保密), also from the community"`
	AboutCommunity bool   `json:"about_community,omitempty" doc:"true if the ticket's words accuse the community, or the parameter about_community names it"`
}

// TicketDepartment is the department that is proposed as the lead (主办) of a ticket's case.
type TicketDepartment struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// errDry rolls back the transaction of a dry run.
var errDry = errors.New("a dry run")

// ImportTickets files the rows of a 12345 hotline spreadsheet as cases, each in its own transaction. Each ticket is
// filed once, so a repeated or interrupted import adds only the missing tickets. A case's time limit runs from when the
// hotline received the call, or from the import if the row has no usable time. columns is the clerk's column mapping,
// in the format of workbook.ParseColumnNames. isAboutCommunity says which tickets the clerk marked as about the
// community.
func (s *Service) ImportTickets(ctx context.Context, caller model.Caller, src io.ReaderAt, size int64,
	columns string, isAboutCommunity func(ticket string) bool, dry bool) (TicketImportResult, error) {
	headings, err := tickets.FindHeadings(ctx, src, size)
	if err != nil {
		return TicketImportResult{}, err
	}
	named, err := nameColumns(headings, columns)
	if err != nil {
		return TicketImportResult{}, err
	}
	unknown := listUnknownColumns(headings)
	rows, err := ticketRows(ctx, src, size, named)
	if errors.Is(err, ErrNoTickets) && len(unknown) > 0 {
		err = ErrNoTickets.At("query.columns", "如果只是列名不同，请选出哪一列是工单编号、哪一列是诉求内容").
			WithExtra("unknown_columns", unknown)
	}
	if err != nil {
		return TicketImportResult{}, err
	}
	now := s.Now()
	cal, err := calendar.Load(s.DB.Read(ctx), quantity.DateOf(now.AddDate(-1, 0, 0)))
	if err != nil {
		return TicketImportResult{}, err
	}
	estates, categories, err := s.estatesAndCategories(ctx, caller)
	if err != nil {
		return TicketImportResult{}, err
	}
	run := ticketImport{Service: s, caller: caller, dry: dry, now: now, cal: cal, estates: estates, categories: categories,
		seen: map[[2]string]bool{}, isAboutCommunity: isAboutCommunity,
		out: TicketImportResult{Rows: len(rows), UnknownColumns: unknown, Warnings: listUnreadSheets(headings, rows)}}
	for _, r := range rows {
		if err := run.importRow(ctx, r); err != nil {
			return run.out, fmt.Errorf("file row %d: %w", r.Number, err)
		}
	}
	return run.out, nil
}

// ticketImport holds the state of one running import of 12345 hotline tickets.
type ticketImport struct {
	*Service
	caller     model.Caller
	dry        bool
	now        time.Time
	cal        term.Calendar
	estates    *address.Estates
	categories map[string]string
	seen       map[[2]string]bool // pairs of ticket number and sheet, and of ticket number and text, seen so far
	out        TicketImportResult

	isAboutCommunity func(ticket string) bool
}

// readRow converts a spreadsheet row to a Filing, and returns it with the row's errors and warnings.
func (t *ticketImport) readRow(r row) (f Filing, wrong, odd []workbook.Finding) {
	f, wrong, odd = r.toFiling(t.now, t.cal)
	f.AboutCommunity = t.isAboutCommunity(f.Ticket)
	inSheet, withWords := [2]string{f.Ticket, "sheet " + r.Sheet}, [2]string{f.Ticket, "words " + f.Words}
	if f.Ticket != "" && (t.seen[inSheet] || t.seen[withWords]) {
		wrong = append(wrong, r.newFinding(ticketColumn, "repeated", "同一文件中已有这个工单编号；如果是另一件诉求，请改用不同的编号"))
	}
	t.seen[inSheet], t.seen[withWords] = true, true
	odd = append(odd, r.findEstate(t.estates, &f)...)
	if label := r.Text(categoryColumn); label != "" {
		if f.Category = t.categories[label]; f.Category == "" {
			odd = append(odd, r.newFinding(categoryColumn, "category_unknown", "没有这个分类，按内容分类"))
		}
	}
	return f, wrong, odd
}

func (t *ticketImport) importRow(ctx context.Context, r row) error {
	f, wrong, odd := t.readRow(r)
	if len(wrong) > 0 {
		t.out.Errors = append(t.out.Errors, wrong...)
		return nil
	}
	closed, returned, state := r.readState()
	came, err := t.fileTicket(ctx, f, r, closed)
	// Somebody else has just filed this ticket.
	for attempt := 0; errors.Is(err, gorm.ErrDuplicatedKey) && attempt < 3; attempt++ {
		came, err = t.fileTicket(ctx, f, r, closed)
	}
	if err != nil {
		return err
	}
	warn := func(what column, at int, code, message string) {
		t.out.Warnings = append(t.out.Warnings, r.findingAt(what, at, code, message))
	}
	switch number := r.Column(ticketColumn); {
	case came.same != nil:
		t.out.Known++
		if came.hidden {
			warn(ticketColumn, number, "secrecy_added", "来电人要求保密，或者反映的是社区，已登记的诉求 "+came.same.Number+" 同时改为保密")
		}
		if returned {
			warn(stateColumn, state, "ticket_returned", "这张工单被退回重办，内容没有变化，不再新建；请查看诉求 "+came.same.Number)
		}
		return nil
	case closed:
		t.out.Closed++
		warn(stateColumn, state, "ticket_closed", "12345 中心已办结或撤销这张工单，不再登记；如果仍需办理，请清空这一格")
		return nil
	case came.earlier != "":
		warn(ticketColumn, number, "ticket_reused",
			"这个编号已用于诉求 "+came.earlier+"，但内容不同，另行登记一件；如果是同一件事，请登记后合并")
	case answeredState.MatchString(r.Text(stateColumn)):
		warn(stateColumn, r.Column(stateColumn), "ticket_answered", "这张工单已有答复，仍按新诉求登记，请核对是否还需办理")
	}
	t.out.Warnings = append(t.out.Warnings, odd...)
	c := came.filed.Case
	t.out.Filed++
	t.out.Items = append(t.out.Items, TicketFiled{
		Row: r.Number, Ticket: f.Ticket, ID: c.ID, Number: c.Number, Category: c.CategoryCode,
		Department: TicketDepartment{Code: c.DepartmentCode, Name: c.DepartmentName},
		DueAt:      c.DueAt, Anonymous: c.Anonymous, EstateID: c.EstateID, Label: came.filed.CategoryName,
		Gist: makeGist(t.caller, f.Words, "", c.FiledAt, t.now), Secret: c.Secret, AboutCommunity: c.AboutCommunity,
	})
	return nil
}

// ticketOutcome is the result of importing one hotline ticket.
type ticketOutcome struct {
	filed   Filed
	same    *model.Complaint // the existing case with the same ticket number and text
	hidden  bool             // the existing case was made secret
	earlier string           // number of the latest case with the same ticket number but another text
}

// fileTicket files a hotline ticket as a case, unless it is closed or a case of the same street has the same ticket
// number and text. It returns gorm.ErrDuplicatedKey if somebody else files that ticket number concurrently.
func (t *ticketImport) fileTicket(ctx context.Context, f Filing, r row,
	closed bool) (out ticketOutcome, err error) {
	err = store.Tx(ctx, t.DB, func(tx *gorm.DB) error {
		var cases []model.Complaint
		err := tx.Raw("SELECT * FROM complaints WHERE ticket = ? ORDER BY id", f.Ticket).Scan(&cases).Error
		if err != nil {
			return fmt.Errorf("look for a ticket: %w", err)
		}
		taken := len(cases) // Counts all streets: the hotline may send one ticket to several.
		cases = slices.DeleteFunc(cases, func(c model.Complaint) bool {
			street := model.StreetOf(t.caller.AreaCode)
			return street != "" && model.StreetOf(c.AreaCode) != "" && !model.IsWithinArea(c.AreaCode, street)
		})
		if out, err = t.compareCases(tx, cases, f.Words, r.Text(wordsColumn)); err != nil {
			return err
		}
		switch {
		case out.same != nil && addsSecrecy(f, out.same) && t.caller.Covers(out.same.AreaCode):
			out.hidden = true
			err = t.hideCaller(ctx, tx, out.same.ID, f.AboutCommunity)
		case out.same == nil && !closed:
			// A ticket that comes back with nothing about confidentiality may be from the same caller.
			filing := f // a copy, because the transaction may be retried
			if len(cases) > 0 && !r.HasValue(anonymousColumn, publicColumn) {
				filing.Secret = f.Secret || cases[len(cases)-1].Secret
				filing.AboutCommunity = f.AboutCommunity || cases[len(cases)-1].AboutCommunity
			}
			out.filed, err = t.insertTicket(ctx, tx, filing, taken)
		}
		if err == nil && out.same != nil && f.NoCalls && t.caller.Covers(out.same.AreaCode) {
			err = stopCalls(tx, out.same)
		}
		if err == nil && t.dry {
			return errDry
		}
		return err
	})
	if errors.Is(err, errDry) {
		out.filed.Case.ID, out.filed.Case.Number, err = "", "", nil
	}
	return out, err
}

// compareCases checks whether one of cases has the same text as a hotline ticket. words is the ticket's text with its
// title, and withoutTitle is the text alone; either may match. The outcome holds the matching case or, if none matches,
// the number of the last case in the list. A case also matches by its outward text, and mobile and ID numbers are
// masked before comparing, because exported files have those.
func (t *ticketImport) compareCases(tx *gorm.DB, cases []model.Complaint,
	words, withoutTitle string) (out ticketOutcome, _ error) {
	plain := func(text string) string { return roster.Fold(redactReporter(document.PlainText(text), redaction{})) }
	said := []string{plain(words), plain(withoutTitle)}
	for i := range cases {
		stored, err := t.Vault.Decrypt(caseWords, cases[i].Words)
		if err != nil {
			return out, fmt.Errorf("read case %s: %w", cases[i].ID, err)
		}
		_, body, titled := strings.Cut(stored, "\n")
		outward, err := t.readProposed(tx, &cases[i], departments)
		if err != nil {
			return out, err
		}
		isSameText := slices.Contains(said, plain(stored)) || slices.Contains(said, plain(outward.words))
		if isSameText || titled && plain(body) == said[0] {
			return ticketOutcome{same: &cases[i]}, nil
		}
		out.earlier = cases[i].Number
	}
	return out, nil
}

// addsSecrecy reports whether a ticket that comes again asks for more secrecy than its case has.
func addsSecrecy(f Filing, c *model.Complaint) bool {
	addsCommunity := f.AboutCommunity && !c.AboutCommunity
	return addsCommunity || (f.Secret && !c.Secret)
}

// hideCaller makes a case secret, so that only the street sees who called the hotline.
func (t *ticketImport) hideCaller(ctx context.Context, tx *gorm.DB, id string, isAboutCommunity bool) error {
	d, err := t.beginStep(ctx, tx, t.caller, id, t.lockCase)
	if err != nil {
		return err
	}
	return d.markSecret(isAboutCommunity, "")
}

// insertTicket files a 12345 hotline ticket as a case. It also inserts a unique key for the ticket, so that two
// concurrent imports cannot both file it. The key is normally the ticket number. If some cases already have that
// number, the argument earlier is their count, and the key is the number's hash followed by that count.
func (t *ticketImport) insertTicket(ctx context.Context, tx *gorm.DB, f Filing, earlier int) (Filed, error) {
	key := f.Ticket
	if earlier > 0 {
		key = fmt.Sprintf("%.20x#%d", sha256.Sum256([]byte(f.Ticket)), earlier)
	}
	filed, err := t.fileCase(ctx, tx, t.caller, f)
	if err != nil {
		return filed, err
	}
	const insert = "INSERT INTO hotline_tickets (ticket, complaint_id) VALUES (?, ?)"
	return filed, store.Exec(tx, "note a ticket", insert, key, filed.Case.ID)
}

// ticketRows reads the rows below the header of each sheet that has one.
func ticketRows(ctx context.Context, src io.ReaderAt, size int64,
	named map[workbook.HeadedColumn]column) ([]row, error) {
	var rows []row
	list := tickets
	list.Named = named
	headers, err := list.Read(ctx, src, size, func(r *workbook.Record[column]) error {
		read := slices.DeleteFunc(slices.Collect(maps.Keys(r.Columns)), func(c column) bool { return c == ignoredColumn })
		if !r.HasValue(read...) {
			return nil
		}
		if len(rows) == mostTickets {
			return ErrTooManyTickets
		}
		rows = append(rows, row{r})
		return nil
	})
	if err == nil && headers == 0 {
		err = ErrNoTickets
	}
	return rows, err
}

// estatesAndCategories returns the names of the caller's estates, and the codes of today's case categories by
// label and by code.
func (s *Service) estatesAndCategories(ctx context.Context,
	caller model.Caller) (*address.Estates, map[string]string, error) {
	estates, err := registry.ReadKnownEstates(s.DB.Read(ctx), caller.AreaCode)
	if err != nil {
		return nil, nil, err
	}
	routed, err := s.Categories(ctx, caller, "")
	if err != nil {
		return nil, nil, err
	}
	categories := map[string]string{}
	for _, r := range routed {
		categories[r.Category.Label], categories[r.Category.Code] = r.Category.Code, r.Category.Code
	}
	return estates, categories, nil
}

package funds

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/funds/dues"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
)

// ErrExportTooLarge means that an export has too many rows for one file, so the user must narrow the selection.
var ErrExportTooLarge = fault.New(fault.TooLarge, "paper_too_long", "内容太多，一个文件放不下：请按项目输出，或者改用表格文件")

// MaxWorkbookRows limits the number of records, such as pledges or ledger entries, in a funds export to a workbook.
// MaxPrintedRows is the limit for a printed list.
const (
	MaxWorkbookRows = 50_000
	MaxPrintedRows  = 10_000
)

// CheckRowCount returns ErrExportTooLarge if a document's number of rows, total, exceeds the limit given as most.
func CheckRowCount(total int64, most int) error {
	if total > int64(most) {
		return ErrExportTooLarge.WithExtra("at_most", most)
	}
	return nil
}

// StatusWords maps each pledge status to the Chinese label that staff see.
var StatusWords = map[Status]string{
	StatusPledged: "认缴", StatusConfirmed: "已确认", StatusPartReceived: "部分到账", StatusReceived: "已到账", StatusRefunded: "已退还",
	StatusWithdrawn: "已撤回", StatusLapsed: "已失效",
}

// inKindStatusWords replaces the labels that speak of money, for labour and goods.
var inKindStatusWords = map[Status]string{StatusPartReceived: "部分提供", StatusReceived: "已提供"}

// nameVoucher returns the Chinese label of a voucher's kind. Labour and goods are never called 到账.
func nameVoucher(kind model.VoucherKind, source model.Source) string {
	if kind == model.Receipt && source == model.InKind {
		return "折价"
	}
	return VoucherWords[kind]
}

var (
	// LapseWords maps each reason why a pledge lapses (失效) to the Chinese label that staff see.
	LapseWords = map[Lapse]string{
		LapseMotion: "表决未通过或已失效", LapseChanged: "方案已变更", LapseWithdrawn: "方案已撤回", LapseShare: "分摊额超过所附上限",
		LapseHomes: "出资户数少于所附条件", LapseVariant: "另一个方案已生效", LapseOwnerLeft: "出资人签约前已过户或去世",
	}
	// ContributorWords maps each kind of contributor to the Chinese label that staff see.
	ContributorWords = map[model.Contributor]string{
		model.Household: "住户", model.AllOwners: "全体业主", model.OriginalUnit: "原产权单位", model.PipelineCompany: "管线单位",
		model.SocialCapital: "社会资本", model.Treasury: "财政",
	}
	// VoucherWords maps each kind of voucher to the Chinese label that staff see.
	VoucherWords = map[model.VoucherKind]string{model.Receipt: "到账", model.Refund: "退还", model.Expense: "支出",
		model.Reversal: "冲销", model.Transfer: "划转"}
	// GroundWords maps each policy ground for treasury money (财政资金) to the Chinese label that staff see.
	GroundWords = map[model.FiscalGround]string{
		model.GroundInfrastructure: "公共基础设施", model.GroundNoOwnerUnit: "无产权单位管理", model.GroundUnable: "居民或原产权单位无力承担",
		model.GroundNoFund: "无维修资金",
	}
)

// NewProvenance returns the author and time to print on a document that the caller generates now.
func (s *Service) NewProvenance(tx *gorm.DB, caller model.Caller) (model.Provenance, error) {
	return identity.Maker(tx, s.Vault, caller.ID, s.Now())
}

// StaffNames returns the names of all staff accounts, by id. The username stands in for an empty name.
func (s *Service) StaffNames(tx *gorm.DB) (map[string]string, error) {
	var rows []struct{ ID, Username, Name string }
	if err := tx.Raw("SELECT id, username, name FROM staff").Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read who keeps the ledger: %w", err)
	}
	names := map[string]string{}
	for _, r := range rows {
		name, err := s.Vault.Decrypt("staff.name", r.Name)
		if err != nil {
			return nil, fmt.Errorf("read the name of account %s: %w", r.ID, err)
		}
		names[r.ID] = cmp.Or(name, r.Username)
	}
	return names, nil
}

// RecordExport writes an audit record that the caller exported a document. The argument thing identifies the document's
// subject.
func (s *Service) RecordExport(ctx context.Context, caller model.Caller, right model.Right, thing model.About,
	area string) error {
	return s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: right, Verb: "export", ObjectType: thing.Type,
		ObjectID: thing.ID, AreaCode: area})
}

// BuildPledgeList returns the printable list of pledges to a lift or estate (认缴清单), with owners' names masked, and
// records the export in the audit log. It returns ErrExportTooLarge if the number of pledges exceeds the argument most.
func (s *Service) BuildPledgeList(ctx context.Context, caller model.Caller, p *Purpose,
	most int) (document.PledgeList, error) {
	list := document.PledgeList{Purpose: p.Label, Lift: p.Type == model.ForLift}
	rows, total, err := s.PledgesTo(ctx, p.Purpose, 0, most)
	if err == nil {
		err = CheckRowCount(total, most)
	}
	if err != nil {
		return list, err
	}
	db := s.DB.Read(ctx)
	came, err := totalsOf(db, Filter{Purpose: p.Purpose}, BySource)
	if err != nil {
		return list, err
	}
	pledged := map[model.Source]quantity.Fen{}
	for i := range rows {
		list.Lines = append(list.Lines, linesOf(i+1, &rows[i])...)
		for _, part := range rows[i].Parts {
			if !rows[i].Standing.isOver() {
				pledged[part.Source] += part.Amount
			}
		}
	}
	list.Sources = sourceTotals(pledged, came)
	if list.Collections, err = s.describeTotals(ctx, p.Purpose, came); err != nil {
		return list, err
	}
	if list.From, err = s.NewProvenance(db, caller); err != nil {
		return list, err
	}
	return list, s.RecordExport(ctx, caller, model.ReadFunds, model.About{Type: "pledges_" + string(p.Type), ID: p.ID},
		p.AreaCode)
}

// describeTotals returns the sentences that a paper for staff prints above a ledger's totals by source.
func (s *Service) describeTotals(ctx context.Context, of model.Purpose, bySource []Total) ([]string, error) {
	lines, err := s.describeHouseholds(ctx, of, (*dues.Summary).DescribeProgress)
	_, inKind := splitInKind(bySource)
	return append(lines, describeInKind(inKind)...), err
}

func linesOf(number int, p *PledgeView) []document.PledgeLine {
	who, masked := contributorName(p.Contributor, p.ContributorName), ""
	if p.Holder != nil {
		who, masked = p.Label, p.Holder.Names
	}
	return slicex.Map(p.ListPartsInUse(), func(part model.PledgePart) document.PledgeLine {
		line := document.PledgeLine{
			Number: number, Contributor: who, Owners: masked, Source: model.Sources[part.Source],
			Status: StatusWords[p.Standing.Status], Notes: notesOn(p),
			Pledged: part.Amount, Takings: p.Standing.Takings[part.Source], Counts: !p.Standing.isOver(),
			On: quantity.DateOf(p.CreatedAt), Unpriced: part.Source == model.InKind && part.Amount == 0,
		}
		if part.Source == model.InKind {
			line.Status = cmp.Or(inKindStatusWords[p.Standing.Status], line.Status)
		}
		return line
	})
}

// contributorName returns the display name of a contributor that is not a household, as "kind：name". It returns only
// the kind's label if the name is empty or the same as that label.
func contributorName(kind model.Contributor, name string) string {
	if word := ContributorWords[kind]; name != "" && name != word {
		return word + "：" + name
	}
	return ContributorWords[kind]
}

func notesOn(p *PledgeView) string {
	var notes []string
	if p.CollectionID != "" {
		notes = append(notes, "筹资："+p.CollectionTitle)
	}
	if p.IsOffer() {
		notes = append(notes, "自愿"+cmp.Or(model.OfferKinds[p.OfferedKind()], "出资"))
	}
	if p.Holder != nil && p.Holder.Note != "" {
		notes = append(notes, p.Holder.Note)
	}
	if p.Standing.Because != "" {
		notes = append(notes, LapseWords[p.Standing.Because])
	}
	if owed := p.OwedBack(); owed > 0 {
		notes = append(notes, "应退 "+owed.String()+" 元")
	}
	if p.Standing.Settled != nil && p.Standing.StillToCome() > 0 {
		notes = append(notes, "结算应补 "+p.Standing.StillToCome().String()+" 元")
	}
	if p.Most != nil {
		notes = append(notes, "分摊额至多 "+p.Most.String()+" 元")
	}
	if p.LeastHomes != nil {
		notes = append(notes, fmt.Sprintf("至少 %d 户出资", *p.LeastHomes))
	}
	if p.DueOn != "" && !p.Standing.isOver() && !p.IsUnpriced() {
		notes = append(notes, p.DueOn.Words()+"前缴")
	}
	if p.Ground != "" {
		notes = append(notes, "依据："+GroundWords[p.Ground])
	}
	return strings.Join(notes, "；")
}

// sourceTotals returns the pledged, received, refunded and spent amounts of each source of money that has any, in the
// order of model.SourceOrder. It leaves out labour and goods.
func sourceTotals(pledged map[model.Source]quantity.Fen, came []Total) []document.SourceTotal {
	var out []document.SourceTotal
	for _, source := range model.SourceOrder {
		if source == model.InKind {
			continue
		}
		t := document.SourceTotal{Source: model.Sources[source], Pledged: pledged[source]}
		for _, c := range came {
			if c.Key == string(source) {
				t.In, t.Refunded, t.Out = c.In, c.Refunded, c.Out
			}
		}
		if t.Pledged != 0 || t.In != 0 || t.Refunded != 0 || t.Out != 0 {
			out = append(out, t)
		}
	}
	return out
}

// BuildLedgerList returns the printable ledger (收支台账) of the entries that match f, in booking order, and records the
// export in the audit log. p is the lift or estate that f selects, or nil if the ledger may cover several. It returns
// ErrExportTooLarge if the number of entries exceeds the argument most.
func (s *Service) BuildLedgerList(ctx context.Context, caller model.Caller, f Filter, p *Purpose,
	most int) (document.LedgerList, error) {
	list := document.LedgerList{Several: p == nil}
	rows, total, err := s.Ledger(ctx, f, 0, most)
	if err == nil {
		err = CheckRowCount(total, most)
	}
	if err != nil {
		return list, err
	}
	db := s.DB.Read(ctx)
	labels, thing, area := map[string]string{}, model.About{Type: "ledger"}, caller.AreaCode
	if p != nil {
		list.Purpose, labels[p.ID], thing.ID, area = p.Label, p.Label, p.ID, p.AreaCode
	} else if list.Purpose, labels, err = purposesIn(db, caller.AreaCode); err != nil {
		return list, err
	}
	names, err := s.StaffNames(db)
	if err != nil {
		return list, err
	}
	if list.From, err = s.NewProvenance(db, caller); err != nil {
		return list, err
	}
	endedVotes, err := describeEndedVotes(db, rows)
	if err != nil {
		return list, err
	}
	for i := range rows {
		r := &rows[i]
		e := entryOf(r)
		if ended := endedVotes[r.MotionID]; ended != "" {
			e.Ground = ended
		}
		e.Purpose, e.EnteredBy, e.CheckedBy = labels[r.PurposeID], names[r.EnteredBy], names[r.CheckedBy]
		list.Entries = append(list.Entries, e)
	}
	sums, err := totalsOf(db, f, BySource)
	if err != nil {
		return list, err
	}
	list.Sources = sourceTotals(nil, sums)
	if list.Collections, err = s.describeTotals(ctx, f.Purpose, sums); err != nil {
		return list, err
	}
	return list, s.RecordExport(ctx, caller, model.ReadFunds, thing, area)
}

func entryOf(r *LedgerEntry) document.LedgerEntry {
	adds := r.Total()
	e := document.LedgerEntry{
		On: r.OnDate, Kind: nameVoucher(r.ShownKind(), r.Source), Source: model.Sources[r.Source], Who: r.Label, Note: r.Note,
		Reference: r.Reference, In: adds.In, Refunded: adds.Refunded, Out: adds.Out, Ground: GroundWords[r.Ground],
	}
	if r.Source == model.InKind { // Its value stays out of the columns of money.
		e.Note = strings.TrimSpace(fmt.Sprintf("折价%s元 %s", e.In+e.Refunded+e.Out, e.Note))
		e.In = 0
		e.Refunded = 0
		e.Out = 0
	}
	switch {
	case r.Payee != "":
		e.Who = r.Payee
	case r.Contrib != "" && r.Contrib != model.Household:
		e.Who = contributorName(r.Contrib, r.CalledBy)
	}
	if r.MotionID != "" {
		e.Ground = "业主表决通过"
	}
	if r.Stage == model.VoucherReversed {
		e.Mark = "已冲销"
	}
	return e
}

const purposesOfArea = `SELECT p.id, CONCAT(p.unit_label, '加装电梯') AS label FROM lift_plans p WHERE p.area_code BETWEEN ?
UNION ALL SELECT e.id, CONCAT(e.name, '改造') AS label FROM estates e WHERE e.area_code BETWEEN ?`

// purposesIn returns the name of an area, and the labels of all its lift plans and estates by id.
func purposesIn(db *gorm.DB, area string) (name string, labels map[string]string, err error) {
	labels, err = store.ReadNames(db, purposesOfArea, access.Area(area), access.Area(area))
	if err != nil {
		return "", nil, fmt.Errorf("name the purposes of area %s: %w", area, err)
	}
	name, err = store.Value[string](db, "the name of area "+area, "SELECT name FROM areas WHERE code = ?", area)
	return name, labels, err
}

package doors

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/paper"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
	"gongdi/service/surveys"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Errors for printing and finding paper ballots.
var (
	ErrNothingToPrint = fault.New(fault.Conflict, "nothing_to_print", "该范围内没有需要打印的住户")
	ErrSheetOutdated  = fault.New(fault.Conflict, "sheet_outdated", "这张纸印制以后名册作了更正，它所对应的表决人已不在名册上；请按更正后的名册重新打印")
	ErrSameScope      = fault.New(fault.Invalid, "scope_differs", "一张纸上的几个事项须属于同一小区、同一类别（业主表决或意愿征询）")
	errPrintRepeated  = ErrNothingToPrint.At("body", "这次打印已经提交过，请重新打印")
)

// privacyLine is the default privacy notice of a paper ballot. Another is printed if the result will list participation
// by door number.
const privacyLine = "个人信息说明：所填信息仅用于本次表决的身份核实、计票与存档，依法保存，不作他用。"

// Printing is a request to print paper ballots for one or several motions of the same estate.
type Printing struct {
	MotionIDs []string `json:"motion_ids" minItems:"1" maxItems:"5" uniqueItems:"true"`
	Building  string   `json:"building,omitempty" maxLength:"64"` // Empty selects all, as for Unit.
	Unit      string   `json:"unit,omitempty" maxLength:"64"`
	VoterID   string   `json:"voter_id,omitempty" maxLength:"64" doc:"the id of a voter, to print only that voter's paper"`
	ByPost    bool     `json:"-"` // For CheckPrinting only: check the letters of PrepareLetters instead.
}

// PreparePapers stores a sheet (printed ballot) for each selected voter, with a code that identifies the voter and the
// motions, and returns the data to print in door-to-door order. A voter with the same homes in several motions gets one
// sheet for all of them. If the selected voters differ between the motions, it returns ErrSameScope, and each motion
// must be printed separately.
func (s *Service) PreparePapers(ctx context.Context, caller model.Caller, p Printing) (document.Papers, error) {
	var papers document.Papers
	var first *model.Motion
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		motions, err := s.findPrintable(tx, caller, p.MotionIDs)
		if err != nil {
			return err
		}
		first = motions[0]
		voters, err := s.sheetVoters(tx, motions, p)
		if err != nil {
			return err
		}
		if papers, err = s.insertSheets(tx, caller, motions, voters); err != nil {
			return err
		}
		for _, m := range motions {
			if err := s.Audit.RecordOn(ctx, tx, caller, model.PrintPapers, m, "print", ""); err != nil {
				return err
			}
		}
		return nil
	})
	if err == nil && len(papers.Voters) == 0 { // A repeated request, whose first response is not stored.
		err = errPrintRepeated
	}
	if err == nil {
		papers.PhoneCode, err = s.phoneCode(ctx, first)
	}
	return papers, err
}

func (s *Service) findPrintable(tx *gorm.DB, caller model.Caller, ids []string) ([]*model.Motion, error) {
	motions := make([]*model.Motion, 0, len(ids))
	for i, id := range ids {
		m, err := motion.Read(tx, id)
		if errors.Is(err, fault.ErrNotFound) || err == nil && !caller.Covers(m.AreaCode) {
			return nil, fault.InvalidField(fmt.Sprintf("body.motion_ids[%d]", i), "没有这个事项")
		}
		if err != nil {
			return nil, err
		}
		if status := m.StatusAt(s.Now()); status != model.StatusScheduled && status != model.StatusOpen {
			return nil, motion.NotOpenError(m)
		}
		if i > 0 && (m.EstateID != motions[0].EstateID || m.IsOwnersVote() != motions[0].IsOwnersVote()) {
			return nil, ErrSameScope.At(fmt.Sprintf("body.motion_ids[%d]", i), "与第一个事项的范围或类别不同")
		}
		if len(ids) > 1 && !m.IsPlain() {
			return nil, ErrSameScope.At(fmt.Sprintf("body.motion_ids[%d]", i), "业主大会、多选一和选举的表决票须单独打印")
		}
		motions = append(motions, m)
	}
	return motions, nil
}

// sheetVoter is the voter who receives one printed ballot paper. A paper can carry several motions, so it also holds
// the voter's id in each of them.
type sheetVoter struct {
	row   model.RollVoter
	homes []model.RollProperty
	on    map[string]string // Voter ids by motion id.
}

const votersToPrint = "SELECT * FROM roll_voters WHERE motion_id = ? ORDER BY position"

func (s *Service) sheetVoters(tx *gorm.DB, motions []*model.Motion, p Printing) ([]*sheetVoter, error) {
	var out []*sheetVoter
	known := map[string]*sheetVoter{} // Keyed by the voter's homes.
	for _, m := range motions {
		var rows []model.RollVoter
		var properties []model.RollProperty
		err := errors.Join(tx.Raw(votersToPrint, m.ID).Scan(&rows).Error, tx.Raw(rolledInOrder, m.ID).Scan(&properties).Error)
		if err != nil {
			return nil, fmt.Errorf("read the roll of motion %s: %w", m.ID, err)
		}
		own := slicex.GroupBy(properties, func(h model.RollProperty) string { return h.VoterID })
		for _, row := range rows {
			if p.Building != "" && row.Building != p.Building || p.Unit != "" && row.Unit != p.Unit {
				continue
			}
			key := homesKey(own[row.ID])
			if known[key] == nil {
				known[key] = &sheetVoter{row: row, homes: own[row.ID], on: map[string]string{}}
				out = append(out, known[key])
			}
			known[key].on[m.ID] = row.ID
		}
	}
	if p.VoterID != "" {
		out = slices.DeleteFunc(out, func(v *sheetVoter) bool {
			return !slices.Contains(slices.Collect(maps.Values(v.on)), p.VoterID)
		})
	}
	if len(out) == 0 {
		return nil, ErrNothingToPrint
	}
	slices.SortStableFunc(out, func(a, b *sheetVoter) int { return count.InWalkingOrder(partAt(a), partAt(b)) })
	return out, nil
}

const rolledInOrder = "SELECT * FROM roll_properties WHERE motion_id = ? ORDER BY position"

func partAt(v *sheetVoter) count.Part { return count.Part{Building: v.row.Building, Unit: v.row.Unit} }

func homesKey(homes []model.RollProperty) string {
	ids := slicex.Map(homes, func(h model.RollProperty) string { return h.PropertyID })
	slices.Sort(ids)
	return strings.Join(ids, ",")
}

// insertSheets stores a record of a printed paper ballot, with a new code, for each voter. It returns the data to
// print.
func (s *Service) insertSheets(tx *gorm.DB, caller model.Caller, motions []*model.Motion,
	voters []*sheetVoter) (document.Papers, error) {
	out, err := s.papersFor(tx, motions, voters)
	if err != nil {
		return out, err
	}
	for i, v := range voters {
		code, err := s.insertSheet(tx, caller, motions[0], v)
		if err != nil {
			return out, err
		}
		out.Voters[i].Code = string(code)
	}
	return out, nil
}

// standInCode is a placeholder of the same length as the code that a paper ballot gets when it is printed.
const standInCode = "0000-0000-0000"

// papersFor returns the voters' printable ballots, each with a placeholder instead of its identifying code, and stores
// nothing. It returns ErrSameScope unless every voter is on the voter roll of every motion, so that nobody gets a
// question on which they may not vote.
func (s *Service) papersFor(tx *gorm.DB, motions []*model.Motion, voters []*sheetVoter) (document.Papers, error) {
	out, err := s.papersOf(tx, motions)
	if err != nil {
		return out, err
	}
	names, err := s.ownerNames(tx, homesOfVoters(voters), s.Now())
	if err != nil {
		return out, err
	}
	notes, err := s.readLiftNotes(tx, motions...)
	if err != nil {
		return out, err
	}
	for _, v := range voters {
		if len(v.on) != len(motions) {
			return out, ErrSameScope.At("body.motion_ids", "这几个事项的名册不同，请分别打印")
		}
		out.Voters = append(out.Voters, v.toPrinted(standInCode, names, notes.forHomes(v.homes)))
	}
	return out, nil
}

func (v *sheetVoter) toPrinted(code string, names map[string][]string, notes map[int]string) document.PaperVoter {
	printed := document.PaperVoter{Code: code, Building: v.row.Building, Unit: v.row.Unit, Area: v.row.Area, Notes: notes}
	for _, h := range v.homes {
		printed.Homes = append(printed.Homes, document.PaperHome{Label: h.Label, Area: h.Area})
		for _, name := range names[h.PropertyID] {
			printed.Owners = slicex.AppendNew(printed.Owners, name)
		}
	}
	return printed
}

// papersOf returns the content that all paper ballots of the motions have in common.
func (s *Service) papersOf(tx *gorm.DB, motions []*model.Motion) (document.Papers, error) {
	first := motions[0].Masked()
	out := document.Papers{Convener: first.Convener, BallotBox: first.BallotBox, ByPhone: s.ByPhone,
		Privacy: privacyLine}
	var err error
	if out.Estate, err = registry.EstateNameAt(tx, first.EstateID, first.PublishedAt); err != nil {
		return out, err
	}
	if out.Telephone, err = identity.Telephone(tx, first.AreaCode); err != nil {
		return out, err
	}
	if out.Address, _, err = FindHandIn(tx, first); err != nil {
		return out, err
	}
	if !first.IsPlain() {
		out.Title, motions = first.Title, first.Motions()
	}
	for _, m := range motions {
		isRestated := motion.HasSchemeWording(m)
		m = m.Masked()
		out.DoorList = out.DoorList || m.DoorList
		question := document.PaperMotion{Kind: document.Kind(m.Kind), Title: m.Title, Summary: m.Summary,
			Text: motion.DraftedText(m), Replaces: m.Contest.ReplacesText,
			Question: m.Question, Closes: m.ClosesAt, Selection: SelectionOf(m),
			IsScheme: first.IsPlain() && m.Subject == "scheme", IsRestated: isRestated}
		question.Items = slicex.Map(m.Items, func(item model.Item) string { return item.Label })
		if question.Form, err = s.questionsOnPaper(tx, m.ID); err != nil {
			return out, err
		}
		out.Motions = append(out.Motions, question)
	}
	return out, nil
}

// FindHandIn returns the office's address and opening hours if a motion's paper ballots are handed in there, and
// otherwise empty strings.
func FindHandIn(db *gorm.DB, m *model.Motion) (address, hours string, _ error) {
	area, err := county.ReadArea(db, m.AreaCode)
	if err != nil || m.Convener != area.Office() || m.BallotBox != motion.DefaultBallotBox(m.Convener) {
		return "", "", err
	}
	return area.Address, area.Hours, nil
}

func (s *Service) insertSheet(tx *gorm.DB, caller model.Caller, m *model.Motion, v *sheetVoter) (paper.Code, error) {
	code, err := paper.New(rand.Reader)
	if err != nil {
		return "", fmt.Errorf("draw a code: %w", err)
	}
	sheet := model.Sheet{
		ID: store.NewID(), Code: string(code), EstateID: m.EstateID, AreaCode: m.AreaCode, PrintedBy: caller.ID,
		PrintedAt: s.Now(), IsEnlarged: true, IsShort: true, HasSmallCode: true, HasLargeBoxes: true,
	}
	if err := tx.Create(&sheet).Error; err != nil {
		return "", fmt.Errorf("keep a sheet: %w", err)
	}
	for motionID, voterID := range v.on {
		line := model.SheetBallot{SheetID: sheet.ID, MotionID: motionID, VoterID: voterID}
		if err := tx.Create(&line).Error; err != nil {
			return "", fmt.Errorf("keep a sheet: %w", err)
		}
	}
	return code, nil
}

// SheetLine is one motion on a printed ballot sheet, with the voter's row and homes in that motion.
type SheetLine struct {
	Motion *model.Motion
	Voter  model.RollVoter
	Homes  []model.RollProperty
}

const linesOfSheet = "SELECT * FROM sheet_ballots WHERE sheet_id = ? ORDER BY motion_id"

// FindSheet returns the printed ballot sheet with the code that a clerk typed or scanned. It fails if the sheet is
// outside the caller's area or assigned buildings, usually with fault.ErrNotFound.
func (s *Service) FindSheet(ctx context.Context, caller model.Caller, typed string) (*model.Sheet, []SheetLine, error) {
	code, err := paper.Parse(typed)
	if err != nil {
		return nil, nil, fault.ErrNotFound
	}
	db := s.DB.Read(ctx)
	sheet, err := store.One[model.Sheet](db, "a sheet", "SELECT * FROM sheets WHERE code = ?", string(code))
	if err != nil {
		return nil, nil, err
	}
	if !caller.Covers(sheet.AreaCode) {
		return nil, nil, fault.ErrNotFound
	}
	var rows []model.SheetBallot
	if err := db.Raw(linesOfSheet, sheet.ID).Scan(&rows).Error; err != nil {
		return nil, nil, fmt.Errorf("read sheet %s: %w", sheet.ID, err)
	}
	lines := make([]SheetLine, 0, len(rows))
	for _, r := range rows {
		m, err := s.FindForStaff(ctx, caller, r.MotionID)
		if err != nil {
			return nil, nil, err
		}
		var struck int
		if err := db.Raw("SELECT COUNT(*) FROM struck_voters WHERE motion_id = ? AND id = ?", r.MotionID,
			r.VoterID).Scan(&struck).Error; err != nil {
			return nil, nil, fmt.Errorf("read sheet %s: %w", sheet.ID, err)
		}
		if struck > 0 {
			return nil, nil, ErrSheetOutdated
		}
		if err := s.RequireVoterAccess(ctx, caller, m, r.VoterID); err != nil {
			return nil, nil, err
		}
		line, err := s.FindLine(ctx, m, r.VoterID)
		if err != nil {
			return nil, nil, err
		}
		lines = append(lines, line)
	}
	return sheet, lines, nil
}

// questionsOnPaper returns the questionnaire printed below a motion's choices, or nil if there is none.
func (s *Service) questionsOnPaper(tx *gorm.DB, motionID string) (*document.PaperForm, error) {
	v, err := s.QuestionnaireOf(tx, motionID)
	if v == nil || err != nil {
		return nil, err
	}
	questions, err := surveys.Questions(v)
	return &document.PaperForm{Title: v.Title, Intro: v.Intro, Questions: questions}, err
}

func homesOfVoters(voters []*sheetVoter) []model.RollProperty {
	var homes []model.RollProperty
	for _, v := range voters {
		homes = append(homes, v.homes...)
	}
	return homes
}

// heirsName is printed on a paper ballot in place of a deceased owner's name.
const heirsName = "已故产权人的继承人"

// ownerNames returns the full names of the owners on a vote's roll, keyed by home id, for printing on paper ballots. An
// owner recorded as dead by the time of printing is replaced by heirsName, which also stands for the heirs.
func (s *Service) ownerNames(tx *gorm.DB, homes []model.RollProperty, printed time.Time) (map[string][]string, error) {
	names := map[string][]string{}
	for voteID, some := range slicex.GroupBy(homes, func(h model.RollProperty) string { return h.MotionID }) {
		for chunk := range slices.Chunk(some, registry.BatchSize) {
			if err := s.addOwnerNames(tx, names, voteID, chunk, printed); err != nil {
				return nil, err
			}
		}
	}
	return names, nil
}

func (s *Service) addOwnerNames(tx *gorm.DB, names map[string][]string, voteID string, homes []model.RollProperty,
	printed time.Time) error {
	homeIDs := slicex.Map(homes, func(h model.RollProperty) string { return h.PropertyID })
	var ownerIDs []string
	byHome, err := roll.ListOwners(tx, s.Vault, voteID, homeIDs)
	if err != nil {
		return err
	}
	for _, owners := range byHome {
		ownerIDs = append(ownerIDs, owners.IDs()...)
	}
	dead, err := registry.ListDeadAt(tx, ownerIDs, printed)
	if err != nil {
		return err
	}
	for id, owners := range byHome {
		var own []string
		for _, o := range owners.OnRoll() {
			switch {
			case o.IsHeir || o.Name == "":
			case slices.Contains(dead, o.ID):
				own = append(own, heirsName)
			default:
				own = append(own, o.Name)
			}
		}
		names[id] = own
	}
	return nil
}

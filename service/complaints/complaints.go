// Package complaints manages the cases that residents report (诉求). It files each case, routes it to the responsible
// department and tracks it up to the resident's final feedback.
package complaints

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/robot"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/term"
	"gongdi/service/registry/address"
	"gongdi/service/support/audit"
	"gongdi/service/support/calendar"
)

// Service files, routes and tracks residents' cases (诉求).
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	Files *files.Service
	Robot robot.Robot // group chat robot; its webhook is empty if none is configured
	store.Clock
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// DangerReported is a hook that FileCase runs when a resident has filed a case that reports or suggests a danger
	// (险情).
	DangerReported func(tx *gorm.DB, residentID, estateID string) error
}

const (
	caseWords    vault.Field = "complaint.words"
	casePlace    vault.Field = "complaint.place"
	contactName  vault.Field = "complaint.contact_name"
	contactPhone vault.Field = "complaint.contact_phone"
	ratingWords  vault.Field = "complaint.rating_words"
	stepWords    vault.Field = "complaint_step.words"

	residentPhone vault.Field = "resident.phone" // the same field name as in package identity
)

// wordsMost is the maximum length, in characters, of a case's text or of the text of a step in its history.
const wordsMost = 2000

// Filing is the input for filing a new case (诉求).
type Filing struct {
	Kind     model.CaseKind
	Channel  model.CaseChannel
	Words    string
	Category string // derived from Words if empty
	EstateID string
	Street   string // the street that a resident chose, if no estate is given
	Place    string
	Files    []string // pictures, up to nine
	Voice    string   // file ID of a voice note, stored in addition to Words
	Danger   model.Danger
	NoDanger bool // the resident was asked and said that nobody is in danger now
	// SharePhone lets departments see Phone, or the resident's own number if Phone is empty. If it is false, a resident's
	// case is anonymous. An objection to a lift plan or to an offline record (线下登记) is not anonymous even then. A
	// secret case is always anonymous.
	SharePhone bool
	// Name and Phone identify the reporter.
	Name, Phone string
	Secret      bool      // the reporter asks for secrecy (保密); her words may ask for it too
	NoCalls     bool      // the caller does not want departments to call her; her words may say so too
	Ticket      string    // ticket number of the 12345 hotline
	At          time.Time // when the 12345 hotline received the case; zero means now
	Due         time.Time // the 12345 hotline's deadline; if zero, the category's time limit applies

	AboutCommunity  bool
	LiftPlanID      string // the lift plan that is objected to; see FileLiftObjection
	OutsideRecordID string // the offline record (线下登记) that is objected to; see FileRecordObjection

	VoteClosesAt *time.Time // when the running vote on the lift closes; nil if there is none

	remark *Remark          // see FileRemark
	host   *model.Complaint // the neighbour's case into which the report is merged; see JoinCase
}

// Filed is a newly filed case, with the emergency numbers that the reporter should call at once.
type Filed struct {
	Case     model.Complaint
	Numbers  []model.EmergencyNumber // set for a danger (险情), and for a resident's report without text
	Question *DangerQuestion

	CategoryName, Estate string // display names, as in the list of cases
}

// AwaitsCheck reports whether the report has no words, so that a clerk must listen to it or look at it (待听、待看). Unlike
// the case's own method, it includes a report that was filed into a neighbour's case.
func (f Filed) AwaitsCheck() bool {
	return f.Case.Unchecked.Count > 0 && f.Case.Danger == model.NoDanger
}

// FileCase files a new case (诉求), sets its deadlines and proposes the responsible department from its category.
func (s *Service) FileCase(ctx context.Context, caller model.Caller, f Filing) (Filed, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (Filed, error) { return s.fileAndAlert(ctx, tx, caller, f) })
}

// fileAndAlert files a case, and runs the hook DangerReported if it applies.
func (s *Service) fileAndAlert(ctx context.Context, tx *gorm.DB, caller model.Caller, f Filing) (Filed, error) {
	filed, err := s.fileCase(ctx, tx, caller, f)
	c := &filed.Case
	if err != nil || c.ResidentID == "" || cmp.Or(c.Danger, c.SuspectedDanger) == model.NoDanger {
		return filed, err
	}
	return filed, s.DangerReported(tx, c.ResidentID, c.EstateID)
}

func (s *Service) fileCase(ctx context.Context, tx *gorm.DB, caller model.Caller, f Filing) (Filed, error) {
	f.Words = f.textOrPlaceholder()
	if err := checkWords(f.Words); err != nil {
		return Filed{}, err
	}
	now := s.Now()
	if !f.At.IsZero() {
		now = f.At
	}
	c := &model.Complaint{
		ID: store.NewID(), Kind: f.Kind, Channel: f.Channel, Words: s.Vault.Encrypt(caseWords, f.Words),
		Place:    s.Vault.Encrypt(casePlace, f.Place),
		Building: buildingIn(f.Place), Status: complaint.Submitted, FiledAt: now, DueFrom: now, UpdatedAt: now,
		Ticket: f.Ticket, AboutCommunity: f.AboutCommunity, LiftPlanID: f.LiftPlanID, OutsideRecordID: f.OutsideRecordID,
		HasConcernTerm: f.LiftPlanID != "", VoteClosesAt: f.VoteClosesAt,
	}
	c.FiledMonth = string(quantity.DateOf(now))[:7]
	estate, err := s.locateCase(tx, caller, c, f.EstateID, f.Street)
	if err != nil {
		return Filed{}, err
	}
	if err := s.setFiler(tx, caller, c, f); err != nil {
		return Filed{}, err
	}
	r, err := routingOn(tx, c.AreaCode, quantity.DateOf(now))
	if err != nil {
		return Filed{}, err
	}
	f.fileIntoHost(c, r)
	if err := r.routeCase(c, f, estate); err != nil {
		return Filed{}, err
	}
	first := &model.ComplaintStep{Step: model.StepFiled, OpenToResident: true}
	if f.remark != nil {
		f.remark.applyTo(c)
		first.Detail = "由问卷留言转来"
	}
	cal, err := calendar.Load(tx, quantity.DateOf(now))
	if err != nil {
		return Filed{}, err
	}
	if !f.Due.IsZero() {
		c.CentreDueAt = &f.Due
	}
	setDeadlines(c, cal)
	c.FirstDueAt = c.DueAt
	c.FiledDanger = c.Danger
	isMarkedByCommunity := caller.Role == model.RoleCommunity && readDanger(f.Words, now) == model.NoDanger
	c.DangerShowsDoor = c.Danger != model.NoDanger && !isMarkedByCommunity
	holdReport(c, f.Words)
	if isUrgent(c) {
		c.DangerAsked = caller.Kind == model.ResidentSession
	}
	if isUrgent(c) && f.host == nil { // Otherwise the host takes over the danger.
		scheduleRobot(c, s.Now())
		c.DangerLowerable = c.DangerAsked && mayBePast(f.Danger, f.Words, now)
	}
	attached, err := s.attachFiles(tx, caller, FilesOf(c.ID), f)
	if err != nil {
		return Filed{}, err
	}
	if caller.Kind == model.ResidentSession {
		c.Unchecked = newUnchecked(f.Words, attached, now)
	}
	if err := s.insertCase(tx, c); err != nil {
		return Filed{}, err
	}
	if err := s.insertStep(tx, caller, c, first, ""); err != nil {
		return Filed{}, err
	}
	if err := s.notifyOfDanger(tx, c, s.Now()); err != nil {
		return Filed{}, err
	}
	if err := s.warnOfUnstaffedStreet(tx, c, r.directory.Division); err != nil {
		return Filed{}, err
	}
	filed := newFiled(c, r, estate)
	filed.Numbers, err = listNumbersToCall(tx, c.AreaCode, c.Danger, filed.AwaitsCheck())
	if err != nil || caller.Kind != model.StaffSession {
		filed.Question = findDangerQuestion(c)
		return filed, err
	}
	return filed, s.Audit.RecordOn(ctx, tx, caller, model.FileComplaints, c, "file", "")
}

// newFiled returns the result of filing case c, with the names of its category and estate. estate may be nil.
func newFiled(c *model.Complaint, r *routing, estate *model.Estate) Filed {
	category, _ := r.findCategory(c.CategoryCode) // routeCase has refused an unknown one
	filed := Filed{Case: *c, CategoryName: category.Label}
	if estate != nil {
		filed.Estate = estate.Name
	}
	return filed
}

// checkWords validates the text of a case or step: it must not be blank or longer than wordsMost characters.
func checkWords(words string) error {
	switch n := len([]rune(words)); {
	case strings.TrimSpace(words) == "":
		return fault.ErrInvalid.At("body.text", "请填写内容")
	case n > wordsMost:
		return fault.ErrInvalid.At("body.text", "最多 2000 个字")
	}
	return nil
}

// Placeholder texts for a report that has only a voice note or only pictures.
const (
	voiceOnlyText   = "（语音反映，请听录音）"
	pictureOnlyText = "（只拍了照片，请看照片）"
)

// textOrPlaceholder returns the reporter's words or, if there are none, the placeholder for what she attached.
func (f Filing) textOrPlaceholder() string {
	switch {
	case strings.TrimSpace(f.Words) != "":
		return f.Words
	case f.Voice != "":
		return voiceOnlyText
	case len(f.Files) > 0:
		return pictureOnlyText
	}
	return ""
}

// setFiler records who filed a case, and the encrypted contact details.
func (s *Service) setFiler(tx *gorm.DB, caller model.Caller, c *model.Complaint, f Filing) error {
	if caller.Kind == model.ResidentSession {
		c.ResidentID = caller.ID
		c.Anonymous = !f.SharePhone && f.LiftPlanID == "" && f.OutsideRecordID == ""
		if f.Phone != "" && !f.SharePhone {
			return fault.ErrInvalid.At("body.contact", "留了电话的，请选“可以给我打电话”")
		}
	} else {
		c.FiledBy = caller.ID
		c.Anonymous = f.remark != nil
	}
	isSecret := f.Secret || slices.ContainsFunc([]string{f.Words, f.Place, f.Name}, asksForSecrecy)
	if isSecret || caller.Kind == model.StaffSession { // She may not have been asked whether it is about the community.
		c.AboutCommunity = c.AboutCommunity || complaint.AccusesCommunity(f.Words)
	}
	if isSecret || c.AboutCommunity {
		setSecret(c)
	}
	c.ContactName = s.Vault.Encrypt(contactName, f.Name)
	c.Anonymous = c.Anonymous || f.NoCalls || refusesCalls(f.Words)
	if f.Phone != "" {
		phone, sound := roster.CleanPhone(f.Phone)
		if !sound {
			return fault.ErrInvalid.At("body.phone", "请填写正确的电话号码")
		}
		c.ContactPhone = s.Vault.Encrypt(contactPhone, phone)
		return nil
	}
	if !f.SharePhone {
		return nil
	}
	phone, err := s.readAccountPhone(tx, caller.ID)
	if err != nil {
		return err
	}
	c.ContactPhone = s.Vault.Encrypt(contactPhone, phone)
	return nil
}

// buildingIn returns the normalised name of the first building mentioned in place, or "" if there is none.
func buildingIn(place string) string {
	mentions := address.FindMentions(place)
	if len(mentions) == 0 {
		return ""
	}
	return mentions[0].Building
}

// setDeadlines sets the case's deadlines, counted from c.DueFrom. If the 12345 hotline gave a deadline, that one is
// used, plus any extension granted. A case marked as a danger (险情) gets the deadline for dangers instead, even if the
// hotline gave another. An earlier deadline that was missed, or came with a merge (并案), overrides all of these.
func setDeadlines(c *model.Complaint, cal term.Calendar) {
	accept := cal.Deadline(c.DueFrom, 1, term.OfficeHours{Closes: c.Closes})
	due := cal.Deadline(c.DueFrom, c.ResolveDays+c.ExtensionDays, term.OfficeHours{Closes: c.Closes})
	if c.HasConcernTerm {
		due = findConcernDeadline(c, cal)
	}
	c.AcceptDueAt, c.DueAt, c.Provisional = accept.At.UTC(), due.At.UTC(), due.Provisional
	switch {
	case c.Danger != model.NoDanger:
		from := *cmp.Or(c.DangerAt, &c.DueFrom)
		c.DueAt = from.Add(model.DangerDue)
		if c.DangerDueAt != nil {
			c.DueAt = *c.DangerDueAt
		}
		c.AcceptDueAt, c.Provisional = earlierOf(c.AcceptDueAt, c.DueAt), false
		if !isUrgent(c) {
			later := cal.Deadline(from, c.ExtensionDays, term.OfficeHours{})
			c.DueAt, c.Provisional = later.At.UTC(), later.Provisional
		}
	case c.CentreDueAt != nil && c.ExtensionDays == 0:
		c.DueAt, c.Provisional = *c.CentreDueAt, false
	case c.CentreDueAt != nil:
		later := cal.Deadline(*c.CentreDueAt, c.ExtensionDays, term.OfficeHours{})
		c.DueAt, c.Provisional = later.At.UTC(), later.Provisional
	}
	for _, latest := range []*time.Time{c.MergedDueAt, c.MissedDueAt} {
		if latest != nil && latest.Before(c.DueAt) {
			c.DueAt, c.Provisional = *latest, false
		}
	}
	c.Alerts = 0
	scheduleNextCheck(c, cal)
}

const mostPictures = 9

// attachFiles attaches the uploaded pictures and voice note of a filing to a case, validates them and returns them.
func (s *Service) attachFiles(tx *gorm.DB, caller model.Caller, about model.About, f Filing) ([]model.File, error) {
	if err := files.Attach(tx, caller, about, f.Files, "body.file_ids"); err != nil {
		return nil, err
	}
	if f.Voice != "" {
		if err := files.Attach(tx, caller, about, []string{f.Voice}, "body.voice_id"); err != nil {
			return nil, err
		}
	}
	return s.validateAttachments(tx, about, f.Voice != "")
}

// longestVoice is the maximum size of a voice note in bytes: one minute at WeChat's best recording quality (320
// kbit/s).
const longestVoice = 60 * 320_000 / 8

// validateAttachments validates and returns the files attached to a case or step. It rejects more than nine pictures,
// more than one voice note, and a voice note that is not audio or exceeds longestVoice bytes.
func (s *Service) validateAttachments(tx *gorm.DB, about model.About, voice bool) ([]model.File, error) {
	of, err := files.List(tx, about)
	if err != nil {
		return nil, err
	}
	voices := slices.DeleteFunc(slices.Clone(of), func(f model.File) bool { return !isRecording(f) })
	switch {
	case voice && len(voices) == 0:
		return nil, fault.ErrInvalid.At("body.voice_id", "这不是录音")
	case len(voices) > 1:
		return nil, fault.ErrInvalid.At("body.voice_id", "只能附一段语音")
	case len(voices) == 1 && voices[0].Size > longestVoice:
		return nil, fault.ErrInvalid.At("body.voice_id", "录音太长，请在一分钟以内")
	case len(of)-len(voices) > mostPictures:
		return nil, fault.ErrInvalid.At("body.file_ids", "最多 9 张图片")
	}
	return of, nil
}

// FilesOf returns the key under which a case's pictures and voice note are attached.
func FilesOf(id string) model.About { return model.About{Type: "complaint", ID: id} }

// FilesOfStep returns the key under which the pictures of one step in a case's history are attached.
func FilesOfStep(stepID string) model.About { return model.About{Type: "complaint_step", ID: stepID} }

// numbersFor returns the emergency numbers to call in an area for a kind of danger.
func numbersFor(db *gorm.DB, area string, danger model.Danger) ([]model.EmergencyNumber, error) {
	if danger == model.NoDanger {
		return nil, nil
	}
	rows, err := readNumbers(db, area)
	return slices.DeleteFunc(rows, func(n model.EmergencyNumber) bool { return n.Danger != danger || n.Number == "" }), err
}

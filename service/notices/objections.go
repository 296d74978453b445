package notices

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/messages"
)

// ErrObjectionStep is returned when an objection cannot move from its current status to the requested one.
var ErrObjectionStep = fault.New(fault.Conflict, "objection_step", "异议目前的状态不能进行这一步")

const (
	objectionWords vault.Field = "objection.words"
	objectionName  vault.Field = "objection.name"
	objectionPhone vault.Field = "objection.phone"
	stepWords      vault.Field = "objection_step.words"
)

// ObjectionPapers returns the key under which an objection's files are attached.
func ObjectionPapers(id string) model.About { return model.About{Type: "objection", ID: id} }

func (s *Service) insertObjectionStep(tx *gorm.DB, o *model.Objection, staffID, words string) error {
	var last int
	if err := tx.Raw("SELECT COALESCE(MAX(number), 0) FROM objection_steps WHERE objection_id = ?",
		o.ID).Scan(&last).Error; err != nil {
		return fmt.Errorf("count the steps of objection %s: %w", o.ID, err)
	}
	row := model.ObjectionStep{
		ID: store.NewID(), ObjectionID: o.ID, Number: last + 1, Status: o.Status, Words: s.Vault.Encrypt(stepWords, words),
		StaffID: staffID, At: s.Now(),
	}
	return store.Create(tx, "note a step of objection "+o.ID, &row)
}

const objectionByID = "SELECT * FROM objections WHERE id = ?"

func (s *Service) advanceObjection(tx *gorm.DB, id, staffID string, to model.ObjectionStatus,
	words string) (*model.Objection, error) {
	o, err := store.One[model.Objection](tx, "objection "+id, s.DB.Locked(objectionByID), id)
	if err != nil {
		return nil, err
	}
	if !slices.Contains(model.ObjectionSteps[o.Status], to) {
		return nil, ErrObjectionStep
	}
	o.Status = to
	if err := tx.Exec("UPDATE objections SET status = ? WHERE id = ?", to, id).Error; err != nil {
		return nil, fmt.Errorf("move objection %s: %w", id, err)
	}
	return o, s.insertObjectionStep(tx, o, staffID, words)
}

// MoveObjection moves an objection to a new status with an explanation. If a resident filed it by phone, they are
// notified.
func (s *Service) MoveObjection(ctx context.Context, caller model.Caller, n *model.Notice, id string,
	to model.ObjectionStatus, words string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		o, err := s.advanceObjection(tx, id, caller.ID, to, words)
		if err != nil {
			return err
		}
		if o.ResidentID != "" {
			title, err := s.maskText(tx, n, n.Title)
			if err != nil {
				return err
			}
			notification := messages.Notification{Kind: "objection", AboutType: "notice", AboutID: n.ID, Text: "您提的意见有答复了：" +
				ObjectionWords[to] + "\n" + title + "：" + words, PushText: "您提的意见有答复了"}
			if err := messages.Send(tx, []string{o.ResidentID}, notification, s.Now()); err != nil {
				return err
			}
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, n, "objection_"+string(to), ""); err != nil {
			return err
		}
		return s.reportProgress(ctx, tx, caller, n)
	})
}

// WithdrawObjection withdraws an objection at the request of the resident who filed it.
func (s *Service) WithdrawObjection(ctx context.Context, caller model.Caller, id string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		_, err := s.advanceObjection(tx, id, "", model.ObjectionWithdrawn, "")
		return err
	})
}

// ObjectionWords maps each status of an objection to its Chinese label.
var ObjectionWords = map[model.ObjectionStatus]string{
	model.ObjectionSubmitted: "已提交", model.ObjectionAccepted: "已受理", model.ObjectionNegotiating: "协商中",
	model.ObjectionMediating: "调解中",
	model.ObjectionSettled:   "已解决", model.ObjectionWithdrawn: "已撤回", model.ObjectionUnsettled: "未能解决",
}

// CheckObjectionExists returns fault.ErrNotFound unless the objection exists and belongs to the given notice and
// resident. An empty noticeID or residentID matches any.
func (s *Service) CheckObjectionExists(ctx context.Context, noticeID, residentID, id string) error {
	const query = "SELECT id FROM objections WHERE id = ? AND (? = '' OR notice_id = ?) AND (? = '' OR resident_id = ?)"
	_, err := store.One[model.Objection](s.DB.Read(ctx), "objection "+id, query,
		id, noticeID, noticeID, residentID, residentID)
	return err
}

const standingObjections = ` FROM notices about
JOIN notices n ON n.audience_type = about.audience_type AND n.audience_id = about.audience_id
JOIN objections o ON o.notice_id = n.id
WHERE about.about_type = ? AND o.status NOT IN ('settled', 'withdrawn')
AND (n.id = about.id OR n.stage = 'withdrawn' AND n.subject = about.subject AND o.status <> 'unsettled')`

const (
	objectionsToMatter = "SELECT COUNT(DISTINCT o.id)" + standingObjections +
		" AND about.about_id = ? AND (? = 0 OR about.about_version = ?)"
	objectionsToMatters = "SELECT about.about_id, COUNT(DISTINCT o.id) AS count, MIN(n.id) AS notice_id" +
		standingObjections + " AND about.about_id IN ? GROUP BY about.about_id"
)

// OpenObjections is the number of unresolved objections (异议) to one publicised scheme, lift plan or the like, with the
// ID of one notice that has such an objection.
type OpenObjections struct {
	AboutID, NoticeID string
	Count             int
}

// ListOpenObjections counts the unresolved objections (异议) to each of the given objects, such as renewal schemes or
// lift plans, across all their versions. Objects without an unresolved objection are omitted. See CountOpenObjections
// for which objections count.
func ListOpenObjections(tx *gorm.DB, aboutType string, ids []string) ([]OpenObjections, error) {
	return store.All[OpenObjections](tx, "the count of the objections to some of "+aboutType, objectionsToMatters,
		aboutType, ids)
}

// CountOpenObjections counts the unresolved objections (异议) to one version of a publicised scheme, lift plan or the
// like. Version 0 means all versions. An objection that staff could not settle counts; a settled or withdrawn one does
// not.
//
// Withdrawing a notice and publishing a new one must not get rid of objections. So if a withdrawn notice has the same
// subject and audience as a notice about this scheme or plan, its objections count too while they are still being
// handled.
func CountOpenObjections(tx *gorm.DB, about model.Matter) (int, error) {
	return store.Value[int](tx, "the count of the objections to "+about.Type+" "+about.ID, objectionsToMatter, about.Type,
		about.ID, about.Version, about.Version)
}

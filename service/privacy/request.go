package privacy

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/messages"
)

const requestAnswer vault.Field = "data_request.answer"

const (
	requestWords vault.Field = "data_request.words"

	ownHome = `SELECT e.area_code FROM ` + registry.ActiveBindings + ` b JOIN estates e ON e.id = b.estate_id
WHERE b.resident_id = ? AND b.property_id = ?`
)

// ErrRequestAnswered is returned when a data correction request has already been answered.
var ErrRequestAnswered = fault.New(fault.Conflict, "request_answered", "这条更正请求已经答复")

// RequestCorrection stores a resident's request to correct the office's data about their own home, and returns the
// request's ID.
func (s *Service) RequestCorrection(ctx context.Context, caller model.Caller, propertyID, words string,
	papers []string) (string, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		var areas []string
		if err := tx.Raw(ownHome, s.Now(), caller.ID, propertyID).Scan(&areas).Error; err != nil {
			return "", fmt.Errorf("find a resident's home: %w", err)
		}
		if len(areas) == 0 {
			return "", fault.InvalidField("body.property_id", "这不是您已核实的房屋")
		}
		r := model.DataRequest{
			ID: store.NewID(), ResidentID: caller.ID, PropertyID: propertyID, AreaCode: areas[0],
			Words: s.Vault.Encrypt(requestWords, words), Status: model.RequestOpen, At: s.Now(),
		}
		if err := tx.Create(&r).Error; err != nil {
			return "", fmt.Errorf("keep a request: %w", err)
		}
		return r.ID, files.Attach(tx, caller, requestPapers(r.ID), papers, "body.file_ids")
	})
}

func requestPapers(id string) model.About { return model.About{Type: "data_request", ID: id} }

// PapersOf returns the key under which the files of a resident's data correction request are attached.
func (s *Service) PapersOf(id string) model.About { return requestPapers(id) }

// CorrectionRequest is a resident's data correction request, decrypted for staff.
type CorrectionRequest struct {
	ID         string                  `json:"id"`
	PropertyID string                  `json:"property_id"`
	Estate     string                  `json:"estate" doc:"the name of the home's estate"`
	Label      string                  `json:"label"`
	Words      string                  `json:"words"`
	Files      []string                `json:"file_ids" gorm:"-"`
	Status     model.DataRequestStatus `json:"status" enum:"@request_status"`
	Answer     string                  `json:"answer,omitempty" gorm:"serializer:encrypted" vault:"data_request.answer"`
	At         time.Time               `json:"at"`
	AnsweredAt *time.Time              `json:"answered_at,omitempty"`
}

const requestsFrom = `FROM data_requests r JOIN properties p ON p.id = r.property_id
JOIN estates e ON e.id = p.estate_id WHERE r.area_code BETWEEN ? AND (? = '' OR r.status = ?)`

// Requests returns a page of the data correction requests in the caller's area, oldest first.
func (s *Service) Requests(ctx context.Context, caller model.Caller, status model.DataRequestStatus, offset,
	limit int) ([]CorrectionRequest, int64, error) {
	db := s.DB.Read(ctx)
	rows, total, err := store.Page[CorrectionRequest](db, store.List{
		Of: "requests", Columns: "r.*, e.name AS estate, p.label", From: requestsFrom, Order: "r.at, r.id",
		Args: []any{access.Area(caller.AreaCode), status, status},
	}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	for i := range rows {
		r := &rows[i]
		if r.Words, err = s.Vault.Decrypt(requestWords, r.Words); err != nil {
			return nil, 0, fmt.Errorf("read request %s: %w", r.ID, err)
		}
	}
	return rows, total, addPapers(db, rows)
}

func addPapers(db *gorm.DB, asked []CorrectionRequest) error {
	ids := slicex.Map(asked, func(d CorrectionRequest) string { return d.ID })
	papers, err := files.IDsOf(db, requestPapers("").Type, ids)
	for i := range asked {
		asked[i].Files = papers[asked[i].ID]
	}
	return err
}

// CheckRequestVisible returns a not-found error unless the data correction request is in the caller's area.
func (s *Service) CheckRequestVisible(ctx context.Context, caller model.Caller, id string) error {
	const query = "SELECT area_code FROM data_requests WHERE id = ?"
	r, err := store.One[model.DataRequest](s.DB.Read(ctx), "request "+id, query, id)
	if err == nil && !caller.Covers(r.AreaCode) {
		return fault.ErrNotFound
	}
	return err
}

// AnswerRequest stores the answer to a data correction request, and notifies the resident that the data was corrected,
// or why not.
func (s *Service) AnswerRequest(ctx context.Context, caller model.Caller, id string, status model.DataRequestStatus,
	answer string) error {
	const update = `UPDATE data_requests SET status = ?, answer = ?, answered_by = ?, answered_at = ?
WHERE id = ? AND status = 'open'`
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := store.ExecOrFail(tx, ErrRequestAnswered, "answer request "+id, update, status,
			s.Vault.Encrypt(requestAnswer, answer), caller.ID, s.Now(), id)
		if err != nil {
			return err
		}
		var r model.DataRequest
		if err := tx.Raw("SELECT resident_id, area_code FROM data_requests WHERE id = ?", id).Take(&r).Error; err != nil {
			return fmt.Errorf("read request %s: %w", id, err)
		}
		words := map[model.DataRequestStatus]string{model.RequestDone: "已更正", model.RequestRefused: "经核对未作更改"}[status]
		notification := messages.Notification{Kind: "data_request", AboutType: "data_request", AboutID: id,
			Text: "您要改的资料有答复了：" +
				words + "\n" + answer, PushText: "您要改的资料有答复了"}
		if err := messages.Send(tx, []string{r.ResidentID}, notification, s.Now()); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.EditRegistry, Verb: "answer_request", ObjectType: "data_request", ObjectID: id,
			AreaCode: r.AreaCode, Reason: string(status),
		})
	})
}

package privacy

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
	"gongdi/service/support/messages"
)

// RequestRecord returns the office's answer to a resident's data correction request as a record that staff can correct.
func (s *Service) RequestRecord(db *gorm.DB, caller model.Caller, id string) (*corrections.Record, error) {
	q, err := store.One[model.DataRequest](db, "request "+id, "SELECT * FROM data_requests WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	r := corrections.RegistryAnswer(&q.Status, model.RequestDone, model.RequestRefused, &q.Answer,
		func(text string) error {
			const headline = "您要改的资料，答复改了"
			return messages.Send(db, []string{q.ResidentID}, messages.Notification{Kind: "data_request",
				AboutType: "data_request", AboutID: id, PushText: headline, Text: headline + "：" + text}, s.Now())
		})
	r.Row, r.Audited = q, model.Object{Type: "data_request", ID: id, AreaCode: q.AreaCode}
	return r, registry.CheckArea(caller, q.AreaCode)
}

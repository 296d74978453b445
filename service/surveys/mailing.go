package surveys

import (
	"context"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// ReadMailing returns the households that a survey's invitation addressed, with the kind and start time of its
// messages. It is limited to the homes that the caller looks after. It returns nil until the invitation has been fully
// sent. Extending the survey resends the invitation, so the result is nil again until that has finished. For an
// anonymous survey it stays nil, because that second invitation goes only to those who have not answered.
func (s *Service) ReadMailing(ctx context.Context, caller model.Caller, v *model.Survey) (*messages.Mailing, error) {
	if v.ToldAt == nil {
		return nil, nil
	}
	if v.Anonymous {
		reason, err := readExtensionReason(s.DB.Read(ctx), v.ID)
		if err != nil || reason != "" {
			return nil, err
		}
	}
	asked := gorm.Expr("p.id IN (SELECT property_id FROM survey_homes WHERE survey_id = ?)", v.ID)
	homes, err := registry.ListAddressees(s.DB.Read(ctx), caller, v.ID, asked, s.Now())
	return &messages.Mailing{Kinds: []string{"survey"}, Since: v.OpensAt, Households: homes}, err
}

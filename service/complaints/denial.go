package complaints

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// FileAnswerDenial files a case in which an owner says that the consent to renewal (改造意愿) that staff entered for them
// in a survey is not their answer (不是我答的). The community may not answer such a case. The case's text quotes the entered
// answer, because the owner can still replace it. No survey count changes.
func (s *Service) FileAnswerDenial(ctx context.Context, caller model.Caller, propertyID, entered string,
	f Filing) (Filed, error) {
	f.Words = strings.TrimSpace("工作人员在问卷里替我家填的改造意愿（" + entered + "）不是我答的。\n" + f.Words)
	f.AboutCommunity = true
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (Filed, error) {
		earlier, err := findAnswerDenial(tx, caller.ID, f.ResponseID)
		if err != nil {
			return Filed{}, err
		}
		if earlier != "" {
			return Filed{}, errObjectedBefore
		}
		homes, err := registry.HomesBoundTo(tx, caller.ID, s.Now())
		if err != nil {
			return Filed{}, err
		}
		i := slices.IndexFunc(homes, func(h registry.BoundHome) bool { return h.PropertyID == propertyID })
		if i < 0 {
			return Filed{}, fault.InvalidField("body.property_id", "这不是您家的房子")
		}
		return s.fileObjection(ctx, tx, caller, &homes[i], f)
	})
}

// FindAnswerDenial returns the ID of the case in which a resident says that a survey response is not theirs (不是我答的), or
// "" if there is none.
func (s *Service) FindAnswerDenial(ctx context.Context, residentID, responseID string) (string, error) {
	return findAnswerDenial(s.DB.Read(ctx), residentID, responseID)
}

func findAnswerDenial(db *gorm.DB, residentID, responseID string) (id string, _ error) {
	const query = "SELECT id FROM complaints WHERE resident_id = ? AND response_id = ? LIMIT 1"
	if err := db.Raw(query, residentID, responseID).Scan(&id).Error; err != nil {
		return "", fmt.Errorf("find the denial of response %s: %w", responseID, err)
	}
	return id, nil
}

package complaints

import (
	"context"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// FileAnswerDenial files a case in which an owner says that a survey answer on willingness to renew (改造意愿), which staff
// entered for them, is not theirs (不是我答的). The case is treated as a complaint against the community office, so that
// office may not answer it. The case's text quotes the entered answer, to preserve it if the owner answers again later.
// Filing the case does not change the survey's counts.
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
	return store.Value[string](db, "the denial of response "+responseID, query, residentID, responseID)
}

package surveys

import (
	"context"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
)

// CountUnverifiable counts the homes whose residents cannot answer an anonymous or per-person survey in the
// mini-program until a clerk verifies them. It counts within the survey audience given by kind and id, and only the
// homes that the caller is responsible for.
func (s *Service) CountUnverifiable(ctx context.Context, caller model.Caller, kind model.AudienceType, id string,
	unit model.SurveyUnit) (int64, error) {
	homes := gorm.Expr(homesAsked[unit]+registry.InAudience[kind]+" AND ?", id, registry.WhereResponsible(caller))
	return registry.CountUnverifiable(s.DB.Read(ctx), s.Vault, homes, false, s.Now())
}

package surveys

import (
	"context"
	"io"

	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
)

// PrintBlank writes a blank paper questionnaire to w, and records that the survey has papers. It rejects a survey that
// is printed on a motion's ballot papers, and one that is closed.
func (s *Service) PrintBlank(ctx context.Context, caller model.Caller, v *model.Survey, w io.Writer) error {
	switch {
	case v.MotionID != "":
		return ErrWithMotion.WithExtra("motion_id", v.MotionID)
	case v.StatusAt(s.Now()) == model.SurveyClosed:
		return ErrNotOpen
	}
	area, err := county.ReadArea(s.DB.Read(ctx), v.AreaCode)
	if err != nil {
		return err
	}
	form := document.BlankForm{Survey: v, Office: area.Office(), AsksEstate: isWide(v)}
	if v.ByDoor {
		form.DoorNotice = byDoorNotice
	}
	if form.Questions, err = Questions(v); err != nil {
		return err
	}
	if form.From, err = identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now()); err != nil {
		return err
	}
	if form.Telephone, err = s.Codes.Telephone(ctx, v.AreaCode); err != nil {
		return err
	}
	if form.Code, err = s.Codes.SurveyCodeImage(ctx, v); err != nil {
		return err
	}
	if err := document.WriteBlankSurvey(w, form); err != nil || v.HasPapers {
		return err
	}
	return s.recordPrinting(ctx, v.ID)
}

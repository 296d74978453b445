package committees

import (
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/support/corrections"
)

// ListPaperFields returns, as fields that staff can correct, the files attached to an estate's residents'
// organisations, such as its owners' committee. It includes the files of the latest procedure to set up a committee
// (筹建).
func ListPaperFields(db *gorm.DB, estateID string) (fields []corrections.Field, _ error) {
	var bodies []model.ResidentBody
	const ofEstate = "SELECT * FROM resident_bodies WHERE estate_id = ? ORDER BY set_up_on DESC, id"
	if err := db.Raw(ofEstate, estateID).Scan(&bodies).Error; err != nil {
		return nil, fmt.Errorf("list the bodies of estate %s: %w", estateID, err)
	}
	for _, b := range bodies {
		fields = append(fields, corrections.Files(b.ID, b.Name+"（"+b.SetUpOn.Words()+"成立）的材料", BodyPapers(b.ID)))
	}
	var founding string
	const latest = "SELECT id FROM foundings WHERE estate_id = ? ORDER BY opened_at DESC, id DESC LIMIT 1"
	if err := db.Raw(latest, estateID).Scan(&founding).Error; err != nil {
		return nil, fmt.Errorf("find the founding of estate %s: %w", estateID, err)
	}
	if founding != "" {
		fields = append(fields, corrections.Files(founding, "业委会筹建材料", FoundingPapers(founding)).Optional())
	}
	return fields, nil
}

// snapshotRecords returns the editable values in an estate's committee records r, such as the end of a term of office
// or a member's post. Snapshots taken before and after an edit are compared, so that overwritten values are kept in the
// correction history (更正).
func (s *Service) snapshotRecords(tx *gorm.DB, r *records) (values corrections.Snapshot, _ error) {
	homes, err := r.readHomes(tx)
	if err != nil {
		return nil, err
	}
	for _, b := range r.bodies {
		values.Add(b.ID+".term_ends_on", b.Name+"的任期届满日", b.TermEndsOn)
		values.Add(b.ID+".recorded_on", b.Name+"的备案日期", b.RecordedOn)
		values.Add(b.ID+".ended_on", b.Name+"的终止日期", b.EndedOn)
		for _, m := range r.membersOf(b.ID) {
			values.Add(m.ID+".office", m.name+"在"+b.Name+"的职务", OfficeWords[m.Office])
			values.Add(m.ID+".home", m.name+"的房屋", homes[m.PropertyID].Label)
		}
	}
	for _, f := range r.foundings {
		values.Add(f.ID+".applied_on", "筹建业委会的申请日期", f.AppliedOn)
		values.Add(f.ID+".prepared_on", "筹备组的成立日期", f.PreparedOn)
		values.Add(f.ID+".posted_on", "筹建业委会的公示日期", f.PostedOn)
		preparers, err := s.decodePreparers(&f)
		if err != nil {
			return nil, err
		}
		names := slicex.Map(preparers, func(p Preparer) string { return p.Name + "（" + PreparerWords[p.Role] + "）" })
		values.Add(f.ID+".preparers", "筹备组成员", strings.Join(names, "、"))
	}
	return values, nil
}

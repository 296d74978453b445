package doors

import (
	"encoding/json"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
)

// ErrServiceBroken is returned when the stored record of ballot delivery (送达记录) differs from the signed one.
var ErrServiceBroken = fault.New(fault.Conflict, "evidence_broken",
	"数据库中的送达记录与封存时签署的不符，不能显示。请联系街道，以已下载的送达记录为准")

// SealService stores and signs a vote's record of ballot delivery (送达记录). Call it in the transaction that signs the
// vote's result, and pass the signed text of that result as the last argument.
func (s *Service) SealService(tx *gorm.DB, m *model.Motion, result string) error {
	voters, err := s.decideService(tx, m, rollForService)
	if err != nil {
		return err
	}
	table, err := json.Marshal(voters)
	if err != nil {
		return fmt.Errorf("write the service of motion %s: %w", m.ID, err)
	}
	count := evidence.CountOf
	sum := summarizeService(voters)
	record := evidence.ServiceRecord{MotionID: m.ID, SealedAt: *m.SealedAt, Served: count(sum.Served),
		Announced: count(sum.Announced), Unserved: count(sum.Unserved), RecordedLate: sum.RecordedLate}
	for _, way := range vote.ServiceWays {
		record.Ways = append(record.Ways, evidence.ServiceByWay{Way: way, Count: count(sum.Ways[way])})
	}
	text, err := s.Key.SignService(record, result, table)
	if err == nil {
		err = tx.Create(&model.ServiceRecord{MotionID: m.ID, Record: string(text), Voters: string(table)}).Error
	}
	if err != nil {
		return fmt.Errorf("seal the service of motion %s: %w", m.ID, err)
	}
	return s.Notices.CleanUpUnserved(tx, m)
}

// ReadServiceRecord returns a vote's signed record of ballot delivery (送达记录). It returns nil before the seal and for a
// vote sealed by an earlier release, and ErrServiceBroken if the record fails verification.
func (s *Service) ReadServiceRecord(db *gorm.DB, motionID string) (*evidence.ServiceRecord, error) {
	record, _, err := s.readFrozenService(db, motionID)
	return record, err
}

const frozenService = `SELECT s.record, s.voters, r.sealed_text FROM service_records s
JOIN results r ON r.motion_id = s.motion_id WHERE s.motion_id = ?`

func (s *Service) readFrozenService(db *gorm.DB,
	motionID string) (_ *evidence.ServiceRecord, voters []*VoterService, _ error) {
	var rows []struct{ Record, Voters, SealedText string }
	if err := db.Raw(frozenService, motionID).Scan(&rows).Error; err != nil {
		return nil, nil, fmt.Errorf("read the service record of motion %s: %w", motionID, err)
	}
	if len(rows) == 0 {
		return nil, nil, nil
	}
	record, table := s.Key.Public().OpenService([]byte(rows[0].Record), rows[0].SealedText), []byte(rows[0].Voters)
	if record == nil || record.MotionID != motionID || !record.Covers(table) {
		return nil, nil, ErrServiceBroken
	}
	if err := json.Unmarshal(table, &voters); err != nil {
		return nil, nil, fmt.Errorf("read the service table of motion %s: %w", motionID, err)
	}
	return record, voters, nil
}

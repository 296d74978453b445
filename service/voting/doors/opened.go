package doors

import (
	"context"
	"fmt"
	"log/slog"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting/ballot"
)

const alreadyOpened = `SELECT voter_id, opened_as FROM deliveries WHERE motion_id = ? AND voter_id IN ?
AND way = 'opened' AND withdrawn_at IS NULL`

// RecordOpened records that a resident has opened a published motion on the phone, for each of the given voters. It
// normally stores one record per voter and role (owner, tenant and so on). Only an owner's opening counts as delivery
// of the ballot (送达).
func (s *Service) RecordOpened(ctx context.Context, m *model.Motion, mine []ballot.OwnVoter) error {
	if len(mine) == 0 || m.Stage != model.StagePublished {
		return nil
	}
	ids := slicex.Map(mine, func(v ballot.OwnVoter) string { return v.Voter.ID })
	var known, fresh []model.Delivery
	if err := s.DB.Read(ctx).Raw(alreadyOpened, m.ID, ids).Scan(&known).Error; err != nil {
		return fmt.Errorf("find what was opened of motion %s: %w", m.ID, err)
	}
	for _, v := range mine {
		if !slices.Contains(known, model.Delivery{VoterID: v.Voter.ID, OpenedAs: v.Relation}) {
			fresh = append(fresh, model.Delivery{ID: store.NewID(), MotionID: m.ID, VoterID: v.Voter.ID,
				Way: model.Opened, OpenedAs: v.Relation, Proven: true, At: s.Now()})
		}
	}
	if len(fresh) == 0 {
		return nil
	}
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		// Two phones at once may record it twice, which is true: it was opened twice.
		if err := store.InsertAll(tx, fresh); err != nil {
			return fmt.Errorf("record that motion %s was opened: %w", m.ID, err)
		}
		return figurelog.Record(tx, figurelog.Motion, m.ID)
	})
	if kind := store.FaultOf(err); kind == store.ErrReadOnly || kind == store.ErrFull {
		// The vote can still be read. Opening it while no ballot can be cast does not count as delivery.
		slog.WarnContext(ctx, "the opening of a vote was not recorded", "error", err)
		return nil
	}
	return err
}

// hideOpeningTime prepares a delivery for staff. If it records an opening on the phone, only its day remains.
func hideOpeningTime(d *model.Delivery) {
	if d.Way == model.Opened {
		d.ID = store.WithoutTime(d.ID)
		d.At = model.HideTimeOfDay(d.At)
	}
}

// hideOpeningTime prepares a voter's status for staff. If an opening on the phone served the ballot, only its day
// remains.
func (v *VoterService) hideOpeningTime() {
	if v.Way == vote.ByOpening && v.At != nil {
		v.DeliveryID = store.WithoutTime(v.DeliveryID)
		v.At = new(model.HideTimeOfDay(*v.At))
	}
}

const (
	openedForHomes = `SELECT DISTINCT d.id, d.at FROM roll_properties p JOIN motions m ON m.id = p.motion_id
JOIN deliveries d ON d.motion_id = p.motion_id AND d.voter_id = p.voter_id
WHERE p.property_id IN ? AND m.stage = 'published' AND d.opened_as = 'owner' AND d.withdrawn_at IS NULL`
	setOpenedAs = `UPDATE deliveries SET opened_as = ? WHERE id IN ?
AND motion_id IN (SELECT id FROM motions WHERE stage = 'published')`
)

// DoubtOpenings runs when a change such as an owner's death or the removal of an impostor is recorded (变更登记). A ballot
// normally counts as delivered (送达) once the owner has viewed the vote in the mini-program. If somebody else may have
// been using the owner's account, DoubtOpenings stops the views in that period from counting as delivery. It affects
// only running votes.
var DoubtOpenings = endings.Consequence{
	Tables: "deliveries",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		if !d.AsOwner && r.Kind != registry.KindDeath || len(d.Accounts) == 0 {
			return nil
		}
		var opened []model.Delivery
		if err := r.Tx.Raw(openedForHomes, d.Homes).Scan(&opened).Error; err != nil {
			return fmt.Errorf("find the votes opened for homes: %w", err)
		}
		var ids []string
		for _, o := range opened {
			if d.IsDoubted(o.At) {
				ids = append(ids, o.ID)
			}
		}
		if len(ids) == 0 {
			return nil
		}
		r.Describe("正在进行的表决中，本户在手机上打开过表决的记录不再算作送达")
		if err := r.Save("openings", ids); err != nil {
			return err
		}
		return r.Tx.Exec(setOpenedAs, "", ids).Error
	}),
	Revert: func(r *endings.Run) error {
		var ids []string
		if err := r.Load("openings", &ids); err != nil || len(ids) == 0 {
			return err
		}
		return r.Tx.Exec(setOpenedAs, model.RelationOwner, ids).Error
	},
}

package lifts

import (
	"fmt"
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
	"gongdi/service/support/messages"
)

const (
	intentsAtHomes = "unit_id IN (SELECT unit_id FROM properties WHERE id IN ?) AND property_id IN ?"
	hideIntents    = "UPDATE lift_intents SET ending_id = ? WHERE ending_id = '' AND " + intentsAtHomes +
		" AND noted_by = '' AND (? OR resident_id IN ?) AND NOT EXISTS (SELECT 1 FROM " + registry.ActiveBindings +
		" b WHERE b.property_id = lift_intents.property_id AND b.resident_id = lift_intents.resident_id)"
	hideNotes = "UPDATE lift_intents SET ending_id = ? WHERE ending_id = '' AND noted_by <> '' AND " + intentsAtHomes
)

// HideIntents runs when a sale or other departure from a home is recorded (变更登记). It removes the departed residents'
// opinions on a lift (意愿摸底) from the counts and hides them from the next household. It must run after their account
// bindings have ended.
var HideIntents = endings.Consequence{
	Tables: "lift_intents",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		if err := hideUnbound(r, d); err != nil || r.Kind == registry.KindBindingEnd {
			return err
		}
		return hideNoted(r, d)
	}),
	Revert: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		var own []string
		err := r.Tx.Raw("SELECT property_id FROM lift_intents WHERE ending_id = ? AND "+intentsAtHomes, r.ID, d.Homes,
			d.Homes).Scan(&own).Error
		if err == nil {
			err = hideUnbound(r, d) // Hide the opinions of the buyer, whose purchase is being reverted.
		}
		if err == nil && r.Kind == registry.KindSale {
			err = hideNoted(r, d)
		}
		if err != nil || len(own) == 0 {
			return err
		}
		r.Describe("恢复 %d 份电梯意愿", len(own))
		return r.Tx.Exec("UPDATE lift_intents SET ending_id = '' WHERE "+intentsAtHomes, own, own).Error
	}),
}

func hideUnbound(r *endings.Run, d *registry.Departure) error {
	done := r.Tx.Exec(hideIntents, r.ID, d.Homes, d.Homes, r.Kind == registry.KindSale, d.Accounts, r.Now)
	if done.RowsAffected > 0 {
		r.Describe("%d 份电梯意愿不再计入，其他住户看不到，本户可以重新填写", done.RowsAffected)
	}
	return done.Error
}

// hideNoted hides the wishes that clerks have noted for homes whose owner has sold or died. Any owner's departure has
// this effect, because a note does not say which owner spoke.
func hideNoted(r *endings.Run, d *registry.Departure) error {
	homes := d.Homes
	if d.HadLeft {
		homes = homes[1:]
	}
	if len(d.Owners) == 0 || len(homes) == 0 {
		return nil
	}
	done := r.Tx.Exec(hideNotes, r.ID, homes, homes)
	if done.RowsAffected > 0 {
		r.Describe("社区代记的 %d 份电梯意愿不再计入，本户可以重新填写", done.RowsAffected)
	}
	return done.Error
}

// titledSignature is a signature with the title of the plan version that was signed.
type titledSignature struct {
	model.LiftSignature
	Title string
}

func findSignatures(r *endings.Run, where string, args ...any) ([]titledSignature, error) {
	return store.All[titledSignature](r.Tx, "the signatures of homes",
		`SELECT s.*, v.title FROM lift_plans p CROSS JOIN lift_signatures s ON s.plan_id = p.id
JOIN lift_plan_versions v ON v.plan_id = s.plan_id AND v.version = s.version
WHERE p.estate_id = ? AND `+where+" ORDER BY s.plan_id, s.property_id, s.at, s.id",
		append([]any{r.EstateID}, args...)...)
}

func isSamePlan(a, b titledSignature) bool { return a.PlanID == b.PlanID }

// DescribeUnchangedSignatures runs when a sale is recorded (变更登记). It changes no data, and only adds to the record's
// description the lift plans on which the home's signatures stay valid.
var DescribeUnchangedSignatures = endings.Consequence{
	Tables: "lift_signatures",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		rows, err := findSignatures(r,
			"s.property_id IN ? AND s.ending_id = '' AND s.lapsed_by = '' AND p.stage = 'open' AND "+keptSince("s"), d.Homes)
		for _, row := range slices.CompactFunc(rows, isSamePlan) {
			r.Describe("电梯方案“%s”上已有的签署不变，请告知新产权人", row.Title)
		}
		return err
	}),
}

func linkToPlan(id string) string { return "/lifts/plans/" + id }

// StrikeSignatures marks the given lift signatures as invalid (作废); their rows and receipts are kept. Unless the plan
// has been withdrawn, each home's pledge is then updated to match its remaining valid signatures.
func (s *Service) StrikeSignatures(r *endings.Run, ids []string) error {
	rows, err := findSignatures(r, "s.ending_id = '' AND s.id IN ?", ids)
	if err != nil {
		return err
	}
	return s.markSignatures(r, rows, r.ID, "作废")
}

// RestoreSignatures makes valid again the lift signatures that the change record (变更登记) r had ruled invalid (作废).
func (s *Service) RestoreSignatures(r *endings.Run) error {
	rows, err := findSignatures(r, "s.ending_id = ?", r.ID)
	if err != nil {
		return err
	}
	return s.markSignatures(r, rows, "", "恢复")
}

// markSignatures invalidates or restores signatures on lift plans, and notifies the homes' owners. A non-empty endingID
// is the id of the change record (变更登记) that invalidates them; an empty one restores them. On open plans it also
// updates the homes' pledges. rows must be sorted by plan and home. deed is the verb to use in messages: 作废
// (invalidated) or 恢复 (restored).
func (s *Service) markSignatures(r *endings.Run, rows []titledSignature, endingID, deed string) error {
	var ids []string
	for i, row := range rows {
		ids = append(ids, row.ID)
		if i+1 < len(rows) && isSamePlan(row, rows[i+1]) && row.PropertyID == rows[i+1].PropertyID {
			continue
		}
		r.Describe("%s本户在电梯方案“%s”上的 %d 次签署", deed, row.Title, len(ids))
		plan, err := s.lockAnyPlan(r.Tx, row.PlanID)
		if err != nil {
			return err
		}
		if err := s.Pledges.OutdateSettlement(r, plan.ID); err != nil {
			return err
		}
		if err := s.markOfHome(r, plan, row.PropertyID, ids, endingID); err != nil {
			return err
		}
		if err := notifyOfMark(r, &row, deed); err != nil {
			return err
		}
		if err := figurelog.RecordPurpose(r.Tx, model.Purpose{Type: model.ForLift, ID: plan.ID}); err != nil {
			return err
		}
		ids = nil
	}
	return nil
}

func notifyOfMark(r *endings.Run, s *titledSignature, deed string) error {
	return registry.SendToOwners(r.Tx, s.PropertyID, messages.Notification{
		Kind: "lift", AboutType: "lift_plan", AboutID: s.PlanID, PushText: "您家的电梯签字有变动，请看一看",
		Text: "街道" + deed + "了您家在电梯方案上的签字，请看一看\n" + s.Title + "。有疑问请联系社区。",
	}, r.Now)
}

func (s *Service) markOfHome(r *endings.Run, plan *model.LiftPlan, home string, ids []string, endingID string) error {
	before, err := s.StateIn(r.Tx, plan.ID, 0)
	if err != nil {
		return err
	}
	if err := r.Tx.Exec("UPDATE lift_signatures SET ending_id = ? WHERE id IN ?", endingID, ids).Error; err != nil {
		return fmt.Errorf("mark signatures on lift plan %s: %w", plan.ID, err)
	}
	after, err := s.StateIn(r.Tx, plan.ID, 0)
	if err != nil || plan.Stage != model.LiftOpen {
		return err
	}
	if before.Formed() && !after.Formed() || before.VersionInForce() != nil && after.VersionInForce() == nil {
		if err := r.AddTask("电梯方案“"+after.Plan.As.Title+"”缺少本户的签署，请产权人补签，或者修改方案", linkToPlan(plan.ID)); err != nil {
			return err
		}
	}
	own := after.Home(home)
	if after.Owes(home) == before.Owes(home) {
		return s.reconcile(r.Tx, plan.UnitID, "")
	}
	if after.Owes(home) {
		r.Describe("本户应出的 %s 元随之恢复", own.Share.Bill())
	} else {
		r.Describe("本户应出的 %s 元随之撤回，已到账的款项应当退还", own.Share.Bill())
	}
	if after.PaysEarlier(home) {
		if err := s.Pledges.FollowSignature(r.Tx, after.Earlier.Plan, after.Earlier.Home(home).Agreement); err != nil {
			return err
		}
	}
	err = s.followDeclaration(r.Tx, plan, &model.LiftSignature{PropertyID: home, Kind: model.LiftAgreement})
	if err != nil || after.Owes(home) || !after.Plan.hasJoiner(home) {
		return err
	}
	return s.notifyOfLostJoiner(r, after.Plan)
}

// notifyOfLostJoiner tells a stairwell's residents that the signature of a home that joined the lift late (后加入) is
// invalid, so the original cost agreement applies again. This corrects the earlier message that promised them a refund.
func (s *Service) notifyOfLostJoiner(r *endings.Run, p *Plan) error {
	const news = "后加入的邻居签的字不算数了，各家还按原来的协议出钱"
	r.Describe("其他各户恢复按原协议分摊，在手机上告知原因和还要交的金额")
	err := s.notifyUnit(r.Tx, p, news+"\n因为这家加入而少交、要退的钱，不再少交，也不退了。已经退了的，等社区算账。方案："+p.As.Title)
	if err != nil {
		return err
	}
	return s.Pledges.NotifyDebtors(r.Tx, p.Plan.ID, news)
}

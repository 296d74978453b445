package authority

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// ErrNotOnRoll is returned when a proposed scrutineer is not a verified owner on the motion's voter roll.
var ErrNotOnRoll = fault.New(fault.Invalid, "not_on_roll", "监票人应是本次表决名册上已核实的产权人")

const scrutineerName vault.Field = "scrutineer.name"

// ownerBinding selects an owner's binding to a home on a voter roll, and says whether the owner is on that roll. It
// finds a seller's binding too, although the sale has sent it back for verification.
var ownerBinding = "SELECT t.resident_id, t.name, t.owner_id, " + roll.IsOwner + " AS is_on_roll FROM " +
	registry.LinksOfBinding + ` t
JOIN roll_properties p ON p.property_id = t.property_id WHERE t.relation = 'owner' AND p.motion_id = ?
ORDER BY is_on_roll DESC LIMIT 1`

// NameScrutineer appoints the owner with the given binding as a scrutineer (监票人) of a motion. A scrutineer may
// check entered paper ballots against their scans on the phone.
func (s *Service) NameScrutineer(ctx context.Context, caller model.Caller, motionID, bindingID string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, err := s.LockMotion(tx, motionID)
		if err != nil {
			return err
		}
		if m.Stage != model.StagePublished {
			return motion.ErrNotPublished
		}
		var owner struct {
			ResidentID, Name, OwnerID string
			IsOnRoll                  bool
		}
		err = tx.Raw(ownerBinding, bindingID, s.Now(), bindingID, bindingID, motionID).Take(&owner).Error
		if errors.Is(err, gorm.ErrRecordNotFound) {
			return ErrNotOnRoll.At("body.binding_id", "没有这个绑定，或者不是名册上的产权人")
		}
		if err != nil {
			return fmt.Errorf("find a scrutineer of motion %s: %w", motionID, err)
		}
		if !owner.IsOnRoll {
			return ErrNotOnRoll.At("body.binding_id", "这户已过户或产权人有变动，这位产权人不在本次表决的名册上")
		}
		name, err := registry.ReadBoundName(tx, s.Vault, owner.Name, owner.OwnerID)
		if err != nil {
			return fmt.Errorf("read a scrutineer's name: %w", err)
		}
		row := model.Scrutineer{
			MotionID: motionID, ResidentID: owner.ResidentID, Name: s.Vault.Encrypt(scrutineerName, name), NamedBy: caller.ID,
			NamedAt: s.Now(),
		}
		err = tx.Create(&row).Error
		if errors.Is(err, gorm.ErrDuplicatedKey) {
			err = tx.Exec(nameAgain, row.NamedBy, row.NamedAt, motionID, row.ResidentID).Error
		}
		if err != nil {
			return fmt.Errorf("name a scrutineer of motion %s: %w", motionID, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "name_scrutineer", "")
	})
}

const (
	dismissScrutineer = `UPDATE scrutineers SET dismissed_at = ?
WHERE motion_id = ? AND resident_id = ? AND dismissed_at IS NULL`
	nameAgain = `UPDATE scrutineers SET dismissed_at = NULL, named_by = ?, named_at = ?
WHERE motion_id = ? AND resident_id = ? AND dismissed_at IS NOT NULL`
)

// DismissScrutineer removes a scrutineer from a motion. Checks that the scrutineer has made remain valid.
func (s *Service) DismissScrutineer(ctx context.Context, caller model.Caller, motionID, residentID string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		m, err := s.LockMotion(tx, motionID)
		if err != nil {
			return err
		}
		if m.Stage != model.StagePublished { // A sealed result names its scrutineers, so they cannot change.
			return motion.ClosedError(m)
		}
		err = store.ExecOrFail(tx, fault.ErrNotFound, "dismiss a scrutineer of motion "+motionID, dismissScrutineer, s.Now(),
			motionID, residentID)
		if err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "dismiss_scrutineer", "")
	})
}

// NamedScrutineer is a scrutineer (监票人) with the decrypted name.
type NamedScrutineer struct {
	model.Scrutineer
	FullName string
}

const (
	presentScrutineers = `SELECT * FROM scrutineers WHERE motion_id = ? AND dismissed_at IS NULL
ORDER BY named_at, resident_id`
	// actingScrutineers selects a motion's current scrutineers (监票人), and dismissed ones who did the second check (复核) of
	// a paper ballot. In the ballots table such a check has an empty relation column, which tells it apart from an owner's
	// confirmation of their own ballot.
	actingScrutineers = `SELECT s.* FROM scrutineers s WHERE s.motion_id = ? AND (s.dismissed_at IS NULL OR EXISTS
(SELECT 1 FROM ballots b WHERE b.motion_id = s.motion_id AND b.resident_id = s.resident_id AND b.confirms > 0
AND b.relation = '' AND b.word = ''))
ORDER BY s.named_at, s.resident_id`
)

// ScrutineersOf lists a motion's present scrutineers.
func (s *Service) ScrutineersOf(ctx context.Context, motionID string) ([]NamedScrutineer, error) {
	return s.listScrutineers(s.DB.Read(ctx), presentScrutineers, motionID)
}

// NamesOfScrutineers returns the scrutineers' names for a result: the current scrutineers, and those who checked paper
// ballots before they were dismissed.
func (s *Service) NamesOfScrutineers(ctx context.Context, motionID string) ([]string, error) {
	acting, err := s.listScrutineers(s.DB.Read(ctx), actingScrutineers, motionID)
	if err != nil {
		return nil, err
	}
	names := make([]string, 0, len(acting))
	for _, n := range acting {
		name := n.FullName
		if n.DismissedAt != nil {
			name += "（已卸任，曾复核纸质票）"
		}
		names = append(names, name)
	}
	return names, nil
}

// DescribeScrutineers returns the resident id, dismissal state and name of each scrutineer (监票人) that
// NamesOfScrutineers lists, as one string each. The signed result contains a hash of these strings. The id is included
// so that nobody can find a name by hashing guessed names.
func (s *Service) DescribeScrutineers(db *gorm.DB, motionID string) (texts []string, _ error) {
	acting, err := s.listScrutineers(db, actingScrutineers, motionID)
	for _, n := range acting {
		texts = append(texts, fmt.Sprintf("%s %t %s", n.ResidentID, n.DismissedAt != nil, n.FullName))
	}
	return texts, err
}

func (s *Service) listScrutineers(db *gorm.DB, query, motionID string) ([]NamedScrutineer, error) {
	var rows []model.Scrutineer
	if err := db.Raw(query, motionID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the scrutineers of motion %s: %w", motionID, err)
	}
	out := make([]NamedScrutineer, 0, len(rows))
	for _, r := range rows {
		name, err := s.Vault.Decrypt(scrutineerName, r.Name)
		if err != nil {
			return nil, fmt.Errorf("read a scrutineer's name: %w", err)
		}
		out = append(out, NamedScrutineer{Scrutineer: r, FullName: name})
	}
	return out, nil
}

// RequireScrutineer returns fault.ErrNotFound unless the caller is a current scrutineer (监票人) of the motion.
func (s *Service) RequireScrutineer(ctx context.Context, caller model.Caller, motionID string) error {
	const query = "SELECT motion_id FROM scrutineers WHERE motion_id = ? AND resident_id = ? AND dismissed_at IS NULL"
	_, err := store.One[model.Scrutineer](s.DB.Read(ctx), "a scrutineer of motion "+motionID, query, motionID, caller.ID)
	return err
}

var (
	namelessScrutineers = `SELECT s.motion_id, s.resident_id FROM scrutineers s JOIN motions m ON m.id = s.motion_id
WHERE s.name = '' AND m.stage = 'published'`
	ownerOfAccount = "SELECT t.owner_id FROM " + registry.ResidentLinks(ofResident) + ` t
JOIN roll_properties p ON p.property_id = t.property_id WHERE p.motion_id = ? AND t.owner_id <> '' LIMIT 1`
)

// BackfillScrutineerNames gives their listed names to the nameless scrutineers of running votes. A sealed result
// covers the names that it had, so those stay.
func (s *Service) BackfillScrutineerNames(ctx context.Context) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		nameless, err := store.All[model.Scrutineer](tx, "nameless scrutineers", namelessScrutineers)
		if err != nil {
			return err
		}
		for _, row := range nameless {
			if err := s.backfillName(tx, row); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *Service) backfillName(tx *gorm.DB, row model.Scrutineer) error {
	m, err := s.LockMotion(tx, row.MotionID)
	if err != nil || m.Stage != model.StagePublished {
		return err
	}
	ownerID, err := store.Value[string](tx, "the owner of a scrutineer", ownerOfAccount, row.ResidentID, s.Now(),
		row.ResidentID, m.ID)
	if err != nil {
		return err
	}
	name, err := registry.ReadBoundName(tx, s.Vault, "", ownerID)
	if err != nil {
		return err
	}
	const update = "UPDATE scrutineers SET name = ? WHERE motion_id = ? AND resident_id = ?"
	return store.Exec(tx, "name a scrutineer of motion "+m.ID, update, s.Vault.Encrypt(scrutineerName, name), m.ID,
		row.ResidentID)
}

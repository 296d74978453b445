package registry

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
	"gongdi/service/support/endings"
)

// ErrOwnerDeceased is returned on an attempt to act as an owner whose death is recorded, or to record the death again.
var ErrOwnerDeceased = fault.New(fault.Conflict, "owner_deceased", "这位产权人已登记去世；继承人请登记代表资格或办理过户")

// Death is the input of the event that records an owner's death. The event's subject is the owner.
type Death struct {
	PropertyID string `json:"property_id"`
}

// ReadDeaths returns, by owner id, the day of death of those owners of some homes who have died.
func ReadDeaths(db *gorm.DB, propertyIDs []string) (map[string]quantity.Date, error) {
	const query = "SELECT d.* FROM owners o JOIN deaths d ON d.owner_id = o.id WHERE o.property_id IN ?"
	return queryDeaths(db, query, propertyIDs)
}

func queryDeaths(db *gorm.DB, query string, ids []string) (map[string]quantity.Date, error) {
	type death struct {
		OwnerID string
		DiedOn  quantity.Date
	}
	rows, err := store.All[death](db, "the deaths of owners", query, ids)
	return slicex.ToMap(rows, func(d death) (string, quantity.Date) { return d.OwnerID, d.DiedOn }), err
}

// DeathsOf returns the dates of death of one home's deceased owners, keyed by owner id.
func (s *Service) DeathsOf(ctx context.Context, propertyID string) (map[string]quantity.Date, error) {
	return ReadDeaths(s.DB.Read(ctx), []string{propertyID})
}

// ListDeadAt returns the ids of those given owners, present or former, whose death had been recorded by the given time.
func ListDeadAt(db *gorm.DB, ownerIDs []string, at time.Time) (dead []string, _ error) {
	return store.All[string](db, "the deaths of owners",
		`SELECT d.owner_id FROM deaths d JOIN endings n ON n.id = d.ending_id
WHERE d.owner_id IN ? AND n.effective_at <= ?`, ownerIDs, at)
}

const isAlive = "NOT EXISTS (SELECT 1 FROM deaths d WHERE d.owner_id = o.id)"

// LivingOwner is an owner whose death is not recorded, and whether IsQuestioned holds for her.
type LivingOwner struct {
	model.Owner
	IsQuestioned bool
}

// ReadLivingOwners lists the owners of the given homes, leaving out any owner who is recorded as dead.
func ReadLivingOwners(db *gorm.DB, propertyIDs ...string) (owners []LivingOwner, err error) {
	const query = "SELECT o.*, " + IsQuestioned + " AS is_questioned FROM owners o WHERE o.property_id IN ? AND " +
		isAlive + " ORDER BY o.property_id, o.position"
	return store.All[LivingOwner](db, "living owners", query, propertyIDs)
}

// ReadLivingPeople returns the decrypted living owners of at most BatchSize homes, keyed by home id. A caller that
// displays them must write an audit entry.
func (s *Service) ReadLivingPeople(db *gorm.DB, propertyIDs []string) (map[string][]Person, error) {
	owners, err := ReadLivingOwners(db, propertyIDs...)
	if err != nil {
		return nil, err
	}
	people := map[string][]Person{}
	for _, o := range owners {
		p, err := s.decryptOwner(o.Owner)
		if err != nil {
			return nil, fmt.Errorf("read owner %s: %w", o.ID, err)
		}
		people[o.PropertyID] = append(people[o.PropertyID], p)
	}
	return people, nil
}

// ownedHome is a home with one of its owners.
type ownedHome struct{ OwnerID, PropertyID, EstateID, Label string }

// findOtherHomes returns the other homes in the street that the deceased owns under the same ID document number.
func findOtherHomes(r *endings.Run, one *model.Owner) (homes []ownedHome, err error) {
	return store.All[ownedHome](r.Tx, "the other homes of owner "+r.SubjectID,
		`SELECT o.id AS owner_id, o.property_id, p.estate_id, p.label FROM owners o
JOIN properties p ON p.id = o.property_id JOIN estates e ON e.id = p.estate_id
WHERE o.document_end_index = ? AND o.document_index = ? AND o.document_index <> '' AND o.id <> ?
AND +e.area_code BETWEEN ? AND `+NotRetired+" AND "+isAlive+" ORDER BY p.sort_key, p.id", one.DocumentEndIndex,
		one.DocumentIndex, one.ID, access.Area(model.StreetOf(r.AreaCode)))
}

const otherHomesKey = "other_homes"

// PrepareDeath validates the recording of an owner's death and works out who loses which homes. It also covers the
// estate's other homes that are listed under the same ID number, because together they count as one voter.
func (s *Service) PrepareDeath(r *endings.Run) error {
	var in Death
	if err := r.ReadInput(&in); err != nil {
		return err
	}
	home, err := s.LockRevision(r.Tx, in.PropertyID, nil)
	if err != nil {
		return err
	}
	r.NeedsSecond = true
	if err := s.LocateAtHome(r, &home.Property); err != nil {
		return err
	}
	d := &Departure{Homes: []string{in.PropertyID}, Owners: []string{r.SubjectID},
		Doubt: "提交时产权人已经去世", DoubtFrom: r.HappenedOn.AddDays(1).Start(), DoubtUntil: r.Now}
	owner, err := s.findDeceased(r, d, home.Owners)
	if err != nil {
		return err
	}
	r.Describe("去世的产权人：%s", owner.NameMasked)
	others, err := findOtherHomes(r, owner)
	if err != nil {
		return err
	}
	for _, other := range others {
		if other.EstateID == r.EstateID {
			d.Homes, d.Owners = append(d.Homes, other.PropertyID), append(d.Owners, other.OwnerID)
		}
	}
	if err := s.DB.LockRows(r.Tx, "properties", "id IN ?", d.Homes); err != nil {
		return err
	}
	for _, id := range d.listOwnedHomes() {
		if err := d.addTiesOfDeceased(r.Tx, id); err != nil {
			return err
		}
	}
	if err := r.Save(otherHomesKey, others); err != nil {
		return err
	}
	return d.SaveTo(r)
}

// findDeceased returns the owner whose death is being recorded: a present owner of the home, or else a former one. For
// a former owner it also adds that person's resident accounts to d.
func (s *Service) findDeceased(r *endings.Run, d *Departure, present []model.Owner) (*model.Owner, error) {
	at := slices.IndexFunc(present, func(o model.Owner) bool { return o.ID == r.SubjectID })
	switch dead, err := ReadDeaths(r.Tx, d.Homes); {
	case err != nil:
		return nil, err
	case dead[r.SubjectID] != "":
		return nil, ErrOwnerDeceased
	case at >= 0 && present[at].Kind == model.OwnerOrganisation:
		return nil, fault.InvalidField("body.owner_id", "单位不能登记去世，请办理过户")
	case at >= 0:
		return &present[at], nil
	}
	former, err := s.findFormerOwner(r)
	switch {
	case err != nil:
		return nil, err
	case former == nil:
		return nil, fault.InvalidField("body.owner_id", "没有找到这位产权人")
	case former.DiedOn != "":
		return nil, ErrOwnerDeceased
	}
	d.HadLeft = true
	return new(s.encryptOwner(former.person, r.PageID, 0)), d.addTiesOfFormer(r.Tx, former)
}

// addTiesOfDeceased finds the account links (绑定) and guardianships that a dead owner had at one home, and lists them in
// d so that later steps end them. A link may not say which of the home's owners it belongs to. If a co-owner survives,
// such a link could be the survivor's, so it is listed for a new verification instead.
func (d *Departure) addTiesOfDeceased(tx *gorm.DB, home string) error {
	living, err := ReadLivingOwners(tx, home)
	if err != nil {
		return err
	}
	gone := slices.Clone(d.Owners)
	if !slices.ContainsFunc(living, func(o LivingOwner) bool { return !slices.Contains(d.Owners, o.ID) }) {
		gone = append(gone, "")
	}
	var guardians []string
	err = tx.Raw(`SELECT id FROM representations WHERE property_id = ? AND status = 'active' AND basis = 'guardian'
AND owner_id IN ?`, home, gone).Scan(&guardians).Error
	if err != nil {
		return fmt.Errorf("find the guardians at home %s: %w", home, err)
	}
	d.Representations = append(d.Representations, guardians...)
	bound, err := readBindings(tx, `b.property_id = ? AND b.relation = 'owner' AND b.proof <> ''
AND (b.representation_id = '' OR b.representation_id IN ?)`, home, guardians)
	for _, b := range bound {
		named := slices.Contains(d.Owners, b.OwnerID)
		switch {
		case b.Status == model.BindingVerified && (named || b.OwnerID == ""):
			d.AddBinding(&b.Binding, slices.Contains(gone, b.OwnerID))
			if named && b.RepresentationID == "" {
				d.OwnAccounts = append(d.OwnAccounts, b.ResidentID)
			}
		// the binding has already ended, but the account may have voted since the death
		case named && !hasVerified(bound, b.ResidentID):
			d.Accounts = append(d.Accounts, b.ResidentID)
		}
	}
	return err
}

func hasVerified(bound []labelledBinding, residentID string) bool {
	return slices.ContainsFunc(bound, func(b labelledBinding) bool {
		return b.ResidentID == residentID && b.Status == model.BindingVerified
	})
}

// PrepareDeathRevert checks that the record of an owner's death can be undone. It returns an error if the owner's share
// has since been transferred, if an heir represents the owner, or if ballots or signatures were invalidated all at once
// because of the death (see CheckNothingStruck).
func (s *Service) PrepareDeathRevert(r *endings.Run, d *Departure) error {
	if err := s.DB.LockRows(r.Tx, "properties", "id IN ?", d.Homes); err != nil {
		return err
	}
	var n struct{ Present, Heirs int }
	err := r.Tx.Raw(`SELECT (SELECT COUNT(*) FROM owners WHERE id IN ?) AS present, (SELECT COUNT(*) FROM representations
WHERE property_id IN ? AND owner_id IN ? AND basis = 'heir' AND status = 'active') AS heirs`, d.Owners, d.Homes,
		d.Owners).Scan(&n).Error
	switch {
	case err != nil:
		return fmt.Errorf("find who followed owner %s: %w", r.SubjectID, err)
	case n.Present < len(d.listOwnedHomes()):
		return RefuseRevert("房屋此后已经过户，请先撤回过户")
	case n.Heirs > 0:
		return RefuseRevert("已有继承人代为投票，请先在“谁替业主投票”中结束其代表资格")
	}
	return CheckNothingStruck(r)
}

// MarkDeceased is the step in recording a death (去世登记) that inserts the person's owner ids into the deaths table;
// reverting deletes them again. The owner rows remain until the heirs are registered.
var MarkDeceased = endings.Consequence{
	Tables: "deaths",
	Apply:  WithDeparture(markDeceased),
	Revert: WithDeparture(func(r *endings.Run, d *Departure) error {
		r.Describe("取消去世登记，本人可以绑定和投票")
		return r.Tx.Exec("DELETE FROM deaths WHERE owner_id IN ?", d.Owners).Error
	}),
}

func markDeceased(r *endings.Run, d *Departure) error {
	r.Describe("登记为%s去世，任何人不能再以其身份绑定", r.HappenedOn.Words())
	if len(d.listOwnedHomes()) > 0 {
		r.Describe("房屋留在各表决名册上，由共有人或继承人投票；继承人须登记代表资格或办理过户")
	}
	var others []ownedHome
	if err := r.Load(otherHomesKey, &others); err != nil {
		return err
	}
	for _, other := range others {
		if other.EstateID == r.EstateID {
			r.Describe("同一证件名下的%s一并登记", other.Label)
		} else if err := r.AddTask("同一证件名下在其他小区另有房屋，请一并登记去世", "/homes/"+other.PropertyID); err != nil {
			return err
		}
	}
	const insert = "INSERT INTO deaths (owner_id, ending_id, died_on) VALUES (?, ?, ?)"
	for _, id := range d.Owners {
		if err := r.Tx.Exec(insert, id, r.ID, r.HappenedOn).Error; err != nil {
			return fmt.Errorf("record the death of owner %s: %w", id, err)
		}
	}
	return nil
}

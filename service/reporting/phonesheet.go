package reporting

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
)

// ErrNobodyToAsk is returned when the form for collecting owners' mobile numbers would list no home.
var ErrNobodyToAsk = fault.New(fault.Invalid, "nobody_to_ask", "这个范围里没有要登记电话的住户：没有这栋楼、这个单元，或者每户都已有产权人绑定")

const homesWithoutBoundOwner = `SELECT p.id, p.label, p.unit_id, CONCAT(g.label, u.label) AS stairwell
FROM properties p CROSS JOIN buildings g ON g.id = p.building_id CROSS JOIN units u ON u.id = p.unit_id
WHERE p.estate_id = @estate AND ` + registry.NotRetired + " AND " + registry.NotAccessory + `
AND @building IN ('', g.label, g.id) AND @unit IN ('', u.label, u.id)
AND p.id NOT IN (SELECT x.property_id FROM ` + registry.ActiveBindingsNow + ` x
  WHERE x.estate_id = @estate AND x.relation = 'owner')
ORDER BY p.sort_key, p.id`

type unboundHome struct{ ID, Label, UnitID, Stairwell string }

// PrintPhoneSheet writes the form for collecting mobile numbers door to door (上门登记电话), and records that in the audit
// log. It lists the estate's homes to which no owner's account is bound (绑定), without accessory spaces such as parking.
// building and unit, each a label or an ID, optionally narrow it. The form shows nothing about people who have applied
// to bind.
func (s *Service) PrintPhoneSheet(ctx context.Context, caller model.Caller, at *Estate, building, unit string,
	w io.Writer) (err error) {
	db := s.DB.Read(ctx)
	var homes []unboundHome
	values := map[string]any{"estate": at.ID, "building": building, "unit": unit, "now": s.Now()}
	if err := db.Raw(homesWithoutBoundOwner, values).Scan(&homes).Error; err != nil {
		return fmt.Errorf("list the homes of estate %s without a bound owner: %w", at.ID, err)
	}
	if len(homes) == 0 {
		return ErrNobodyToAsk
	}
	sheet := document.PhoneSheet{Estate: at.Name}
	if sheet.Stairwells, err = s.listPhoneLines(db, homes); err != nil {
		return err
	}
	if sheet.From, err = s.newProvenance(ctx, caller); err != nil {
		return err
	}
	err = s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.EditRegistry, Verb: "phone_sheet",
		ObjectType: "estate", ObjectID: at.ID, AreaCode: at.AreaCode})
	if err != nil {
		return err
	}
	return document.WritePhoneSheet(w, sheet)
}

func (s *Service) listPhoneLines(db *gorm.DB, homes []unboundHome) (stairwells []document.PhoneStairwell, _ error) {
	positions := map[string]int{}
	for some := range slices.Chunk(homes, registry.BatchSize) {
		ids := slicex.Map(some, func(h unboundHome) string { return h.ID })
		owners, err := s.Registry.ReadLivingPeople(db, ids)
		if err != nil {
			return nil, err
		}
		for _, h := range some {
			if _, isKnown := positions[h.UnitID]; !isKnown {
				positions[h.UnitID] = len(stairwells)
				stairwells = append(stairwells, document.PhoneStairwell{Label: h.Stairwell})
			}
			stairwell := &stairwells[positions[h.UnitID]]
			stairwell.Lines = append(stairwell.Lines, newPhoneLines(h.Label, owners[h.ID])...)
		}
	}
	return stairwells, nil
}

// newPhoneLines returns a home's rows on the form for collecting mobile numbers door to door: one row for each owner.
// owners must hold only the living ones. If there is none, or if an owner is an organisation, the home gets a single
// row that says to go to the community office instead.
func newPhoneLines(door string, owners []registry.Person) (lines []document.PhoneLine) {
	if len(owners) == 0 {
		return []document.PhoneLine{{Door: door, Instead: "名册上没有在世的产权人，请到社区办理"}}
	}
	var names []string
	for _, o := range owners {
		names = append(names, o.Name)
		lines = append(lines, document.PhoneLine{Door: door, Name: o.Name, ListedEnd: o.PhoneEnd()})
	}
	if slices.ContainsFunc(owners, func(o registry.Person) bool { return o.Kind == model.OwnerOrganisation }) {
		return []document.PhoneLine{{Door: door, Name: strings.Join(names, "、"), Instead: "单位的房屋，请到社区登记代表"}}
	}
	return lines
}

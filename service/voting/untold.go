package voting

import (
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/texting"
)

// checkOwnersNotified returns warnings about homes for which staff entered a paper ballot. They are shown before a
// vote's result is made final (封存). One warning lists the homes whose phone numbers were changed or flagged, for
// example as wrong, after the vote was published. The other lists the homes whose owners were not told of the ballot by
// inbox message or SMS. If staff have ticked the checklist item for a spot check with owners (抽查), the owners of
// ballots entered before then count as told.
func (s *Service) checkOwnersNotified(db *gorm.DB, m *model.Motion, homes []model.RollProperty,
	papers []ballot.StaffPaper) ([]SealWarning, error) {
	told, err := texting.FindTextedOfPaper(db, m.ID)
	if err != nil {
		return nil, err
	}
	for _, p := range papers {
		if !p.CastAt.After(m.Ticks[way.TellOwners].At) {
			told[p.VoterID] = true
		}
	}
	var changed []string
	for some := range slices.Chunk(homes, registry.BatchSize) {
		ids := slicex.Map(some, func(h model.RollProperty) string { return h.PropertyID })
		residents, err := authority.ResidentsByHome(db, m, ids, s.Now())
		if err != nil {
			return nil, err
		}
		notified, err := messages.FindToldOfPaper(db, m.ID, slices.Concat(slices.Collect(maps.Values(residents))...))
		if err != nil {
			return nil, err
		}
		for _, h := range some {
			if slices.ContainsFunc(residents[h.PropertyID], func(id string) bool { return slices.Contains(notified, id) }) {
				told[h.VoterID] = true
			}
		}
		found, err := registry.FindChangedNumbers(db, s.Vault, ids, *m.PublishedAt)
		if err != nil {
			return nil, err
		}
		changed = append(changed, found...)
	}
	return slices.Concat(
		warnOfHomes("owners_not_told", "%d 处房屋录入了纸质票，但手机消息和短信都未能告知业主，请电话或上门抽查",
			selectLabels(homes, func(h model.RollProperty) bool { return !told[h.VoterID] })),
		warnOfHomes("numbers_changed", "%d 处房屋录入了纸质票，但在发布后改过电话，或被标记号码有误、不收短信，请核实",
			selectLabels(homes, func(h model.RollProperty) bool { return slices.Contains(changed, h.PropertyID) })),
	), nil
}

package reach

import (
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/messages"
)

const gridDoors = `SELECT g.staff_id, p.label FROM properties p JOIN staff_buildings g ON g.building_id = p.building_id
WHERE p.id IN (SELECT property_id FROM owners WHERE id IN ?) ORDER BY p.sort_key`

// notifyOfPaper notifies the street office and the community that an owner wants a paper ballot, or that this request
// was undone. Grid workers are notified of the homes in their own buildings.
func (s *Service) notifyOfPaper(tx *gorm.DB, m *model.Motion, call *model.PhoneCall, wanted bool) error {
	news := "业主要纸质票，请安排送票"
	if !wanted {
		news = "“要纸质票”的登记已撤回"
	}
	news = m.Reword(news)
	about := func(doors string) messages.Notification {
		return messages.Notification{Kind: "office_paper_wanted", AboutType: "motion", AboutID: m.ID, PushText: news,
			Text: store.FitColumn(doors, 200) + "：" + news + "。\n来自“" + m.Title + "”的电话提醒。"}
	}
	var rows []struct{ StaffID, Label string }
	if err := tx.Raw(gridDoors, strings.Split(call.OwnerIDs, ",")).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find the grid workers for call %s: %w", call.ID, err)
	}
	doorsOf := map[string][]string{}
	for _, row := range rows {
		doorsOf[row.StaffID] = append(doorsOf[row.StaffID], row.Label)
	}
	for id, doors := range doorsOf {
		if err := messages.NotifyAccount(tx, id, about(strings.Join(doors, "、")), s.Now()); err != nil {
			return err
		}
	}
	return errors.Join(messages.NotifyCommunity(tx, m.AreaCode, about(call.Doors), s.Now()),
		messages.NotifyDesks(tx, []string{model.StreetDepartment}, m.AreaCode, about(call.Doors), s.Now()))
}

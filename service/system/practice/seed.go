package practice

import (
	"context"
	"fmt"
	"strings"

	"gongdi/model"
	"gongdi/service/registry/importing"
	"gongdi/service/voting"
)

// The size of the practice estate. Each reviewer gets their own home, and thus their own ballot; once all are taken,
// reviewers share.
const floors, homesPerFloor = 15, 2

// seedEstate imports the practice estate and publishes its vote, as a clerk would, and returns the estate's ID.
func (s *Service) seedEstate(ctx context.Context, r Round) (string, error) {
	area, err := s.Imports.AddPracticeArea(ctx, CommunityName)
	if err != nil {
		return "", err
	}
	clerk := model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: area}
	list := strings.NewReader(formatRoster(r.Digits))
	report, err := s.Imports.ImportRoster(ctx, clerk, list, list.Size(), importing.ImportOptions{})
	if err != nil {
		return "", fmt.Errorf("import the practice estate: %w", err)
	}
	estate := report.Estates[0].ID
	m, err := s.Voting.CreateDraft(ctx, clerk, voting.Draft{
		ScopeType: model.ScopeEstate, ScopeID: estate, Kind: model.Ordinary, OpensAt: s.Now(), ClosesAt: r.EndsAt,
		Title: "练习：楼道加装扶手", Question: "您同意给体验小区的楼道加装扶手吗？", Summary: "这是练习，不算数，也不用出钱。",
		Text: "本表决供微信审核人员体验。小区和业主均为虚构，投票不计入任何统计。",
	})
	if err != nil {
		return "", fmt.Errorf("draft the practice vote: %w", err)
	}
	if _, err := s.Voting.Publish(ctx, clerk, m.ID); err != nil {
		return "", fmt.Errorf("publish the practice vote: %w", err)
	}
	return estate, nil
}

// formatRoster returns the practice estate's owners' list as CSV. It contains no phone numbers, and no ID number that a
// real person could have.
func formatRoster(digits string) string {
	lines := []string{"小区,楼栋,单元,房号,建筑面积,产权人,证件类型,证件号码"}
	for i := range floors * homesPerFloor {
		room := 100*(i/homesPerFloor+1) + i%homesPerFloor + 1
		document := fmt.Sprintf("TEST%04d%s", room, digits)
		lines = append(lines, fmt.Sprintf("%s,1栋,1单元,%d,80,%s,其他,%s", EstateName, room, OwnerName, document))
	}
	return strings.Join(lines, "\n")
}

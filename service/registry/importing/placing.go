package importing

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
	"gongdi/service/support/access"
)

var chinese = regexp.MustCompile(`\p{Han}`)

// placeList finds the estate that the caller gives for rows that name none, by
// its id or its name. A name that is not stored yet makes an estate, where a
// list without a community makes one; no estate's name is without a Chinese
// character, so that anything else is an id.
func (s *Service) placeList(ctx context.Context, caller model.Caller, o *ImportOptions) error {
	var estates []model.Estate
	if err := s.DB.Read(ctx).Raw(estatesIn, access.Area(caller.AreaCode)).Scan(&estates).Error; err != nil {
		return fmt.Errorf("read the estates of %s: %w", caller.AreaCode, err)
	}
	former, err := registry.FormerEstateNames(s.DB.Read(ctx), model.StreetOf(caller.AreaCode))
	if err != nil {
		return err
	}
	for _, f := range former {
		o.stored = append(o.stored, f.Label)
	}
	given, name := strings.TrimSpace(o.Estate), rule.PlaceName(o.Estate)
	o.Estate, o.Reason = name, strings.TrimSpace(o.Reason)
	var named []model.Estate
	for _, e := range estates {
		o.stored = append(o.stored, e.Name)
		if e.ID == given {
			o.Estate, o.placedIn = e.Name, e.ID
		}
		if e.Name == name && e.RetiredAt == nil {
			named = append(named, e)
		}
	}
	switch {
	case given == "" || o.placedIn != "":
	case len(named) == 1:
		o.placedIn = named[0].ID
	case len(named) > 1:
		return fault.InvalidField("query.estate", "有几个小区叫这个名字，请用小区的编号")
	case !chinese.MatchString(name):
		return fault.InvalidField("query.estate", "没有找到这个小区，请从小区列表中选择，或者填写小区名称")
	}
	return nil
}

// ReadColumns reads what a caller says of columns, {"I": "area"}; nothing is none.
func ReadColumns(text string) (map[string]string, error) {
	return workbook.ParseColumnNames(text, roster.ListColumnNames())
}

// ReadSheets reads the estates that a caller gives for sheets, {"Sheet1": "临江花园"}; nil if the text is empty.
func ReadSheets(text string) (map[string]string, error) {
	if strings.TrimSpace(text) == "" {
		return nil, nil
	}
	var sheets map[string]string
	if err := json.Unmarshal([]byte(text), &sheets); err != nil {
		return nil, fault.InvalidField("query.sheets", "请写明哪张工作表是哪个小区的")
	}
	for sheet, estate := range sheets {
		if sheets[sheet] = rule.PlaceName(estate); !chinese.MatchString(sheets[sheet]) {
			return nil, fault.InvalidField("query.sheets", "请填写小区的中文名称")
		}
	}
	return sheets, nil
}

// longestCommunityName is in characters, as for a community that an administrator adds.
const longestCommunityName = 30

// ReadCommunities reads the communities that a caller gives for new estates, {"临江花园": "临江社区"}.
func ReadCommunities(text string) (map[string]string, error) {
	if strings.TrimSpace(text) == "" {
		return nil, nil
	}
	var given map[string]string
	if err := json.Unmarshal([]byte(text), &given); err != nil {
		return nil, fault.InvalidField("query.communities", "请写明哪个小区属于哪个社区")
	}
	communities := make(map[string]string, len(given))
	for estate, community := range given {
		name := rule.PlaceName(community)
		if !chinese.MatchString(name) || utf8.RuneCountInString(name) > longestCommunityName {
			return nil, fault.InvalidField("query.communities", "请填写社区的中文名称，最多 30 个字")
		}
		communities[rule.PlaceName(estate)] = name
	}
	return communities, nil
}

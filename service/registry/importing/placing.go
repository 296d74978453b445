package importing

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
	"gongdi/service/support/access"
)

var chinese = regexp.MustCompile(`\p{Han}`)

// placeList resolves o.Estate, the default estate for imported rows that name none, and updates o. It may be given as
// an id or as a name. An unknown name is accepted, and the import may later create that estate. A text with no Chinese
// character cannot be a new estate's name, so it is rejected unless it identifies a stored estate.
func (s *Service) placeList(ctx context.Context, caller model.Caller, o *ImportOptions) error {
	var estates []model.Estate
	if err := s.DB.Read(ctx).Raw(estatesIn, access.Area(caller.AreaCode)).Scan(&estates).Error; err != nil {
		return fmt.Errorf("read the estates of %s: %w", caller.AreaCode, err)
	}
	former, err := registry.FormerEstateNames(s.DB.Read(ctx), model.StreetOf(caller.AreaCode))
	if err != nil {
		return err
	}
	o.stored = slicex.Map(former, func(f model.FormerLabel) string { return f.Label })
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

// ReadColumns parses the caller's JSON mapping of column letters to meanings, such as {"I": "area"}. Empty text means
// no mapping.
func ReadColumns(text string) (map[string]string, error) {
	return workbook.ParseColumnNames(text, roster.ListColumnNames())
}

// ReadSheets parses the caller's JSON mapping of worksheets to estates, such as {"Sheet1": "临江花园"}. It returns nil if
// the text is empty.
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

// longestCommunityName is the maximum length of a community's name in characters, the same as when an administrator
// adds one.
const longestCommunityName = 30

// ReadCommunities parses the caller's JSON mapping of new estates to their communities, such as {"临江花园": "临江社区"}.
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

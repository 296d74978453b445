package roster

import (
	"slices"

	rule "gongdi/model/rule/roster"
)

// addSite keeps buildings of one number apart if the list has them at several sites, such as 文化路15号 and 文化路17号. It
// prefixes every site but the first to the building. The rows of the first site may have been passed on by then, so
// the caller of Read prefixes theirs.
func (r *reader) addSite(row *Row, site string) {
	if site == "" || row.Building == "" {
		return
	}
	key := homeKey{estateName{row.Community, row.Estate}, row.Building}
	at := slices.IndexFunc(r.sites[key], func(known string) bool { return rule.IsSameSite(known, site) })
	if at < 0 {
		at = len(r.sites[key])
		r.sites[key] = append(r.sites[key], site)
	}
	row.Site = r.sites[key][at]
	if at > 0 {
		row.WithoutSite = row.Building
		row.Building = rule.BuildingAtSite(row.Site, row.Building)
	}
}

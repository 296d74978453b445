package importing

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// listedEstate is an estate during an import, with the imported rows that belong to it.
type listedEstate struct {
	estate    model.Estate
	community string
	fresh     bool // the estate is not stored yet
	lines     []*line
	seen      map[string]bool // the keys of the homes that the list has named so far
	years     map[int]int     // by year built: the number of rows that give that year

	byFormerName *line   // a row that refers to the estate by a former name or community
	added        []*line // the rows that create new homes
}

// division holds the street's communities and estates, against which an import resolves the place names in its rows.
type division struct {
	caller      model.Caller
	street      string
	communities []model.Area
	others      []model.Area      // the county's other streets
	formerNames map[string]string // community codes, keyed by the communities' former names
	fresh       []model.Area      // the communities that are not stored yet
	sites       []*listedEstate   // all estates of the street
	used        []*listedEstate   // the estates that the list names, in the list's order
	placedIn    string            // id of the estate that the caller chose; it takes priority over others of that name
	communityOf map[string]string // a copy of ImportOptions.Communities

	former []model.FormerLabel         // former names of estates, the latest first
	found  map[[2]string]*listedEstate // cache of estates, keyed by the community and estate names in a row
}

const (
	communitiesOf = "SELECT * FROM areas WHERE parent = ? AND type = 'community' ORDER BY code"
	estatesIn     = "SELECT * FROM estates WHERE area_code BETWEEN ? ORDER BY id"
)

func divisionOf(db *gorm.DB, caller model.Caller) (*division, error) {
	d := &division{caller: caller, street: model.StreetOf(caller.AreaCode), found: map[[2]string]*listedEstate{}}
	if err := db.Raw(communitiesOf, d.street).Scan(&d.communities).Error; err != nil {
		return nil, fmt.Errorf("read the communities of %s: %w", d.street, err)
	}
	streets, err := county.ReadDivision(db)
	if err != nil {
		return nil, err
	}
	d.others = slices.DeleteFunc(streets.Streets, func(s model.Area) bool { return s.Code == d.street })
	if d.formerNames, err = county.FormerNames.Read(db, d.street); err != nil {
		return nil, err
	}
	var estates []model.Estate
	if err := db.Raw(estatesIn, access.Area(d.street)).Scan(&estates).Error; err != nil {
		return nil, fmt.Errorf("read the estates of %s: %w", caller.AreaCode, err)
	}
	for _, e := range estates {
		d.sites = append(d.sites, &listedEstate{estate: e, community: d.nameOf(e.AreaCode)})
	}
	d.former, err = registry.FormerEstateNames(db, d.street)
	return d, err
}

func (d *division) nameOf(code string) string {
	for _, c := range d.communities {
		if c.Code == code {
			return c.Name
		}
	}
	return ""
}

var communityWords = []string{"社区居民委员会", "社区居委会", "居民委员会", "居委会", "社区"}

// communityKey reduces a community's name to its core, so that 鼓场街道新城社区, 新城社区居委会 and 新城 compare equal.
func communityKey(name string) string {
	if _, after, ok := strings.Cut(name, "街道"); ok && after != "" {
		name = after
	}
	for _, word := range communityWords {
		if core, ok := strings.CutSuffix(name, word); ok && core != "" {
			return core
		}
	}
	return name
}

// communityCode returns the area code of the community that an imported row names. If the community does not exist and
// the caller is street-level staff, it adds the community in memory. It refuses a community's name that is prefixed
// with another street's. For an empty name it returns the code of the caller's own community or street.
func (d *division) communityCode(name string) (string, error) {
	if name == "" {
		return d.caller.AreaCode, nil
	}
	for _, other := range d.others {
		before, after, named := strings.Cut(name, other.Name)
		if named && after != "" && !slices.Contains(communityWords, after) && (before == "" || endsInCounty(before)) {
			return "", fault.New(fault.Forbidden, ErrOutsideArea.Code, "名册中的“"+name+"”属于其他街道，请由该街道导入")
		}
	}
	key := communityKey(name)
	at := slices.IndexFunc(d.communities, func(c model.Area) bool { return communityKey(c.Name) == key })
	for former, code := range d.formerNames {
		if at < 0 && communityKey(former) == key {
			at = slices.IndexFunc(d.communities, func(c model.Area) bool { return c.Code == code })
		}
	}
	switch {
	case at >= 0:
		return d.communities[at].Code, nil
	case d.caller.AreaCode != d.street:
		return "", ErrOutsideArea
	}
	return d.addCommunity(name)
}

func endsInCounty(text string) bool {
	return slices.ContainsFunc([]string{"县", "区", "市", "旗"}, func(s string) bool { return strings.HasSuffix(text, s) })
}

// addCommunity adds a community in memory and returns its code: the street's code plus the first free three digits.
func (d *division) addCommunity(name string) (string, error) {
	for n := 1; n <= 999; n++ {
		code := fmt.Sprintf("%s%03d", d.street, n)
		if slices.ContainsFunc(d.communities, func(c model.Area) bool { return c.Code == code }) {
			continue
		}
		area := model.Area{Code: code, Name: name, Type: model.Community, Parent: d.street}
		d.communities, d.fresh = append(d.communities, area), append(d.fresh, area)
		return code, nil
	}
	return "", ErrAreaFull
}

// findSite returns the estate that a row of an imported owners' list belongs to, and adds a new estate in memory if
// none matches. It returns ErrOutsideArea if neither the row's community nor the matching stored estate lies in the
// caller's area.
func (d *division) findSite(l *line) (*listedEstate, error) {
	placed := func(s *listedEstate) bool { return s.estate.ID == d.placedIn && s.estate.Name == l.estate }
	if at := slices.IndexFunc(d.sites, placed); at >= 0 {
		return d.sites[at], nil
	}
	code, err := d.communityCode(l.community)
	if err != nil {
		return nil, err
	}
	s := d.findStored(l, code)
	if !d.caller.Covers(code) && (s == nil || !d.caller.Covers(s.estate.AreaCode)) {
		return nil, ErrOutsideArea
	}
	if s != nil {
		return s, nil
	}
	if l.community == "" && d.communityOf[l.estate] != "" {
		answered := *l
		answered.community = d.communityOf[l.estate]
		return d.findSite(&answered)
	}
	s = &listedEstate{
		estate:    model.Estate{ID: store.NewID(), AreaCode: code, Name: l.estate},
		community: d.nameOf(code), fresh: true,
	}
	d.sites = append(d.sites, s)
	return s, nil
}

// findStored returns the known estate that an imported row names, or nil; code is the area code of the row's community.
// A retired estate matches only if no estate in use does.
func (d *division) findStored(l *line, code string) *listedEstate {
	living := slices.DeleteFunc(slices.Clone(d.sites), func(s *listedEstate) bool { return s.estate.RetiredAt != nil })
	if s := d.findAmong(living, l, code); s != nil {
		return s
	}
	return d.findAmong(d.sites, l, code)
}

// findAmong returns the one of sites that an imported row names, or nil. An estate with the row's name and the area
// code comes first; for a row without a community, code is the caller's own. Failing that, the name is enough for such
// a row if only one estate in the caller's area has it, or only retired ones. Former names are tried next. As a last
// resort, for street-level staff, an estate that is stored without a community can match a row with any community.
func (d *division) findAmong(sites []*listedEstate, l *line, code string) *listedEstate {
	var named []*listedEstate
	for _, s := range sites {
		if s.estate.Name == l.estate && s.estate.AreaCode == code {
			return s
		}
		if s.estate.Name == l.estate && d.caller.Covers(s.estate.AreaCode) {
			named = append(named, s)
		}
	}
	anyLiving := slices.ContainsFunc(named, func(s *listedEstate) bool { return s.estate.RetiredAt == nil })
	isNameEnough := len(named) == 1 || !anyLiving
	if l.community == "" && len(named) > 0 && isNameEnough {
		return named[0]
	}
	if s := d.findFormer(sites, l.estate, code, len(named) == 0 && d.caller.AreaCode == d.street); s != nil {
		s.byFormerName = l
		return s
	}
	for _, s := range named {
		if s.estate.AreaCode == d.street {
			return s
		}
	}
	return nil
}

// findFormer finds among sites the estate that an imported row identifies by a former name or a former community. The
// estate must have had the given name and the given community code, though not necessarily at the same time. It returns
// nil if there is none.
//
// If streetWide is true, there is a fallback for a row or an estate that has no community. The name alone is then
// enough, provided that it fits exactly one such estate.
func (d *division) findFormer(sites []*listedEstate, name, code string, streetWide bool) *listedEstate {
	hadName, hadArea := map[string]bool{}, map[string]bool{}
	for _, f := range d.former {
		hadName[f.PlaceID] = hadName[f.PlaceID] || f.Label == name
		hadArea[f.PlaceID] = hadArea[f.PlaceID] || f.AreaCode == code
	}
	var loose []*listedEstate
	for _, f := range d.former {
		at := slices.IndexFunc(sites, func(s *listedEstate) bool { return s.estate.ID == f.PlaceID })
		if at < 0 || !hadName[f.PlaceID] && sites[at].estate.Name != name {
			continue
		}
		s := sites[at]
		if hadArea[f.PlaceID] || s.estate.AreaCode == code {
			return s
		}
		if (code == d.street || s.estate.AreaCode == d.street) && !slices.Contains(loose, s) {
			loose = append(loose, s)
		}
	}
	if streetWide && len(loose) == 1 {
		return loose[0]
	}
	return nil
}

// assignLine adds an imported row to its estate. It returns false if an earlier row already named the same home.
func (d *division) assignLine(l *line) (_ bool, err error) {
	named := [2]string{l.community, l.estate}
	if d.found[named] == nil {
		if d.found[named], err = d.findSite(l); err != nil {
			return false, err
		}
	}
	s := d.found[named]
	if s.seen == nil {
		s.seen, s.years = map[string]bool{}, map[int]int{}
		d.used = append(d.used, s)
	}
	key := l.homeKey()
	if s.seen[key] {
		return false, nil
	}
	s.seen[key] = true
	s.lines = append(s.lines, l)
	if l.builtYear > 0 {
		s.years[l.builtYear]++
	}
	return true, nil
}

// builtYear returns the year of construction that the estate's imported rows state most often, or nil if no row has
// one. In a tie, the later year wins.
func (s *listedEstate) builtYear() *int {
	best, most := 0, 0
	for year, n := range s.years {
		if n > most || n == most && year > best {
			best, most = year, n
		}
	}
	if most == 0 {
		return nil
	}
	return &best
}

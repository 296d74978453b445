package registry

import (
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strconv"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// NameLimit is the maximum length of a name, in characters.
const NameLimit = 100

// ownersAfter validates the owners that staff entered for a home, and returns the home's new list of owners. A person
// who was already an owner keeps their id, and keeps the stored value of each field that staff left out.
func ownersAfter(before []Person, given []OwnerCorrection, today quantity.Date) ([]Person, error) {
	after := make([]Person, len(given))
	for i, g := range given {
		if at := slices.IndexFunc(before, func(p Person) bool { return g.ID != "" && p.ID == g.ID }); at >= 0 &&
			g.Name == "" {
			g.Name = before[at].Name
		}
		p, err := g.toPerson(fmt.Sprintf("body.owners[%d]", i), today)
		if err != nil {
			return nil, err
		}
		after[i] = p
	}
	was, err := pairOwners(after, before, given)
	if err != nil {
		return nil, err
	}
	whole := new(big.Rat)
	for i, g := range given {
		after[i].inheritMissing(was[i], g)
		if kind := g.documentKind(); kind != "" && g.Document == nil && after[i].Document != "" {
			if after[i].setIdentity(kind, today); !after[i].Sound {
				return nil, fault.InvalidField(fmt.Sprintf("body.owners[%d].document_kind", i), "原有的证件号码不是这种证件的号码")
			}
		}
		if after[i].ShareDen > 0 {
			whole.Add(whole, big.NewRat(after[i].ShareNum, after[i].ShareDen))
		}
	}
	if whole.Cmp(big.NewRat(1, 1)) > 0 {
		return nil, fault.InvalidField("body.owners", "各产权人的份额之和超过了 1")
	}
	return after, nil
}

// pairOwners returns, for each entered owner, the matching previous owner or nil. It matches by id if one is given, and
// otherwise with MatchPeople.
func pairOwners(after, before []Person, given []OwnerCorrection) ([]*Person, error) {
	was, rest := make([]*Person, len(after)), slices.Clone(before)
	var unnamed []int
	for i, g := range given {
		if g.ID == "" {
			unnamed = append(unnamed, i)
			continue
		}
		at := slices.IndexFunc(rest, func(p Person) bool { return p.ID == g.ID })
		if at < 0 {
			return nil, fault.InvalidField(fmt.Sprintf("body.owners[%d].id", i), "没有找到这位产权人")
		}
		found := rest[at]
		was[i], after[i].ID = &found, g.ID
		rest = slices.Delete(rest, at, at+1)
	}
	others := slicex.Map(unnamed, func(i int) Person { return after[i] })
	for n, found := range MatchPeople(others, rest) {
		was[unnamed[n]], after[unnamed[n]].ID = found, others[n].ID
	}
	return was, nil
}

// inheritMissing copies the values that the correction omits from the owner's previous record.
func (p *Person) inheritMissing(was *Person, g OwnerCorrection) {
	if was == nil {
		return
	}
	p.Address = was.Address
	if g.Document == nil {
		p.Document, p.DocumentKind, p.Sound, p.Kind = was.Document, was.DocumentKind, was.Sound, was.Kind
	}
	if g.Phone == nil {
		p.Phone = was.Phone
	}
	if g.Share == nil {
		p.ShareNum, p.ShareDen = was.ShareNum, was.ShareDen
	}
}

func (g OwnerCorrection) documentKind() rule.DocumentKind {
	if g.DocumentKind == nil {
		return ""
	}
	return rule.DocumentKind(*g.DocumentKind)
}

func (g OwnerCorrection) toPerson(at string, today quantity.Date) (Person, error) {
	p := Person{Name: rule.CleanName(g.Name, NameLimit)}
	if rule.IsBlank(p.Name) {
		return p, fault.InvalidField(at+".name", "请填写产权人姓名或者名称")
	}
	if g.Document != nil {
		p.Document = rule.CleanDocument(*g.Document)
	}
	p.setIdentity(g.documentKind(), today)
	if p.Document != "" && !p.Sound {
		return p, fault.InvalidField(at+".document", "证件号码有误：位数、出生日期或者校验码不符；不是居民身份证的，请选对证件种类")
	}
	if g.Phone != nil && !rule.IsBlank(*g.Phone) {
		phone, ok := rule.CleanPhone(*g.Phone)
		if !ok {
			return p, fault.InvalidField(at+".phone", "不是有效的手机或者固定电话号码")
		}
		p.Phone = phone
	}
	if g.Share != nil && *g.Share != "" {
		var ok bool
		if p.ShareNum, p.ShareDen, ok = parseShare(*g.Share); !ok {
			return p, fault.InvalidField(at+".share", "份额应为分数，如 1/2")
		}
	}
	return p, nil
}

var fraction = regexp.MustCompile(`^([0-9]{1,9})/([0-9]{1,9})$`)

// parseShare parses an ownership share such as 1/2. The share must be above 0 and at most 1.
func parseShare(text string) (num, den int64, ok bool) {
	m := fraction.FindStringSubmatch(text)
	if m == nil {
		return 0, 0, false
	}
	num, err := strconv.ParseInt(m[1], 10, 64)
	if err != nil {
		return 0, 0, false
	}
	den, err = strconv.ParseInt(m[2], 10, 64)
	return num, den, err == nil && num > 0 && num <= den
}

// Queries of homes and their owners, by a list of ids.
const (
	HomesByID  = "SELECT * FROM properties WHERE id IN ? ORDER BY id"
	ownersByID = "SELECT * FROM owners WHERE property_id IN ? ORDER BY property_id, position"
)

// ReadOwners returns the owner rows of the given homes, keyed by home id.
func ReadOwners(tx *gorm.DB, propertyIDs []string) (map[string][]model.Owner, error) {
	rows, err := store.All[model.Owner](tx, "owners", ownersByID, propertyIDs)
	return slicex.GroupBy(rows, func(o model.Owner) string { return o.PropertyID }), err
}

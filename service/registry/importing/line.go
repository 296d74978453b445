package importing

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
	"gongdi/service/support/county"
)

// line is a parsed row of an imported owners' list: a home's address and the data given for it. home.Incomplete holds
// the code of the row's error, if any.
type line struct {
	sheet             string
	number            int
	community, estate string
	place             rule.Home
	printed           string
	withoutPhase      string // the building without the prefix taken from the phase (期) column
	site              string // the road and number before the building in the row's address
	withoutSite       string // the building without the prefix site; empty if there is no prefix
	shortened         string // the building without the words before its number: 1栋 for 东区1栋
	headed            bool   // the building comes from a heading, a title or the sheet's name
	door              string // the room without the prefix taken from the floor (楼层) column
	carried           bool   // the building or stairwell was inherited from the row above
	builtYear         int
	commonRoom        string // the words that suggest that the home is a common room
	isCommonByWords   bool   // the use "common" comes from those words and the lack of an owner
	home              registry.HomeState
	nonOwners         []registry.Person // tenants and relatives, who are not stored
	hasNotes          bool              // the owners' name cell contained more than names
	digestedNote      string            // the remark with the extra phone numbers appended, as used to compute digest
	digest            string            // HMAC of the row's address as written and of its data about the home
}

// parsedList is a parsed owners' list: its rows and the parser's report.
type parsedList struct {
	lines  []*line
	report Report
	digest string // SHA-256 of the file
}

// Maximum lengths, in characters, of imported values that could overflow the registry's columns.
const (
	labelLimit  = 64
	floorLimit  = 32
	numberLimit = 300
)

// readRoster parses an owners' list and calls each for every row. It checks years of construction against the county's
// last eligible year.
func (s *Service) readRoster(ctx context.Context, src io.ReaderAt, size int64, o ImportOptions,
	each func(roster.Row) error) (report roster.Report, _ error) {
	profile, err := county.ReadProfile(s.DB.Read(ctx))
	if err != nil {
		return report, err
	}
	return roster.Read(ctx, src, size, roster.Options{
		Today: quantity.DateOf(s.Now()), BuiltThrough: profile.LastYear(s.BuiltUntil), FileName: o.FileName,
		Estate: o.Estate, Building: o.Building, Columns: o.Columns, Stored: o.stored, Sheets: o.Sheets,
	}, each)
}

func (s *Service) readList(ctx context.Context, src io.ReaderAt, size int64, o ImportOptions) (*parsedList, error) {
	p := &parsedList{}
	var digesting errgroup.Group // computes digests while the file is being parsed
	digested := 0
	digestRest := func() {
		rest := p.lines[digested:]
		digested = len(p.lines)
		digesting.Go(func() error { return s.digestLines(rest) })
	}
	report, err := s.readRoster(ctx, src, size, o, func(row roster.Row) error {
		if row.IsValid() || row.Incomplete() {
			if o.OmitCommonRooms && row.CommonRoom != "" {
				row.Use = rule.Common
			}
			p.lines = append(p.lines, lineOf(&row))
		}
		if len(p.lines) == digested+registry.BatchSize {
			digestRest()
		}
		return nil
	})
	digestRest()
	p.report = reportOf(report)
	if err := cmp.Or(err, digesting.Wait()); err != nil {
		return p, err
	}
	setSitesApart(p.lines)
	setAccessoriesApart(p.lines)
	return p, nil
}

func (s *Service) digestLines(lines []*line) error {
	for _, l := range lines {
		if err := s.digestLine(l); err != nil {
			return err
		}
	}
	return nil
}

// digestLine sets l.digest to the HMAC of an imported row's data, by which a later import recognises an unchanged row.
// If an owner's document type is "identity card", the type is left out of the HMAC. The digests that are already stored
// were computed without it, and must still match.
func (s *Service) digestLine(l *line) error {
	said := l.home
	said.Note = l.digestedNote
	said.SparePhones = nil
	said.Owners = slices.Clone(said.Owners)
	for i := range said.Owners {
		if said.Owners[i].DocumentKind == rule.IDCard {
			said.Owners[i].DocumentKind = ""
		}
	}
	text, err := said.ToJSON()
	if err != nil {
		return err
	}
	l.digest = s.Vault.Index(registry.ListLineField, fmt.Sprintf("1 %q %s", l.printed, text+l.usePrinted()))
	return nil
}

func lineOf(row *roster.Row) *line {
	l := &line{
		sheet: row.Sheet, number: row.Number, community: row.Community, estate: row.Estate,
		place: rule.Home{
			Building: rule.Clean(row.Building, labelLimit),
			Unit:     rule.Clean(row.Unit, labelLimit),
			Room:     rule.Clean(row.Room, labelLimit),
		},
		printed:      row.Printed.Label(),
		commonRoom:   rule.Clean(row.CommonRoom, labelLimit),
		withoutPhase: rule.Clean(row.WithoutPhase, labelLimit),
		site:         row.Site,
		withoutSite:  row.WithoutSite,
		shortened:    row.Shortened,
		headed:       row.Headed,
		door:         row.Door,
		carried:      row.Carried,
		hasNotes:     row.HasNotes,
		home: registry.HomeState{
			Area: row.Area, AreaSource: model.AreaSource(row.AreaSource),
			Floor: row.Floor, FloorPrinted: rule.Clean(row.FloorLabel, floorLimit), Use: model.Use(row.Use),
			Certificate: row.Certificate, Tenure: model.Tenure(row.Tenure), Note: row.Note,
			MoreOwners: row.MoreOwners, Occupancy: row.Occupancy,
		},
	}
	if row.IsCommonRoom && row.Use != rule.Common {
		l.isCommonByWords = true
		l.home.Use = model.UseCommon
	}
	if row.BuiltYear != nil {
		l.builtYear = *row.BuiltYear
	}
	if row.Finding != nil {
		l.home.Incomplete = string(row.Finding.Code)
	}
	l.takeOwners(row)
	l.nonOwners = slicex.Map(row.NonOwners, personOf)
	return l
}

func personOf(o roster.Owner) registry.Person {
	return registry.Person{
		Kind: model.OwnerKind(o.Kind), Name: o.Name, Document: o.Document, DocumentKind: o.DocumentKind,
		Sound: o.DocumentSound, Address: o.Address, FromOldNumber: o.FromOldNumber,
		Phone: o.Phone, ShareNum: o.ShareNum, ShareDen: o.ShareDen,
	}
}

// takeOwners copies the owners from a row of an imported owners' list into l.home. If the row's ID numbers cannot be
// paired with its owners, their text is kept so that staff find it: as the first owner's invalid number, or in the
// remark if there is no owner. Extra phone numbers are stored with the home, except that a sole owner without a mobile
// number gets the first mobile among them.
func (l *line) takeOwners(row *roster.Row) {
	numbered := false
	for _, o := range row.Owners {
		numbered = numbered || o.Document != ""
		l.home.Owners = append(l.home.Owners, personOf(o))
	}
	phones := slices.Clone(row.SparePhones)
	if mobile := slices.IndexFunc(phones, rule.IsMobile); len(l.home.Owners) == 1 && mobile >= 0 &&
		!rule.IsMobile(l.home.Owners[0].Phone) {
		l.home.Owners[0].Phone, phones[mobile] = phones[mobile], l.home.Owners[0].Phone
	}
	if row.RawDocument != "" && !numbered {
		if len(l.home.Owners) > 0 {
			l.home.Owners[0].Document = rule.Clean(row.RawDocument, numberLimit)
		} else {
			l.addRemark("证件号码", row.RawDocument)
		}
	}
	l.digestedNote = registry.RemarkWithPhones(l.home.Note, phones)
	l.home.TakeSparePhones(phones)
}

func (l *line) addRemark(what, text string) {
	l.home.Note = strings.TrimPrefix(l.home.Note+"；"+what+"："+text, "；")
}

func (l *line) homeKey() string { return rule.Key(l.place.Building, l.place.Unit, l.place.Room) }

// usePrinted returns the words in an imported row that suggest that the home is a shared facility (公共用房) and not a
// dwelling. If there are none, it returns 其他 for a home whose use is "other", and "" for any other home. The result is
// stored in Property.UsePrinted and is checked before a vote is published.
func (l *line) usePrinted() string {
	if l.commonRoom == "" && l.home.Use == model.UseOther {
		return rule.OtherUsePrinted
	}
	return l.commonRoom
}

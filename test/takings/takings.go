// Package takings reads the sums of money that the phone, the console and the exports show, so that a test can check
// that a word means the same yuan in all of them.
package takings

import (
	"bytes"
	"maps"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"gongdi/api/apitest"
)

// Sums holds amounts in fen by their Chinese word, such as 已收.
type Sums map[string]int

// Reading holds the sums that each place shows, by the name of the place. A place may lack some words.
type Reading map[string]Sums

// Reader reads the money of one estate.
type Reader struct {
	App      *apitest.App
	Clerk    string // the token of a clerk of the street
	Owner    string // the token of an owner who is concerned with the collection or lift
	EstateID string
}

const staff = "/api/v1/staff/"

var wordsOfFields = map[string]string{
	"asked_fen": "应收", "received_fen": "已收", "in_fen": "已收", "refunded_fen": "已退", "in_kind_fen": "折价",
	"overpaid_fen": "多交", "surplus_refunded_fen": "余款", "open_fen": "还差",
}

// The columns of the county's sheet, by word.
var (
	collectionColumns = map[string]int{"应收": 7, "已收": 8, "还差": 23, "已退": 28, "余款": 29, "多交": 30, "折价": 31}
	liftColumns       = map[string]int{"应收": 10, "已收": 11, "还差": 24, "已退": 32, "多交": 33, "折价": 34}
)

// Agree fails the test if two places differ under one word, or if a place's figures do not add up to its 应收. It
// returns the sums of all the readings.
func (r Reader) Agree(readings ...Reading) Sums {
	r.App.T.Helper()
	places := Reading{}
	for _, reading := range readings {
		maps.Copy(places, reading)
	}
	agreed := Sums{}
	firstPlace := map[string]string{}
	for _, place := range slices.Sorted(maps.Keys(places)) {
		s := places[place]
		if asked, has := s["应收"]; has && asked != s["已收"]+s["折价"]-(s["已退"]-s["余款"])-s["多交"]+s["还差"] {
			r.App.T.Errorf("%s does not add up: %v", place, s)
		}
		for word, fen := range s {
			if firstPlace[word] == "" {
				firstPlace[word] = place
				agreed[word] = fen
			} else if fen != agreed[word] {
				r.App.T.Errorf("%s is %d fen in %s, and %d in %s", word, fen, place, agreed[word], firstPlace[word])
			}
		}
	}
	return agreed
}

// ReadCollection reads what the homes gave to the estate's only collection, which must be open or closed.
func (r Reader) ReadCollection(id string) Reading {
	page := r.get(staff + "collections/" + id)
	return Reading{
		"the collection":             addUp(page.At()),
		"the collection's buildings": addUp(page.Items("buildings")...),
		"the collection's homes":     addUp(r.get(staff + "collections/" + id + "/homes").Items("items")...),
		"the phone's collection":     addUp(r.App.Get(r.Owner, "/api/v1/collections/"+id).Want(http.StatusOK).At()),
		"the estate's collected":     addUp(r.get(staff + "estates/" + r.EstateID + "/page").At("collected")),
		"the board":                  addUp(r.findBoardRow()["money"]),
		"the county's sheet":         r.readCountySheet(collectionColumns),
	}
}

// ReadLift reads what the homes gave to the estate's only lift, which a home must have signed and which has not ended.
func (r Reader) ReadLift(planID string) Reading {
	page := r.get(staff + "lift-plans/" + planID + "/page")
	row := findItem(r.get(staff+"board/lifts").Items("items"), "lift_plan_id", planID)
	return Reading{
		"the lift's page":    addUp(page.At("money")),
		"the lift's homes":   addUp(page.Items("homes")...),
		"the board":          addUp(r.findBoardRow()["lift_money"]),
		"the lifts' board":   addUp(row["lift_money"]),
		"the county's sheet": r.readCountySheet(liftColumns),
	}
}

// ReadLedger reads what all contributors gave to the estate's works (the kind "estate") or to a lift (the kind "lift").
func (r Reader) ReadLedger(kind, id string) Reading {
	of := "?purpose_type=" + kind + "&purpose_id=" + id
	onPhone := map[string]string{"estate": "/api/v1/estates/", "lift": "/api/v1/lift-plans/"}[kind] + id + "/funds"
	return Reading{
		"the ledger":          addUp(r.get(staff + "ledger" + of).At("overview")),
		"the ledger's totals": addUp(r.get(staff + "ledger/totals" + of + "&by=source").Items("items")...),
		"the pledges":         addUp(r.get(staff + "pledges" + of + "&page_size=200").Items("items")...),
		"the phone's ledger":  addUp(r.App.Get(r.Owner, onPhone).Want(http.StatusOK).At()),
		"the estate's ledger": addUp(findItem(r.get(staff+"estates/"+r.EstateID+"/page").Items("money"), "id", id)),
		"the ledger's book":   r.readRow("ledger.xlsx"+of, "分来源合计", "合计", map[string]int{"已收": 1, "已退": 2}),
		"the pledges' book":   r.readRow("pledges.xlsx"+of, "分来源合计", "合计", map[string]int{"已收": 1, "已退": 2}),
	}
}

// ReadStreet reads what came to all ledgers of the street.
func (r Reader) ReadStreet() Reading {
	return Reading{
		"the overview":        addUp(r.get(staff + "overview").At("money")),
		"the street's totals": addUp(r.get(staff + "ledger/totals?by=estate").Items("items")...),
		"the monthly report":  r.readRow("reports/monthly.xlsx", "资金（分来源，截至数据日）", "合计", map[string]int{"已收": 2, "已退": 3}),
	}
}

func (r Reader) get(path string) apitest.Answer { return r.App.Get(r.Clerk, path).Want(http.StatusOK) }

func (r Reader) findBoardRow() map[string]any {
	return findItem(r.get(staff+"board").Items("items"), "estate_id", r.EstateID)
}

// findItem returns the JSON object whose field has the given value, or nil.
func findItem(items []any, field, value string) map[string]any {
	for _, item := range items {
		if object, _ := item.(map[string]any); object[field] == value {
			return object
		}
	}
	return nil
}

// addUp adds the sums of JSON objects. No object, or null, stands for no money.
func addUp(objects ...any) Sums {
	sums := Sums{"已收": 0, "已退": 0}
	for _, item := range objects {
		object, _ := item.(map[string]any)
		for field, word := range wordsOfFields {
			if fen, has := object[field].(float64); has {
				sums[word] += int(fen)
			}
		}
	}
	return sums
}

func (r Reader) readCountySheet(columns map[string]int) Sums {
	name, _ := r.findBoardRow()["name"].(string)
	return r.readRow("board.xlsx", "进展表", name, columns)
}

// readRow reads some columns of a worksheet, by word, in the first row that has the given cell.
func (r Reader) readRow(path, sheet, cell string, columns map[string]int) Sums {
	t := r.App.T
	t.Helper()
	book, err := excelize.OpenReader(bytes.NewReader(r.get(staff + path).Raw))
	apitest.Check(t, err)
	rows, err := book.GetRows(sheet, excelize.Options{RawCellValue: true})
	apitest.Check(t, err)
	apitest.Check(t, book.Close())
	at := slices.IndexFunc(rows, func(row []string) bool { return slices.Contains(row, cell) })
	if at < 0 {
		t.Fatalf("no row of %s has %s: %v", path, cell, rows)
	}
	sums := Sums{}
	for word, column := range columns {
		yuan, err := strconv.ParseFloat(strings.NewReplacer(",", "", "—", "0").Replace(rows[at][column]), 64)
		apitest.Check(t, err)
		sums[word] = int(math.Round(yuan * 100))
	}
	return sums
}

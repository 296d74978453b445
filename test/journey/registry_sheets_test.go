package journey

import (
	"bytes"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"gongdi/api/apitest"
)

// sheetsWithoutAreas is a workbook whose sheets each have the same three doors.
func sheetsWithoutAreas(t *testing.T, names ...string) []byte {
	f := excelize.NewFile()
	defer f.Close()
	for _, name := range names {
		_, err := f.NewSheet(name)
		apitest.Check(t, err)
		for i, row := range [][]any{{"房号", "产权人"}, {"701", "周某甲"}, {"702", "吴某乙"}, {"703", "郑某丙"}} {
			apitest.Check(t, f.SetSheetRow(name, fmt.Sprint("A", i+1), &row))
		}
	}
	file, err := f.WriteToBuffer()
	apitest.Check(t, err)
	return file.Bytes()
}

func TestAWorkbookHasASheetForEachEstate(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		file := sheetsWithoutAreas(t, "锦绣江南", "甲试花园宿舍", "汇总")
		send := func(query string) apitest.Answer { return d.Upload(d.clerk, importsPath+query, "名册.xlsx", file) }
		list := func(a apitest.Answer, items, field string) string {
			var values []any
			for i := range a.Items(items) {
				values = append(values, a.At(items, i, field))
			}
			return fmt.Sprint(values)
		}
		send("").Code(422, "estate_unknown")
		named := send("?dry_run=true&estate=" + url.QueryEscape("丙试苑")).Want(200)
		wantText(t, "with estate", list(named, "estates", "name"), "[丙试苑 甲试花园宿舍]")

		wantText(t, "proposed", list(send("?dry_run=true&sheets={}").Want(200), "sheets", "estate"), "[锦绣江南 甲试花园 ]")
		for _, faulty := range []string{`{"没有":"丙试苑"}`, `{"汇总":" "}`, `[1]`} {
			send("?sheets="+url.QueryEscape(faulty)).Code(422, "invalid_request")
		}
		answer := "?sheets=" + url.QueryEscape(`{"汇总":"丙试苑"}`)
		preview := send(answer + "&dry_run=true").Want(200).Lacks("area_source_missing")
		wantText(t, "findings", list(preview, "errors", "estate"), "[锦绣江南 甲试花园 丙试苑]")

		marked, err := excelize.OpenReader(bytes.NewReader(send("/marked" + answer).Want(200).Raw))
		apitest.Check(t, err)
		defer marked.Close()
		rows, err := marked.GetRows("汇总")
		apitest.Check(t, err)
		if text := fmt.Sprint(rows); strings.Count(text, "面积") != 1 || len(rows[1]) != 2 {
			t.Errorf("the marked copy: %s", text)
		}

		d.send(d.clerk, "", clerksList, "小区,房号,登记面积,产权人|锦绣江南小区,901,70,冯某丁").Want(201)
		stored := d.post(d.clerk, "/roster-imports/"+preview.Text("id")+"/apply", "accept_valid", true).Want(200)
		wantText(t, "stored as shown", list(stored, "estates", "name"), "[锦绣江南 甲试花园 丙试苑]")
		wantText(t, "the stored estate", stored.Text("estates", 1, "id"), d.estate)
	})
}

func TestTheSourceOfAreasIsAskedBeforeAnOwnersVote(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		const list = "小区,楼栋,房号,面积,面积来源,产权人|丙试苑,1,601,80,,赵甲|丙试苑,1,602,81,合同,钱乙|丙试苑,1,603,,,孙丙|丙试苑,2,604,83,,李丁"
		estate := d.send(d.clerk, "accept_valid=true", clerksList, list).Want(201).Text("estates", 0, "id")
		check := func(kind string) apitest.Answer {
			building := d.read("SELECT building_id FROM properties WHERE room = '601'")
			draft := d.Post(d.clerk, staffAPI+"motions", object{"scope": object{"type": "building", "id": building},
				"kind": kind, "title": "改造", "text": "是否同意？", "opens_at": d.Now(), "closes_at": d.Now().AddDate(0, 0, 20)})
			return d.Get(d.clerk, staffAPI+"motions/"+draft.Want(201).Text("id")+"/preflight").Want(200)
		}
		answer := func(source string, homes ...any) apitest.Answer {
			return d.Do("PATCH", d.clerk, staffAPI+"estates/"+estate,
				object{"area_source": source, "property_ids": homes, "reason": "照房产证"})
		}
		check("willingness").Lacks("area_source")
		asked := check("special").Has("1 套房屋的面积没有注明").Items("without_area_source")
		wantText(t, "asked", fmt.Sprint(asked), "["+d.home("601")+"]")

		answer("registry", d.home("601"), d.home("101")).Code(422, "invalid_request")
		answer("registry", d.home("601"), d.home("602"), d.home("603")).Want(200)
		answer("survey", d.home("601")).Want(200)
		check("special").Lacks("area_source")
		d.Get(d.clerk, staffHomes+d.home("601")+"/history").Want(200).Has("照房产证")
		d.send(d.clerk, "accept_valid=true", clerksList, list).Want(201).Lacks("manual_value_kept")
		wantText(t, "sources", columnOfItems(d.Get(d.clerk, staffAPI+"properties?estate_id="+estate), "area_source"),
			"[registry contract  ]")
	})
}

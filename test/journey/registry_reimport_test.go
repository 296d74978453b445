package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
)

func (d *listDesk) owner(room string) string {
	return d.read("SELECT name_masked FROM owners WHERE property_id = ?", d.home(room))
}

func TestReimportKeepsASaleUnlessOverruled(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		d.post(d.clerk, "/properties/"+d.home("101")+"/transfer", "owners", []any{map[string]any{"name": "吴己"}},
			"transferred_on", "2025-01-01").Want(200)
		d.wantReport(d.send(d.clerk, ""), "kept=1 manual_value_kept")
		d.wantReport(d.send(d.clerk, "", ",80,", ",88,"), "updated=1 kept=1 manual_value_kept")
		wantText(t, "owner", d.owner("101"), "吴*")

		d.wantReport(d.send(d.clerk, "dry_run=true", ",101,", ",111,"), "created=1 missing=1 probably_duplicate")

		preview := d.send(d.clerk, "dry_run=true", ",80,", ",88,").Want(200)
		wantText(t, "kept", fmt.Sprint(preview.At("estates", 0, "homes", 0, "differences")), "[map[listed:赵* name:产权人 stored:吴*]]")
		if len(preview.Items("estates", 0, "homes", 0, "consequences")) == 0 {
			t.Error("the preview does not say what overruling entails")
		}
		path := "/roster-imports/" + preview.Text("id")
		d.wantReport(d.post(d.clerk, path+"/apply", "overrule", []string{d.home("101")}), "updated=1")
		wantText(t, "overruled", d.owner("101"), "赵*")
		d.post(d.clerk, path+"/revert").Want(200)
		d.send(d.clerk, "").Want(201)
		wantText(t, "taken back", d.owner("101"), "吴*")
	})
}

func TestReimportKeepsADeath(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		sold := d.send(d.clerk, "", "赵甲", "吴己").Want(201).Text("id")
		d.record("/properties/"+d.home("101")+"/deaths", "on", "2025-01-01",
			"owner_id", d.read("SELECT id FROM owners WHERE property_id = ?", d.home("101")))
		d.post(d.clerk, "/roster-imports/"+sold+"/revert").Code(409, "import_built_on")
		d.wantReport(d.send(d.clerk, ""), "kept=1 manual_value_kept")
		d.wantReport(d.send(d.clerk, ""), "kept=1 manual_value_kept")
		d.wantReport(d.send(d.clerk, "", "赵甲", "郑庚"), "updated=1")
		d.wantReport(d.send(d.clerk, "", "赵甲", "吴己"), "kept=1 manual_value_kept")
		wantText(t, "heir", d.owner("101"), "郑*")
	})
}

func TestReimportOffersToRenameInsteadOfAdding(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		for _, c := range [][3]string{
			{"5011", "501", "property 甲试花园1栋1单元5011 甲试花园1栋1单元501"},
			{"1栋,1单元", "1栋,2单元", "unit 甲试花园1栋1单元 甲试花园1栋2单元"},
			{"1栋", "5栋", "building 甲试花园1栋 甲试花园5栋"},
			{"甲试花园", "丙试家园", "estate 甲试花园 丙试家园"},
			{"东试", "西试", "estate 东试社区甲试花园 西试社区甲试花园"},
		} {
			preview := d.send(d.clerk, "dry_run=true", c[0], c[1]).Want(200)
			offer := func(field string) string { return preview.Text("duplicates", 0, "offer", field) }
			wantText(t, c[1], fmt.Sprintf("%d %s %s %s", len(preview.Items("duplicates")), offer("place_type"), offer("from"), offer("to")), "1 "+c[2])
		}
		d.wantReport(d.send(d.clerk, "dry_run=true", "5011,82", "501,99"), "created=1 missing=1")
		neighbour := d.send(d.Staff(model.RoleCommunity, apitest.Street+"002"), "dry_run=true", "东试", "西试")
		d.wantReport(neighbour, "created=4 buildings=2 probably_duplicate")
		if strings.Contains(string(neighbour.Raw), d.estate) {
			t.Error("another community is offered the estate")
		}
	})
}

func TestReimportFindsFormerLabels(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		renumber := func(from, to string) { d.record("/properties/"+d.home(from)+"/renumber", "room", to) }
		renumber("5011", "501")
		d.wantReport(d.send(d.clerk, "", "5011", "501"), "")
		d.wantReport(d.send(d.clerk, ""), "former_label")
		d.wantReport(d.send(d.clerk, "", "李丁", "李丁|东试社区,甲试花园,1栋,1单元,501,82,孙丙"), "skipped=1 former_label_repeated")

		renumber("101", "199")
		renumber("102", "101")
		renumber("199", "102")
		d.wantReport(d.send(d.clerk, ""), "former_label")
		d.wantReport(d.send(d.clerk, "dry_run=true", ",101,80,赵甲", ",101,81,吴己", ",102,81,钱乙", ",102,80,赵甲", "5011", "501"), "updated=1")

		d.record("/buildings/"+d.read("SELECT id FROM buildings WHERE label = '1栋'")+"/renumber", "label", "5栋")
		d.wantReport(d.send(d.clerk, "", "李丁", "李丁|东试社区,甲试花园,1栋,1单元,601,60,郑庚"), "created=1 former_label")
		wantText(t, "new home", d.read("SELECT label FROM properties WHERE room = '601'"), "5栋1单元601")
		d.wantReport(d.send(d.clerk, "", "李丁", "李丁|东试社区,甲试花园,1栋,1单元,601,60,郑庚"), "former_label")
	})
}

func TestReimportFollowsAMovedEstate(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		east, west := d.Staff(model.RoleCommunity, apitest.Street+"001"), d.Staff(model.RoleCommunity, apitest.Street+"002")
		own := "/roster-imports/" + d.send(east, "", ",80,", ",88,").Want(201).Text("id")
		waiting := d.send(east, "dry_run=true").Want(200).Text("id")
		d.Do("PATCH", d.clerk, "/api/v1/staff/estates/"+d.estate,
			map[string]any{"name": "丙试家园", "area_code": apitest.Street + "002", "reason": "社区调整"}).Want(200)

		d.wantReport(d.send(east, ""), "skipped=4 estate_moved")
		d.wantReport(d.send(east, "", "东试社区,", "", "社区,", ""), "skipped=4 estate_moved")
		d.post(east, "/roster-imports/"+waiting+"/apply").Want(404)
		d.send(east, "", "东试", "西试").Code(403, "outside_area")
		d.post(east, own+"/revert").Want(404)
		d.wantReport(d.send(west, ""), "updated=1 former_label")
		d.wantReport(d.send(d.clerk, ""), "former_label")
		d.wantReport(d.send(d.clerk, "", "东试社区,", "", "社区,", ""), "former_label")
		wantText(t, "estates", d.read("SELECT COUNT(*) FROM estates"), "2")
	})
}

func TestReimportRevivesNoRetiredPlace(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		d.record("/properties/" + d.home("5011") + "/retire")
		d.post(d.clerk, "/roster-imports/"+d.first+"/revert").Code(409, "import_built_on")
		again := d.send(d.clerk, "", ",82,", ",99,")
		d.wantReport(again, "skipped=1 property_retired")
		wantText(t, "homes", fmt.Sprint(again.At("estates", 0, "properties")), "3")
		d.wantReport(d.send(d.clerk, "dry_run=true", "5011", "501"), "created=1 probably_duplicate")
		d.record("/estates/" + d.estate + "/retire")
		d.wantReport(d.send(d.clerk, ""), "skipped=4 estate_retired")
		d.post(d.clerk, "/estates/"+d.estate+"/properties", "building", "1", "room", "701").Code(409, "estate_retired")
	})
}

func TestAListPrefersALivingEstateToItsRetiredNamesake(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		send := func(query, community, estate string) apitest.Answer {
			return d.send(d.clerk, query, clerksList, "社区,小区,楼栋,房号,登记面积,产权人|"+community+","+estate+",9栋,901,70,周戊")
		}
		findEstate := func(community, estate string) string {
			return send("dry_run=true", community, estate).Text("estates", 0, "id")
		}
		living := findEstate("西试社区", "乙试新村")
		retire := func(community, estate, name string) {
			id := send("", community, estate).Want(201).Text("estates", 0, "id")
			d.record("/estates/" + id + "/retire")
			apitest.Check(t, store.Tx(t.Context(), d.DB, func(tx *gorm.DB) error {
				return tx.Exec("UPDATE estates SET name = ? WHERE id = ?", name, id).Error
			}))
		}
		retire("", "丙试新村", "乙试新村")
		wantText(t, "without a community", findEstate("", "乙试新村"), living)
		wantText(t, "with its community", findEstate("西试社区", "乙试新村"), living)

		d.Do("PATCH", d.clerk, "/api/v1/staff/estates/"+living, object{"name": "丁试新村", "reason": "更名"}).Want(200)
		retire("西试社区", "戊试新村", "乙试新村")
		wantText(t, "by its former name", findEstate("西试社区", "乙试新村"), living)
		wantText(t, "by its former name alone", findEstate("", "乙试新村"), living)

		retire("南试社区", "己试新村", "丁试新村")
		send("dry_run=true", "南试社区", "丁试新村").Has("estate_retired") // another community's estate is another estate
	})
}

func TestAnImportStaysWhileANoticeOrMeetingNamesItsPlaces(t *testing.T) {
	t.Parallel()
	eachListDesk(t, func(t *testing.T, d *listDesk) {
		for i, place := range []string{"estate", "building", "unit"} {
			imported := d.send(d.clerk, "", "甲试", fmt.Sprint("第", i+1)).Want(201).Text("id")
			audience := map[string]any{"type": place, "id": d.read("SELECT MIN("+place+"_id) FROM properties WHERE first_import = ?", imported)}
			refused := func(words string) {
				if detail := d.post(d.clerk, "/roster-imports/"+imported+"/revert").Code(409, "import_built_on").Text("detail"); !strings.Contains(detail, words) {
					t.Errorf("%s: %s", place, detail)
				}
			}
			d.Post(d.clerk, "/api/v1/staff/notices", (&street{App: d.App}).noticeFor("", map[string]any{"audience": audience})).Want(201)
			refused("公告")
			d.Post(d.clerk, "/api/v1/staff/meetings", map[string]any{"kind": "mobilisation", "title": "动员会", "place": "院内",
				"from": d.Now().Add(time.Hour), "until": d.Now().Add(2 * time.Hour), "audience": audience}).Want(201)
			refused("会议")
		}
		d.post(d.clerk, "/roster-imports/"+d.first+"/revert").Want(200)
	})
}

package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

// listOfNames has a home for each entry, from 201 upwards. An entry is a name, a number, a phone and a remark.
func listOfNames(entries ...string) []byte {
	list := "小区,楼栋,单元,房号,楼层,登记面积,业主姓名,证件号码,电话,备注\n"
	for i, entry := range entries {
		list += fmt.Sprintf("变迁里,1栋,1单元,%d01,%[1]d,70,%s\n", i+2, entry)
	}
	return []byte(list)
}

func importNames(h *apitest.App, entries ...string) (*households, apitest.Answer) {
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
	done := s.Upload(s.clerk, importsPath+"?accept_valid=true", "list.csv", listOfNames(entries...)).Want(201)
	s.estates = map[string]string{"变迁里": done.Text("estates", 0, "id")}
	return &households{stairwell: s.stairwell("变迁里")}, done
}

func (w *households) sendNames(query string, entries ...string) apitest.Answer {
	return w.Upload(w.clerk, importsPath+query, "list.csv", listOfNames(entries...))
}

func listField(a apitest.Answer, list, field string) string {
	var values []string
	for i := range a.Items(list) {
		values = append(values, a.Text(list, i, field))
	}
	return strings.Join(values, " ")
}

func TestAWordOrHalfANameReplacesNoOwner(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		owner := inventedPerson("甲")
		numbers := "," + owner.document() + "," + owner.phone()
		rare := "," + inventedPerson("乙").document()
		w, _ := importNames(h, owner.name()+numbers, "吴试㶽"+rare, "郑㶽华", "王试英")
		w.claim("owner", 0, owner, "document", "verified")
		stored := func() string {
			return fmt.Sprint(w.column("SELECT id FROM owners ORDER BY id"), w.column("SELECT name_index FROM owners ORDER BY id"),
				w.column("SELECT status FROM bindings"), w.column("SELECT note FROM properties WHERE room = '501'"))
		}
		before := stored()
		for _, word := range []string{"出租", "自住", "家中无人", "租户", "门面", "一楼商铺"} {
			w.sendNames("?accept_valid=true", word+numbers, "吴试?"+rare, "郑??华", word).Want(201).
				Has("name_character_lost").Lacks("non_owner")
			wantText(t, "after "+word, stored(), before)
		}
	})
}

func TestAPreviewNamesStoredOwnersWhoAreTenantsOrNobody(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		names := []string{"吴试明（租户）,,19900000001", "郑试华 租户", "出租", "周试兰 自住", "王试英（出租）"}
		w, done := importNames(h, names...)
		done.Lacks("non_owner")
		wantText(t, "homes with an owner", fmt.Sprint(w.column(
			"SELECT p.room FROM owners o JOIN properties p ON p.id = o.property_id ORDER BY p.room")), "[501 601]")
		named := func(name string) object { return object{"name": name} }
		for home, people := range [][]any{{named("吴试明")}, {named("郑试华"), named("租户")}, {named("出租")},
			{named("周试兰"), named("自住")}} { // as 0.6.0 stored them
			w.correct(home, "", people...)
		}
		preview := w.sendNames("?dry_run=true", names...).Want(200)
		wantText(t, "who is named", listField(preview, "non_owners", "name_masked"), "吴*明 郑*华 租* 出* 自*")
	})
}

func TestAWaitingRowSaysWhatTheListKnowsOfTheName(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		homes, _ := importNames(h, "周试兰（已故）", "吴试明,,,已卖", "郑*华", "王*英", "李试?", "赵*", "冯*平（去世）", "陈试文,,,未过户")
		w := &namesOnly{t: t, households: homes}
		w.logStaffIn()
		w.poll = w.put("变迁里", nil)
		var answerers []*answerer
		for home, name := range []string{"周试兰", "吴试明", "郑试华", "王试兰", "李试㶽", "赵*", "冯试平", "陈试文"} {
			answerers = append(answerers, w.arrive(home, object{"name": name}).choose("agree"))
		}
		w.wantList("201 look remark_death", "301 look remark_sale", "401 unconfirmed listed_name_partial", "501 look name_differs",
			"601 unconfirmed listed_name_partial", "701 look name_differs", "801 look remark_death listed_name_partial", "901 ticked")
		w.decide("accept", "accepted accepted", answerers[0], answerers[2])
	})
}

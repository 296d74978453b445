package roster

import (
	"strings"
	"testing"
)

// wantPeople reads the lines of one home, and compares its owners and, after a slash, its other people.
func wantPeople(t *testing.T, list, want string) {
	t.Helper()
	rows, _ := read(t, page("金园小区", "房号,面积,"+strings.ReplaceAll(list, "|", "|101,80,")))
	got := ""
	for _, row := range rows {
		for _, o := range row.Owners {
			got += o.Name
		}
		got += "/"
		for _, o := range row.NonOwners {
			got += o.Name
		}
	}
	if got != want {
		t.Errorf("%s: got %s, want %s", list, got, want)
	}
}

func TestAHomeOfTenantsSaysWhyItHasNoOwner(t *testing.T) {
	for _, list := range [][][]any{
		{{"房号", "面积", "姓名", "身份"}, {"101", 80, "吴乙", "租户"}},
		{{"房号", "姓名", "身份"}, {"101", "吴乙", "租户"}},
	} {
		_, report := readWith(t, Options{Estate: "金园小区"}, tab{name: "Sheet1", rows: list})
		last := report.Errors[len(report.Errors)-1]
		if last.Message != "只写了租户、家属等，产权人没有填写" {
			t.Errorf("%v: %s", list, last.Message)
		}
	}
}

func TestARoleIsAnotherPersonsOnlyAfterThatName(t *testing.T) {
	for other := range strings.FieldsSeq("网格员 紧急联系人 楼栋长 监护人 配偶姓名") {
		wantPeople(t, "姓名,身份,身份证号,"+other+"|吴乙,租户,"+person(1)+",李丁", "/吴乙")
		wantPeople(t, other+",姓名,身份|李丁,吴乙,租户", "/吴乙")
		wantPeople(t, "身份,姓名,"+other+"|租户,吴乙,李丁", "/吴乙")
		wantPeople(t, "姓名,身份,"+other+"|赵甲,业主,李丁", "赵甲/")
	}
	for list, want := range map[string]string{
		"产权人,联系人,关系|赵甲,赵乙,儿子":                     "赵甲/",
		"产权人,联系人,电话,性别,与产权人关系|赵甲,赵乙,,男,儿子":        "赵甲/",
		"产权人,住户,住户类型|赵甲,吴乙,租户":                    "赵甲/",
		"姓名,身份,房东|吴乙,租户,赵甲":                       "赵甲/",
		"姓名,房东,与房东关系|吴乙,赵甲,租户":                    "赵甲/",
		"产权人,共有人,关系|赵甲,钱乙,夫妻":                     "赵甲钱乙/",
		"姓名,共有人,身份|吴乙,,家属":                        "/吴乙",
		"姓名,身份,紧急联系人,关系|赵甲,业主,赵乙,儿子":              "赵甲/",
		"姓名,紧急联系人,关系,住户类型|吴乙,李丁,朋友,租户":            "/吴乙",
		"姓名,网格员,身份|吴乙,李丁,租户":                      "/吴乙",
		"姓名,网格员,身份|赵甲,李丁,志愿者":                     "赵甲/",
		"姓名,户主姓名,与户主关系|赵甲,赵甲,本人|赵乙,赵甲,子":          "赵甲/赵乙",
		"户主,姓名,与户主关系|赵甲,赵甲,本人|赵甲,赵乙,子":            "赵甲/",
		"户主,姓名,与户主关系,住户类型|吴乙,吴乙,本人,租户|吴乙,吴丙,子,租户": "/吴乙",
	} {
		wantPeople(t, list, want)
	}
}

func TestARoleDoesNotPartAnOwnerFromHisNumber(t *testing.T) {
	for _, other := range []string{"网格员", "紧急联系人"} {
		rows, _ := read(t, page("金园小区", "房号,姓名,身份,身份证号,"+other+"|101,赵甲,业主,"+person(1)+",李丁"))
		if got := rows[0].Owners[0].Document; got != person(1) {
			t.Errorf("beside %s his number is %q", other, got)
		}
	}
}

func TestARoleUnderAnotherPersonsHeadingIsTheirs(t *testing.T) {
	rows, _ := read(t, workbookOf(t, tab{name: "金园小区", merged: []string{"A1:A2", "B1:B2", "C1:C2", "D1:E1"},
		rows: [][]any{{"房号", "面积", "产权人", "家庭成员"}, {"", "", "", "关系", "姓名"}, {"101", "80", "赵甲", "子", "赵乙"}}}))
	if got := homes(rows); got != "金园小区 101 80.00 赵甲" {
		t.Error(got)
	}
}

func TestATenantOrRelativeInAnyColumnOwnsNothing(t *testing.T) {
	for heading := range strings.FieldsSeq("住户类型 身份 人员类别 居民类型 住户性质 身份类别 人口类型 角色 类型 与房东关系 与业主的关系 业主/租户") {
		for word := range strings.FieldsSeq("租户 承租人 房客 借住 家属 儿媳 婆婆 非业主 租住人口 流动人口（租客）") {
			wantPeople(t, "姓名,与户主关系,"+heading+"|周租,户主,"+word, "/周租")
			wantPeople(t, "姓名,"+heading+",与户主关系|周租,"+word+",户主|赵甲,业主,户主", "赵甲/周租")
		}
	}
	wantPeople(t, "姓名,是否业主|赵甲,是|周租,否", "赵甲/周租")
	wantPeople(t, "姓名,是否租户|周租,是|赵甲,否", "赵甲/周租")
	wantPeople(t, "姓名,与户主关系,居住类型|周租,户主,租住", "/周租")
	wantPeople(t, "姓名,身份|周租,租户|赵甲,", "赵甲/周租")
	wantPeople(t, "姓名,身份|周租,2", "/周租")
}

func TestAClassOfPopulationSaysNothing(t *testing.T) {
	for class := range strings.FieldsSeq("常住人口 流动人口 户籍人口 非户籍人口 暂住人口 常住 常住居民 常住户 外来务工人员 人户分离 空巢老人 育龄妇女") {
		wantPeople(t, "姓名,人员类型,与户主关系|钱甲,"+class+",户主|钱乙,"+class+",子", "钱甲/钱乙")
		wantPeople(t, "姓名,人员类型|钱甲,"+class, "钱甲/")
	}
	_, report := read(t, page("金园小区", "房号,面积,姓名,人员类型|101,80,钱甲,常住人口|101,80,周租,流动人口"))
	if got := short(report.Errors); got != "A3 duplicate_property" {
		t.Errorf("a class makes no co-owner: %s", got)
	}
}

func TestTheOwnerOfALetHomeStays(t *testing.T) {
	for word := range strings.FieldsSeq("出租 已出租 业主（出租） 业主-出租 出租人 房东 空置 业主（非自住）") {
		wantPeople(t, "姓名,住户类型|赵甲,"+word, "赵甲/")
		wantPeople(t, "姓名,与户主关系,住户类型,网格员|赵甲,户主,"+word+",李丁", "赵甲/")
	}
	wantPeople(t, "姓名,居住情况|赵甲,出租", "赵甲/")
	wantPeople(t, "产权人,居住情况|赵甲,租户", "赵甲/")
	wantPeople(t, "姓名,身份,居住情况|赵甲,业主,租户", "赵甲/")
}

func TestATenantInTheNameOrTheRemarkOwnsNothing(t *testing.T) {
	for list, want := range map[string]string{
		"业主姓名|吴乙（租户）":          "/吴乙",
		"姓名|吴乙（租户）|赵甲":         "赵甲/吴乙",
		"姓名|赵甲|吴乙 房客":          "赵甲/吴乙",
		"产权人,共有人|吴乙（租户）,赵甲":    "赵甲/吴乙",
		"姓名,备注|吴乙,租户":          "/吴乙",
		"户主,备注|吴乙,系租客，已住三年":    "/吴乙",
		"姓名,紧急联系人,备注|吴乙,李丁,借住": "/吴乙",
		"姓名,备注|吴乙,租户|赵甲,":      "赵甲/吴乙",
		"业主姓名,备注|赵甲,租户":        "赵甲/",
		"产权人,备注|赵甲,租客":         "赵甲/",
		"姓名,身份,备注|赵甲,业主,租户":    "赵甲/",
		"姓名,备注|赵甲,出租":          "赵甲/",
		"姓名,备注|赵甲,租户：吴乙":       "赵甲/",
	} {
		wantPeople(t, list, want)
	}
}

func TestATenantsPhoneAndNumberGoToNobody(t *testing.T) {
	rows, _ := read(t, page("金园小区", "房号,面积,产权人,身份证号,电话|101,80,吴乙（租户）、赵甲,"+person(1)+"、"+person(2)+
		",19900000001、19900000002"))
	if o := rows[0].Owners; len(o) != 1 || o[0].Document != person(2) || o[0].Phone != "19900000002" || len(rows[0].SparePhones) > 0 {
		t.Errorf("%+v, spare %v", o, rows[0].SparePhones)
	}
}

func TestAnUnclearTenantAndALostCharacterAreWarnedOfAtTheirRows(t *testing.T) {
	_, report := read(t, page("金园小区", "房号,登记面积,姓名,备注|101,80,赵甲,租户已搬走|102,80,钱乙,出租给亲戚|103,80,吴试?,|"+
		"104,80,??试明,|105,80,孙丙、吴？明,"))
	want := lines("D2 remark_tenant", "C4 name_character_lost", "C5 name_character_lost", "C6 name_character_lost")
	if got := short(report.Warnings); got != want {
		t.Error(got)
	}
}

func TestAWordForPremisesInTheNameCellIsNobody(t *testing.T) {
	for word := range strings.FieldsSeq("门面 门面房 商铺 临街商铺 一楼门市部 1号门面 门面2 仓库 车库 商业用房 配电室 物业管理用房 门面（出租）") {
		wantPeople(t, "产权人|"+word, "/")
	}
	for _, name := range strings.Fields("房试文 商试 车试库 金试门市部 金试社区居委会 金试物业管理有限公司") {
		wantPeople(t, "产权人|"+name, name+"/")
	}
	wantPeople(t, "产权人|周试兰 门面", "周试兰/")
	wantPeople(t, "产权人|周试兰（门面）", "周试兰/")
}

func TestAnOwnersReferenceNumberBringsBackNoFormerOwnerOrTenant(t *testing.T) {
	people := tab{name: "业主", rows: [][]any{{"业主编号", "业主姓名"}, {"A1", "周试兰"}, {"A2", "吴试明"}}}
	for _, c := range []struct{ heading, other, current string }{{"权属状态", "历史", "现势"}, {"身份", "租户", "业主"}} {
		for name, rows := range map[string][][]any{
			"before the owner": {{"101", 80, "A1", c.other}, {"101", 80, "A2", c.current}},
			"after the owner":  {{"101", 80, "A2", c.current}, {"101", 80, "A1", c.other}},
			"alone":            {{"101", 80, "A1", c.other}, {"102", 80, "A2", c.current}},
		} {
			homes := tab{name: "房屋", rows: append([][]any{{"房号", "建筑面积", "业主编号", c.heading}}, rows...)}
			for _, tabs := range [][]tab{{homes, people}, {people, homes}} {
				read, _ := readWith(t, Options{Estate: "金园小区"}, tabs...)
				got := ""
				for _, row := range read {
					for _, o := range row.Owners {
						got += o.Name
					}
				}
				if got != "吴试明" {
					t.Errorf("%s %s: the owners are %q", c.other, name, got)
				}
			}
		}
	}
}

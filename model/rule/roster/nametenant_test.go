package roster

import (
	"strings"
	"testing"
)

// wantNames compares a cell's owners and, after a slash, its tenants.
func wantNames(t *testing.T, cell, want string) {
	t.Helper()
	for count := range 2 {
		read := ReadNames(cell, count)
		got := strings.Join(read.Owners(), " ") + "/"
		for i, name := range read.Names {
			if read.IsTenant(i) {
				got += name
			}
		}
		if got != want {
			t.Errorf("%s beside %d numbers: got %s, want %s", cell, count, got, want)
		}
	}
}

func TestATenantsWordCountsBeforeAndAfterAName(t *testing.T) {
	for word := range strings.FieldsSeq("租户 租客 承租人 承租 房客 借住 寄住 租住 使用人") {
		for form := range strings.SplitSeq("WN|W：N|W N|W-N|（W）N|W，N|N（W）|N(W)|N【W】|N W|N　W|NW|N-W|N/W|N：W|N（女，W）|"+
			"N 19900000001 W", "|") {
			wantNames(t, strings.NewReplacer("W", word, "N", "吴试明").Replace(form), "/吴试明")
		}
	}
	for word := range strings.FieldsSeq("租 合租 租住人口 流动人口，租客 长期租住 Tenant") {
		wantNames(t, "方试（"+word+"）", "/方试")
	}
	if !IsTenantNote("租户\n已住三年") {
		t.Error("a line break does not end a clause")
	}
	wantNames(t, "吴 明（租户）", "/吴明")
	wantNames(t, "金试商贸有限公司（承租方）", "/金试商贸有限公司")
}

func TestTheOwnerBesideATenantStays(t *testing.T) {
	for cell := range strings.SplitSeq("周试兰、吴试明（租户）|吴试明（租户）、周试兰|吴试明（租户） 周试兰|周试兰 租户：吴试明|周试兰 租户吴试明|"+
		"业主：周试兰 租客：吴试明|租客：吴试明 业主：周试兰|周试兰（业主）吴试明（租户）|（租户）吴试明（业主）周试兰|周试兰/租户吴试明", "|") {
		wantNames(t, cell, "周试兰/吴试明")
	}
	for cell := range strings.SplitSeq("周试兰（出租）|周试兰（已租）|周试兰（租户：吴试明）|周试兰（租户吴试明）|周试兰（租给吴试明）|周试兰（有租户）|"+
		"周试兰（房东）|周试兰（租户居住）|周试兰（出租，租户）|周试兰 出租|周试兰-已出租|周试兰 自住|周试兰、出租|周试兰 租户：19900000001", "|") {
		wantNames(t, cell, "周试兰/")
	}
}

func TestAWordOfRoleOrOccupancyNamesNobody(t *testing.T) {
	for cell := range strings.FieldsSeq("出租 已出租 对外出租 出租户 租赁 整租 自住 业主自住 自用 闲置 空置 长期空置 无人居住 未出租 （出租） 业主（出租） " +
		"租户 房客 借住 租住户 户主 本人 房东 业主 家属 亲戚 儿子 女儿 儿媳 孙子 配偶 母亲 保姆 非业主 流动人口 常住人口 党员 单位 个人 " +
		"家中无人 家里没人 长期无人 在外务工") {
		wantNames(t, cell, "/")
	}
	for name := range strings.FieldsSeq("孙子文 孙妹 孙非 代兵 房试东 常试住 李自用 王出租 张借住 岳子 高建设 党试员 金试出租汽车公司 金试房屋租赁中心 开发商") {
		wantNames(t, name, name+"/")
	}
}

func TestAPartialNameFitsOnlyItsOwnCharacters(t *testing.T) {
	for pair, want := range map[string]bool{
		"吴试? 吴试㶽": true, "吴试?? 吴试㶽": true, "吴?明 吴㶽明": true, "??试明 㶽试明": true, "?试? 㶽试㶽": true, "吴试？ 吴试㶽": true,
		"吴试\uFFFD 吴试㶽": true, "吴试? 吴试": true, "郑*华 郑试华": true, "郑** 郑华": true, "*试* 郑试华": true,
		"吴? 吴试明": false, "吴?明 吴明": false, "吴试? 吴验㶽": false, "郑*华 郑华": false, "郑*华 郑试兰": false, "*试* 郑验华": false,
		"** 郑华": false, "郑试华 郑试华": false, "郑** 郑*华": false,
	} {
		partial, name, _ := strings.Cut(pair, " ")
		if got := FitsPartialName(NameKey(partial), NameKey(name)); got != want {
			t.Errorf("%s: %t", pair, got)
		}
	}
	if got := strings.Join(Names("吴试? 郑*华", 0), "|"); got != "吴试?|郑*华" {
		t.Errorf("two partial names are read as %s", got)
	}
}

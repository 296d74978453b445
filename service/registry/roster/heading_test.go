package roster

import (
	"strings"
	"testing"
)

// Headings that lists and exports really have.
func TestHeadingsAreKnown(t *testing.T) {
	for words, want := range map[string]meaning{
		"房号 房间编号 房屋编号 房屋编码 楼房号 楼门号 商铺号 铺位号 门面号 房号/铺位号 房产编号 *房号（必填） 门牌号": {field: room},
		"住址 家庭住址 房产地址 物业地址 房屋信息 坐落 房屋坐落 楼栋-单元-房号":                       {field: address},
		"楼栋/区域 楼栋编号 幢号 楼栋/幢号 号楼":                                        {field: building},
		"单元/分区 单元编号 门洞 单元号":                                             {field: unit},
		"房屋楼层 所在楼层 所在层/总层数":                                             {field: floor},
		"计费面积 收费面积 物业费计费面积":                                             {field: area, kind: chargedArea},
		"总面积 房屋总面积 总建筑面积":                                               {field: area, kind: totalArea},
		"实际面积 实测面积 登记面积 产权证上面积 面积(㎡)":                                   {field: area, kind: plainArea},
		"登记建筑面积 建筑面积（m²） 产权建筑面积":                                        {field: area, kind: grossArea},
		"套内面积 使用面积 套内建筑面积 面积（套内）":                                       {field: area, kind: innerArea},
		"分摊面积 公摊面积 共有分摊面积 面积（公摊）":                                       {field: area, kind: sharedArea},
		"土地面积 土地分摊面积 共有面积 楼栋总面积 地下室面积 宗地面积":                             {field: area, kind: otherArea},
		"产权人 权利人 所有权人姓名 房屋所有权人 产权人(单位) 登记权利人":                           {field: owner, who: holder},
		"共有人 其他共有人 共有人姓名":                                               {field: owner, who: coHolder},
		"业主 业主姓名 房主 现业主":                                                {field: owner, who: proprietor},
		"户名 客户名称 客户姓名 产权人/承租人 业主/租户":                                    {field: owner, who: customer},
		"户主 户主姓名 住户姓名":                                                  {field: owner, who: household},
		"使用人 现住人 实际居住人 租客 缴费人 家属 代办人 原业主 抵押权人 子女 法定代表人 经营者 同住人 签字人 楼栋长 常住人口 户籍人口 原产权人姓名": {field: owner, who: somebody},
		"租客电话 联系人手机 紧急联系人电话 联系电话（租客）":                  {field: phone, who: somebody},
		"身份证号 证件号码 公民身份号码 身份证号/统一社会信用代码":               {field: document},
		"身份 人员类型 与户主关系 与业主关系":                          {field: role},
		"性别 欠费金额 物业费 车牌号 户籍地址 土地用途 宠物名称 房间code 业主guid": {},
	} {
		for word := range strings.FieldsSeq(words) {
			got := meaningOf([]string{word})
			if got.rank = 0; got != want {
				t.Errorf("%s is %+v, want %+v", word, got, want)
			}
		}
	}
}

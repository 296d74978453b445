package complaint_test

import (
	"slices"
	"strings"
	"testing"

	. "gongdi/model/rule/complaint"
)

// The sentences are model-labelled.

const openShafts = `大门口的井盖不见了，井有一人多深 草地上的窨井敞着口，只搭了半块木板，怕小孩掉下去 路上井盖没了 下水道井盖缺失
	市民反映该处污水井盖丢失，存在安全隐患 3栋后面的化粪池没有盖子 井盖被偷了 井盖遭大车压烂了 雨水篦子少了一块 化粪池盖板断成两截
	掏完化粪池，工人走了也没盖上 施工队把井盖打开后一直没盖回去 单元门口有个没盖的井 检查井无盖 沙井盖破了个大洞 井盖只剩半边
	下大雨把井盖冲走了 门口那个井盖，前天就不见了 井盖松了半年，昨天被货车压碎了 排水沟的盖板缺了两块，晚上看不见 阴沟没得盖盖
	有个窨井，上面的盖子不知道被谁拿走了 水表井一直敞开着 污水井上只盖了一块纸板 井盖坏了，怕娃娃掉进去 井盖掉进井里了
	小区里有两口井没有井盖 怕小孩掉进没盖的井里 去年井盖就丢了，到现在没人管 井盖丢了，物业说已经换好了，其实根本没换
	井盖上个月换好了，昨天又被压碎了 井盖没了，请尽快盖上 井盖不见了，有人临时拿木板盖上了 化粪池塌了一个洞 下水道口敞起的，好吓人
	电缆井盖板缺失 井盖移位，露出半个井口 人行道上的井盖中间有个窟窿 窨井盖一踩就翻 井盖没盖严，留了很大的缝 有人偷了井盖
	南门有个下水井，盖子已经坏了好几个月，现在整个都掉下去了，就插了根树枝在里面 5栋楼下一处窨井盖破损严重，存在安全隐患
	车棚边的化粪池口子没有东西盖着 绿化带里藏着一口枯井，没有任何遮挡 化粪池的预制板断了 井盖呢？就剩一个大洞 景盖没了
	自来水公司把阀门井打开后就不管了 化粪池露天敞放，臭气熏天 那个下水道的口是开的，没人管 井盖丢了两个，只补上了一个
	井盖前两天晚上被一辆拉沙子的大货车给压碎了 我家楼下井盖缺失，旁边路灯已经修好了 污水井盖被掀在一边，井口就那么露着
	门口有个窨井。上面的盖子不见了。`

const closedShafts = `井盖松了，车一过就响 井盖比路面高出一截 井盖翘起来了 井盖已经换好了，谢谢 前几天井盖丢了，现在已经盖上了
	井盖没丢，就是有点响 井盖没有破损 万一井盖被偷了怎么办 担心井盖被人偷走 建议加装防坠网，防止井盖丢失 井盖旁边的路灯没了
	井盖上的漆没了 井盖响了一夜，我的电动车也被偷了 垃圾桶没有盖子 马桶盖破了 下水道堵了，垃圾桶也没盖 管道井的门敞开着
	化粪池满了 污水从井盖往外冒 井盖被埋了 井盖有点下沉 井盖缺了个角 井盖生锈了 井盖有一条裂纹 跟物业沟通过，证明还没盖章
	天井里堆满杂物 巡查未发现井盖缺失 看新闻说外地有井盖没了 感谢社区把丢失的井盖补上了 上周井盖碎了，第二天就换了新的
	排水沟太臭 水井没有水 井盖被车压得哐当响 电表箱盖子没了 工人打开井盖看了看就走了 井盖不平 水沟边的房子还没盖好
	厨房地漏没有盖子，下水道返味 井盖的响声没了 井盖松了，怕以后出事 井盖打不开 井盖没盖平
	下水道改造完，路面的石板碎了 手机从井盖掉下去了 井盖有洞眼，臭味往外冒 井盖找不到人修 楼顶水池没有盖子，水不干净
	卫生间下水口没有盖 井盖丢失的问题已经解决了，谢谢 井盖松动，胶圈没了 下水道反味，窗户一直开着 请问井盖坏了找谁`

func TestAnOpenShaftIsADanger(t *testing.T) {
	fitting := []string{"municipal_maintain", "water_drain_works"}
	for text := range strings.FieldsSeq(openShafts) {
		if first, _ := (labelled{text: text}).judge(); first.Danger != "shaft" || !slices.Contains(fitting, first.Category) {
			t.Errorf("%s: got %+v", text, first)
		}
	}
}

func TestAShaftWithItsCoverIsNoDanger(t *testing.T) {
	for text := range strings.FieldsSeq(closedShafts) {
		if kinds := FindDangers(text, writtenOn); len(kinds) > 0 {
			t.Errorf("%s: got %v", text, kinds)
		}
	}
}

func TestAPersonInAShaftComesBeforeTheShaft(t *testing.T) {
	if kinds := FindDangers("井盖没了，有个小孩掉进去了", writtenOn); !slices.Equal(kinds, []string{"injury", "shaft"}) {
		t.Errorf("got %v", kinds)
	}
}

package complaints

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"
)

// The sentences are model-labelled. What must be hidden stands in braces.

func wantHidden(t *testing.T, r redaction, markedTexts string) {
	t.Helper()
	for marked := range strings.FieldsSeq(markedTexts) {
		text, want := hideBraces(marked)
		r := r
		r.learnFrom(text)
		if got := redactReporter(text, r); got != want {
			t.Errorf("%s becomes %s, want %s", text, got, want)
		}
	}
}

func TestACallerIsHiddenWhateverTheHotlineCallsHer(t *testing.T) {
	wantHidden(t, hideAll(), `服务对象{周试兰}反映楼顶有人搭棚 来话人{周试兰}称路灯不亮 服务对象：{周试兰}，反映漏水 来话人{李明}来电
		服务对象（{周试兰}）反映漏水 服务对象{周女士}表示不满 来话人姓名{吴试明} 服务对象为{周试兰}，住2栋 咨询人{郑试华}想了解政策
		诉求方{周试兰}要求处理 事主{高试兰}反映 报料人：{和试兰} 网民{孙试文}留言 村民{王试英}反映 用户{周试兰}报修 来电市民{周试兰}反映
		服务对象{欧阳试兰}反映 服务对象{周试兰}、{吴试明}反映 服务对象{周试兰}反映小区路灯不亮 来话人{周试兰}住金园小区
		服务对象反映楼顶有人搭棚 来话人称路灯不亮 服务对象要求保密 服务对象于昨日来电 服务对象向城管反映过 服务对象曾来电反映
		服务对象表示不满 来话人家里漏水 服务对象是老年人 服务对象房屋漏水 来话人希望尽快处理 服务对象：不详 用户安全没保障
		服务对象再次来电 服务对象周末在家`)
}

func TestAnEstateIsNotHiddenAsAPerson(t *testing.T) {
	wantHidden(t, hideAll(), `我是金园小区的住户，金园小区5栋楼下有坑 我是金园小区的{周试兰} 我是金园小区{周试兰}，灯坏了
		我是金园小区5栋{周试兰}，灯坏了 我是金桂苑的业主 我是江南花园3栋的 本人是黄河新村居民 我是金色阳光小区的 我是康乐家园业主{吴试明}
		本人系林业局宿舍住户 我是金沙县供电局家属院的 我是江南春天里小区的住户 市民金园小区5栋反映漏水 反映人：金园小区业主
		我是安康公寓的租户 我是金色阳光的业主 我是王家湾小区的 我是白云山庄的 我是阳光社区的金园小区住户 金苑小区反映停水
		来电人{周试兰}金园小区5栋漏水 我叫{李苑}，住2栋 我是{王家园}，灯坏了 市民{周试兰}在小区摔了 我是金桂苑的{周试兰} 市民{周试兰}称小区没水
		我叫{金园}，住金园小区 业主{周试兰}对小区物业不满 来电人{周试兰}系金园小区业主 我是{周试兰}的租户 我是万福广场二期的
		我是金园小区安置房，漏水 我是高新花园的，停水了 我是梅园的 我是万科城的{周试兰} 我是黄河路12号的 我是林家巷的`)
}

func TestAKnownNameStaysOnlyWithinAnEstatesName(t *testing.T) {
	for name, texts := range map[string]string{
		"王金园": "金园小区5栋楼下 {王金园}住金园小区 找{金园}就行 {王金园}小区门口等你",
		"李春华": "春华苑3栋没水，{春华}说的 春华秋实小区停电 {春华}在小区门口 {李春华}春华苑3栋",
		"王桂花": "桂花园2栋 桂花小区的{王阿姨}",
		"方明":  "东方明珠小区5栋 {方明}和小区保安吵架 {方明}金园小区5栋 {方明}家小区停水",
		"康试兰": "小康家园的{小康}",
		"金桂园": "金桂园小区5栋 {金桂园}反映停水",
		"李苑":  "{李苑}住3栋 找{李苑}",
	} {
		wantHidden(t, hideAll(name), texts)
	}
}

// plantedReport returns a report with the reporter's name and number in random spellings, between random other words.
func plantedReport(random *rand.Rand, name, number, estate string) string {
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	digits := []rune(pick("0123456789", "０１２３４５６７８９", "零一二三四五六七八九"))
	gap := pick("", " ", "-", "－", ".", "　")
	var spelt strings.Builder
	for i, digit := range number {
		if i == 3 || i == 7 {
			spelt.WriteString(gap)
		}
		spelt.WriteRune(digits[digit-'0'])
	}
	parts := []string{
		pick("我叫", "来电人", "服务对象", "来话人：", "本人", "我是"+estate+"的") + name + pick("", "反映", "称漏水", "住2栋"),
		pick("电话", "请打", "手机：", "") + spelt.String(),
		pick("我是", "地点在", "本人系", "") + estate + pick("的住户", "5栋楼下", "业主"),
		pick("楼顶有人搭棚", "小区没人管", "下水道堵了三天"),
	}
	random.Shuffle(len(parts), func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
	return strings.Join(parts, pick("，", "。", "\n", "；"))
}

func TestTheOutwardTextLosesNameAndNumberAndKeepsTheEstate(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		name := []string{"周试兰", "李试", "欧阳试明", "金试园"}[random.IntN(4)]
		estate := []string{"金园小区", "江南花园", "林业局宿舍", "金桂苑", "临江新村"}[random.IntN(5)]
		number := fmt.Sprintf("1990000%04d", random.IntN(10000))
		text := plantedReport(random, name, number, estate)
		for _, r := range []redaction{hideAll(), hideAll(name)} {
			r.learnFrom(text)
			got := redactReporter(text, r)
			leaks := strings.Contains(got, "试") || strings.Contains(readFigures(got), number[7:])
			if leaks || strings.Count(got, estate) != strings.Count(text, estate) {
				t.Errorf("seed %d: %q becomes %q", seed, text, got)
			}
		}
	}
}

// A known name and a number are hidden whatever stands in the clauses around them.
func FuzzRedactReporter(f *testing.F) {
	f.Add("我是金园小区的", "小区5栋")
	f.Add("服务对象\xff我叫·", "2026-10-12")
	f.Fuzz(func(t *testing.T, before, after string) {
		text := before + "。找周试兰，电话19900000771。谢谢" + after
		r := hideAll("周试兰")
		r.learnFrom(text)
		got := redactReporter(text, r)
		if strings.Contains(got, "周试兰，") || strings.Contains(got, "19900000771") {
			t.Errorf("%q becomes %q", text, got)
		}
		if utf8.ValidString(text) && !utf8.ValidString(got) {
			t.Errorf("%q is cut within a character: %q", text, got)
		}
		asksForSecrecy(text)
		refusesCalls(text)
	})
}

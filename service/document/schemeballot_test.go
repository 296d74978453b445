package document

import (
	"strings"
	"testing"
)

func TestAnOrdinarySchemesBallotIsOneSheet(t *testing.T) {
	const financing = "平均每户约2,000元，由居民出资（按24户算）。\n总共预计花660,000元。\n" +
		"计划资金来源：财政资金560,000元；管线单位52,000元；居民直接出资48,000元。"
	p := papers(24)
	p.Voters[1] = p.Voters[0]
	p.ByPhone = true
	p.PhoneCode = codePicture
	p.BallotBox = "临江社区居民委员会办公室"
	p.Telephone = "19900000100"
	p.Motions = []PaperMotion{{Kind: Special, Title: "关于临江花园老旧小区改造方案的表决", Question: "您同意这个改造方案吗？",
		Closes: p.Motions[0].Closes, IsScheme: true,
		Summary: "改造屋面防水、雨污分流、楼道照明、供水管网、小区道路、消防设施。改造期间不停水。\n" + financing,
		Text: "改造方案：临江花园老旧小区改造方案（临江花园，第 1 版）" +
			"\n\n改造范围：临江花园1至3栋及小区公共区域\n\n改造重点：先解决屋面渗漏和雨污混流，再完善道路、照明和消防\n\n" +
			"改造内容：屋面防水 1,200 平方米；雨污分流 480 米；楼道照明 36 套；供水管网 520 米；小区道路 900 平方米；消防设施 12 处\n\n" +
			"计划工期：2027年3月1日至2027年9月30日\n\n推进措施：分楼栋施工，每周公布进度，居民代表参加验收\n\n" + financing + "\n\n" +
			"请各位业主就是否同意上述方案（第 1 版）表示同意、不同意或者弃权。"}}
	pages, _ := printCounted(t, "ballots-scheme", p)
	if lists := 3; len(pages) != 24+lists {
		t.Errorf("24 ballots take %d pages", len(pages))
	}
	text := body(pages[1:2])
	for _, once := range []string{"660,000元", "每户约", "计划资金来源", "2027年3月", "改造期间不停水", "见证人", "授权委托书，"} {
		if strings.Count(text, once) != 1 {
			t.Errorf("%q does not stand once on %s", once, text)
		}
	}
}

func BenchmarkCountingSixHundred(b *testing.B) {
	p := papers(600)
	for b.Loop() {
		if _, err := CountPages(p); err != nil {
			b.Fatal(err)
		}
	}
}

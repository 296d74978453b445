package voting

import (
	"regexp"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/voting/motion"
)

// specialMatters holds the patterns that detect, in a motion's text, matters that need a three-quarters majority.
//
// Law: Civil Code art. 278 para. 1 (6) to (8).
var specialMatters = []struct {
	name  string
	words *regexp.Regexp
}{
	{"加装电梯", regexp.MustCompile(`(加装|增设|加建|新装|安装|新增|增加)[\p{Han}\d]{0,4}电梯|电梯(加装|增设)|[装加]电梯|加梯`)},
	{"筹集维修资金", regexp.MustCompile(`(筹集|筹措|续筹|补建|[续补][交缴])\p{Han}{0,12}[维大]修[资基]金|` +
		`[维大]修[资基]金的?(筹集|筹措|续筹|补建|[续补][交缴])`)},
	{"改建、重建", regexp.MustCompile(`改建|重建|翻建|扩建`)},
	{"改变共有部分的用途或者用于经营", regexp.MustCompile(`改变\p{Han}{0,10}用途|(绿地|绿化带?|草坪|花坛|架空层|车棚|门卫室|用房)(改造?[为成作]|改停?车位)|` +
		`利用[\p{Han}、]{0,20}(经营|广告)|` + commonParts + `\p{Han}{0,4}(出租|经营)|出租\p{Han}{0,4}` + commonParts)},
}

const commonParts = `(共有部分|共用部位|公共区域|公共场地|公共用房|物业用房|外墙|屋顶|楼顶|架空层)`

// lookalikes matches harmless phrases in a motion's text, such as a lift's upkeep, that could be mistaken for a matter
// that needs a three-quarters majority, such as installing a lift. They are removed before the text is searched for
// such matters.
var lookalikes = regexp.MustCompile(`已经?(加装|增设|安装)|(加装|增设|安装)的电梯|[修整]改建议|不改变|参加|经营(收益|收入)|筹集的|` +
	`电梯后?的?(日常|年度)?(维保|维护|维修|保养|年检|运行|使用|管理|电费|保险|监控|摄像|门禁|刷卡|空调|阻车)`)

// findSpecialMatter returns the name of the first entry of specialMatters that text mentions, or "" if there is none.
func findSpecialMatter(text string) string {
	text = lookalikes.ReplaceAllString(text, "，")
	for _, matter := range specialMatters {
		if matter.words.MatchString(text) {
			return matter.name
		}
	}
	return ""
}

// checkMatters adds warnings to f, the result of the checks before a vote is published. It warns of a question that is
// set to an ordinary majority, although its text mentions a subject that needs a three-quarters majority. It also warns
// if a lift plan on the ballot is out of date, for example because the plan was revised or withdrawn, and finds
// the plans whose shares the registry has outdated.
func (s *Service) checkMatters(tx *gorm.DB, m *model.Motion, f *Preflight) error {
	for _, q := range m.Motions() {
		if q.Kind != model.Ordinary {
			continue
		}
		if matter := findSpecialMatter(strings.Join([]string{q.Title, q.Question, q.Summary, q.Text}, "\n")); matter != "" {
			f.Warnings = append(f.Warnings, motion.NewRemark("majority_too_low",
				"“%s”按过半数表决，但写到了%s。决定这类事项须参与者的人数和面积均达到四分之三（《民法典》第二百七十八条），请核对表决事项", q.Title, matter))
		}
	}
	lifts, err := s.ListLifts(tx, m)
	if err != nil {
		return err
	}
	f.Lifts = motion.LiftsOnBallot(lifts, nil)
	for _, l := range f.Lifts {
		if l.Outdated {
			f.Warnings = append(f.Warnings, motion.NewRemark("lift_outdated",
				"电梯方案“%s”已经修改、撤回或者另有表决，这次表决不能决定现行方案。请到方案页面重新发起", l.Title))
		}
	}
	f.StaleShares, err = s.findStaleShares(tx, lifts)
	return err
}

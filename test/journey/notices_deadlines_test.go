package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/quantity"
)

// The period begins on Monday 12 October, and its 7 days end on the 19th.
func TestAPublicityIsWarnedOfAnotherDeadlineInItsText(t *testing.T) {
	t.Parallel()
	const agrees, noLength = -1, 0
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for text, want := range map[string]float64{
			"公示期：2026年10月12日至2026年10月26日": 14,
			"公示期为10天":                       10,
			"现予以公示，为期十五日。":                  15,
			"# 二、公示时间\n\n10月12日—10月22日":     10,
			"|公示期限|2026.10.12-2026.10.22|":  10,
			"施工方案公示期：10月12日至22日":            10,
			"公示截止时间：１０月２２日":                 10,
			"自10月12日起至10月22日止进行公示。":         10,
			"如有异议，请于10月22日（周四）17:00前向社区反映。": 10,
			"有异议的，可自公示之日起10日内书面提出。":         10,
			"公示期为7个工作日":                     9,
			"公示期：10月1日至10月8日":               noLength,

			"公示期：2026年10月12日至2026年10月19日，共8天。": agrees,
			"公示期为7天，10月26日开工。":                 agrees,
			"公示期为5个工作日":                        agrees,
			"公示期一周":                            agrees,
			"公示至10月18日":                        agrees, // a Sunday
			"公示期满后10天内开工，工期10月26日至11月30日。":     agrees,
			"公示期满无异议的，10月26日进场。":               agrees,
			"现将10月1日至12月31日的收支预算予以公示。":         agrees,
			"对异议，社区在15日内答复。":                   agrees,
			"公示期不少于3天。":                        agrees,
			"投票时间：10月20日至10月30日":               agrees,
			"特此公示。\n2026年10月13日":               agrees,
		} {
			draft := s.Post(s.clerk, office, s.noticeFor("临江花园", fields{"body": text})).Want(201)
			checked := s.Post(s.clerk, staffAPI+"notice-checks", fields{"body": text, "publicity_days": 7}).Want(200)
			for _, answer := range []apitest.Answer{draft, checked} {
				var got float64 = agrees
				warnings, _ := answer.At("warnings").([]any)
				for _, item := range warnings {
					if w := item.(map[string]any); w["code"] == "deadline_differs" {
						got, _ = w["publicity_days"].(float64)
					}
				}
				if got != want {
					t.Errorf("%q proposes %v days, want %v", text, got, want)
				}
			}
		}
	})
}

func TestAVoteIsWarnedOfAnotherDeadlineInItsText(t *testing.T) {
	t.Parallel()
	october := func(day, hour int) time.Time { return time.Date(2026, 10, day, hour, 0, 0, 0, quantity.Shanghai) }
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for text, want := range map[string]time.Time{
			"投票表决时间：2026年10月13日至2026年10月31日": october(31, 18),
			"投票时间：10月13日9:00至28日17:00":       october(28, 17),
			"请于10月30日下午5点前将表决票投入票箱。":         october(30, 17),
			"截止时间：10月29日晚上12点":               october(30, 0),
			"表决期为10天。":                       october(23, 18),

			"投票表决时间：10月13日9时至10月28日18时": {},
			"投票截至10月28日，11月5日开工。":       {},
			"表决期为15天。":                  {},
			"方案公示期：10月1日至10月20日。":       {},
			"表决通过后30天内签订合同。":            {},
			"是否同意在11月1日至12月1日维修屋面，请投票。": {},
			"表决结果于11月3日前公布。":            {},
		} {
			id := s.Post(s.clerk, staffAPI+"motions", fields{
				"scope": fields{"type": "estate", "id": s.estates["临江花园"]}, "kind": "willingness", "title": "改造意愿",
				"text": text, "opens_at": october(13, 9), "closes_at": october(28, 18),
			}).Want(201).Text("id")
			found := s.Get(s.clerk, staffAPI+"motions/"+id+"/preflight").Want(200)
			if want.IsZero() {
				found.Lacks("deadline_differs", "text_deadline")
				continue
			}
			found.Has("deadline_differs", want.Format(time.RFC3339))
		}
	})
}

package calendar_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	lunar "github.com/6tail/lunar-go/calendar"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/term"
	"gongdi/service/support/audit"
	"gongdi/service/support/calendar"
)

// open returns a calendar that ends with 2026, whatever the library knows.
func open(t *testing.T, db *store.DB) *calendar.Service {
	t.Helper()
	keys, err := vault.Open(t.TempDir()+"/data.key", true)
	if err != nil {
		t.Fatal(err)
	}
	s := &calendar.Service{DB: db, Audit: &audit.Log{DB: db, Vault: keys, Now: time.Now}}
	for range 2 { // a second start changes nothing
		if err := s.Seed(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	err = store.Tx(t.Context(), db, func(tx *gorm.DB) error {
		return tx.Exec("DELETE FROM holidays WHERE notice_year > 2026").Error
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func each(t *testing.T, test func(t *testing.T, s *calendar.Service)) {
	t.Helper()
	dbtest.Each(t, func(t *testing.T, db *store.DB) { test(t, open(t, db)) })
}

func TestPeriodsEndWhereTheLawSays(t *testing.T) {
	each(t, func(t *testing.T, s *calendar.Service) {
		workingDays := func(ctx context.Context, from quantity.Date, n int) (term.End, error) {
			c, err := calendar.Load(s.DB.Read(ctx), from)
			return c.WorkingDays(from, n), err
		}
		for _, c := range []struct {
			reckon      func(context.Context, quantity.Date, int) (term.End, error)
			from        quantity.Date
			days        int
			want        quantity.Date
			provisional bool
		}{
			{workingDays, "2026-09-18", 5, "2026-09-24", false},
			{workingDays, "2026-09-30", 5, "2026-10-13", false},
			{workingDays, "2026-02-12", 5, "2026-02-26", false},
			{workingDays, "2026-04-30", 15, "2026-05-25", false},
			{workingDays, "2026-11-23", 5, "2026-11-30", false},
			{workingDays, "2026-12-30", 1, "2026-12-31", false},
			{workingDays, "2026-12-30", 5, "2027-01-07", true},
			{s.PublicityEnd, "2026-09-24", 7, "2026-10-08", false},
			{s.PublicityEnd, "2026-09-16", 10, "2026-09-28", false},
			{s.PublicityEnd, "2026-09-13", 7, "2026-09-20", false},
			{s.PublicityEnd, "2026-11-21", 7, "2026-11-30", false},
			{s.PublicityEnd, "2026-12-28", 7, "2027-01-04", true},
		} {
			got, err := c.reckon(t.Context(), c.from, c.days)
			if err != nil || got.Date != c.want || got.Provisional != c.provisional {
				t.Errorf("%s and %d days: %+v %v, want %s %v", c.from, c.days, got, err, c.want, c.provisional)
			}
		}
	})
}

func TestAStartAddsAMissingYearAndKeepsWhatTheOfficeImported(t *testing.T) {
	for _, c := range []struct {
		name, imported string
		from, want     quantity.Date
	}{
		{"the Spring Festival of 2027 ends on 13 February", "", "2027-02-02", "2027-02-14"},
		{"the office's own year prevails",
			`{"year":2027,"days":[{"name":"春节","date":"2027-02-09","isOffDay":true}]}`, "2027-02-02", "2027-02-10"},
		{"a day that another year's notice names does not keep the year out",
			`{"year":2026,"days":[{"name":"元旦","date":"2027-01-02","isOffDay":false}]}`, "2027-02-02", "2027-02-14"},
		{"a day that another year's notice names prevails",
			`{"year":2026,"days":[{"name":"元旦","date":"2027-01-02","isOffDay":false}]}`, "2026-12-26", "2027-01-02"},
	} {
		t.Run(c.name, func(t *testing.T) {
			each(t, func(t *testing.T, s *calendar.Service) {
				if c.imported != "" {
					if _, err := s.Publish(t.Context(), model.Caller{}, strings.NewReader(c.imported)); err != nil {
						t.Fatal(err)
					}
				}
				if err := s.Seed(t.Context()); err != nil {
					t.Fatal(err)
				}
				if got, err := s.PublicityEnd(t.Context(), c.from, 7); err != nil || got != (term.End{Date: c.want}) {
					t.Errorf("%+v %v, want %s", got, err, c.want)
				}
			})
		})
	}
}

// notices are the State Council's, copied by hand: holidays, and after the bar
// weekend days that are worked.
var notices = map[int]string{
	2021: "01-01:03 02-11:17 04-03:05 05-01:05 06-12:14 09-19:21 10-01:07 | 02-07 02-20 04-25 05-08 09-18 09-26 10-09",
	2022: "01-01:03 01-31:31 02-01:06 04-03:05 04-30:30 05-01:04 06-03:05 09-10:12 10-01:07 12-31:31 | 01-29 " +
		"01-30 04-02 " +
		"04-24 05-07 10-08 10-09",
	2023: "01-01:02 01-21:27 04-05:05 04-29:30 05-01:03 06-22:24 09-29:30 10-01:06 12-30:31 | 01-28 01-29 04-23 05-06 " +
		"06-25 10-07 10-08",
	2024: "01-01:01 02-10:17 04-04:06 05-01:05 06-08:10 09-15:17 10-01:07 | 02-04 02-18 04-07 04-28 05-11 09-14 " +
		"09-29 10-12",
	2025: "01-01:01 01-28:31 02-01:04 04-04:06 05-01:05 05-31:31 06-01:02 10-01:08 | 01-26 02-08 04-27 09-28 10-11",
	2026: "01-01:03 02-15:23 04-04:06 05-01:05 06-19:21 09-25:27 10-01:07 | 01-04 02-14 02-28 05-09 09-20 10-10",
}

func TestEveryDayOfTheYearsIsAsPublished(t *testing.T) {
	s := open(t, dbtest.SQLite(t))
	c, err := calendar.Load(s.DB.Read(t.Context()), "2021-01-01")
	if err != nil {
		t.Fatal(err)
	}
	asPublished(t, c)
}

// asPublished holds each day of the years against the notices.
func asPublished(t *testing.T, c term.Calendar) {
	t.Helper()
	for year, text := range notices {
		off, work, _ := strings.Cut(text, "|")
		named := map[quantity.Date]bool{}
		for _, span := range strings.Fields(off) {
			var month, from, to int
			if _, err := fmt.Sscanf(span, "%d-%d:%d", &month, &from, &to); err != nil {
				t.Fatal(err)
			}
			for day := from; day <= to; day++ {
				named[quantity.Date(fmt.Sprintf("%d-%02d-%02d", year, month, day))] = true
			}
		}
		for _, day := range strings.Fields(work) {
			named[quantity.Date(fmt.Sprintf("%d-%s", year, day))] = false
		}
		first := quantity.Date(fmt.Sprintf("%d-01-01", year))
		for d := first; d[:4] == first[:4]; d = d.AddDays(1) {
			want, isNamed := named[d]
			if !isNamed {
				week := d.Start().Weekday()
				want = week == time.Saturday || week == time.Sunday
			}
			if rest, provisional := c.IsDayOff(d); rest != want || provisional {
				t.Errorf("%s: rest %v (provisional %v), want %v", d, rest, provisional, want)
			}
		}
	}
}

// TestDeadlinesOverEveryHoliday computes from every day around every holiday and
// counts the working days again by hand.
func TestDeadlinesOverEveryHoliday(t *testing.T) {
	s := open(t, dbtest.SQLite(t))
	c, err := calendar.Load(s.DB.Read(t.Context()), "2021-01-01")
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for year := 2021; year <= 2026; year++ {
		days, _, err := s.ListHolidays(t.Context(), year)
		if err != nil {
			t.Fatal(err)
		}
		for _, holiday := range days {
			for before := range 4 {
				from := holiday.Day.AddDays(-before)
				if from < "2021-01-01" {
					continue
				}
				for _, n := range []int{1, 2, 5, 10, 15} {
					checked++
					judge(t, c, from, n)
				}
			}
		}
	}
	if checked < 4000 {
		t.Errorf("only %d were checked", checked)
	}
}

func judge(t *testing.T, c term.Calendar, from quantity.Date, n int) {
	t.Helper()
	at := from.Start().Add(20 * time.Hour)
	got := c.Deadline(at, n, term.OfficeHours{})
	last := quantity.DateOf(got.At)
	worked := 0
	for d := from.AddDays(1); d <= last; d = d.AddDays(1) {
		if rest, _ := c.IsDayOff(d); !rest {
			worked++
		}
	}
	if rest, _ := c.IsDayOff(last); rest || worked != n || !got.At.Equal(last.AddDays(1).Start().Add(-time.Second)) ||
		got.Provisional != (last > "2026-12-31") {
		t.Errorf("%s and %d working days: %s, %d worked, provisional %v", from, n, got.At, worked, got.Provisional)
	}
	late := c.Deadline(at, n, term.OfficeHours{Closes: 17*60 + 30})
	next := c.WorkingDays(from, 1).Date
	if want := c.Deadline(next.Start(), n, term.OfficeHours{}); !late.At.Equal(want.At) {
		t.Errorf("%s after hours and %d working days: %s, want %s", from, n, late.At, want.At)
	}
	if early := c.Deadline(from.Start().Add(17*time.Hour+29*time.Minute), n, term.OfficeHours{Closes: 17*60 + 30}); rested(c,
		from) == early.At.Equal(got.At) && !late.At.Equal(got.At) {
		t.Errorf("%s before the office closes: %s, %s", from, early.At, got.At)
	}
}

func rested(c term.Calendar, d quantity.Date) bool {
	rest, _ := c.IsDayOff(d)
	return rest
}

func TestAYearsNoticeTakesEffectAtOnceAndSaysWhatChanges(t *testing.T) {
	each(t, func(t *testing.T, s *calendar.Service) {
		recomputed := 0
		s.Changed = append(s.Changed, func(_ context.Context, _ *gorm.DB, c term.Calendar) error {
			recomputed++
			if rest, _ := c.IsDayOff("2027-01-04"); !rest {
				t.Error("the new notice is not in the calendar that is handed over")
			}
			return nil
		})
		street := model.Caller{Kind: model.StaffSession, ID: "street", Role: model.RoleStreet, AreaCode: "520523001"}
		const notice = `{"year":2027,"papers":[],"days":[{"name":"元旦","date":"2027-01-01","isOffDay":true},{"name":"元旦","date":"2027-01-04","isOffDay":true}]}`
		change, err := s.Publish(t.Context(), street, strings.NewReader(notice))
		if err != nil || change.Year != 2027 || len(change.Added) != 2 || len(change.Changed)+len(change.Removed) != 0 ||
			recomputed != 1 {
			t.Errorf("%+v %v, %d", change, err, recomputed)
		}
		loaded, err := calendar.Load(s.DB.Read(t.Context()), "2026-12-30")
		if got := loaded.WorkingDays("2026-12-30", 5); err != nil || got.Date != "2027-01-08" || got.Provisional {
			t.Errorf("%+v %v", got, err)
		}
		change, err = s.Publish(t.Context(), street, strings.NewReader("\ufeff"+
			strings.Replace(notice, `{"name":"元旦","date":"2027-01-01","isOffDay":true},`, "", 1)))
		if err != nil || len(change.Removed) != 1 || len(change.Added)+len(change.Changed) != 0 {
			t.Errorf("%+v %v", change, err)
		}
		for text, want := range map[string]*fault.Error{
			"":                        calendar.ErrUnreadable,
			"[]":                      calendar.ErrUnreadable,
			`{"days":[]}`:             calendar.ErrNoYear,
			`{"year":2027,"days":[]}`: calendar.ErrNoYear,
			`{"year":2028,"days":[{"name":"x","date":"2028-02-30","isOffDay":true}]}`:                                                   calendar.ErrWrongDay,
			`{"year":2028,"days":[{"name":"x","date":"2026-02-03","isOffDay":true}]}`:                                                   calendar.ErrWrongDay,
			`{"year":2028,"days":[{"name":"x","date":"2028-02-03"}]}`:                                                                   calendar.ErrWrongDay,
			`{"year":2028,"days":[{"name":"x","date":"2028-02-03","isOffDay":true},{"name":"x","date":"2028-02-03","isOffDay":false}]}`: calendar.ErrWrongDay,
		} {
			if _, err := s.Publish(t.Context(), street, strings.NewReader(text)); !want.Is(err) {
				t.Errorf("%s: %v, want %s", text, err, want.Code)
			}
		}
	})
}

// publishedText is the notice of 2026 as the State Council's website has it,
// copied with the lines around it.
const publishedText = `索 引 号：000014349/2025-00071 发布日期：2025年11月4日
国务院办公厅关于2026年
部分节假日安排的通知
国办发明电〔2025〕7号
各省、自治区、直辖市人民政府，国务院各部委、各直属机构：
　　经国务院批准，现将2026年元旦、春节、清明节、劳动节、端午节、中秋节和国庆节放假调休日期的具体安排通知如下。
　　一、元旦：1月1日（周四）至3日（周六）放假调休，共3天。1月4日（周日）上班。
　　二、春节：2月15日（农历腊月二十八、周日）至23日（农历正月初七、周一）放假调休，共9天。2月14日（周六）、2月28日（周六）上班。
　　三、清明节：4月4日（周六）至6日（周一）放假，共3天。
　　四、劳动节：5月1日（周五）至5日（周二）放假调休，共5天。5月9日（周六）上班。
　　五、端午节：6月19日（周五）至21日（周日）放假，共3天。
　　六、中秋节：9月25日（周五）至27日（周日）放假，共3天。
　　七、国庆节：10月1日（周四）至7日（周三）放假调休，共7天。9月20日（周日）、10月10日（周六）上班。
　　节假日期间，各地区、各部门要妥善安排好值班和安全、保卫、疫情防控等工作。
国务院办公厅
2025年11月4日`

// TestTheNoticeComesInAsItsText holds what is read from the published words of
// several years against what the built-in calendar has of them.
func TestTheNoticeComesInAsItsText(t *testing.T) {
	each(t, func(t *testing.T, s *calendar.Service) {
		street := model.Caller{Kind: model.StaffSession, ID: "street", Role: model.RoleStreet, AreaCode: "520523001"}
		for year, text := range map[int]string{
			2026: publishedText,
			2025: `国务院办公厅关于2025年部分节假日安排的通知 一、元旦：1月1日（周三）放假1天，不调休。二、春节：1月28日（农历除夕、周二）至2月4日（农历正月初七、周二）放假调休，共8天。1月26日（周日）、2月8日（周六）上班。
三、清明节：4月4日（周五）至6日（周日）放假，共3天。四、劳动节：5月1日（周四）至5日（周一）放假调休，共5天。4月27日（周日）上班。五、端午节：5月31日（周六）至6月2日（周一）放假，共3天。
六、国庆节、中秋节：10月1日（周三）至8日（周三）放假调休，共8天。9月28日（周日）、10月11日（周六）上班。`,
			2024: `关于２０２４年部分节假日安排的通知：一、元旦：1月1日放假，与周末连休。二、春节：2月10日至17日放假调休，共8天。2月4日（星期日）、2月18日（星期日）上班。鼓励各单位结合带薪年休假等制度落实，安排职工在除夕（2月9日）休息。
三、清明节：4月4日至6日放假调休，共3天。4月7日（星期日）上班。四、劳动节：5月1日至5日放假调休，共5天。4月28日（星期日）、5月11日（星期六）上班。五、端午节：6月10日放假，与周末连休。
六、中秋节：9月15日至17日放假调休，共3天。9月14日（星期六）上班。七、国庆节：10月1日至7日放假调休，共7天。9月29日（星期日）、10月12日（星期六）上班。`,
			2023: `现将2023年元旦、春节、清明节、劳动节、端午节、中秋节和国庆节放假调休日期的具体安排通知如下。一、元旦：2022年12月31日至2023年1月2日放假调休，共3天。二、春节：1月21日至27日放假调休，共7天。
1月28日（星期六）、1月29日（星期日）上班。三、清明节：4月5日放假，共1天。四、劳动节：4月29日至5月3日放假调休，共5天。4月23日（星期日）、5月6日（星期六）上班。五、端午节：6月22日至24日放假调休，共3天。6月25日（星期日）上班。
六、中秋节、国庆节：9月29日至10月6日放假调休，共8天。10月7日（星期六）、10月8日（星期日）上班。`,
		} {
			change, err := s.Publish(t.Context(), street, strings.NewReader(text))
			if err != nil || change.Year != year {
				t.Errorf("%d: %+v %v", year, change, err)
			}
		}
		c, err := calendar.Load(s.DB.Read(t.Context()), "2021-01-01")
		if err != nil {
			t.Fatal(err)
		}
		asPublished(t, c)
		for text, want := range map[string]*fault.Error{
			"请把通知发给我":                                           calendar.ErrUnreadable,
			"1月1日放假":                                            calendar.ErrNoYear,
			"关于2027年部分节假日安排的通知":                                 calendar.ErrUnreadable,
			strings.Replace(publishedText, "共9天", "共8天", 1):     calendar.ErrIncomplete,
			strings.Replace(publishedText, "10月1日（周四）至", "", 1): calendar.ErrWrongDay,
			strings.ReplaceAll(publishedText, "2026年", "2027年"): calendar.ErrIncomplete,
			strings.Replace(publishedText, "4月4日", "4月44日", 1):  calendar.ErrWrongDay,
			publishedText[:strings.Index(publishedText, "七、")]:  calendar.ErrIncomplete,
		} {
			if _, err := s.Publish(t.Context(), street, strings.NewReader(text)); !want.Is(err) {
				t.Errorf("%.60s: %v, want %s", text, err, want.Code)
			}
		}
	})
}

func TestFestivalsAreWhereTheMoonIs(t *testing.T) {
	date := func(s *lunar.Solar) quantity.Date { return quantity.Date(s.ToYmd()) }
	for year := 2014; year <= 2110; year++ {
		for name, day := range map[string]quantity.Date{
			"春节":  date(lunar.NewLunarFromYmd(year, 1, 1).GetSolar()),
			"清明节": date(lunar.NewLunarFromYmd(year, 1, 1).GetJieQiTable()["清明"]),
			"端午节": date(lunar.NewLunarFromYmd(year, 5, 5).GetSolar()),
			"中秋节": date(lunar.NewLunarFromYmd(year, 8, 15).GetSolar()),
		} {
			if got := term.Statutory()[day]; got != name {
				t.Errorf("%s is %q, want %s", day, got, name)
			}
		}
	}
}

func FuzzANotice(f *testing.F) {
	f.Add(`{"year":2027,"days":[{"name":"元旦","date":"2027-01-01","isOffDay":true}]}`)
	f.Add(`{"year":1e9}`)
	f.Add(publishedText)
	f.Add("2027年放假0月0日至99日放假")
	db := dbtest.SQLite(f)
	keys, err := vault.Open(f.TempDir()+"/data.key", true)
	if err != nil {
		f.Fatal(err)
	}
	s := &calendar.Service{DB: db, Audit: &audit.Log{DB: db, Vault: keys, Now: time.Now}}
	f.Fuzz(func(t *testing.T, text string) {
		var refused *fault.Error
		if _, err := s.Publish(t.Context(), model.Caller{}, strings.NewReader(text)); err != nil &&
			!errors.As(err, &refused) {
			t.Fatalf("%q: %v", text, err)
		}
	})
}

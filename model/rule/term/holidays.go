package term

import (
	_ "embed" // the festivals are a file of their own
	"fmt"
	"strings"
	"sync"

	"gongdi/model/quantity"
)

//go:embed festivals.txt
var festivals string

// amended is the year from which 除夕 and 2 May are holidays too (国务院令第795号).
const amended = "2025"

// Statutory returns the statutory public holidays with their names, by date, without the days that a yearly holiday
// schedule adds. It covers the years 2014 to 2110.
//
// Law: 全国年节及纪念日放假办法 art. 2, 「元旦，放假1天；春节，放假4天（农历除夕、正月初一至
// 初三）；清明节，放假1天；劳动节，放假2天（5月1日、2日）；端午节，放假1天；中秋节，放假1天；国庆节，
// 放假3天（10月1日至3日）」; until 2024 「春节，放假3天（农历正月初一、初二、初三）」 and
// 「劳动节，放假1天」.
var Statutory = sync.OnceValue(func() map[quantity.Date]string {
	days := map[quantity.Date]string{}
	add := func(name string, from quantity.Date, count int) {
		for n := range count {
			days[from.AddDays(n)] = name
		}
	}
	for line := range strings.Lines(festivals) {
		var year, spring, qingming, duanwu, autumn string
		if _, err := fmt.Sscan(line, &year, &spring, &qingming, &duanwu, &autumn); err != nil || year == "#" {
			continue
		}
		on := func(day string) quantity.Date { return quantity.Date(year + "-" + day) }
		add("元旦", on("01-01"), 1)
		add("春节", on(spring), 3)
		add("清明节", on(qingming), 1)
		add("劳动节", on("05-01"), 1)
		if year >= amended {
			add("春节", on(spring).AddDays(-1), 1)
			add("劳动节", on("05-02"), 1)
		}
		add("端午节", on(duanwu), 1)
		add("国庆节", on("10-01"), 3)
		add("中秋节", on(autumn), 1)
	}
	return days
})

package bench

import (
	"fmt"
	"testing"
)

// BenchmarkImport imports a new estate of 5,000 homes in each round, with the parameters of the console, and compares
// the time and the server's processor time with GONGDI_BENCH_BASELINE. The aim is at most 1.1.
func BenchmarkImport(b *testing.B) {
	const homes = 5000
	compareWithBaseline(b, 11, func(b *testing.B, path, database string) func() figures {
		p := startProgram(b, path, database)
		round := 0
		return func() figures {
			round++
			list := []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,身份证号,联系电话\n")
			for i := range homes {
				o := inventOwner(round, i)
				list = fmt.Appendf(list, "测速社区,%c园小区,%s,%s,%s,%d.%02d,%s,%s,1990777%04d\n", '梅'+rune(round), o.building,
					o.unit, o.room, 60+i%40, round, o.name, o.document, i)
			}
			var report struct{ Changes struct{ Created int } }
			before := p.readMetric("process_cpu_seconds_total")
			took := p.timeCall("POST /staff/roster-imports?sheets={}", p.clerk, list, &report)
			if report.Changes.Created != homes {
				b.Fatalf("%d homes were created", report.Changes.Created)
			}
			return figures{"ms": took, "cpu-ms": 1000 * (p.readMetric("process_cpu_seconds_total") - before)}
		}
	})
}

// BenchmarkImportNumbers imports a stored estate of 5,000 homes again, with a new number for every owner and no
// pending request, and compares it as BenchmarkImport does. The aim is at most 1.1.
func BenchmarkImportNumbers(b *testing.B) {
	const homes = 5000
	compareWithBaseline(b, 11, func(b *testing.B, path, database string) func() figures {
		p := startProgram(b, path, database)
		round := 0
		importList := func() figures {
			round++
			list := []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,联系电话\n")
			for i := range homes {
				o := inventOwner(1, i)
				list = fmt.Appendf(list, "测速社区,梅园小区,%s,%s,%s,%d,%s,1990%03d%04d\n", o.building, o.unit, o.room, 60+i%40,
					o.name, round, i)
			}
			var report struct {
				Changes struct{ Created, Updated int }
			}
			before := p.readMetric("process_cpu_seconds_total")
			took := p.timeCall("POST /staff/roster-imports?sheets={}", p.clerk, list, &report)
			if changed := report.Changes.Created + report.Changes.Updated; changed != homes {
				b.Fatalf("%d homes were created or changed", changed)
			}
			return figures{"ms": took, "cpu-ms": 1000 * (p.readMetric("process_cpu_seconds_total") - before)}
		}
		importList()
		return importList
	})
}

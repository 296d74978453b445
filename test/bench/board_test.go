package bench

import (
	"database/sql"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/figurelog"
)

// Processor time is counted in steps of 10 ms, so each round adds up several calls.
const boardRounds, boardCalls = 11, 4

// BenchmarkBoard measures the board's first page in a street of 200 estates and 32,000 homes, after a year of work.
// It has 60 collections and 24 lifts that are paid for, and one community has answered a survey on willingness. It compares the page
// with the list of those estates, with the same street before that survey, and with GONGDI_BENCH_BASELINE. Each
// program serves its own copy of the same rows. The figures named rated are of a page on which every row has a
// satisfaction rate.
func BenchmarkBoard(b *testing.B) {
	programs := listPrograms(b)
	engines(b, func(b *testing.B, address string) {
		t := fillStreet(b, address)
		served := map[string]*program{"unasked-": t.serveCopy(b, programs[""])}
		t.askCommunity(b, apitest.Street+"001")
		for prefix, path := range programs {
			served[prefix] = t.serveCopy(b, path)
		}
		figures := map[string][]float64{} // one value a round
		var arms []func()
		addArm := func(name string, p *program, list string) {
			arms = append(arms, func() {
				before := p.readMetric("process_cpu_seconds_total")
				began := time.Now()
				for range boardCalls {
					apitest.Check(b, p.call("GET /staff/"+list+"page_size=50", p.clerk, nil, nil))
				}
				figures[name+"ms"] = append(figures[name+"ms"], time.Since(began).Seconds()*1000/boardCalls)
				used := p.readMetric("process_cpu_seconds_total") - before
				figures[name+"cpu-ms"] = append(figures[name+"cpu-ms"], used*1000/boardCalls)
			})
		}
		addArm("list-", served[""], "estates?")
		for prefix, p := range served {
			addArm(prefix, p, "board?")
			addArm(prefix+"rated-", p, "board?stage=evaluation&")
		}
		for range boardRounds {
			for _, i := range rand.Perm(len(arms)) {
				arms[i]()
			}
		}
		reportMedians(b, figures)
		b.ReportMetric(median(divide(figures["ms"], figures["list-ms"])), "ms/list")
		b.ReportMetric(median(divide(figures["ms"], figures["unasked-ms"])), "ms/unasked")
	})
}

func fillStreet(b *testing.B, address string) *town {
	t := found(b, address, 64, 0)
	size := county.Size{County: "520523", First: 1, Streets: 1, Estates: 193, Homes: 167, Until: t.Now(), Seed: 1}
	_, err := county.Fill(b.Context(), t.DB, t.Voting.Base, size, func(int) {})
	apitest.Check(b, err)
	t.Get(t.clerk, "/api/v1/staff/board?stage=evaluation").Want(200).Has(`"satisfied_percent":`)
	estates := t.Get(t.clerk, "/api/v1/staff/estates?page_size=60").Want(200)
	for i := range estates.Items("items") {
		id := t.Post(t.clerk, "/api/v1/staff/collections", object{"title": "屋面", "basis": "per_home", "amount_fen": 80_000,
			"scope":  object{"type": "estate", "id": estates.Text("items", i, "id")},
			"due_on": t.Now().AddDate(0, 1, 0).Format(time.DateOnly)}).Want(201).Text("id")
		t.Post(t.clerk, "/api/v1/staff/collections/"+id+"/publish", nil).Want(200)
	}
	work := t.beginWork(b, apitest.Street)
	for _, homes := range work.importStairwells("电梯", 24) {
		work.payForLift(homes)
	}
	return t
}

// askCommunity holds a survey on willingness that four homes in five answer, and closes it.
func (t *town) askCommunity(b *testing.B, community string) {
	id := t.Post(t.clerk, "/api/v1/staff/surveys", object{"title": "改造意愿", "unit": "household", "anonymous": false,
		"audience": object{"type": "community", "id": community},
		"opens_at": t.Now().Add(-time.Minute), "closes_at": t.Now().Add(time.Hour),
		"questions": []object{{"code": "c", "type": "yesno", "label": "是否同意改造", "consent": true},
			{"code": "s", "type": "satisfaction", "label": "是否满意"}}}).Want(201).Text("id")
	t.Post(t.clerk, "/api/v1/staff/surveys/"+id+"/publish", nil).Want(200)
	var homes []model.SurveyHome
	apitest.Check(b, t.DB.Read(b.Context()).Where("survey_id = ?", id).Find(&homes).Error)
	now := store.Millisecond(t.Now())
	var responses []model.SurveyResponse
	for i, home := range homes {
		if i%5 == 0 {
			continue
		}
		responses = append(responses, model.SurveyResponse{ID: store.NewID(), SurveyID: id, PartyID: home.PropertyID,
			PropertyID: home.PropertyID, EstateID: home.EstateID, BuildingID: home.BuildingID, UnitID: home.UnitID,
			FloorGroup: home.FloorGroup, Channel: model.SurveyByPhone, Version: 1, AnsweredAt: now, UpdatedAt: now,
			Answers: fmt.Sprintf(`{"c":%t,"s":"satisfied"}`, i%7 > 0)})
	}
	apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error {
		if err := store.InsertAll(tx, responses); err != nil {
			return err
		}
		return figurelog.Record(tx, figurelog.Survey, id)
	}))
	t.Post(t.clerk, "/api/v1/staff/surveys/"+id+"/close", nil).Want(200)
	t.Get(t.clerk, "/api/v1/staff/board?page_size=200").Want(200).Has(`"source":"survey"`)
}

// serveCopy starts a program on its own schema, filled with the town's rows.
func (t *town) serveCopy(b *testing.B, path string) *program {
	apitest.Check(b, t.Surveys.RefreshFigures(b.Context()))
	apitest.Check(b, t.Reporting.CatchUp(b.Context()))
	engine, _, _ := strings.Cut(t.address, ":")
	address := dbtest.EmptyAddresses(b)[engine]
	key := "GONGDI_DATA_KEY_FILE=" + t.KeyFile
	migrate := exec.Command(path, "migrate")
	migrate.Dir = b.TempDir()
	migrate.Env = []string{"GONGDI_DATABASE=" + address, key}
	if out, err := migrate.CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	copyRows(b, t.address, address)
	p := startProgram(b, path, address, key)
	var board struct{ Total int }
	apitest.Check(b, p.call("GET /staff/board", p.clerk, nil, &board))
	if board.Total != 200 {
		b.Fatalf("%s lists %d estates", path, board.Total)
	}
	return p
}

// copyRows fills a database with the rows of another on the same engine, whose schema may have more tables and columns.
func copyRows(b *testing.B, from, to string) {
	engine, place, _ := strings.Cut(to, ":")
	target, err := sql.Open(engine, place)
	apitest.Check(b, err)
	defer target.Close()
	target.SetMaxOpenConns(1) // ATTACH lasts for one connection
	run := func(statement string, args ...any) {
		_, err := target.Exec(statement, args...)
		apitest.Check(b, err)
	}
	source := "source"
	listColumns := `SELECT m.name, GROUP_CONCAT('"' || c.name || '"') FROM sqlite_master m, pragma_table_info(m.name) c
WHERE m.type = 'table' GROUP BY m.name`
	if engine == "mysql" {
		config, err := mysql.ParseDSN(strings.TrimPrefix(from, "mysql:"))
		apitest.Check(b, err)
		source = config.DBName
		listColumns = "SELECT table_name, GROUP_CONCAT(CONCAT('`', column_name, '`')) FROM information_schema.columns " +
			"WHERE table_schema = DATABASE() GROUP BY table_name"
	} else {
		run("ATTACH ? AS source", strings.TrimPrefix(from, "sqlite:"))
	}
	rows, err := target.Query(listColumns)
	apitest.Check(b, err)
	var statements []string
	for rows.Next() {
		var table, columns string
		apitest.Check(b, rows.Scan(&table, &columns))
		if !strings.HasPrefix(table, "goose_") && !strings.HasPrefix(table, "sqlite_") {
			statements = append(statements, "DELETE FROM "+table,
				fmt.Sprintf("INSERT INTO %s (%s) SELECT %[2]s FROM %s.%[1]s", table, columns, source))
		}
	}
	apitest.Check(b, rows.Err())
	for _, statement := range statements {
		run(statement)
	}
}

package journey

import (
	"database/sql/driver"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/assess"
)

func TestARetriedProjectIsNumberedAgain(t *testing.T) {
	t.Parallel()
	s := openBoard(apitest.SQLite(t), "桂花苑")
	var numberings, inserts atomic.Int64
	countNumbering := func(db *gorm.DB) {
		if strings.Contains(db.Statement.SQL.String(), "FROM projects WHERE number LIKE") {
			numberings.Add(1)
		}
	}
	failFirstInsert := func(db *gorm.DB) {
		if db.Statement.Table == "projects" && inserts.Add(1) == 1 {
			_ = db.AddError(driver.ErrBadConn)
		}
	}
	apitest.Check(t, store.Tx(t.Context(), s.DB, func(tx *gorm.DB) error {
		return errors.Join(tx.Callback().Row().After("gorm:row").Register("count", countNumbering),
			tx.Callback().Create().Before("gorm:create").Register("fail", failFirstInsert))
	}))
	s.Post(s.clerk, projects, s.renewal(fields{"estate_id": s.estates["桂花苑"]})).Want(201)
	if inserts.Load() != 2 || numberings.Load() != 2 {
		t.Errorf("%d attempts took %d numbers, want 2 and 2", inserts.Load(), numberings.Load())
	}
}

func TestABulletinReportsADatabaseFailure(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	failure := errors.New("the database failed")
	apitest.Check(t, h.DB.Read(t.Context()).Callback().Query().Before("gorm:query").Register("fail", func(db *gorm.DB) {
		if strings.Contains(db.Statement.SQL.String(), "FROM assessments WHERE") {
			_ = db.AddError(failure)
		}
	}))
	caller := model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: apitest.Street}
	err := h.Assessment.Bulletin(t.Context(), caller, assess.Period{Name: "2026-01"}, 0, io.Discard)
	if !errors.Is(err, failure) {
		t.Errorf("got %v, want the database's failure", err)
	}
}

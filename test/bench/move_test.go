package bench

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/internal/store"
	"gongdi/model"
)

// BenchmarkMoveEstate moves an estate of 2,000 homes with a year's history back and forth, and between the moves
// imports a new estate of that size. A move is to take at most twice as long.
func BenchmarkMoveEstate(b *testing.B) {
	const homes, rounds, street = 2000, 7, "520523002"
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 1, 0)
		_, err := county.Fill(b.Context(), t.DB, t.Voting.Base,
			county.Size{County: street[:6], First: 2, Streets: 1, Estates: 1, Homes: homes, Until: t.Now(), Seed: 1}, func(int) {})
		apitest.Check(b, err)
		clerk := t.Staff(model.RoleStreet, street)
		estate := t.Get(clerk, "/api/v1/staff/estates").Text("items", 0, "id")
		apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error { return bindAndPay(b, tx, estate) }))
		var imports, moves, ratios []float64
		for round := range rounds {
			list := []byte("社区,小区,楼栋,单元,房号,面积,产权人,联系电话\n")
			for i := range homes {
				list = fmt.Appendf(list, "街道2第3社区,导入%d小区,%d栋,%d单元,%d0%d,%d.5,测试%c,1990%07d\n", round,
					i/40+1, i%40/20+1, i%20/2+1, i%2+1, 60+i%50, '一'+rune(round*homes+i), round*homes+i)
			}
			began := time.Now()
			t.Upload(clerk, "/api/v1/staff/roster-imports?accept_valid=true", "list.csv", list).Want(http.StatusCreated)
			imported := time.Now()
			moved := t.Do(http.MethodPatch, clerk, "/api/v1/staff/estates/"+estate,
				map[string]any{"area_code": fmt.Sprintf("%s%03d", street, 2-round%2), "reason": "区划调整"}).Want(http.StatusOK)
			imports, moves = append(imports, imported.Sub(began).Seconds()*1000), append(moves, time.Since(imported).Seconds()*1000)
			ratios = append(ratios, moves[round]/imports[round])
			if round == 0 {
				b.Log(moved.Items("ending", "consequences"))
			}
		}
		for unit, values := range map[string][]float64{"import-ms": imports, "move-ms": moves, "move/import": ratios} {
			slices.Sort(values)
			b.ReportMetric(values[rounds/2], unit)
		}
	})
}

// bindAndPay gives every home a resident to be told, and a copy of one paid pledge with its voucher and ledger lines.
func bindAndPay(b *testing.B, tx *gorm.DB, estate string) error {
	var homes []string
	var voucher model.Voucher
	var pledge model.Pledge
	var lines []model.LedgerLine
	apitest.Check(b, tx.Raw("SELECT id FROM properties WHERE estate_id = ?", estate).Scan(&homes).Error)
	apitest.Check(b, tx.Take(&voucher, "estate_id = ?", estate).Error)
	apitest.Check(b, tx.Take(&pledge, "id = ?", voucher.PledgeID).Error)
	apitest.Check(b, tx.Find(&lines, "voucher_id = ?", voucher.ID).Error)
	for _, home := range homes {
		id := store.NewID()
		pledge.ID, pledge.PropertyID = id, home
		voucher.ID, voucher.Slot, voucher.PledgeID, voucher.PropertyID = id, id, id, home
		for i := range lines {
			lines[i].VoucherID, lines[i].PledgeID = id, id
		}
		binding := model.Binding{ID: id, ResidentID: id, PropertyID: home, EstateID: estate, Relation: model.RelationOwner,
			Status: model.BindingVerified, Proof: model.ProofDocument, CreatedAt: pledge.CreatedAt}
		for _, row := range []any{&binding, &pledge, &voucher, &lines} {
			if err := tx.Create(row).Error; err != nil {
				return err
			}
		}
	}
	return nil
}

package journey

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/jobs"
)

func TestAnEstatesFileHoldsItsUploadsAndSaysWhatItLeavesOut(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		scan := func() []string { return []string{r.paperPicture(t)} }
		lost := scan()
		for estate, pages := range map[string][]string{"甲": append(scan(), lost...), "乙": scan()} {
			r.Post(r.clerk, r.openProject(estate)+"/papers", fields{"kind": "other", "title": "../合同", "on": r.day(0), "file_ids": pages}).Want(201)
		}
		apitest.Check(t, r.Files.Storage.Remove(t.Context(), lost[0]))
		r.record("甲", "willingness", nil)
		notice := r.publicity("甲", fields{"file_ids": scan()})
		r.Post(r.clerk, staffAPI+"notices/"+notice+"/postings", fields{"place": "门口", "posted_on": r.day(0), "file_ids": scan()}).Want(201)
		survey := r.survey("甲", fields{"audience": fields{"type": "street", "id": apitest.Street},
			"questions": []fields{{"code": "t", "type": "text", "label": "意见"}}})
		r.Put(r.clerk, staffAPI+"surveys/"+survey+"/responses/"+r.stairwell("甲").home(0),
			fields{"visit": "answered", "answers": fields{"t": "漏水"}, "scan_file_ids": scan()}).Want(200)
		r.passBoardDays(30)
		motion := r.put("甲", nil)
		voter, _ := homeOf(r.voters(motion)[0])
		r.Put(r.clerk, decisionPath+motion+"/ballots/"+voter,
			fields{"channel": "paper", "choice": "agree", "signed_on": r.day(0), "scan_file_ids": scan()}).Want(200)

		export := func(token, withoutPersonal string, pictures int, wanted ...string) {
			t.Helper()
			_, zipped := r.taken(token, fields{"kind": "estate_file", "id": r.estates["甲"], "options": fields{"without_personal": withoutPersonal}})
			all := filesIn(t, zipped)
			filed := table(t, all["00-目录.xlsx"], "目录")[1:len(all)]
			for _, row := range filed {
				if row[2] == "" || row[3] != fmt.Sprintf("%x", sha256.Sum256(all[row[0]])) {
					t.Errorf("the index says %v", row)
				}
			}
			index := fmt.Sprint(filed, table(t, all["00-目录.xlsx"], "未收入"))
			for _, want := range wanted {
				if !strings.Contains(index, want) || strings.Count(index, ".png") != pictures {
					t.Fatalf("want %q and %d pictures: %s", want, pictures, index)
				}
			}
		}
		export(r.clerk, "false", 5, ".._合同.png", "张贴照片/0001-春季改造方案 门口.png", "公示情况.pdf", "收支明细.xlsx", "登记表.pdf "+outsideMark,
			"90-居民个人意见/纸质问卷/", "纸质表决票扫描件 1 表决尚未封存", "合同 1 文件已丢失", "投诉人的身份须保密")
		export(r.clerk, "true", 3, "纸质问卷扫描件 1 导出时选择了不含")
		area := r.Get(r.clerk, staffAPI+"estates/"+r.estates["甲"]+"/page").Text("estate", "area")
		export(r.Staff(model.RoleCommunity, area), "false", 4, "纸质问卷扫描件 1 导出人无权查看")
	}, "甲", "乙")
}

func TestALargeExportIsKeptInPartsAndRemovedWhole(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		content := []byte(strings.Repeat(rand.Text(), 700_000))
		r.Jobs.Register("roster", jobs.Kind{Right: model.ExportDossier,
			Make: func(context.Context, jobs.Job, func(int64, int64)) (*jobs.Result, error) {
				return &jobs.Result{Name: "大.zip", MediaType: "application/zip", Write: func(w io.Writer) error {
					_, err := w.Write(content)
					return err
				}}, nil
			}})
		const parts = "SELECT COUNT(*) FROM files WHERE about_type = 'export'"
		done, got := r.taken(r.clerk, fields{"kind": "roster"})
		apitest.Check(t, r.Jobs.Expire(t.Context()))
		if !bytes.Equal(got, content) || r.count(parts) != 5 {
			t.Errorf("%d bytes came from %d parts", len(got), r.count(parts))
		}
		r.Do("DELETE", r.clerk, exportOffice+"/"+done.Text("id"), nil).Want(204)
		if r.count(parts) != 0 {
			t.Error("parts are left")
		}
	})
}

package journey

import (
	"testing"

	"gongdi/api/apitest"
)

func TestTheSealWarnsOfMissingPapersAndScans(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "", "")
		d.publishWith(nil)
		preflight := d.path + "/seal-preflight"
		d.Post(d.clerk, d.path+"/receipts", object{"way": "box", "place": "门厅", "sheets": 3,
			"collectors": []string{"甲某", "乙某"}, "received_at": d.Now()}).Want(201)
		d.enterPaper(0)
		d.Put(d.clerk, d.ballotPath(1), object{"channel": "paper", "choice": "agree", "signed_on": d.today(),
			"scan_file_ids": []string{d.paperPicture(t)}}).Want(200)
		d.Get(d.clerk, preflight).Want(200).Has("1 张纸质票登记了还没录入")
		d.enterPaper(2)
		d.Get(d.clerk, preflight).Want(200).Lacks("papers_unentered")
		d.wantWarning("papers_without_scan", "1栋101", "1栋103")
		d.Post(d.clerk, d.ballotPath(0)+"/retraction", object{"reason": "录错"}).Want(200)
		d.wantWarning("papers_without_scan", "1栋103")
	})
}

func TestCandidatesWhoPrintAlikeAreWarnedOf(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "")
		for name, alike := range map[string]bool{"测试 甲": true, "测试乙": false} {
			d.publishWith(object{"subject": "committee", "method": "election", "seats": 1,
				"options": []object{{"code": "A", "label": "测试甲"}, {"code": "B", "label": name}}})
			draft := staffAPI + "motions/" + d.Post(d.clerk, d.path+"/copy", nil).Want(201).Text("id")
			for _, path := range []string{draft + "/preflight", d.path + "/seal-preflight"} {
				if got := d.Get(d.clerk, path).Want(200); warnsOf(got, "candidates_alike") != alike {
					t.Errorf("%s: %s", name, got.Raw)
				}
			}
		}
	})
}

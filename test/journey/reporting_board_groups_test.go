package journey

import (
	"testing"
)

func TestTheBoardCountsVotesPollsAndEndedEstatesApart(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		r.sealWith(r.openSchemeVote("票园"), "agree", "agree", "agree", "agree", "agree", "agree")
		r.carry("愿园", nil)
		r.carry("停园", nil)
		r.openProject("停园")
		r.exec("UPDATE projects SET stopped_on = ? WHERE estate_id = ?", r.day(0), r.estates["停园"])
		r.Put(r.clerk, staffAPI+"estates/"+r.estates["旧园"]+"/finished",
			fields{"accepted_on": "2025-11-20", "handed_over_on": "2025-12-01"}).Want(200)

		for group, name := range map[string]string{"scheme_passed": "票园", "willingness_passed": "愿园", "stopped": "停园",
			"unrecorded": "旧园", "not_asked": "新园"} {
			board := r.Get(r.clerk, boardPath+"?consent_group="+group).Want(200)
			wantAt(t, board, 1, "total")
			wantAt(t, board, name, "items", 0, "name")
			wantAt(t, board, "map[not_asked:1 not_passed:0 running:0 scheme_passed:1 stopped:1 unrecorded:1 "+
				"willingness_passed:1]", "consent_groups")
			wantAt(t, board, "map[not_asked:2 not_passed:0 passed:3 running:0]", "summary", "consent_states")
		}
		wantPrinted(t, r.Get(r.clerk, boardPath+".pdf"), "6/6户业主通过", "意愿征询6/6户通过", "旧园社区6评估——无记录",
			"新园社区6未开始——尚未征询", "表决通过1个，意愿通过1个未通过0个，进行中0个，尚无结论1个无记录1个，已终止1个")
		wantPrinted(t, r.getSummary("旧园"), "改造意愿无记录")
		wantPrinted(t, r.getSummary("票园"), "同意6/6户业主")
	}, "票园", "愿园", "停园", "旧园", "新园")
}

func TestTheSelectedTotalsFollowEveryFilter(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		for _, name := range []string{"一园", "二园"} {
			r.Post(r.clerk, projects, r.renewal(fields{"estate_id": r.estates[name], "zone": "east"})).Want(201)
		}
		r.carry("一园", nil)
		r.carry("三园", nil)
		for query, want := range map[string]struct{ selected, willing int }{
			"":                                  {4, 2},
			"zone=east":                         {2, 1},
			"stage=not_started":                 {1, 0},
			"consent_state=passed":              {2, 2},
			"zone=east&consent_group=not_asked": {1, 1},
		} {
			board := r.Get(r.clerk, boardPath+"?page_size=1&"+query).Want(200)
			wantAt(t, board, want.selected, "selected", "estates")
			wantAt(t, board, 6*want.selected, "selected", "homes")
			wantAt(t, board, want.willing, "consent_groups", "willingness_passed")
			wantAt(t, board, 4, "estates")
		}
	}, "一园", "二园", "三园", "四园")
}

func TestAnEstateCountsItsHomesAndItsDwellings(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		id := r.estates["一园"]
		home := r.column("SELECT id FROM properties WHERE estate_id = ?", id)[0]
		r.exec("UPDATE properties SET property_use = 'parking' WHERE id = ?", home)
		page := r.Get(r.clerk, staffAPI+"estates/"+id+"/page").Want(200)
		wantAt(t, page, 6, "estate", "properties")
		wantAt(t, page, 5, "estate", "dwellings")
	}, "一园")
}

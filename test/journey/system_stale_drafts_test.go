package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

func etagOf(a apitest.Answer) string {
	a.T.Helper()
	tag := a.Header.Get("ETag")
	if len(tag) <= len(`""`) {
		a.T.Fatalf("no ETag on %d %s", a.Status, a.Raw)
	}
	return tag
}

func (s *street) ifMatch(tag, method, path string, body any, header ...string) apitest.Answer {
	s.T.Helper()
	return s.Do(method, s.clerk, path, body, append(header, "If-Match", tag)...)
}

// draftBodies returns a draft of each kind, by its path.
func (s *street) draftBodies() map[string]object {
	const estate = "供电局家属院"
	scope := object{"type": "estate", "id": s.estates[estate]}
	return map[string]object{
		"motions": s.motionFor(estate, nil), "notices": s.noticeFor(estate, nil), "surveys": s.surveyFor(estate, nil),
		"schemes": s.schemeFor(estate, nil), "lift-plans": s.stairwell(estate).variant(nil),
		"collections": {"scope": scope, "title": "楼道整修", "basis": "per_home", "amount_fen": 100, "due_on": "2099-01-01"},
		"assemblies": {"scope": scope, "title": "业主大会", "opens_at": s.Now(), "closes_at": s.Now().Add(time.Hour),
			"motions": []any{object{"kind": "ordinary", "title": "管理规约", "text": "是否同意？"}}},
	}
}

func TestAStaleDraftIsNeitherSavedNorPublished(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		for kind, body := range s.draftBodies() {
			t.Log(kind)
			created := s.Post(s.clerk, staffAPI+kind, body).Want(201)
			path, first := staffAPI+kind+"/"+created.Text("id"), etagOf(created)
			switch kind {
			case "schemes":
				delete(body, "scope")
			case "lift-plans":
				delete(body, "unit_id")
				body["reason"] = "修改"
			}
			body["title"] = "我的标题"
			mine := etagOf(s.ifMatch(first, "PUT", path, body, "Idempotency-Key", kind))
			if read := etagOf(s.Get(s.clerk, path)); read != mine || mine == first {
				t.Errorf("created %s, saved %s, read %s", first, mine, read)
			}
			body["title"] = "同事的标题"
			theirs := etagOf(s.Put(s.clerk, path, body))
			body["title"] = "我的标题"
			if again := etagOf(s.ifMatch(first, "PUT", path, body, "Idempotency-Key", kind)); again != mine {
				t.Errorf("a repeated save answers %s, not %s", again, mine)
			}
			for _, stale := range []string{first, mine, `""`, "nonsense"} {
				s.ifMatch(stale, "PUT", path, body).Code(412, "draft_changed")
			}
			if kind != "schemes" && kind != "lift-plans" && kind != "assemblies" {
				s.ifMatch(mine, "DELETE", path, nil).Code(412, "draft_changed")
			}
			if got := s.Get(s.clerk, path); got.Text("title") != "同事的标题" || etagOf(got) != theirs {
				t.Errorf("after the refusals: %s", got.Raw)
			}
			body["title"] = "商定的标题"
			last := etagOf(s.ifMatch("*", "PUT", path, body))
			if kind == "lift-plans" {
				s.ifMatch(theirs, "POST", path+"/revision/confirm", nil).Code(412, "draft_changed")
				continue
			}
			s.ifMatch(theirs, "POST", path+"/publish", nil).Code(412, "draft_changed")
			s.ifMatch(theirs+", W/"+last, "POST", path+"/publish", nil).Want(200)
		}
	})
}

func TestAStaleDraftIncludesWhatIsFrozenWithIt(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		bodies := s.draftBodies()
		create := func(kind string) (path string, created apitest.Answer) {
			created = s.Post(s.clerk, staffAPI+kind, bodies[kind]).Want(201)
			return staffAPI + kind + "/" + created.Text("id"), created
		}
		attach := func(tag, path string) apitest.Answer {
			return s.ifMatch(tag, "PUT", path+"/files", object{"file_ids": []string{s.paperPicture(t)}})
		}

		path, assembly := create("assemblies")
		question := staffAPI + "motions/" + assembly.Text("motions", 0, "id")
		attached := etagOf(attach(etagOf(assembly), question))
		attach(etagOf(assembly), question).Code(412, "draft_changed")
		s.ifMatch(etagOf(assembly), "POST", path+"/publish", nil).Code(412, "draft_changed")
		path = staffAPI + "motions/" + assembly.Text("id")
		s.Post(s.clerk, path+"/roll-check", object{"until": s.Now().Add(time.Minute)}).Want(200) // changes no content
		s.ifMatch(attached, "POST", path+"/publish", nil).Want(200)

		path, motion := create("motions")
		attached = etagOf(attach(etagOf(motion), path))
		s.ifMatch(etagOf(motion), "POST", path+"/publish", nil).Code(412, "draft_changed")
		bodies["surveys"]["motion_id"] = motion.Text("id")
		survey, _ := create("surveys")
		s.ifMatch(attached, "POST", path+"/publish", nil).Code(412, "draft_changed")
		s.ifMatch(attached, "PUT", survey, bodies["surveys"]).Code(412, "draft_changed")

		path, notice := create("notices")
		bodies["notices"]["file_ids"] = []string{s.paperPicture(t)}
		attached = etagOf(s.Put(s.clerk, path, bodies["notices"]))
		reviewer := h.Staff(model.RoleStreet, apitest.Street)
		s.Do("POST", reviewer, path+"/review", nil, "If-Match", etagOf(notice)).Code(412, "draft_changed")
		s.Do("POST", reviewer, path+"/review", nil, "If-Match", attached).Want(200)
		published := etagOf(s.ifMatch(attached, "POST", path+"/publish", nil))
		revision := object{"title": "更正", "body": "更正后的正文", "reason": "日期有误"}
		s.ifMatch(published, "POST", path+"/revise", revision).Want(200)
		s.ifMatch(published, "POST", path+"/revise", revision).Code(412, "draft_changed")
	})
}

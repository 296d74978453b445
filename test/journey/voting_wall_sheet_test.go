package journey

import (
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/service/document"
)

func TestAPollSaysWhatItIsAboutAndThatItCostsNothing(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const question, works = "您家同意改造本小区吗？", "改造内容：屋面防水、雨污分流。"
		d := openSMSDesk(t, h, "", "")
		d.publishWith(object{"kind": "willingness", "title": "临江里改造意愿征询", "summary": works, "text": works})
		var area string
		apitest.Check(t, h.DB.Read(t.Context()).Raw("SELECT area_code FROM motions WHERE id = ?", d.motion).Scan(&area).Error)
		d.Put(d.clerk, staffAPI+"areas/"+area+"/telephone",
			object{"telephone": "19900000100", "address": "临江路18号"}).Want(204)

		sheet := d.Get(d.clerk, d.path+"/notice.pdf")
		wantPrinted(t, sheet, "临江里改造意愿征询"+question+works+document.NoMoneyNote, "临江路18号", "19900000100")
		ballots := d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}})
		wantPrinted(t, ballots, "临江里改造意愿征询表", question+works+document.NoMoneyNote, "临江路18号")
		group := d.Get(d.clerk, d.path+"/kit").Want(200).Text("text")
		if !strings.HasPrefix(group, strings.Join([]string{"【临江里改造意愿征询】", question, works, document.NoMoneyNote}, "\n")) {
			t.Errorf("the group is told: %s", group)
		}
		printed := printedWords(t, sheet) + printedWords(t, ballots) + group
		if strings.Contains(printed, "调查") || strings.Contains(printed, "表决票") || strings.Contains(printed, "本次表决") {
			t.Errorf("a poll has another name in: %s", printed)
		}

		d.publishWith(object{"kind": "willingness", "title": "临江里改造意愿征询", "ballot_box": "门卫室"})
		if text := printedWords(t, d.Get(d.clerk, d.path+"/notice.pdf")); strings.Contains(text, "临江路") ||
			!strings.Contains(text, "交到门卫室") {
			t.Errorf("the sheet does not name its own ballot box: %s", text)
		}
		d.enterPaper(0)
		d.enterPaper(1)
		d.sealVote()
		wantPrinted(t, d.Get(d.clerk, d.path+"/result.pdf"), "临江里改造意愿征询结果公告", "征询结果：通过")
	})
}

func TestAnIDNumberInAVoteIsWarnedOfAndMasked(t *testing.T) {
	t.Parallel()
	const number, masked = "11010519491231002X", "110105************"
	const words = "联系人身份证" + number
	choice := func(label, detail string) []object {
		return []object{{"code": "a", "label": label, "detail": detail}, {"code": "b", "label": "乙"}}
	}
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "")
		owner := d.bindOwner(0)
		draft := func(path string, terms object) string {
			body := object{"scope": object{"type": "estate", "id": d.estates["临江里"]}, "title": "车棚",
				"opens_at": d.Now(), "closes_at": d.hour(48)}
			if path == "motions" {
				body = withFields(body, object{"kind": "ordinary", "text": "修车棚"})
			}
			return d.Post(d.clerk, staffAPI+path, withFields(body, terms)).Want(201).Text("id")
		}
		if warnsOf(d.Get(d.clerk, staffAPI+"motions/"+draft("motions", nil)+"/preflight").Want(200), "id_number") {
			t.Error("a vote without a number is warned of")
		}
		for i, id := range []string{
			draft("motions", object{"title": words}),
			draft("motions", object{"question": words, "summary": words, "text": words}),
			draft("motions", object{"kind": "willingness", "summary": words, "items": []object{{"code": "a", "label": words}}}),
			draft("motions", object{"method": "choose_one", "options": choice(words, words)}),
			draft("assemblies", object{"motions": []object{
				{"kind": "ordinary", "title": words, "text": words},
				{"kind": "ordinary", "title": "门禁", "text": "门禁", "method": "choose_one", "options": choice(words, "")}}}),
		} {
			path := staffAPI + "motions/" + id
			if !warnsOf(d.Get(d.clerk, path+"/preflight").Want(200), "id_number") {
				t.Errorf("vote %d is not warned of", i)
			}
			d.Post(d.clerk, path+"/publish", nil).Want(200)
			apitest.Check(t, h.Voting.SendReminders(t.Context()))
			shown := []string{
				string(d.Get("", "/api/v1/public/motions/"+id).Want(200).Raw),
				string(d.Get(owner, "/api/v1/motions/"+id).Want(200).Raw),
				printedWords(t, d.Get(d.clerk, path+"/notice.pdf")),
				printedWords(t, d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{id}})),
			}
			others := fmt.Sprintf("%s%s%s%s%s", d.Get(owner, "/api/v1/me/home").Want(200).Raw,
				d.Get(owner, "/api/v1/inbox").Want(200).Raw, d.Get("", "/api/v1/public/codes/m:"+id).Want(200).Raw,
				d.Get(d.clerk, path+"/kit").Want(200).Raw, printedWords(t, d.Get(d.clerk, path+"/authorisation.pdf")))
			d.confirmNoneCame(id)
			d.Post(d.clerk, path+"/close", object{"reason": "无人参与"}).Want(200)
			shown = append(shown, printedWords(t, d.Get(d.clerk, path+"/result.pdf")))
			for j, text := range shown {
				if strings.Contains(text, number[6:]) || !strings.Contains(text, masked) {
					t.Errorf("vote %d, place %d: %s", i, j, text)
				}
			}
			if others += string(d.Get(owner, "/api/v1/motions/"+id+"/tally").Want(200).Raw); strings.Contains(others, number[6:]) {
				t.Errorf("vote %d: %s", i, others)
			}
			if !strings.Contains(string(d.Get(d.clerk, path).Want(200).Raw), number) {
				t.Errorf("the stored text of vote %d was changed", i)
			}
		}
	})
}

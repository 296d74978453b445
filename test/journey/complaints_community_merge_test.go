package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const blockedDrain = "下水道堵了"

func (d dangerDesk) mergeAs(token, id, into string) apitest.Answer {
	return d.Post(token, cases+id+"/merge", word("into", into))
}

func (d dangerDesk) wantAction(token, id, action string, want bool) {
	d.T.Helper()
	if actions := d.Get(token, cases+id).Want(200).Items("actions"); slices.Contains(actions, any(action)) != want {
		d.T.Errorf("the actions are %v; want %s among them: %v", actions, action, want)
	}
}

func (d dangerDesk) listIDs(token, list string) string {
	page := d.Get(token, staffAPI+"complaints?list="+list).Want(200)
	var ids []string
	for i := range page.Items("items") {
		ids = append(ids, page.Text("items", i, "id"))
	}
	return strings.Join(ids, " ")
}

func (d dangerDesk) reportAndAssign(department string) string {
	id := d.report(blockedDrain)
	d.steps(d.clerk, id, "accept")
	d.act(id, "assign", "department", department).Want(200)
	return id
}

func TestACommunityMergesFiveReportsAndUndoesIt(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		host := d.report(blockedDrain)
		d.wantAction(community, host, "absorb", true)
		var merged, reporters []string
		for i := range 4 {
			reporters = append(reporters, d.Resident(fmt.Sprint("neighbour", i)))
			merged = append(merged, d.reportAs(reporters[i], blockedDrain))
			wantCase(d.mergeAs(community, merged[i], host).Want(200), "merged_into", host)
			d.wantAction(community, merged[i], "unmerge", true)
		}
		d.mergeAs(community, merged[0], host).Code(409, "step_not_allowed")
		wantText(t, "her list", d.listIDs(community, "mine"), host)
		wantText(t, "the street's list", d.listIDs(d.clerk, "mine"), host)

		wantCase(d.Post(community, cases+merged[0]+"/unmerge", word()).Want(200), "status", "submitted")
		d.answerDirectly(community, host).Want(200)
		wantAt(t, d.Get(reporters[1], ownCasesPath+"/"+merged[1]).Want(200), "answered", "progress", "status")
		wantCase(d.Post(community, cases+merged[1]+"/unmerge", word()).Want(200), "status", "submitted")
		d.wantCaseFigures("received", 5, "in_time", 3, "open", 2)
	})
}

func TestACommunityMergesOnlyWhatItMayAnswerDirectly(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		community := d.openCommunity()
		ordinary := d.report(blockedDrain)
		ticket := d.report(blockedDrain)
		d.exec("UPDATE complaints SET came_by = ? WHERE id = ?", model.ByHotline, ticket)
		hostOfAbout := d.report(blockedDrain)
		d.mergeAs(d.clerk, d.report("窗口没人", "about_community", true), hostOfAbout).Want(200)
		for reason, id := range map[string]string{
			"这是险情": d.report(gasLeak), "疑似险情": d.report(gasLeak, "no_danger", true), "12345": ticket,
			"涉及保密件": hostOfAbout, "已经派给其他单位": d.reportAndAssign("housing"),
		} {
			d.wantAction(community, id, "absorb", false)
			d.mergeAs(community, id, ordinary).Code(403, "forbidden").Has(reason)
			d.mergeAs(community, ordinary, id).Code(403, "forbidden").Has(reason)
			d.Get(d.clerk, staffAPI+"complaints?list=mergeable").Want(200).Has(id)
		}
		wantText(t, "what she may merge", d.listIDs(community, "mergeable"), ordinary)
		wantText(t, "her list", d.listIDs(community, "mine"), ordinary)
		d.mergeAs(community, ordinary, d.Post(d.resident, ownCasesPath, word()).Text("id")).Want(422)
		d.mergeAs(d.Department("housing", apitest.Street), ordinary, ticket).Code(403, "forbidden")
		d.mergeAs(community, ordinary, d.reportAndAssign("community")).Want(200)
	})
}

func TestACommunityUndoesOnlyItsOwnMergeOfACaseThatIsStillItsOwn(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		community := d.openCommunity()
		wantRefused := func(id string) {
			d.wantAction(community, id, "unmerge", false)
			d.Post(community, cases+id+"/unmerge", word()).Code(403, "forbidden").Has("请由街道撤销")
		}
		host := d.report(blockedDrain)
		byStreet := d.report(blockedDrain)
		d.mergeAs(d.clerk, byStreet, host).Want(200)
		wantRefused(byStreet)

		own := d.report(blockedDrain)
		d.mergeAs(community, own, host).Want(200)
		d.steps(d.clerk, host, "accept")
		d.act(host, "assign", "department", "housing").Want(200)
		wantRefused(own)
		d.steps(d.Department("housing", apitest.Street), host, "take", "answer")
		wantRefused(own)
		d.act(own, "unmerge").Want(200)
	})
}

func TestACommunitysListHasWhatItWasGivenFirst(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		answered := d.report(blockedDrain)
		d.answerDirectly(d.clerk, answered).Want(200)
		d.rateAs(d.resident, answered, 5).Want(200)
		unassigned := d.report(blockedDrain)
		d.pass(48 * time.Hour)
		community := d.openCommunity()
		given := d.reportAndAssign("community")
		wantText(t, "her list", d.listIDs(community, "mine"), given+" "+unassigned+" "+answered)
	})
}

package journey

import (
	"fmt"
	"regexp"
	"testing"

	"gongdi/api/apitest"
	"gongdi/service/document/papertest"
)

func TestThePrintCheckCountsThePagesOfTheFile(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "", "", "", "")
		for kind, pages := range map[string]int{"willingness": 3, "ordinary": 6} {
			d.publishWith(object{"kind": kind})
			d.wantText(d.Get(d.clerk, d.path+"/print-check").Want(200).At("pages"), fmt.Sprint(pages))
			file := d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}}).Want(200)
			d.wantText(len(papertest.Pages(t, file.Raw)), fmt.Sprint(pages))
		}
	})
}

func TestAPollsPapersHaveNoWordsOfAnOwnersVote(t *testing.T) {
	t.Parallel()
	ofOwnersVotes := regexp.MustCompile(`表决票|纸质票|送达|封存|召集人|见证人|监票人|专有部分`)
	foot := regexp.MustCompile(`截止，[^，]+封存。`)
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "")
		d.publishWith(object{"kind": "willingness", "title": "临江里改造意愿征询"})
		printed := printedWords(t, d.Get(d.clerk, d.path+"/notice.pdf")) +
			printedWords(t, d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}}))
		d.enterPaper(0)
		d.enterPaper(1)
		d.sealVote()
		printed += foot.ReplaceAllString(printedWords(t, d.Get(d.clerk, d.path+"/result.pdf?part=wall")), "")
		if word := ofOwnersVotes.FindString(printed); word != "" {
			t.Errorf("%s stands in %s", word, printed)
		}
	})
}

func TestAFormThatWasPrintedOnAWholePageIsStillEntered(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "")
		d.publishWith(object{"kind": "willingness"})
		printed := printedWords(t, d.Post(d.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{d.motion}}))
		sheet := staffAPI + "sheets/" + regexp.MustCompile(`\w{4}-\w{4}-\w{4}`).FindString(printed)
		d.wantText(d.Get(d.clerk, sheet+"/layout").Want(200).At("pages", 0, "code_y"), "47")
		d.exec("UPDATE sheets SET is_short = FALSE, has_small_code = FALSE")
		d.wantText(d.Get(d.clerk, sheet+"/layout").Want(200).At("pages", 0, "code_y"), "176")
		d.Post(d.clerk, sheet, object{"channel": "paper", "signed_on": d.today(),
			"entries": []object{{"motion_id": d.motion, "choice": "agree"}}}).Want(200).Has(`"standing":"counted"`)
	})
}

func TestAResultSaysHowManyPhoneAnswersStaffReplaced(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		d := openSMSDesk(t, h, "", "", "", "")
		for _, kind := range []string{"willingness", "ordinary"} {
			d.publishWith(object{"kind": kind, "paper_check": "single"})
			own := func(home int) string {
				voter, _ := homeOf(d.roll[home])
				return "/api/v1/motions/" + d.motion + "/ballots/" + voter
			}
			for home := range 3 {
				d.Put(d.bindOwner(home), own(home), object{"choice": "oppose"}).Want(200)
			}
			for home := range 4 {
				d.enterPaper(home)
			}
			for home, stands := range []string{"paper", "phone"} {
				d.Post(d.clerk, d.ballotPath(home)+"/conflict", object{"stands": stands, "witnesses": []string{"甲某", "乙某"}}).Want(200)
			}
			d.Post(d.bindOwner(2), own(2)+"/conflict", object{"stands": "paper"}).Want(200)
			d.sealVote()
			wantPrinted(t, d.Get(d.clerk, d.path+"/result.pdf?part=wall"), "3份由工作人员按", "改录或撤回的1份，录入后被业主否认的0份")
		}
	})
}

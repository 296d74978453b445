package document

import (
	"bytes"
	"image"
	_ "image/png"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/qrcode"
)

func TestTheNoticeOfAVoteSaysWhatWhoAndHow(t *testing.T) {
	for name, c := range map[string]struct {
		result Result
		want   []string
	}{
		"lift": {liftMotion(), []string{"表决公告", "全体业主", "24人", "2026年9月27日", "怎样投票", "授权委托书", "四分之三", "不视为同意",
			"票箱：3栋2单元门厅", "咨询电话：0857-7230000", "微信扫一扫参加"}},
	} {
		var file bytes.Buffer
		if err := WriteVoteNotice(&file, c.result); err != nil {
			t.Fatal(err)
		}
		keep(t, "notice-"+name+".pdf", file.Bytes())
		text := body(read(t, file.Bytes()))
		for _, want := range c.want {
			if !strings.Contains(text, want) {
				t.Errorf("%s: %q is not on the notice", name, want)
			}
		}
		if strings.Contains(text, "〓") {
			t.Errorf("%s: a character is missing", name)
		}
	}
}

// What is posted after an extension or a cancellation says so, with its reason.
func TestTheNoticeSaysWhatChangedSinceItWasPosted(t *testing.T) {
	extended, cancelled := liftMotion(), liftMotion()
	extended.Period.Extensions = []Extension{{From: extended.Period.Closes, To: extended.Period.Closes.AddDate(0, 0, 7),
		Reason: "参与人数不足"}}
	cancelled.Period.Cancelled = time.Date(2026, 9, 20, 9, 0, 0, 0, time.UTC)
	cancelled.Period.CancelReason = "方案有变"
	for _, c := range []struct {
		result     Result
		want, none string
	}{
		{extended, "截止延期：由", "取消"},
		{extended, "理由：参与人数不足", "取消"},
		{cancelled, "表决取消公告", "怎样投票"},
		{cancelled, "已于2026年9月20日取消", "微信扫一扫"},
		{cancelled, "取消原因：方案有变", "请各位业主在规定的时间内投票"},
	} {
		var file bytes.Buffer
		if err := WriteVoteNotice(&file, c.result); err != nil {
			t.Fatal(err)
		}
		if text := body(read(t, file.Bytes())); !strings.Contains(text, c.want) || strings.Contains(text, c.none) {
			t.Errorf("want %q and no %q: %s", c.want, c.none, text)
		}
	}
}

func TestAPowerOfAttorneyHasAllThatTheLawDemandsOnOnePage(t *testing.T) {
	var file bytes.Buffer
	if err := AuthorisationForm(&file, liftMotion()); err != nil {
		t.Fatal(err)
	}
	keep(t, "authorisation.pdf", file.Bytes())
	text := body(read(t, file.Bytes()))
	for _, want := range []string{"授权委托书", "委托人", "代理人", "代理事项", "代理权限", "代理期限", "签署日期", "3栋2单元"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not on the form", want)
		}
	}
	if n := bytes.Count(file.Bytes(), []byte("/Type /Page\n")); n > 1 {
		t.Errorf("%d pages", n)
	}
}

// keep leaves a document to be looked at, where GONGDI_TEST_PAPERS names a folder.
func keep(t *testing.T, name string, content []byte) {
	t.Helper()
	if folder := os.Getenv("GONGDI_TEST_PAPERS"); folder != "" {
		if err := os.WriteFile(folder+"/"+name, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// A reader that is not ours reads the codes: of a sheet, and of an address.
func TestCodesAreReadByAReaderLibrary(t *testing.T) {
	for _, text := range []string{"7K3M-Q9TX-2PFC", "https://gongdi.example.cn/m/01J8ZQ4T9V7K2M3N5P6R8S0W1X"} {
		drawn, err := QR(text, 240)
		if err != nil {
			t.Fatal(err)
		}
		picture, _, err := image.Decode(bytes.NewReader(drawn))
		if err != nil {
			t.Fatal(err)
		}
		if got := readCode(t, picture); got != text {
			t.Errorf("read %q, want %q", got, text)
		}
		rows, err := qrModules(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := readCode(t, codeImage(rows)); got != text {
			t.Errorf("on paper: read %q, want %q", got, text)
		}
	}
}

func readCode(t *testing.T, picture image.Image) string {
	t.Helper()
	bits, err := gozxing.NewBinaryBitmapFromImage(picture)
	if err != nil {
		t.Fatal(err)
	}
	result, err := qrcode.NewQRCodeReader().Decode(bits, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result.GetText()
}

// printed draws the squares as a page has them, with white around.
func codeImage(rows [][]bool) image.Image {
	const side, quiet = 6, 4
	n := (len(rows) + 2*quiet) * side
	page := image.NewGray(image.Rect(0, 0, n, n))
	for i := range page.Pix {
		page.Pix[i] = 255
	}
	for y, row := range rows {
		for x, dark := range row {
			for dy := 0; dark && dy < side; dy++ {
				for dx := range side {
					page.Pix[((y+quiet)*side+dy)*page.Stride+(x+quiet)*side+dx] = 0
				}
			}
		}
	}
	return page
}

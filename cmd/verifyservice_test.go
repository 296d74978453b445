package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"gongdi/internal/store/dbtest"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/votingtest"
)

func TestVerifyChecksTheRecordOfService(t *testing.T) {
	o := votingtest.NewOffice(t, dbtest.SQLite(t))
	seal := func() (bundle, record string) {
		b := o.Open(o.Build(votingtest.Flats(3)...))
		b.Cast("1-1-1", vote.Agree)
		b.Finish()
		var zipped, text bytes.Buffer
		o.Must(o.WriteEvidenceBundle(o.Ctx, votingtest.Clerk, b.Motion.ID, &zipped))
		o.Must(o.WriteServiceRecord(o.Ctx, votingtest.Clerk, b.Motion.ID, &text))
		return zipped.String(), text.String()
	}
	bundle, record := seal()
	_, ofAnotherVote := seal()
	data, command := install(t, "development")
	save := func(name, content string) string {
		o.Must(os.WriteFile(filepath.Join(data, name), []byte(content), 0o600))
		return filepath.Join(data, name)
	}
	verify := func(record string) (int, string) {
		return command("", "verify", save("evidence.zip", bundle), "--service", save("service.json", record))
	}
	if code, said := verify(record); code != 0 || !strings.Contains(said, "已送达 1 人 80.00 ㎡，已公告 0 人 0.00 ㎡，未送达 2 人 160.00 ㎡") {
		t.Errorf("exit %d: %s", code, said)
	}
	for _, wrong := range []string{ofAnotherVote, "{", strings.Replace(record, `"heads": 2`, `"heads": 0`, 1),
		strings.Replace(record, "took_part", "handed", 1), strings.Replace(record, `"table": "`, `"table": "0`, 1)} {
		if code, said := verify(wrong); code != 1 || !strings.Contains(said, "送达记录：无法读取、签名不符") {
			t.Errorf("exit %d: %s\nof %s", code, said, wrong)
		}
	}
}

package complaints

import (
	"context"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
)

// caseSummary is the encrypted field for a clerk's one-line summary of a report that has only a recording or photos.

const caseSummary vault.Field = "complaint.summary"

// summaryMark labels a summary as a clerk's, so that it is not taken for the resident's own text. describeMatter
// appends it.
const summaryMark = "（工作人员记录）"

var errHasWords = fault.New(fault.Conflict, ErrStep.Code, "这件诉求有居民自己的文字，不需要代记")

// Summarize stores or replaces a clerk's one-line summary of a report that has only a recording or photos. Earlier
// summaries remain in the history. If the new summary describes a danger (险情) that the former did not, an open case is
// marked as a danger.
func (s *Service) Summarize(ctx context.Context, caller model.Caller, id, line string) (*model.Complaint, error) {
	line = strings.Join(strings.Fields(line), " ")
	if err := checkWords(line); err != nil {
		return nil, err
	}
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		if err := checkKnowsReporter(caller, d.c); err != nil {
			return err
		}
		former, err := s.decryptMatter(d.c)
		switch {
		case err != nil:
			return err
		case former.words == "":
			return errErased
		case !isWordless(former.words):
			return errHasWords
		case line == former.summary:
			return nil
		}
		d.c.Summary = s.Vault.Encrypt(caseSummary, line)
		d.c.OutwardText = "" // It stood for the former line.
		if err := d.saveSideStep(model.StepSummarize, line); err != nil {
			return err
		}
		handled := d.chain.handled()
		kind := readDanger(line, d.c.FiledAt)
		isNewDanger := kind != model.NoDanger && kind != readDanger(former.summary, d.c.FiledAt)
		if !isNewDanger || !handled.Status.Open() || handled.Danger != model.NoDanger {
			return nil
		}
		host := &runningStep{Service: s, ctx: ctx, tx: d.tx, c: handled, at: d.at, isForMerged: handled != d.c}
		return host.markDanger(kind, "工作人员记录的事项提到：", "")
	})
}

// describeMatter returns the description of a case: the clerk's summary, labelled as such, or else the case's text.
func describeMatter(words, summary string) string {
	if summary == "" {
		return words
	}
	return summary + summaryMark
}

// makeGist returns the short excerpt by which the caller recognises a case in a list.
func makeGist(caller model.Caller, words, summary string, filedAt, now time.Time) string {
	switch {
	case summary != "":
		return describeMatter(words, redactReporter(summary, redaction{}))
	case caller.Kind == model.StaffSession:
		words = redactReporter(words, redaction{})
	case isWordless(words):
		return nameByDay(words, filedAt, now)
	}
	if runes := []rune(words); len(runes) > gistMost {
		return string(runes[:gistMost]) + "…"
	}
	return words
}

// nameByDay returns a title, made from the filing date, for a resident's report that has only a recording or photos,
// such as 您1月3日说的事. words is the placeholder stored as the report's text, which shows whether there is a recording.
func nameByDay(words string, filedAt, now time.Time) string {
	filed := filedAt.In(quantity.Shanghai)
	layout := "1月2日"
	if filed.Year() != now.In(quantity.Shanghai).Year() {
		layout = "2006年1月2日"
	}
	if strings.Contains(words, voiceOnlyText) {
		return "您" + filed.Format(layout) + "说的事"
	}
	return "您" + filed.Format(layout) + "反映的事"
}

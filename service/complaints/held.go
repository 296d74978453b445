package complaints

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// No filter knows every name that a secret reporter may write, so the street reads her words before anybody else does.
// It passes her report on by assigning or merging the case. Her later words, and a report that she adds to a
// neighbour's case, are held until it passes them on (转交). Words that state a danger are never held.

const stepOutward vault.Field = "complaint_step.outward_text"

// heldText is what everybody but the street reads in place of held words.
const heldText = "（保密件，这段话街道还没有转交）"

// hasHeldWords is the SQL condition that the street has held words of case c to pass on. The task rests while
// nobody works on the case. Both parameters are the open states.
const hasHeldWords = `c.held_since IS NOT NULL AND (c.status IN ? OR EXISTS (SELECT 1 FROM complaints h
WHERE h.id = c.merged_into AND (h.status IN ? OR h.status = 'merged')))`

// holdWords holds the text of the current step if a secret reporter wrote it. That is a task for the street, unless the
// text only comes with a rating.
func (d *runningStep) holdWords() {
	isHers := d.caller.Kind == model.ResidentSession && d.caller.ID == d.c.ResidentID
	if !isHers || !d.c.Secret {
		return
	}
	isWritten := hasOwnWords(d.act.Words) && d.act.Words != notDoneText
	d.step.Held = isWritten && !d.goesOnAtOnce
	if d.step.Held && d.c.HeldSince == nil && d.act.Step != complaint.Rate {
		d.c.HeldSince = &d.at
	}
}

// holdReport holds a new secret report that goes straight into a neighbour's case.
func holdReport(c *model.Complaint, words string) {
	if c.Secret && c.MergedInto != "" && c.Danger == model.NoDanger && hasOwnWords(words) {
		c.ReportHeld = true
		c.HeldSince = &c.FiledAt
	}
}

// isReportHeld reports whether only the street reads a case's report. A later danger releases it.
func isReportHeld(c *model.Complaint) bool { return c.ReportHeld && c.Danger == model.NoDanger }

// OutwardEdit is the street's version of what others read of a hidden reporter. A text that is left out stays as it is.
type OutwardEdit struct {
	Text      *string           `json:"outward_text,omitempty" maxLength:"2000" doc:"the text that others read in place of the report; if omitted, the case's outward_text"`
	Place     *string           `json:"outward_place,omitempty" maxLength:"200" doc:"the place that others read; if omitted, the case's outward_place"`
	Additions []OutwardAddition `json:"additions,omitempty" maxItems:"200" doc:"those of the case's outward_additions to pass on; any other held one stays held"`
}

// OutwardAddition is the outward text of something that a reporter wrote after filing.
type OutwardAddition struct {
	StepID string  `json:"step_id" maxLength:"26"`
	Text   *string `json:"outward_text,omitempty" maxLength:"2000" doc:"if omitted, the proposed text goes"`
}

var errNotHidden = fault.New(fault.Conflict, ErrStep.Code, "这件诉求的反映人同意联系，办理单位看的是原话")

// PassOn stores the street's outward texts for a case in any state, and passes on (转交) its report and the listed
// additions. Repeating the call changes nothing.
func (s *Service) PassOn(ctx context.Context, caller model.Caller, id string,
	edit OutwardEdit) (*model.Complaint, error) {
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		c := d.c
		switch {
		case !c.Anonymous:
			return errNotHidden
		case c.Words == "":
			return errErased.WithDetail("这件诉求已过保存期限，内容已删除")
		}
		before := *c
		d.act = StepRequest{OutwardText: edit.Text, OutwardPlace: edit.Place}
		hasNews, err := d.passOnAdditions(edit.Additions)
		if err != nil {
			return err
		}
		if err := d.passOnReport(); err != nil {
			return err
		}
		isEdited := c.OutwardText != before.OutwardText || c.OutwardPlace != before.OutwardPlace
		isReleased := before.ReportHeld || before.HeldSince != c.HeldSince
		if !hasNews && !isEdited && !isReleased {
			return nil
		}
		if err := d.saveSideStep(model.StepPassOn, ""); err != nil {
			return err
		}
		return d.notifyOfPassing()
	})
}

// passOnAdditions stores and releases the outward texts of the reporter's later words. It reports whether any changed.
func (d *runningStep) passOnAdditions(edits []OutwardAddition) (hasNews bool, _ error) {
	shown, err := d.listOutwardAdditions(d.tx, d.c)
	if err != nil {
		return false, err
	}
	for i, edit := range edits {
		field := fmt.Sprintf("body.additions[%d]", i)
		at := slices.IndexFunc(shown, func(a ShownAddition) bool { return a.StepID == edit.StepID })
		if at < 0 {
			return false, fault.InvalidField(field+".step_id", "这不是反映人在这件诉求里写的话")
		}
		encrypted := shown[at].encrypted
		if edit.Text != nil && strings.TrimSpace(*edit.Text) != strings.TrimSpace(shown[at].Text) {
			if strings.TrimSpace(*edit.Text) == "" {
				return false, fault.InvalidField(field+".outward_text", "请填写对外的话")
			}
			encrypted = d.Vault.Encrypt(stepOutward, strings.TrimSpace(*edit.Text))
		}
		if !shown[at].Held && encrypted == shown[at].encrypted {
			continue
		}
		hasNews = true
		const pass = "UPDATE complaint_steps SET held = ?, outward_text = ? WHERE id = ?"
		if err := store.Exec(d.tx, "pass on step "+edit.StepID, pass, false, encrypted, edit.StepID); err != nil {
			return false, err
		}
	}
	return hasNews, nil
}

// passOnReport stores the request's outward text and releases a held report. It ends the street's task unless later
// words are still held. The caller must store the case.
func (d *runningStep) passOnReport() error {
	c := d.c
	if err := d.editOutward(); err != nil {
		return err
	}
	c.ReportHeld = false
	if c.HeldSince == nil {
		return nil
	}
	history, err := readHistory(d.tx, c.ID)
	isTask := func(step model.ComplaintStep) bool { return step.Held && step.Step != complaint.Rate }
	if !slices.ContainsFunc(history, isTask) {
		c.HeldSince = nil
	}
	return err
}

// notifyOfHeld tells the street that words of the secret case c wait to be passed on.
func (s *Service) notifyOfHeld(tx *gorm.DB, c *model.Complaint) error {
	return s.notifyOf(tx, c, streetDesk, messages.Notification{Kind: "case_message", PushText: "一件保密诉求有话待转交",
		Text: "保密诉求 " + c.Number + " 的诉求人写了话，请看过以后转交"}, s.Now())
}

// notifyOfPassing tells those who work on the case that they have something new to read.
func (d *runningStep) notifyOfPassing() error {
	handled := d.chain.handled()
	if !handled.Status.Open() {
		return nil
	}
	n := messages.Notification{Kind: "case_message", PushText: "一件诉求有补充",
		Text: "诉求 " + handled.Number + " 有街道转交的内容，请查看"}
	switch {
	case handled.Danger != model.NoDanger:
		return d.notifyOf(d.tx, handled, leadDesk|helperDesk|communityDesk, n, d.at)
	case handled.Status.IsAssigned():
		return d.notifyOf(d.tx, handled, leadDesk|helperDesk, n, d.at)
	}
	return nil
}

// ShownAddition is something that a hidden reporter wrote after filing, with its outward text.
type ShownAddition struct {
	StepID string `json:"step_id" doc:"the id of the step that has her own words"`
	Text   string `json:"outward_text"`
	Held   bool   `json:"held,omitempty" doc:"true until the street passes these words on (转交)"`

	encrypted string // the street's edit, if any
}

// listOutwardAdditions returns the later words of a case's reporter, as departments read them once they are passed on.
func (s *Service) listOutwardAdditions(db *gorm.DB, c *model.Complaint) (shown []ShownAddition, _ error) {
	if c.ResidentID == "" {
		return nil, nil
	}
	history, err := readHistory(db, c.ID)
	if err != nil {
		return nil, err
	}
	history = slices.DeleteFunc(history, func(step model.ComplaintStep) bool {
		return step.ActorID != c.ResidentID || step.Words == ""
	})
	if len(history) == 0 {
		return nil, nil
	}
	f, err := s.newStepFilter(db, anyDepartment, c, history)
	if err != nil {
		return nil, err
	}
	for _, step := range history {
		addition := ShownAddition{StepID: step.ID, Held: step.Held, encrypted: step.OutwardText}
		step.Held = false
		if addition.Text, err = f.read(&step); err != nil {
			return nil, err
		}
		if addition.Text != "" {
			shown = append(shown, addition)
		}
	}
	return shown, nil
}

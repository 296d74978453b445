package complaints

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// maxMessagesPerDay limits how many messages a resident can add to one case in a day, to protect the office's inboxes.
// A message that reports a danger (险情) is still accepted if the case is not urgent yet. So, usually, is an answer to
// the question about a danger.
const maxMessagesPerDay = 30

var (
	errTooManyMessages  = fault.New(fault.TooMany, "too_many_messages", "一天最多补充30次，请明天再说。有急事请直接打电话")
	errConversationOver = fault.New(fault.Conflict, ErrStep.Code, "这件事已经不在办理中，不能再留言")
)

// Message is a follow-up message that the reporting resident or the office adds to an open case.
type Message struct {
	Text     string       `json:"text,omitempty" maxLength:"2000" doc:"the text of the message; may be omitted if a photo is attached"`
	Files    []string     `json:"file_ids,omitempty" maxItems:"9"`
	Danger   model.Danger `json:"danger,omitempty" enum:"@danger"`
	NoDanger bool         `json:"no_danger,omitempty" doc:"true states that the resident was asked and says that nobody is in danger now; ignored if danger is given"`

	Answer DangerAnswer `json:"danger_answer,omitempty" enum:"@danger_answer" doc:"the answer to danger_question; text may then be omitted"`
}

// AddMessage adds a message to an open case, or to a case merged into an open one, and notifies the other party
// (resident or office). A reporter who did not use the mini-program gets no notification. A message does not pause any
// deadline.
func (s *Service) AddMessage(ctx context.Context, caller model.Caller, id string, m Message) (*model.Complaint, error) {
	if strings.TrimSpace(m.Text) == "" && len(m.Files) > 0 {
		m.Text = pictureOnlyText
	}
	return s.changeCase(ctx, caller, id, func(d *runningStep) (err error) {
		if d.joined != nil {
			return fault.ErrForbidden
		}
		if !d.chain.handled().Status.Open() {
			return errConversationOver
		}
		words := m.Text
		if m.Answer != "" {
			if words, err = formatDangerAnswer(d.c, m); err != nil {
				return err
			}
		}
		if err := d.prepareStep(StepRequest{Step: model.StepMessage, Words: words, Files: m.Files}); err != nil {
			return err
		}
		if caller.Kind == model.ResidentSession {
			return d.addResidentMessage(m)
		}
		return d.addStaffMessage()
	})
}

// saveMessage stores a message on the case and marks any earlier question about it in the resident's inbox as answered.
func (d *runningStep) saveMessage() error {
	if err := endConversation(d.tx, d.c); err != nil {
		return err
	}
	d.c.LastMessageBy = string(d.caller.Kind)
	if err := d.saveStep(); err != nil {
		return err
	}
	attached, err := d.validateAttachments(d.tx, FilesOfStep(d.step.ID), false)
	if err != nil || d.caller.Kind != model.ResidentSession {
		return err
	}
	return d.addUnchecked(newUnchecked(d.act.Words, attached, d.at))
}

// endConversation marks the case as no longer awaiting a reply from the resident or the office.
func endConversation(tx *gorm.DB, c *model.Complaint) error {
	if c.LastMessageBy == "" {
		return nil
	}
	c.LastMessageBy = ""
	return messages.MarkAnswered(tx, c.ResidentID, "complaint", c.ID)
}

// endConversations clears the pending questions of a case that is being closed, and of the cases merged into it.
func (d *runningStep) endConversations() error {
	merged, err := listAllMerged(d.tx, d.c.ID)
	if err != nil {
		return err
	}
	for i := range merged {
		if err := endConversation(d.tx, &merged[i]); err != nil {
			return err
		}
		const end = "UPDATE complaints SET last_message_by = '', danger_asked = 0, updated_at = ? WHERE id = ?"
		if err := d.tx.Exec(end, d.at, merged[i].ID).Error; err != nil {
			return fmt.Errorf("end the conversation of case %s: %w", merged[i].ID, err)
		}
	}
	d.c.DangerAsked = false
	return endConversation(d.tx, d.c)
}

func (d *runningStep) addStaffMessage() error {
	c := d.c
	if c.ResidentID == "" {
		d.step.Detail = "诉求人不是用手机反映的，收不到留言，请另行告知"
		return d.saveStep()
	}
	if err := d.saveMessage(); err != nil {
		return err
	}
	n := newCaseNotification(c, "您反映的事有留言，请看一看", d.step.ActorName+"给您留了话，编号"+c.Number+"。")
	n.Asks = true
	return messages.Send(d.tx, []string{c.ResidentID}, n, d.at)
}

func (d *runningStep) addResidentMessage(m Message) error {
	c := d.c
	history, err := readHistory(d.tx, c.ID)
	if err != nil {
		return err
	}
	danger, suspected := decideDanger(m.Danger, readDanger(m.Text, d.at), m.NoDanger)
	isNewDanger := danger != model.NoDanger && !isUrgent(d.chain.handled())
	isAwaited := m.Answer != "" && c.DangerAsked && danger == model.NoDanger
	if !isNewDanger && !isAwaited && d.countRecentAdditions(history) >= maxMessagesPerDay {
		return errTooManyMessages
	}
	c.SuspectedDanger = pickDanger(suspected, c.SuspectedDanger)
	isBareAnswer := m.Answer != "" && strings.TrimSpace(m.Text) == ""
	d.goesOnAtOnce = danger != model.NoDanger || isBareAnswer
	if err := d.saveMessage(); err != nil {
		return err
	}
	if err := d.notifyOfAddition(history); err != nil {
		return err
	}
	switch {
	case danger != model.NoDanger:
		isOwn := c.DangerLowerable || c.Danger == model.NoDanger && isUntouched(history)
		if err := d.raiseReportedDanger(danger); err != nil {
			return err
		}
		c.DangerAsked = true
		c.DangerLowerable = isOwn && mayBePast(m.Danger, m.Text, d.at)
		return d.updateCase(d.tx, c)
	case m.Answer != "":
		return d.applyDangerAnswer(m.Answer)
	}
	return nil
}

// isAddition reports whether a step adds to the resident's report: a reopening, or a message from the resident.
func isAddition(step model.ComplaintStep) bool {
	return step.Step == complaint.Reopen ||
		step.Step == model.StepMessage && step.ActorKind == string(model.ResidentSession)
}

func (d *runningStep) countRecentAdditions(history []model.ComplaintStep) int {
	since := d.at.AddDate(0, 0, -1)
	return slicex.Count(history, func(step model.ComplaintStep) bool { return isAddition(step) && step.At.After(since) })
}

// notifyOfAddition notifies staff that a resident has added a message to their complaint. The street office is always
// notified. The handling departments are notified if the case is assigned, or if the lead department has written to the
// resident. The community office is notified if it has written to the resident. If the case reports a danger (险情), all
// three are notified.
func (d *runningStep) notifyOfAddition(history []model.ComplaintStep) error {
	if d.step.Held { // saveStep has told the street.
		return nil
	}
	c := d.chain.handled()
	hasAsked := func(office string) bool {
		return slices.ContainsFunc(history, func(step model.ComplaintStep) bool {
			return step.Step == model.StepMessage && step.ActorName == office
		})
	}
	to := streetDesk
	if c.Status.IsAssigned() || c.Danger != model.NoDanger || hasAsked(c.DepartmentName) {
		to |= leadDesk | helperDesk
	}
	community, err := readCommunity(d.tx, c)
	if err != nil {
		return err
	}
	if c.Danger != model.NoDanger || hasAsked(community.Name) {
		to |= communityDesk
	}
	text := "诉求 " + d.c.Number + " 的诉求人有补充，请查看"
	if c != d.c {
		text += "（已并入 " + c.Number + "）"
	}
	return d.notifyOf(d.tx, c, to, messages.Notification{Kind: "case_message", Text: text, PushText: "一件诉求有补充"}, d.at)
}

// readAdditions returns the full texts that the resident added to a case. The reporter is hidden in them if the caller
// may not learn who she is.
func (s *Service) readAdditions(db *gorm.DB, caller model.Caller, c *model.Complaint) (texts []string, _ error) {
	history, err := readHistory(db, c.ID)
	if err != nil {
		return nil, err
	}
	read := s.decryptStep
	if audienceOf(caller, c).isDenied(c) {
		filter, err := s.newStepFilter(db, caller, c, nil)
		if err != nil {
			return nil, err
		}
		read = filter.read
	}
	for _, step := range history {
		if !isAddition(step) || step.Words == "" {
			continue
		}
		text, err := read(&step)
		if err != nil {
			return nil, err
		}
		texts = append(texts, text)
	}
	return texts, nil
}

// listReportedFiles returns the attachment keys of the files that a case's reporter sent: one key for the case itself,
// and one for each later message or reopening.
func listReportedFiles(c *model.Complaint, history []model.ComplaintStep) []model.About {
	all := []model.About{FilesOf(c.ID)}
	for _, step := range history {
		if isAddition(step) {
			all = append(all, FilesOfStep(step.ID))
		}
	}
	return all
}

package complaints

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
)

// Gongdi detects dangers only in text. A report with only a recording or photos is therefore "unchecked" (待听, 待看) until
// a clerk has opened it, and has either marked a danger or ruled one out.

var (
	errIsDanger       = fault.New(fault.Conflict, ErrStep.Code, "这件诉求已经是险情，须由街道解除")
	errMoreUnchecked  = fault.New(fault.Conflict, ErrStep.Code, "居民又发来了录音或照片，请先听完、看完")
	errStreetMustRule = fault.New(fault.Forbidden, "street_must_check", "涉及保密件，是不是险情由街道确认")
)

// Placeholder texts that released versions of the mini-program send when a complaint's photos or voice note are
// uploaded separately. lateFilesText says that the files will follow. The other two texts are sent with the files when
// they arrive.
const (
	lateFilesText  = "（照片或录音随后补传）"
	latePhotosText = "（补传的照片）"
	lateVoiceText  = "（补传的录音）"
)

// generatedText matches the placeholder texts that the server or the mini-program writes on a resident's behalf. The
// last alternative is the note about a mistyped phone number.
var generatedText = regexp.MustCompile(strings.Join(
	[]string{voiceOnlyText, pictureOnlyText, lateFilesText, latePhotosText, lateVoiceText, "（留的电话号码有误：.*）"}, "|"))

// newUnchecked marks a resident's complaint as one that a clerk must listen to or look at (待听、待看), by returning a value
// with Count 1. It does so if the resident wrote no words, but sent files or said that files will follow. Digits and
// punctuation do not count as words. Otherwise it returns the zero value.
func newUnchecked(text string, attached []model.File, at time.Time) model.Unchecked {
	if hasOwnWords(text) || len(attached) == 0 && !strings.Contains(text, lateFilesText) {
		return model.Unchecked{}
	}
	kind := model.UncheckedPhotos
	if slices.ContainsFunc(attached, isRecording) {
		kind = model.UncheckedVoice
	}
	return model.Unchecked{Kind: kind, Since: &at, Count: 1}
}

func hasOwnWords(text string) bool {
	return strings.ContainsFunc(generatedText.ReplaceAllString(text, ""), unicode.IsLetter)
}

// isWordless reports whether a case's text has no words of the resident's own, as when it is only a placeholder for a
// recording or photos. It is false for an erased, and so empty, text.
func isWordless(text string) bool { return text != "" && !hasOwnWords(text) }

func isRecording(f model.File) bool { return strings.HasPrefix(f.MediaType, "audio/") }

// addUnchecked increases a case's count of messages that a clerk must still listen to or look at (待听、待看), because they
// have only a recording or photos. It does the same for the cases into which this case is merged.
func (d *runningStep) addUnchecked(addition model.Unchecked) error {
	if addition.Count == 0 {
		return nil
	}
	for _, c := range d.chain {
		c.Unchecked.Add(addition)
		if err := storeUnchecked(d.tx, c); err != nil {
			return err
		}
	}
	return nil
}

func storeUnchecked(tx *gorm.DB, c *model.Complaint) error {
	const update = "UPDATE complaints SET unchecked_kind = ?, unchecked_since = ?, unchecked_count = ? WHERE id = ?"
	return store.Exec(tx, "store the unchecked reports of case "+c.ID, update, c.Unchecked.Kind, c.Unchecked.Since,
		c.Unchecked.Count, c.ID)
}

// RuleOutDanger records that a clerk has listened to or looked at a case's recordings and photos that came without any
// text (待听、待看), and found no danger (险情). words is the clerk's optional note. checkedCount is the number of such
// submissions that the clerk saw. The call fails if more have arrived since; a checkedCount of 0 skips this test.
// Repeating the call changes nothing.
func (s *Service) RuleOutDanger(ctx context.Context, caller model.Caller, id string, checkedCount int,
	words string) (*model.Complaint, error) {
	return s.changeOpenCase(ctx, caller, id, func(d *runningStep) error {
		refusal, err := findRuleOutRefusal(d.tx, caller, d.c)
		switch {
		case err != nil:
			return err
		case refusal != nil:
			return refusal
		case d.c.Danger != model.NoDanger:
			return errIsDanger
		case d.c.Unchecked.Count == 0:
			return nil
		case checkedCount > 0 && checkedCount < d.c.Unchecked.Count:
			return errMoreUnchecked
		}
		if err := d.clearUnchecked(); err != nil {
			return err
		}
		return d.saveSideStep(model.StepRuleOutDanger, words)
	})
}

// findRuleOutRefusal returns the reason why the caller may not confirm that a case is no danger (确认不是险情), or nil if the
// caller may.
func findRuleOutRefusal(db *gorm.DB, caller model.Caller, c *model.Complaint) (*fault.Error, error) {
	switch caller.Role {
	case model.RoleStreet:
		return nil, nil
	case model.RoleCommunity:
		isSecret, err := holdsForAny(db, c, func(one model.Complaint) bool { return one.Secret })
		if err != nil || !isSecret {
			return nil, err
		}
		return errStreetMustRule, nil
	default:
		return fault.ErrForbidden, nil
	}
}

// clearUnchecked records that a clerk has checked the voice recordings and photos of a case, and of the cases merged
// into it. The caller must store the case itself and the new entry in its history.
func (d *runningStep) clearUnchecked() error {
	if d.c.Unchecked.Count == 0 {
		return nil
	}
	d.c.Unchecked = model.Unchecked{}
	merged, err := listAllMerged(d.tx, d.c.ID)
	if err != nil {
		return err
	}
	for i := range merged {
		c := &merged[i]
		if c.Unchecked.Count == 0 {
			continue
		}
		c.Unchecked = model.Unchecked{}
		if err := storeUnchecked(d.tx, c); err != nil {
			return err
		}
		if err := d.insertStep(d.tx, d.caller, c, &model.ComplaintStep{Step: model.StepRuleOutDanger}, ""); err != nil {
			return err
		}
	}
	return nil
}

// recountUnchecked recounts and stores how many reports of a case, including the cases merged into it, a clerk must
// still listen to or look at (待听、待看).
func (s *Service) recountUnchecked(tx *gorm.DB, c *model.Complaint) error {
	unchecked, err := s.readOwnUnchecked(tx, c)
	if err != nil {
		return err
	}
	merged, err := listMergedInto(tx, c.ID)
	if err != nil {
		return err
	}
	for i := range merged {
		unchecked.Add(merged[i].Unchecked)
	}
	if unchecked.Count == c.Unchecked.Count {
		return nil
	}
	c.Unchecked = unchecked
	return storeUnchecked(tx, c)
}

// readOwnUnchecked counts the recordings and photos that a resident sent to a case without any text. A clerk must check
// these for a danger (险情) by listening or looking (待听、待看). Each submission is counted once. Submissions made before
// staff last ruled out or cleared a danger are not counted.
func (s *Service) readOwnUnchecked(db *gorm.DB, c *model.Complaint) (unchecked model.Unchecked, _ error) {
	history, err := readHistory(db, c.ID)
	if err != nil {
		return unchecked, err
	}
	for _, step := range history {
		var text string
		var about model.About
		isByResident := step.ActorKind == string(model.ResidentSession)
		switch {
		case !isByResident && (step.Step == model.StepRuleOutDanger || step.Step == model.StepClearDanger):
			unchecked = model.Unchecked{}
			continue
		case isByResident && step.Step == model.StepFiled:
			about = FilesOf(c.ID)
			text, err = s.Vault.Decrypt(caseWords, c.Words)
		case isByResident && step.Step == model.StepMessage:
			about = FilesOfStep(step.ID)
			text, err = s.Vault.Decrypt(stepWords, step.Words)
		default:
			continue
		}
		if err != nil {
			return unchecked, fmt.Errorf("read a report of case %s: %w", c.ID, err)
		}
		attached, err := files.List(db, about)
		if err != nil {
			return unchecked, err
		}
		unchecked.Add(newUnchecked(text, attached, step.At))
	}
	return unchecked, nil
}

// BackfillUnchecked counts, for each open case, the recordings and photos without text that a clerk must still check
// (待听、待看). Earlier releases did not store this count.
func (s *Service) BackfillUnchecked(ctx context.Context) error {
	var ids []string
	const openCases = "SELECT id FROM complaints WHERE status IN ?"
	if err := s.DB.Read(ctx).Raw(openCases, openStates()).Scan(&ids).Error; err != nil {
		return fmt.Errorf("list the open cases: %w", err)
	}
	for _, id := range ids {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.backfillCase(tx, id) }); err != nil {
			return err
		}
	}
	return nil
}

// backfillCase recomputes and stores a case's count of reports without text, whose recordings or photos a clerk must
// still check (待听、待看). That count includes the cases merged into it (并案), so their counts are recomputed first.
func (s *Service) backfillCase(tx *gorm.DB, id string) error {
	c, err := s.lockCase(tx, id)
	if err != nil {
		return err
	}
	merged, err := listAllMerged(tx, id)
	if err != nil {
		return err
	}
	for i := range slices.Backward(merged) {
		if err := s.recountUnchecked(tx, &merged[i]); err != nil {
			return err
		}
	}
	return s.recountUnchecked(tx, c)
}

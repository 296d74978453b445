package phonecheck

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/capacity"
	"gongdi/internal/fault"
	"gongdi/internal/store"
)

// ErrCode is returned for a self-check code that is wrong, expired or used up.
var ErrCode = fault.New(fault.Forbidden, "check_code_invalid", "自检码不对、已过期或次数已用完，请在“系统状态”中重新生成")

const (
	phonesPerCode = 20
	runLife       = 2 * time.Hour // how long a started self-check accepts reports, even after its code expires
)

// Steps lists the features that a phone self-check (手机自检) tests, in display order.
var Steps = []string{"login", "picture", "signature", "upload", "pdf", "recording", "consent",
	"number", "copy", "share", "speech"}

// PhoneCheckStep is the outcome of one step of a phone self-check (手机自检).
type PhoneCheckStep struct { //nolint:revive // the name of its schema in the API
	Step    string `json:"step" enum:"@phone_check_step"`
	Outcome string `json:"outcome" enum:"@phone_check_outcome"`
	Cause   string `json:"cause,omitempty" maxLength:"24" doc:"the cause of the step's outcome, as a key of the phone client's causes.json"`
	Detail  string `json:"detail,omitempty" maxLength:"500" doc:"the error text from WeChat or the server; personal data is removed before it is stored"`
}

// PhoneCheckReport holds the self-check results that a phone has collected so far.
type PhoneCheckReport struct { //nolint:revive // the name of its schema in the API
	Code     string           `json:"code" maxLength:"32"`
	Run      string           `json:"run" minLength:"8" maxLength:"40" doc:"a random id that the phone chooses for this run of the self-check"`
	Revision int              `json:"revision" minimum:"0" maximum:"10000" doc:"the report's revision number; a report replaces an earlier one only if its revision is higher"`
	Device   PhoneDevice      `json:"device"`
	Steps    []PhoneCheckStep `json:"steps" maxItems:"11" doc:"the outcomes of the steps; an omitted step is stored as not_tried"`

	PhoneCode string `json:"phone_code,omitempty" maxLength:"256" doc:"WeChat's code for the phone number; the server exchanges the code with WeChat and discards the number"`
}

// PhoneCheck is the stored result of one phone self-check (手机自检).
type PhoneCheck struct {
	ID        string           `json:"id"`
	Revision  int              `json:"-"`
	Device    PhoneDevice      `json:"device" gorm:"serializer:json"`
	Steps     []PhoneCheckStep `json:"steps" gorm:"serializer:json"`
	StartedAt time.Time        `json:"started_at"`
}

// SaveCheck stores the first report of a phone self-check, or replaces an earlier one. It returns ErrCode for an
// invalid code, and ErrTooOften after too many invalid codes.
func (s *Service) SaveCheck(ctx context.Context, r PhoneCheckReport) error {
	address, now := capacity.AddressOf(ctx), s.Now()
	if !s.wrongCodes.admit(address, now, 0) {
		return ErrTooOften
	}
	steps, err := s.cleanSteps(r.Steps)
	if err != nil {
		return err
	}
	check := PhoneCheck{
		ID: digestOf(r.Code, r.Run), Revision: r.Revision, Device: cleanDevice(r.Device), Steps: steps, StartedAt: now,
	}
	save := func(tx *gorm.DB) error { return storeCheck(tx, r.Code, check) }
	if err = store.Tx(ctx, s.DB, save); errors.Is(err, gorm.ErrDuplicatedKey) {
		err = store.Tx(ctx, s.DB, save) // Retry: another request from the same phone created the row first.
	}
	if errors.Is(err, ErrCode) {
		s.wrongCodes.admit(address, now, 1)
	}
	return err
}

func storeCheck(tx *gorm.DB, code string, check PhoneCheck) error {
	var known PhoneCheck
	if err := tx.Raw("SELECT id, started_at FROM phone_checks WHERE id = ?", check.ID).Scan(&known).Error; err != nil {
		return fmt.Errorf("find a self-check: %w", err)
	}
	if known.ID != "" {
		if check.StartedAt.Sub(known.StartedAt) >= runLife {
			return ErrCode
		}
		return tx.Select("revision", "steps").Where("revision < ?", check.Revision).Updates(&check).Error
	}
	err := store.ExecOrFail(tx, ErrCode, "use a self-check's code",
		"UPDATE phone_check_codes SET phones = phones + 1 WHERE code = ? AND expires_at > ? AND phones < ?", code,
		check.StartedAt, phonesPerCode)
	if err != nil {
		return err
	}
	return tx.Create(&check).Error
}

// cleanSteps turns the results that a phone sent for its self-check (手机自检) into a full list in the order of Steps, and
// removes personal data from their error texts. A step that the phone left out is marked as not tried.
func (s *Service) cleanSteps(sent []PhoneCheckStep) ([]PhoneCheckStep, error) {
	steps := make([]PhoneCheckStep, len(Steps))
	for i, step := range sent {
		at := slices.Index(Steps, step.Step)
		if at < 0 || steps[at].Step != "" {
			return nil, fault.InvalidField(fmt.Sprintf("body.steps[%d].step", i), "每个自检项目只能报告一次")
		}
		step.Cause, step.Detail = causeKey.FindString(step.Cause), s.Scrubber.Scrub(step.Detail)
		steps[at] = step
	}
	for i, name := range Steps {
		if steps[i].Step == "" {
			steps[i] = PhoneCheckStep{Step: name, Outcome: "not_tried"}
		}
	}
	return steps, nil
}

package cmd

import (
	"encoding/json"
	"errors"

	"gongdi/internal/fault"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
)

// verificationJSON is what verify --json prints. Its members and codes are stable;
// docs/integrate/evidence.md lists them.
type verificationJSON struct {
	OK       bool               `json:"ok"`
	Status   string             `json:"status"` // sound, mismatch, newer_format or unreadable
	Format   string             `json:"format,omitempty"`
	MotionID string             `json:"motion_id,omitempty"`
	Key      string             `json:"key,omitempty"`
	Pinned   bool               `json:"key_pinned"`
	Outcome  vote.Outcome       `json:"outcome,omitempty"` // the outcome of the recount
	Tally    *evidence.Tally    `json:"tally,omitempty"`
	Findings []evidence.Finding `json:"findings"`
	Further  int                `json:"further_findings"`
	Remarks  []evidence.Finding `json:"remarks"`
	Receipt  *receiptJSON       `json:"receipt,omitempty"`

	Questions []evidence.QuestionResult `json:"questions,omitempty"` // the recount of each question
	Lots      []evidence.Lot            `json:"lots,omitempty"`
	Annulment *evidence.AnnulmentReport `json:"annulment,omitempty"`
	Service   *evidence.ServiceReport   `json:"service,omitempty"`
}

type receiptJSON struct {
	Presence evidence.Presence `json:"presence"`
	Signed   bool              `json:"signed"`
	Current  bool              `json:"current"`
	Number   string            `json:"number"`
	Choice   vote.Choice       `json:"choice,omitempty"`
	Marks    []vote.Mark       `json:"marks,omitempty"`
}

// printVerification prints the result of a verification as JSON, or the failure that prevented it.
func printVerification(s *environment, v *verification, failure error) error {
	out := verificationJSON{Findings: []evidence.Finding{}, Remarks: []evidence.Finding{}}
	if failure != nil {
		out.addFailure(failure)
	} else {
		out.addVerification(v)
	}
	encoder := json.NewEncoder(s.out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(out)
}

func (out *verificationJSON) addFailure(err error) {
	finding := evidence.Finding{Code: "file_unreadable", Message: err.Error()}
	if refusal, ok := errors.AsType[*fault.Error](err); ok {
		finding = evidence.Finding{Code: refusal.Code, Message: refusal.Detail}
	}
	out.Status, out.Findings = "unreadable", append(out.Findings, finding)
	if errors.Is(err, evidence.ErrNewerFormat) {
		out.Status = "newer_format"
	}
}

func (out *verificationJSON) addVerification(v *verification) {
	r := v.report
	if out.OK, out.Status = v.sound(), "mismatch"; out.OK {
		out.Status = "sound"
	}
	out.Format = r.Sealed.Format
	out.MotionID = r.Sealed.Motion.ID
	out.Key = r.Sealed.Key.Fingerprint
	out.Pinned = r.HasTrustedKey
	out.Outcome, out.Tally, out.Further = r.Result.Outcome, &r.Tally, r.Further
	out.Findings, out.Remarks = append(out.Findings, r.Findings...), append(out.Remarks, r.Remarks...)
	out.Questions, out.Lots, out.Annulment, out.Service = r.Questions, r.Lots, v.annulment, v.service
	if found := v.receipt; found != nil {
		out.Receipt = &receiptJSON{Presence: found.Presence, Signed: found.Signed == nil, Current: found.Current,
			Number: v.number}
		if found.Version != nil {
			out.Receipt.Choice, out.Receipt.Marks = found.Version.Choice, found.Version.Marks
		}
	}
}

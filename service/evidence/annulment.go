package evidence

import (
	"cmp"
	"encoding/json"

	"gongdi/model"
)

const annulmentFormat = "gongdi-annulment/1"

// SignAnnulment signs the annulment (撤销) of a vote's result. The annulment includes the digest of result, the result's
// signed text, so it applies to that result alone. The result is not changed.
func (k *Key) SignAnnulment(a model.Annulment, result string) (_ model.Annulment, err error) {
	a.Format, a.Result, a.RecordedAt = annulmentFormat, digestOf([]byte(result)), toMillisecond(a.RecordedAt)
	a.Signature, err = k.Sign(annulmentText(a))
	return a, err
}

// HasSignedAnnulment reports whether the annulment was signed with this key for the given result text.
func (p *PublicKey) HasSignedAnnulment(a model.Annulment, result string) bool {
	return a.Format == annulmentFormat && a.Result == digestOf([]byte(result)) && p.Signed(annulmentText(a), a.Signature)
}

func annulmentText(a model.Annulment) []byte {
	r := newRecord(annulmentFormat)
	r.addField("motion_id", a.MotionID)
	r.addField("result", a.Result)
	r.addField("by", a.By)
	r.addField("document", a.Document)
	r.addField("on", string(a.On))
	r.addInstant("recorded_at", a.RecordedAt)
	return r
}

// AnnulmentReport is the result of verifying an annulment. Record is set only if the signature is valid.
type AnnulmentReport struct {
	Signed bool             `json:"signed"`
	Record *model.Annulment `json:"record,omitempty"`
}

// CheckAnnulment verifies a signed JSON record that annuls (撤销) the vote result in this evidence bundle. It uses the
// public key trusted, or the bundle's own key if that is nil. It returns ErrNewerFormat for a record from a later
// release.
func (b *Bundle) CheckAnnulment(text []byte, trusted *PublicKey) (*AnnulmentReport, error) {
	if needsNewerProgram(text, annulmentFormat) {
		return nil, ErrNewerFormat
	}
	var a model.Annulment
	key := cmp.Or(trusted, b.key)
	if key != nil && json.Unmarshal(text, &a) == nil && key.HasSignedAnnulment(a, string(b.resultText)) {
		return &AnnulmentReport{Signed: true, Record: &a}, nil
	}
	return &AnnulmentReport{}, nil
}

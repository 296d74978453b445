package evidence

import (
	"cmp"
	"encoding/json"
	"time"

	"gongdi/model/rule/vote"
)

const serviceFormat = "gongdi-service/1"

// ServiceRecord says how many voters had been served when a result was sealed (送达记录). It is signed apart from
// the result and is no member of the bundle, which earlier releases would call tampering.
type ServiceRecord struct {
	Format       string         `json:"format"`
	MotionID     string         `json:"motion_id"`
	Result       string         `json:"result"` // SM3 of result.json
	SealedAt     time.Time      `json:"sealed_at"`
	Served       Count          `json:"served"`
	Announced    Count          `json:"announced"`
	Unserved     Count          `json:"unserved"`
	Ways         []ServiceByWay `json:"ways"`
	RecordedLate int64          `json:"recorded_late"` // heads served in time by an entry made after the close
	Table        string         `json:"table"`         // SM3 of the office's table of voters
	Signature    string         `json:"signature"`
}

// ServiceByWay counts the voters whose strongest way of service this is.
type ServiceByWay struct {
	Way vote.ServiceWay `json:"way"`
	Count
}

// SignService signs a record for the signed text of a result and a table of voters, and returns it as JSON.
func (k *Key) SignService(r ServiceRecord, result string, table []byte) (_ []byte, err error) {
	r.Format, r.Result, r.Table = serviceFormat, digestOf([]byte(result)), digestOf(table)
	r.SealedAt = toMillisecond(r.SealedAt)
	if r.Signature, err = k.Sign(serviceText(r)); err != nil {
		return nil, err
	}
	return writeJSON(r)
}

// OpenService returns the record in a JSON text if the office signed it for this text of a result, and else nil.
func (p *PublicKey) OpenService(text []byte, result string) *ServiceRecord {
	var r ServiceRecord
	if json.Unmarshal(text, &r) == nil && r.Format == serviceFormat && r.Result == digestOf([]byte(result)) &&
		p.Signed(serviceText(r), r.Signature) {
		return &r
	}
	return nil
}

// Covers reports whether a table of voters is the signed one.
func (r *ServiceRecord) Covers(table []byte) bool { return r.Table == digestOf(table) }

func serviceText(s ServiceRecord) []byte {
	r := newRecord(serviceFormat)
	addCount := func(name string, c Count) {
		r.addNumber(name+".heads", c.Heads)
		r.addField(name+".area", c.Area.String())
	}
	r.addField("motion_id", s.MotionID)
	r.addField("result", s.Result)
	r.addInstant("sealed_at", s.SealedAt)
	addCount("served", s.Served)
	addCount("announced", s.Announced)
	addCount("unserved", s.Unserved)
	for _, w := range s.Ways {
		r.addField("way", string(w.Way))
		addCount("way", w.Count)
	}
	r.addNumber("recorded_late", s.RecordedLate)
	r.addField("table", s.Table)
	return r
}

// ServiceReport is a checked record of service. It has the record only if that is signed.
type ServiceReport struct {
	Signed bool           `json:"signed"`
	Record *ServiceRecord `json:"record,omitempty"`
}

// CheckService is CheckAnnulment for a record of service.
func (b *Bundle) CheckService(text []byte, trusted *PublicKey) (*ServiceReport, error) {
	if needsNewerProgram(text, serviceFormat) {
		return nil, ErrNewerFormat
	}
	var r *ServiceRecord
	if key := cmp.Or(trusted, b.key); key != nil {
		r = key.OpenService(text, string(b.resultText))
	}
	return &ServiceReport{Signed: r != nil, Record: r}, nil
}

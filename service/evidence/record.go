package evidence

import (
	"encoding/hex"
	"strconv"
	"time"

	"github.com/emmansun/gmsm/sm3"
)

// A record is an unambiguous encoding of fields for hashing and signing: the format on the first line, then one line
// per field, "name length:value", with the length in bytes.
type record []byte

func newRecord(format string) record {
	r := make(record, 0, 768)
	return append(append(r, format...), '\n')
}

func (r *record) addField(name, value string) {
	b := append(append(*r, name...), ' ')
	b = strconv.AppendInt(b, int64(len(value)), 10)
	*r = append(append(append(b, ':'), value...), '\n')
}

func (r *record) addNumber(name string, n int64) { r.addField(name, strconv.FormatInt(n, 10)) }

func (r *record) addBool(name string, value bool) { r.addField(name, strconv.FormatBool(value)) }

const instantLayout = "2006-01-02T15:04:05.000Z"

func (r *record) addInstant(name string, t time.Time) {
	r.addField(name, t.UTC().Format(instantLayout))
}

func (r record) sumDigest() string { return digestOf(r) }

// digestOf returns the SM3 digest (GB/T 32905) in lower-case hexadecimal.
func digestOf(content []byte) string {
	sum := sm3.Sum(content)
	return hex.EncodeToString(sum[:])
}

// DigestText returns the SM3 of a text in hexadecimal.
func DigestText(text string) string { return digestOf([]byte(text)) }

// toMillisecond returns t in UTC, truncated to milliseconds as the databases store it.
func toMillisecond(t time.Time) time.Time { return t.UTC().Truncate(time.Millisecond) }

package opinion

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

// ErrAnswers is returned when the fast path of Decode cannot parse stored answers.
var ErrAnswers = errors.New("answers that cannot be read")

// Encode returns answers in their storage format, one JSON object.
func Encode(answers Answers) (string, error) {
	text, err := json.Marshal(answers)
	if err != nil {
		return "", fmt.Errorf("encode answers: %w", err)
	}
	return string(text), nil
}

// Decode parses the output of Encode. It has a hand-written fast path, because one page of statistics may read a
// hundred thousand responses.
func Decode(text string) (Answers, error) {
	if strings.Contains(text, `\`) {
		answers := Answers{}
		if err := json.Unmarshal([]byte(text), &answers); err != nil {
			return nil, fmt.Errorf("decode answers: %w", err)
		}
		return answers, nil
	}
	r := reader{rest: text}
	answers := make(Answers, 12)
	if !r.takeByte('{') {
		return nil, ErrAnswers
	}
	for !r.takeByte('}') {
		code, ok := r.readWord()
		if !ok || !r.takeByte(':') {
			return nil, ErrAnswers
		}
		if answers[code], ok = r.readValue(); !ok {
			return nil, ErrAnswers
		}
		if !r.takeByte(',') && !strings.HasPrefix(r.rest, "}") {
			return nil, ErrAnswers
		}
	}
	return answers, nil
}

// reader parses JSON that has no escapes and no white space.
type reader struct{ rest string }

func (r *reader) takeByte(c byte) bool {
	if r.rest == "" || r.rest[0] != c {
		return false
	}
	r.rest = r.rest[1:]
	return true
}

func (r *reader) readWord() (string, bool) {
	if !r.takeByte('"') {
		return "", false
	}
	word, rest, ok := strings.Cut(r.rest, `"`)
	r.rest = rest
	return word, ok
}

func (r *reader) readValue() (Value, bool) {
	switch {
	case strings.HasPrefix(r.rest, `"`):
		word, ok := r.readWord()
		return Value{Kind: Word, Text: word}, ok
	case r.takeByte('['):
		return r.readList()
	}
	end := strings.IndexAny(r.rest, ",}")
	if end < 0 {
		return Value{}, false
	}
	token := r.rest[:end]
	r.rest = r.rest[end:]
	if token == "true" || token == "false" {
		return Value{Kind: Flag, Yes: token == "true"}, true
	}
	n, err := ParseDecimal(token)
	return Value{Kind: Numeral, Number: n}, err == nil
}

func (r *reader) readList() (Value, bool) {
	v := Value{Kind: List}
	for !r.takeByte(']') {
		word, ok := r.readWord()
		if !ok {
			return v, false
		}
		v.Codes = append(v.Codes, word)
		if !r.takeByte(',') && !strings.HasPrefix(r.rest, "]") {
			return v, false
		}
	}
	return v, true
}

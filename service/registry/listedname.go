package registry

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"gongdi/internal/fault"
	rule "gongdi/model/rule/roster"
)

// ReadListedName extracts the person's name from an entry in a list of people by removing any serial number, door
// number or phone number. An entry without these is returned unchanged. location names the request field for errors.
func ReadListedName(entry, location string) (string, error) {
	text, _ := rule.SplitAtNumbers(entry)
	if text == entry {
		return entry, nil
	}
	names := slices.DeleteFunc(strings.Split(text, "、"), func(s string) bool {
		return !strings.ContainsFunc(s, unicode.IsLetter)
	})
	if len(names) != 1 {
		return "", fault.InvalidField(location, "每一项请填写一个人的姓名；序号、房号和电话不是姓名")
	}
	return strings.TrimSpace(names[0]), nil
}

// ReadListedNames extracts the person's name from each entry of a list, as ReadListedName does. location names the
// request field for errors.
func ReadListedNames(entries []string, location string) (names []string, err error) {
	names = slices.Clone(entries)
	for i, entry := range entries {
		if names[i], err = ReadListedName(entry, fmt.Sprintf("%s[%d]", location, i)); err != nil {
			return nil, err
		}
	}
	return names, nil
}

package complaints

import (
	"strings"
	"unicode"

	"gongdi/service/registry"
	"gongdi/service/registry/address"
)

// NewAuthorFilter returns a function that removes names, numbers and doors from a resident's text or from an answer to
// it, as for a case's neighbours. name and homes are what is known about the author, and may be empty.
func NewAuthorFilter(name string, homes []registry.HomeNames, ownText string) func(string) string {
	r := redaction{hidesPerson: true, doors: hideAllDoors}
	r.addNames(name)
	for _, home := range homes {
		r.addNames(home.Names...)
		digits := strings.TrimFunc(home.Room, func(r rune) bool { return !unicode.IsDigit(r) })
		if room := address.ReadRoom(digits); room != "" {
			r.rooms = append(r.rooms, room)
		}
	}
	r.learnFrom(ownText)
	return func(text string) string { return redactReporter(text, r) }
}

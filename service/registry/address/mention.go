package address

import (
	"regexp"
	"strings"

	"gongdi/internal/slicex"
	rule "gongdi/model/rule/roster"
)

const spokenNumber = `(?:[0-9]+|[一二三四五六七八九十]+|[A-Z])`

var (
	// countedBuilding matches phrases that count buildings instead of naming one, such as 这一栋 or 旁边一座桥.
	countedBuilding = regexp.MustCompile(`[这那哪每同整另有前后的][一二三四五六七八九十]+[栋幢]|[一二三四五六七八九十]座`)
	mentionedDoor   = regexp.MustCompile(`(?:\b[A-Z]?[0-9]{1,3}|\b[A-Z]|[一二三四五六七八九十]{1,3})(?:栋|幢|座|号楼|#楼?)` +
		`(?:` + rule.UnitNumber + `(?:单元|门\b))?(?:` + spokenNumber + `[楼层])?` +
		`(?:[0-9]+(?:-[0-9]+){0,2}|[东南西北中左右]+户)?` +
		`|\b[A-Z]?[0-9]{1,2}-[0-9]{1,2}-[0-9]{3,4}\b`)
)

// FindMentions returns the buildings that a sentence mentions, each with the stairwell and door number that follow it,
// as in 二号楼1单元门口.
func FindMentions(sentence string) []Home {
	if !strings.ContainsAny(sentence, "栋幢座号#＃-－—") {
		return nil
	}
	text := countedBuilding.ReplaceAllString(string(foldDoor(sentence)), ",")
	return slicex.Map(mentionedDoor.FindAllString(text, -1), ReadLabel)
}

// ReadLabel splits a home's label into building, stairwell and room, for cases where these parts are not stored.
func ReadLabel(label string) Home {
	place, isSection := rule.Section("", label)
	if !isSection {
		place = rule.ParseHome("", "", label)
	}
	return Home{Building: place.Building, Unit: place.Unit, Room: place.Room, Label: label}
}

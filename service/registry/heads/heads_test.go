package heads

import (
	"fmt"
	"strings"
	"testing"
)

func TestALaterAnswerPrevailsAndDecidesOnlyItsOwnHomes(t *testing.T) {
	ids := strings.Fields("a b c d")
	var homes []Home
	for _, id := range ids {
		homes = append(homes, Home{ID: id, Owners: []Owner{{Name: "周试兰"}}})
	}
	for _, c := range []struct{ name, answers, want string }{
		{"nothing is answered", "", "joined [] apart [] open [[a b c d]]"},
		{"a part leaves the rest open", "+ab", "joined [[a b]] apart [] open [[a c d]]"},
		{"a no to the rest leaves the part joined", "+ab -acd", "joined [[a b]] apart [[a c d]] open []"},
		{"a yes after a no joins its part", "-abcd +bc", "joined [[b c]] apart [[a b d]] open []"},
		{"a no after a yes parts them", "+abcd -abcd", "joined [] apart [[a b c d]] open []"},
		{"two parts are asked about each other", "+ab +cd", "joined [[a b] [c d]] apart [] open [[a c]]"},
		{"a yes carries over", "+ab +bc +cd", "joined [[a b c d]] apart [] open []"},
		{"a no does not carry over", "-ab -bc -abd -cd", "joined [] apart [[a b c d]] open [[a c]]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var answers []Answer
			for word := range strings.FieldsSeq(c.answers) {
				answers = append(answers, Answer{Yes: word[0] == '+', Homes: strings.Split(word[1:], "")})
			}
			g := Group(homes, answers)
			got := fmt.Sprint("joined ", g.ListJoined(ids), " apart ", g.ListApart(ids), " open ", g.ListOpen(ids))
			if got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

func TestARollWithoutTheLinkingHomeStillCountsOneHead(t *testing.T) {
	owners := []Owner{{Name: "周试兰"}}
	g := Group([]Home{{"a", owners}, {"b", owners}, {"c", owners}},
		[]Answer{{Homes: []string{"a", "b"}, Yes: true}, {Homes: []string{"a", "c"}, Yes: true}})
	if g.KeyOf("b") != g.KeyOf("c") || len(g.ListOpen([]string{"b", "c"})) > 0 {
		t.Error("b and c are apart, or asked about")
	}
}

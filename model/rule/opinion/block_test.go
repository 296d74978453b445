package opinion

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

// labelled reads questions, and gives each a label.
func labelled(t *testing.T, text string) []Question {
	t.Helper()
	return asked(t, "["+strings.ReplaceAll(text, `"type"`, `"label":"问","type"`)+"]")
}

const (
	withNone = `"options":[{"code":"a","label":"A"},{"code":"b","label":"B"},{"code":"none","label":"无","exclusive":true}]`
	noMiddle = `"options":[{"code":"very_satisfied","label":"很好"},{"code":"satisfied","label":"好"},{"code":"dissatisfied","label":"差"},{"code":"very_dissatisfied","label":"很差"}]`
	kinds    = `{"code":"s","type":"satisfaction"},
{"code":"m","type":"multiple","least":2,"wish":true,` + withNone + `,"show_if":{"question":"s","equals":["dissatisfied","very_dissatisfied"]}},
{"code":"line","type":"text","inline":true,"show_if":{"question":"m","equals":"b"}},
{"code":"worst","type":"text","show_if":{"question":"s","equals":"very_dissatisfied"}},
{"code":"k1","type":"scale","min":1,"max":5,"matrix":"打分"},{"code":"k2","type":"scale","min":1,"max":5,"matrix":"打分"},
{"code":"low","type":"text","show_if":{"question":"k2","equals":[1,2,"unknown"]}},
{"code":"four","type":"satisfaction","grades":4},{"code":"even","type":"satisfaction","grades":4,` + noMiddle + `}`
)

func answered(t *testing.T, text string) (answers Answers) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &answers); err != nil {
		t.Fatal(err)
	}
	return answers
}

func TestScalesGradesMatricesAndLinesAreChecked(t *testing.T) {
	const single = `{"code":"q","type":"single",` + two + `},`
	for name, c := range map[string]struct{ questions, want string }{
		"every kind":             {kinds, ""},
		"marks below zero":       {`{"code":"q","type":"scale","min":-2,"max":2}`, ""},
		"a hundred marks":        {`{"code":"q","type":"scale","max":100}`, ""},
		"one more":               {`{"code":"q","type":"scale","max":101}`, "[0].max"},
		"one mark":               {`{"code":"q","type":"scale","min":10}`, "[0].max"},
		"half a mark":            {`{"code":"q","type":"scale","min":0.5}`, "[0].min"},
		"an unreadable bound":    {`{"code":"q","type":"scale","min":1e400,"matrix":"表"}`, "[0].min"},
		"three grades":           {`{"code":"q","type":"satisfaction","grades":3}`, "[0].grades"},
		"a fifth of four grades": {`{"code":"q","type":"satisfaction","grades":4,"options":[{"code":"very_dissatisfied","label":"差"}]}`, "[0].options[0].code"},
		"exclusive in a single":  {`{"code":"q","type":"single",` + withNone + `}`, "[0].options[2].exclusive"},
		"a least out of reach":   {`{"code":"q","type":"multiple","least":3,` + withNone + `}`, "[0].least"},
		"a matrix of texts":      {`{"code":"q","type":"text","matrix":"表"}`, "[0].matrix"},
		"twelve columns":         {`{"code":"q","type":"scale","max":11,"matrix":"表"}`, "[0].matrix"},
		"rows with other marks":  {`{"code":"q","type":"scale","matrix":"表"},{"code":"r","type":"scale","max":5,"matrix":"表"}`, "[1].matrix"},
		"a row for some only":    {`{"code":"q","type":"scale","matrix":"表"},{"code":"r","type":"scale","matrix":"表","show_if":{"question":"q","equals":1}}`, "[1].matrix"},
		"a line first":           {`{"code":"r","type":"text","inline":true}`, "[0].inline"},
		"a line of no option":    {single + `{"code":"r","type":"text","inline":true}`, "[1].inline"},
		"an empty list":          {single + `{"code":"r","type":"text","show_if":{"question":"q","equals":[]}}`, "[1].show_if.equals"},
		"one wrong of a list":    {single + `{"code":"r","type":"text","show_if":{"question":"q","equals":["a","z"]}}`, "[1].show_if.equals"},
	} {
		findings := Check(labelled(t, c.questions), "")
		if c.want == "" && len(findings) > 0 || c.want != "" && (len(findings) == 0 || findings[0].Location != c.want) {
			t.Errorf("%s: %v, want %q", name, findings, c.want)
		}
	}
}

func TestAnswersKeepToBoundsConditionsAndExclusions(t *testing.T) {
	stored, err := json.Marshal(labelled(t, kinds))
	if err != nil {
		t.Fatal(err)
	}
	for answers, wrong := range map[string]string{
		`{"s":"dissatisfied","m":["a","b"],"line":"灯"}`: "",
		`{"s":"very_dissatisfied","m":["none"]}`:        "",
		`{"s":"fairly","m":["none"]}`:                   "m",
		`{"s":"dissatisfied","m":["a","none"]}`:         "m",
		`{"s":"dissatisfied","m":["none"],"line":"灯"}`:  "line",
		`{"k1":5,"k2":1,"low":"吵"}`:                     "",
		`{"k2":"unknown","low":"吵"}`:                    "",
		`{"k2":3,"low":"吵"}`:                            "low",
		`{"k1":0}`:                                      "k1",
		`{"k1":6}`:                                      "k1",
		`{"k1":3.7}`:                                    "k1",
		`{"four":"very_dissatisfied"}`:                  "four",
		`{"even":"fairly"}`:                             "even",
	} {
		_, findings := CheckAnswers(asked(t, string(stored)), answered(t, answers), nil)
		if wrong == "" && len(findings) > 0 || wrong != "" && (len(findings) != 1 || findings[0].Location != "body.answers."+wrong) {
			t.Errorf("%s: %v, want %q", answers, findings, wrong)
		}
	}
}

func TestStoredFiguresOfFourGradesAndOwnBounds(t *testing.T) {
	counted := NewTally(labelled(t, kinds), true)
	counted.Add(answered(t, `{"s":"dissatisfied","m":["none"],"k1":5,"four":"fairly","even":"dissatisfied"}`))
	counted.Add(answered(t, `{"s":"dissatisfied","m":["a","b"],"k1":2,"four":"dissatisfied","even":"satisfied"}`))
	restored := counted.NewEmpty()
	if err := restored.Restore(counted.Save()); err != nil {
		t.Fatal(err)
	}
	f := restored.Figures()
	got := []Hundredths{*f[4].Mean, *f[7].Rate, *f[7].Score, *f[8].Rate, *f[8].Score}
	if !slices.Equal(got, []Hundredths{350, 5000, 5000, 5000, 6000}) || len(f[4].Counts) != 5 || len(Wishes(f)) != 2 {
		t.Errorf("%v, marks %v, wishes %v", got, f[4].Counts, Wishes(f))
	}
	before := NewTally(labelled(t, `{"code":"k1","type":"scale"},{"code":"k2","type":"scale","min":1,"max":5},
{"code":"even","type":"satisfaction",`+noMiddle+`}`), true).Figures()
	if len(before[2].Counts) != 5 {
		t.Errorf("four labels alone must leave five grades: %v", before[2].Counts)
	}
	if changes := Compare(f, before, true); len(changes) != 1 || changes[0].Question.Code != "k2" {
		t.Errorf("other bounds or grades are compared: %+v", changes)
	}
}

func TestNumbersAndSkipsOnPaper(t *testing.T) {
	questions := labelled(t, kinds)
	if got := strings.Join(Numbers(questions), " "); got != "1 2 2 3 4.1 4.2 5 6 7" {
		t.Error(got)
	}
	if got := FormatCondition(questions, 6); got != "第 4.2 题答“1”或“2”或“不清楚”" {
		t.Error(got)
	}
	if got := SkipTarget(questions, 1); got != 4 {
		t.Errorf("the line and the narrower condition are skipped too: %d", got)
	}
	if got := SkipTarget([]Question{questions[0], questions[3], questions[1]}, 1); got != 2 {
		t.Errorf("a wider condition is not skipped: %d", got)
	}
}

package complaint

import (
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "train the classifier and write weights.txt")

func TestWeightsAreTrainedOnTheOpenLetters(t *testing.T) {
	var examples []byte
	for _, name := range []string{"examples", "tuning", "held-out", "long-tuning", "variations", "hard"} {
		file, err := os.ReadFile("testdata/letters/" + name + ".tsv")
		if err != nil {
			t.Fatal(err)
		}
		examples = append(examples, file...)
	}
	weights := train(string(examples))
	if *update {
		if err := os.WriteFile("weights.txt", formatWeights(weights), 0o600); err != nil {
			t.Fatal(err)
		}
	} else if !maps.Equal(weights, gramWeights()) {
		t.Error("weights.txt is out of date: go test ./model/rule/complaint -run Weights -update")
	}
}

func formatWeights(weights map[gram]int) (file []byte) {
	byWeight := map[int][]string{}
	for g, weight := range weights {
		byWeight[weight] = append(byWeight[weight], strings.TrimSuffix(string(g[:]), "\x00"))
	}
	for _, weight := range slices.Sorted(maps.Keys(byWeight)) {
		slices.Sort(byWeight[weight])
		for line := range slices.Chunk(byWeight[weight], 36) {
			file = fmt.Appendln(file, weight, strings.Join(line, " "))
		}
	}
	return file
}

func train(examples string) map[gram]int {
	const smoothing = 0.5
	counts := countGrams(examples)
	var total gramCount
	for _, count := range counts {
		total.danger += count.danger + smoothing
		total.calm += count.calm + smoothing
	}
	weights := make(map[gram]int, len(counts))
	for g, count := range counts {
		inDanger := (count.danger + smoothing) / total.danger
		inCalm := (count.calm + smoothing) / total.calm
		weights[g] = int(math.Round(10 * math.Log(inDanger/inCalm)))
	}
	return weights
}

// gramCount is how many letters of each label hold a gram.
type gramCount struct{ danger, calm float64 }

// countGrams reads lines of a text, a category and an optional danger. It drops the grams of a single letter.
func countGrams(examples string) map[gram]gramCount {
	counts := map[gram]gramCount{}
	for line := range strings.Lines(examples) {
		fields := strings.Split(strings.TrimSpace(line)+"\t", "\t")
		for g := range readPassage(fields[0]).distinctGrams() {
			count := counts[g]
			if slices.Contains([]string{"", "injury", "shaft"}, fields[2]) { // their rules do not use the classifier
				count.calm++
			} else {
				count.danger++
			}
			counts[g] = count
		}
	}
	maps.DeleteFunc(counts, func(_ gram, count gramCount) bool { return count.danger+count.calm < 2 })
	return counts
}

func (l *passage) distinctGrams() map[gram]bool {
	grams := map[gram]bool{}
	for i := range l.text {
		for _, g := range l.gramsAt(i) {
			grams[g] = true
		}
	}
	return grams
}

package opinion

import "slices"

// FewestShown is the minimum number of respondents for showing one slice of an anonymous survey's results.
const FewestShown = 5

// Hidden returns which slices of an anonymous survey's results must be hidden, given their sizes. It hides each slice
// smaller than FewestShown, and the next smallest too if the hidden ones could be derived by subtraction from the
// total. rest is the number of respondents in no slice; together with the hidden slices they number either 0 or at
// least FewestShown.
func Hidden(sizes []int64, rest int64) []bool {
	hidden := make([]bool, len(sizes))
	order := make([]int, len(sizes))
	for i := range sizes {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return int(sizes[a] - sizes[b]) })
	together := rest
	for _, i := range order {
		if sizes[i] >= FewestShown && (together == 0 || together >= FewestShown) {
			break
		}
		hidden[i] = true
		together += sizes[i]
	}
	return hidden
}

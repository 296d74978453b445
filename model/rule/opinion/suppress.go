package opinion

import "slices"

// FewestShown is the minimum number of respondents for showing the results of an anonymous survey, or of one group in
// it, such as a building.
const FewestShown = 5

// FindHiddenSlices returns which groups of an anonymous survey's results must be hidden, given their sizes. rest is the
// number of respondents in no group.
//
// It hides each group smaller than FewestShown. A reader could still subtract the shown groups from the total, and so
// get the combined answers of the remaining respondents. If some remain, but fewer than FewestShown, it therefore hides
// the next smallest group too.
func FindHiddenSlices(sizes []int64, rest int64) []bool {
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

package opinion

import (
	"cmp"
	"slices"
)

// Wish is the demand for one kind of renewal work, as measured by a survey (改造内容意愿).
type Wish struct {
	Option
	Rank     int        `json:"rank" doc:"the position in the ranking; equally wanted kinds of work share a rank"`
	Question string     `json:"question"`
	Valid    int64      `json:"valid" doc:"the number of valid answers to the question, which is the base of share"`
	Named    int64      `json:"named"`
	Share    Hundredths `json:"share" doc:"named as a percentage of valid"`
	First    int64      `json:"first" doc:"the number of answers that ranked this kind of work first"`
	Points   int64      `json:"points" doc:"the total points: in a ranking question with n options, n for first place, n-1 for second, and so on; in a multiple question, 1 for each choice"`

	most int64 // the maximum points that one answer can give
}

// Wishes ranks the renewal works chosen in Wish questions: by points as a share of the possible points, then by the
// share of respondents who chose them, then in questionnaire order. It leaves out works that nobody chose, and
// exclusive options such as 都不需要.
func Wishes(figures []Figure) []Wish {
	out := []Wish{}
	for i := range figures {
		f := &figures[i]
		if !f.Question.Wish {
			continue
		}
		for _, c := range f.Counts {
			w := Wish{Option: c.Option, Question: f.Question.Code, Valid: f.Valid, Named: c.N, Share: c.Share, Points: c.N,
				most: 1}
			if at := slices.IndexFunc(f.Places, func(p RankedOption) bool { return p.Code == c.Code }); at >= 0 {
				w.First, w.Points, w.most = f.Places[at].First, f.Places[at].Points, int64(len(f.Places))
			}
			if w.Named > 0 && !c.Exclusive { // an exclusive option such as 都不需要 is not a kind of work
				out = append(out, w)
			}
		}
	}
	slices.SortStableFunc(out, func(a, b Wish) int { return b.compareWish(&a) })
	for i := range out {
		if out[i].Rank = i + 1; i > 0 && out[i].compareWish(&out[i-1]) == 0 {
			out[i].Rank = out[i-1].Rank
		}
	}
	return out
}

// compareWish compares two kinds of renewal work by how much a survey's respondents want them. It returns 1 if w is
// wanted more than o, -1 if less and 0 if equally. It cross-multiplies the ratios to avoid rounding.
func (w *Wish) compareWish(o *Wish) int {
	byPoints := cmp.Compare(w.Points*o.Valid*o.most, o.Points*w.Valid*w.most)
	byShare := cmp.Compare(w.Named*o.Valid, o.Named*w.Valid)
	return cmp.Or(byPoints, byShare)
}

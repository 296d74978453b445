package opinion

// Turnout counts the answers to an anonymous survey by the way in which they came.
type Turnout struct{ Papers, Phones int64 }

// CountsPhones reports whether the phone answers count. Staff know the papers, and could subtract them from the
// figures to read a few phone answers.
//
// Choice: decision 20.
func (t Turnout) CountsPhones() bool { return t.Phones >= FewestShown }

// CountShown returns the number of answers that staff may know of while the survey runs.
func (t Turnout) CountShown() int64 {
	if t.CountsPhones() {
		return t.Papers + t.Phones
	}
	return t.Papers
}

// CountLeftOut returns how many answers are missing from figures that cover the given number.
func (t Turnout) CountLeftOut(counted int64) int64 { return t.Papers + t.Phones - counted }

// LacksRate reports whether figures that cover the given number of answers leave out over a tenth of all answers. They
// then give no satisfaction rate.
//
// Choice: decision 20.
func (t Turnout) LacksRate(counted int64) bool { return 10*t.CountLeftOut(counted) > t.Papers+t.Phones }

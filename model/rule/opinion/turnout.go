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

// LacksRate reports whether figures that cover the given number of answers leave out over a tenth of all answers. In
// releases up to 0.8.0 they then gave no satisfaction rate.
//
// Choice: decision 20.
func (t Turnout) LacksRate(counted int64) bool { return 10*t.CountLeftOut(counted) > t.Papers+t.Phones }

// IsPapersOnly reports whether figures that cover the given number of answers are those of the papers alone, although
// some phones answered.
func (t Turnout) IsPapersOnly(counted int64) bool { return t.Phones > 0 && counted == t.Papers }

// ResponseRate returns the responses as a percentage of the homes, or nil if there are more responses than homes.
func ResponseRate(responses, homes int64) *Hundredths {
	if responses > homes {
		return nil
	}
	return new(Percent(responses, homes))
}

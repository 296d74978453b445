package project

// HasUnpostedResult reports whether a vote's result has yet to be announced in a published notice. It looks at the
// latest result of a willingness poll (意愿征询) or of a vote on the renewal scheme, for the estate and for each of its
// buildings.
func (p *Progress) HasUnpostedResult() bool {
	for i := range p.Buildings {
		if b := &p.Buildings[i]; isLatestUnposted(b.Willingness, b.SchemeVotes) {
			return true
		}
	}
	return isLatestUnposted(p.Willingness, p.SchemeVotes)
}

// isLatestUnposted reports whether the latest final result of an estate or a building has yet to be posted for
// residents. It looks at the votes on the renewal scheme or, if none of them has a result, at the willingness polls
// (意愿征询).
func isLatestUnposted(willingness, scheme Votes) bool {
	for _, votes := range []Votes{scheme, willingness} {
		for _, v := range votes.All {
			if v.SealedOn != "" {
				return !v.ResultPosted
			}
		}
	}
	return false
}

package project

// HasUnpostedResult reports whether the latest result on willingness or on a scheme, of the estate or of one of its
// buildings, has no published notice.
func (p *Progress) HasUnpostedResult() bool {
	for i := range p.Buildings {
		if b := &p.Buildings[i]; isLatestUnposted(b.Willingness, b.SchemeVotes) {
			return true
		}
	}
	return isLatestUnposted(p.Willingness, p.SchemeVotes)
}

// isLatestUnposted reports whether the latest scheme vote result, or else the latest willingness result, has not been
// posted.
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

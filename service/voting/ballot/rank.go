package ballot

import (
	"slices"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

// isOutranked reports whether a resident whose relation to the home is as may not answer for the voter. A tenant or
// relative may not once an owner or an agent (代理人) has answered, and an agent may not replace the owner's own ballot.
// ledger is read only for a tenant or relative.
func isOutranked(row *model.RollVoter, ledger vote.Ledger, as model.Relation) bool {
	if as.IsNonOwner() {
		return ledger.HasOwnersAnswer()
	}
	return as == model.RelationAgent && row.ByOwner && row.Choice.TakesPart() && row.Channel != vote.Proxy
}

// outranksPhone reports whether b is an owner's valid paper, and the voter's latest phone ballot among versions is a
// tenant's or relative's. Only such papers are marked, so that earlier verifiers can read all other results.
func outranksPhone(b *model.Ballot, versions []model.Ballot) bool {
	if !VersionOf(b, "").MayOutrank() {
		return false
	}
	for i := range slices.Backward(versions) {
		if e := entryOf(&versions[i]); e.Phone && e.Kind == vote.Ballot && e.Confirms == 0 {
			return e.NonOwner
		}
	}
	return false
}

// yieldsToStanding reports whether r is a waiting answer that must not replace what the home has answered: any answer
// of an owner, or, if its author is no owner, an answer that was recorded after hers. standing is the counted ballot,
// or nil.
func (r castRequest) yieldsToStanding(standing *model.Ballot, ledger vote.Ledger) bool {
	if r.waitedSince.IsZero() {
		return false
	}
	isNewer := standing != nil && standing.Choice != vote.Invalid && standing.CastAt.After(r.waitedSince)
	yieldsToNewer := isNewer && r.entitlement.Relation.IsNonOwner()
	return yieldsToNewer || ledger.HasOwnersAnswer()
}

package evidence

import (
	"slices"
	"strconv"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

// checkBallotLines verifies each line of the ballots file in a vote's evidence bundle (证据包). A line is one version of a
// voter's ballot. It then verifies each voter's sequence of versions.
func (c *check) checkBallotLines() {
	areas := c.areasOverTime()
	offered := slicex.ToMap(c.sealed.Motion.Items, func(item Item) (string, bool) { return item.Code, true })
	for i := range c.ballots {
		l, where := &c.ballots[i], lineName(ballotsFile, c.ballotAt[i])
		if i > 0 && c.ballots[i-1].Compare(l.Version) > 0 {
			c.found.addFinding("ballot_order", where, "表决票没有按时间、编号、版本排列")
		}
		had, known := areas[l.Ref]
		switch {
		case !known:
			c.found.addFinding("voter_unknown", where, "名册上没有这个表决人：%s", truncatePrintable(l.Ref))
		case !slices.Contains(had, l.Area):
			c.found.addFinding("area_differs", where, "%s面积与名册不符：名册为 %s，票上为 %s 平方米", voterOf(l), had[0], l.Area)
		}
		if slices.ContainsFunc(l.Items, func(code string) bool { return !offered[code] }) {
			c.found.addFinding("item_unknown", where, "%s勾选了事项中没有的内容", voterOf(l))
		}
		c.ballotLine(l, where)
	}
	voters := byVoter(c.ballots)
	for i := range c.ballots { // in file order, so that the report is deterministic
		if versions := voters[c.ballots[i].Ref]; versions != nil {
			c.checkVersions(versions)
			delete(voters, c.ballots[i].Ref)
		}
	}
}

func (c *check) ballotLine(l *BallotLine, where string) {
	if digest := l.Digest(); digest != l.Recorded {
		c.found.addFinding("ballot_changed", where, "%s内容与记录时的摘要不符：记录为 %s，实际为 %s", voterOf(l), truncatePrintable(l.Recorded),
			digest)
	}
	if l.MotionID != c.sealed.Motion.ID {
		c.found.addFinding("ballot_of_other_motion", where, "%s是另一个事项的票", voterOf(l))
	}
	if !isPlausible(l.Version) {
		c.found.addFinding("ballot_value", where, "%s渠道、选择、无效原因或者所确认的版本不合规定", voterOf(l))
	}
	c.checkWindow(l, where)
	if e := l.Entry(); !e.Phone && l.Confirms == 0 && l.Choice != vote.Invalid {
		c.checkPaper(l, where)
	}
}

// isPlausible reports whether a ballot version has a combination of values that the server could have recorded.
func isPlausible(v Version) bool {
	known := v.Version > 0 && slices.Contains([]vote.Channel{vote.Online, vote.Paper, vote.Proxy}, v.Channel) &&
		slices.Contains([]vote.Choice{vote.Agree, vote.Oppose, vote.Abstain, vote.Invalid}, v.Choice)
	if v.Outranks && !v.MayOutrank() {
		return false
	}
	mayHaveSheet := v.Sheet > 1 && v.isPaper()
	if v.Sheet != 0 && !mayHaveSheet {
		return false
	}
	if v.Word != vote.Ballot {
		return known && isPlausibleDecision(v)
	}
	if v.Confirms != 0 {
		return known && 0 < v.Confirms && v.Confirms < v.Version
	}
	if v.Choice == vote.Invalid {
		return known && v.Channel != vote.Online && slices.Contains(model.EnterableInvalidReasons, v.InvalidReason)
	}
	return known && v.InvalidReason == model.InvalidNone
}

// isPlausibleDecision reports whether the fields are consistent in a ballot version that records an action on the
// ballot, such as a dispute or a retraction. For example, a retraction must refer to an earlier version.
func isPlausibleDecision(v Version) bool {
	earlier := 0 < v.Confirms && v.Confirms < v.Version
	switch v.Word {
	case vote.Dispute:
		return v.Confirms == 0 && v.Channel == vote.Online && v.Choice == vote.Invalid &&
			v.InvalidReason == model.InvalidDisputed
	case vote.Withdraw, vote.Keep, vote.Rerank:
		return earlier
	case vote.Retract, vote.Strike, vote.Choose:
		return earlier && v.Channel != vote.Online
	case vote.Neither:
		return earlier && v.Channel != vote.Online && v.Choice == vote.Invalid && v.InvalidReason == model.InvalidSpoiled
	case vote.Settle:
		return earlier && v.Channel == vote.Paper && v.Choice != vote.Invalid && v.InvalidReason == model.InvalidNone
	case vote.Ballot:
	}
	return false
}

// checkWindow verifies that a ballot version was recorded in the allowed period, and not after sealing (封存). Phone
// ballots and co-owners' disputes are allowed from OpensAt inclusive to ClosesAt exclusive. Papers, second checks and
// other decisions on a ballot are allowed from publication until counting ends.
func (c *check) checkWindow(l *BallotLine, where string) {
	m := c.sealed.Motion
	from, to := m.PublishedAt, m.CountUntil
	if l.Entry().Phone && l.Confirms == 0 {
		from, to = m.OpensAt, m.ClosesAt
	}
	if l.CastAt.Before(from) || !l.CastAt.Before(to) || l.CastAt.After(m.SealedAt) {
		c.found.addFinding("cast_outside", where, "%s记录于 %s，不在规定的时间之内（%s 起，%s 前，封存于 %s）",
			voterOf(l), shanghaiTime(l.CastAt), shanghaiTime(from), shanghaiTime(to), shanghaiTime(m.SealedAt))
	}
}

// checkPaper adds remarks if a paper ballot was signed outside the days from publication to close, or received after
// the close. They are only remarks, because a clerk enters these dates.
func (c *check) checkPaper(l *BallotLine, where string) {
	m := c.sealed.Motion
	if l.SignedOn < quantity.DateOf(m.PublishedAt) || l.SignedOn > quantity.DateOf(m.ClosesAt) {
		c.remarked.addFinding("signed_outside", where, "%s签署日期 %s 不在发布日与截止日之间", voterOf(l),
			truncatePrintable(string(l.SignedOn)))
	}
	if l.ReceivedAt != nil && !l.ReceivedAt.Before(m.ClosesAt) {
		c.remarked.addFinding("received_late", where, "%s收到纸质票的时间在截止之后", voterOf(l))
	}
}

// checkVersions verifies one voter's ballot versions; at holds their indexes in c.ballots, oldest first. Their numbers
// must be consecutive, and each recorded status must match a replay of the versions.
func (c *check) checkVersions(at []int) {
	var ledger vote.Ledger
	var before time.Time
	last := 0
	for _, i := range at {
		l, where := &c.ballots[i], lineName(ballotsFile, c.ballotAt[i])
		switch n := l.Version.Version; {
		case n == last:
			c.found.addFinding("version_twice", where, "%s出现了两次", voterOf(l))
		case n != last+1:
			c.found.addFinding("version_missing", where, "%s之前缺少版本：上一个是第 %d 版", voterOf(l), last)
		}
		if standing := ledger.Apply(l.Entry()); standing != l.Standing {
			c.found.addFinding("standing_differs", where, "%s效力记为 %s，重新推算为 %s", voterOf(l),
				truncatePrintable(string(l.Standing)), standing)
		}
		if l.Word == vote.Retract && l.Standing == vote.Counted {
			c.remarked.addFinding("paper_retracted", where, "%s撤回了误录的第 %d 版", voterOf(l), l.Confirms)
		}
		if l.CastAt.Before(before) {
			c.remarked.addFinding("time_backwards", where, "%s的记录时间早于它的上一个版本", voterOf(l))
		}
		last, before = l.Version.Version, l.CastAt
	}
}

func voterOf(l *BallotLine) string {
	return "表决人 " + truncatePrintable(l.Ref) + " 第 " + strconv.Itoa(l.Version.Version) + " 版"
}

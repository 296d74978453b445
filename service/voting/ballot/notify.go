package ballot

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/messages"
	"gongdi/service/voting/authority"
)

func newNotification(b *model.Ballot, kind, text string) messages.Notification {
	return messages.Notification{Kind: kind, AboutType: "motion", AboutID: b.MotionID, Text: text,
		PushText: "您家的票有变动，请看一看"}
}

// describePaper returns the notification that tells a home's owners about ballot b, which staff entered. Usually it
// asks them to check the entry. If b conflicts with a ballot cast in the mini-program, it asks them to choose between
// the two. The text does not ask the reader to vote, because it stays in the inbox after voting has closed.
func describePaper(m *model.Motion, b *model.Ballot) messages.Notification {
	if b.Standing == vote.Conflict {
		n := newNotification(b, "ballot_conflict", "您家投了两次，选的不一样，请您定一个\n"+
			"纸上和手机上不一样。现在按手机上的算，计票结束以前可以改。"+messages.DenialAdvice)
		n.Asks = true
		return n
	}
	if b.Proof == model.ProofAccepted {
		return newNotification(b, messages.BallotEntered, "有人用手机替您家答了，请看对不对\n社区核对后已计入。不是您家答的，请点开告诉社区。")
	}
	text := "您家的纸质票收到了，请看对不对\n"
	if b.Channel == vote.Proxy {
		text = "有人替您家交了纸质票，请看对不对\n"
	}
	return newNotification(b, messages.BallotEntered, m.Reword(text)+messages.DenialAdvice)
}

// notifyOfEntry notifies the owners of a newly entered paper ballot, without waiting for its second check.
func (s *Service) notifyOfEntry(tx *gorm.DB, m *model.Motion, versions []model.Ballot, b *model.Ballot) error {
	n := describePaper(m, b)
	if b.Standing != vote.Conflict && !b.Outranks && hasPhoneBallot(versions) {
		n.Text = m.Reword("您家在手机上投过，社区又录了一张纸质票\n工作人员会知道两张票选的是不是一样。") + messages.DenialAdvice
	}
	if err := notifyOwners(tx, b, n); err != nil {
		return err
	}
	return s.TextOwners(tx, b.MotionID, b.VoterID)
}

// notifyOfCheck notifies a home's owners after a later step on their paper ballot, such as its second check (复核) or its
// receipt log entry (收票登记). If the paper conflicts with another ballot, the owners are asked to choose. Otherwise only
// owners who have had no notification of a paper in this vote are told, such as one who linked an account after the
// paper was entered.
func notifyOfCheck(tx *gorm.DB, m *model.Motion, b *model.Ballot) error {
	if b.Standing == vote.Conflict {
		return notifyOwners(tx, b, describePaper(m, b))
	}
	owners, err := authority.OwnersBound(tx, b.MotionID, b.VoterID, b.CastAt)
	if err != nil {
		return err
	}
	told, err := messages.FindToldOfPaper(tx, b.MotionID, owners)
	if err != nil {
		return err
	}
	owners = slices.DeleteFunc(owners, func(id string) bool { return slices.Contains(told, id) })
	return messages.Send(tx, owners, describePaper(m, b), b.CastAt)
}

// notifyOwners sends the notification n to the owners' accounts of the household that ballot b belongs to. It skips the
// resident who submitted b.
func notifyOwners(tx *gorm.DB, b *model.Ballot, n messages.Notification) error {
	owners, err := authority.OwnersBound(tx, b.MotionID, b.VoterID, b.CastAt)
	if err != nil {
		return err
	}
	owners = slices.DeleteFunc(owners, func(id string) bool { return id == b.ResidentID })
	return messages.Send(tx, owners, n, b.CastAt)
}

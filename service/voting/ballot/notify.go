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

// notifyOfConflict asks a home's owners to choose between the paper ballot b and their phone ballot or another sheet.
func notifyOfConflict(tx *gorm.DB, row *model.RollVoter, b *model.Ballot) error {
	_, ledger, err := ledgerOf(tx, row)
	if err != nil {
		return err
	}
	detail := "纸上和手机上不一样。现在按手机上的算，计票结束以前可以改。"
	if len(ledger.DifferingSheets()) > 0 {
		detail = "交来的几张纸不一样。您不定的话，社区对着纸看哪张在后。"
	}
	n := newNotification(b, "ballot_conflict", "您家投了两次，选的不一样，请您定一个\n"+detail+messages.DenialAdvice)
	n.Asks = true
	return notifyOwners(tx, b, n)
}

// describePaper returns the notification that asks a home's owners to check ballot b, which staff entered. The text
// does not ask the reader to vote, because it stays in the inbox after voting has closed.
func describePaper(m *model.Motion, b *model.Ballot) messages.Notification {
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
func (s *Service) notifyOfEntry(tx *gorm.DB, m *model.Motion, row *model.RollVoter, versions []model.Ballot,
	b *model.Ballot) (err error) {
	n := describePaper(m, b)
	if !b.Outranks && hasPhoneBallot(versions) {
		n.Text = m.Reword("您家在手机上投过，社区又录了一张纸质票\n工作人员会知道两张票选的是不是一样。") + messages.DenialAdvice
	}
	if b.Standing == vote.Conflict {
		err = notifyOfConflict(tx, row, b)
	} else {
		err = notifyOwners(tx, b, n)
	}
	if err != nil {
		return err
	}
	return s.TextOwners(tx, b.MotionID, b.VoterID)
}

// notifyOfCheck notifies a home's owners after a later step on their paper ballot, such as its second check (复核) or its
// receipt log entry (收票登记). If the paper conflicts with another ballot, the owners are asked to choose. Otherwise only
// owners who have had no notification of a paper in this vote are told, such as one who linked an account after the
// paper was entered.
func notifyOfCheck(tx *gorm.DB, m *model.Motion, row *model.RollVoter, b *model.Ballot) error {
	if b.Standing == vote.Conflict {
		return notifyOfConflict(tx, row, b)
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

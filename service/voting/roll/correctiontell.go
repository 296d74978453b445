package roll

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// formerSay records who spoke for the homes of a roll correction before it was applied.
type formerSay struct {
	accounts []Account       // the owners' accounts
	authors  []Account       // the unverified residents whose accepted answers counted
	hadVoted map[string]bool // by home id
}

const (
	homesWithBallots = `SELECT p.property_id, COALESCE(w.resident_id, '') AS resident_id FROM roll_properties p
CROSS JOIN roll_voters v ON v.motion_id = p.motion_id AND v.id = p.voter_id
LEFT JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = v.current_version
LEFT JOIN waiting_answers w ON w.entry_id = b.id
WHERE p.motion_id = ? AND p.property_id IN ? AND (v.choice <> '' OR v.unconfirmed > 0)`
	dismissScrutineer = `UPDATE scrutineers SET dismissed_at = ?
WHERE motion_id = ? AND resident_id = ? AND dismissed_at IS NULL`
)

func readFormerSay(tx *gorm.DB, p *correctionPlan, now time.Time) (*formerSay, error) {
	homes := homesIn(p.changes)
	accounts, err := ListAccounts(tx, p.motion.ID, homes, now)
	if err != nil {
		return nil, err
	}
	var voted []Account
	if err := tx.Raw(homesWithBallots, p.motion.ID, homes).Scan(&voted).Error; err != nil {
		return nil, fmt.Errorf("find the ballots of corrected homes in motion %s: %w", p.motion.ID, err)
	}
	say := &formerSay{accounts: accounts, hadVoted: map[string]bool{}}
	for _, home := range voted {
		say.hadVoted[home.PropertyID] = true
		if home.ResidentID != "" && !slices.Contains(accounts, home) {
			say.authors = append(say.authors, home)
		}
	}
	return say, nil
}

// followCorrection runs after a roll correction was applied. It tells the residents who no longer speak for a home,
// such as a seller, and dismisses them as scrutineers if they have left the roll. It then tells the homes' other
// owners.
func followCorrection(tx *gorm.DB, p *correctionPlan, before *formerSay, now time.Time) error {
	remaining, err := ListAccounts(tx, p.motion.ID, homesIn(p.changes), now)
	if err != nil {
		return err
	}
	removed := slices.DeleteFunc(slices.Clone(before.accounts), func(a Account) bool {
		return slices.Contains(remaining, a)
	})
	for _, a := range removed {
		notice := p.newNotice("名册改了，这次投票不再由您投", a.PropertyID, before)
		if err := messages.Send(tx, []string{a.ResidentID}, notice, now); err != nil {
			return err
		}
		if err := dismissIfOffRoll(tx, p.motion.ID, a.ResidentID, now); err != nil {
			return err
		}
	}
	for _, a := range before.authors {
		if !p.changesVoter(a.PropertyID) {
			continue
		}
		notice := p.newNotice("名册改了，您的回答不再计入", a.PropertyID, before)
		if err := messages.Send(tx, []string{a.ResidentID}, notice, now); err != nil {
			return err
		}
	}
	joined, err := notifyJoined(tx, p, remaining, now)
	if err != nil {
		return err
	}
	return notifyOwners(tx, p, remaining, append(removed, joined...), now)
}

// notifyJoined tells the residents who can speak for a home that the correction adds. owners holds the accounts of the
// owners on the roll; a poll also takes the answers of a home's other residents. It returns the accounts that it told.
func notifyJoined(tx *gorm.DB, p *correctionPlan, owners []Account, now time.Time) ([]Account, error) {
	added := homesIn(slicex.Filter(p.changes, func(c model.HomeChange) bool {
		return slices.Contains(c.Kinds, model.ChangeAdd)
	}))
	accounts := slicex.Filter(owners, func(a Account) bool { return slices.Contains(added, a.PropertyID) })
	if len(added) > 0 && !p.motion.IsOwnersVote() {
		others, err := store.All[Account](tx, "the residents of added homes", "SELECT b.property_id, b.resident_id FROM "+
			registry.ActiveBindings+" b WHERE b.property_id IN ? AND b.relation <> 'owner'", now, added)
		if err != nil {
			return nil, err
		}
		accounts = append(accounts, others...)
	}
	m := p.motion.Masked()
	headline := "您家补进了名册，可以投票了"
	period := "请在" + quantity.InstantWords(m.ClosesAt) + "前投票。"
	switch {
	case now.Before(m.OpensAt):
		headline = "您家补进了名册，到时候可以投票"
		period = quantity.InstantWords(m.OpensAt) + "开始。"
	case !now.Before(m.ClosesAt):
		headline = "您家补进了名册，但投票已经截止"
		period = "您家计入总数。有疑问请联系社区。"
	}
	residents := slicex.SortUnique(slicex.Map(accounts, func(a Account) string { return a.ResidentID }))
	return accounts, messages.Send(tx, residents, messages.Notification{Kind: "roll_correction", AboutType: "motion",
		AboutID: m.ID, Text: headline + "\n" + m.Title + "。" + period, PushText: headline}, now)
}

// changesVoter reports whether the correction takes a home away from its voter, whose ballot then does not count for
// it.
func (p *correctionPlan) changesVoter(propertyID string) bool {
	return slices.ContainsFunc(p.before, func(h model.RollProperty) bool {
		return h.PropertyID == propertyID && h.VoterID != p.standing[propertyID].VoterID
	})
}

func (p *correctionPlan) newNotice(headline, propertyID string, before *formerSay) messages.Notification {
	at := slices.IndexFunc(p.changes, func(c model.HomeChange) bool { return c.PropertyID == propertyID })
	text := fmt.Sprintf("%s\n%s，%s。", headline, p.changes[at].Label, p.motion.Masked().Title)
	if before.hadVoted[propertyID] && p.changesVoter(propertyID) {
		text += "这户原来投的票不再计入。"
	}
	return messages.Notification{Kind: "roll_correction", AboutType: "motion", AboutID: p.motion.ID,
		Text: text + "有疑问请联系社区。", PushText: headline}
}

func dismissIfOffRoll(tx *gorm.DB, motionID, residentID string, now time.Time) error {
	isOnRoll, err := HasAccount(tx, motionID, residentID, now)
	if err != nil || isOnRoll {
		return err
	}
	return store.Exec(tx, "dismiss a scrutineer of motion "+motionID, dismissScrutineer, now, motionID, residentID)
}

// notifyOwners asks the corrected homes' owners, present or on the roll, to check their ballots. It skips those in
// told.
func notifyOwners(tx *gorm.DB, p *correctionPlan, onRoll, told []Account, now time.Time) error {
	bound, err := registry.OwnersOf(tx, homesIn(p.changes), now)
	if err != nil {
		return err
	}
	accounts := slices.Clone(onRoll)
	for _, o := range bound {
		accounts = append(accounts, Account(o))
	}
	var owners []string
	for _, a := range accounts {
		if !slices.Contains(told, a) && !slices.Contains(owners, a.ResidentID) {
			owners = append(owners, a.ResidentID)
		}
	}
	return messages.Send(tx, owners, messages.Notification{
		Kind: "roll_correction", AboutType: "motion", AboutID: p.motion.ID,
		Text:     "名册改了，请看您家的票还在不在：" + p.motion.Title + "\n不在了就重新投一次。",
		PushText: "名册改了，请看您家的票还在不在",
	}, now)
}

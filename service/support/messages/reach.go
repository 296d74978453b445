package messages

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
)

// The kinds of message that announce a vote and its result.
const (
	// KindVoteNotice announces a vote that opens later.
	KindVoteNotice = "motion_published"
	KindVoteResult = "motion_result"
)

// VoteReminders lists the kinds of message that ask a resident to vote now.
var VoteReminders = []string{"motion_opened", "motion_closing_48h", "motion_closing_4h"}

// noticeKinds lists the kinds of message that count as general announcements. Unless urgent, they may have to leave a
// resident's last permitted WeChat push for a more important message (see reservedConsents).
var noticeKinds = []string{"notice", "work_day", KindVoteNotice}

// reservedConsents returns how many of the recipient's consents to WeChat pushes (订阅授权) must be kept back from the
// message m. It returns 1 if m is a non-urgent announcement whose one-time template also serves messages that are not
// announcements. One push then remains for a reminder to vote or the answer to a request. Otherwise it returns 0.
func (s *Service) reservedConsents(m *model.InboxMessage) int {
	own, _ := s.templateOf(m.Kind)
	if m.PushUrgent || own.LongTerm || !slices.Contains(noticeKinds, BaseKind(m.Kind)) {
		return 0
	}
	for kind, t := range s.Templates {
		if t.ID == own.ID && !slices.Contains(noticeKinds, kind) {
			return 1
		}
	}
	return 0
}

const (
	idsInQuery = 1000

	consentsLeft = `SELECT c.* FROM template_consents c WHERE c.resident_id IN ? AND c.allowed > 0
AND EXISTS (SELECT 1 FROM wechat_accounts a WHERE a.resident_id = c.resident_id AND a.app_id = ?)`
	messagesSent = `SELECT resident_id, about_id, kind, push_state, push_granted, push_urgent FROM resident_tidings
WHERE about_id IN ? AND kind IN ? AND ` + ToResident
)

// readConsents returns how many more WeChat pushes (订阅消息) each of the given residents has allowed, by resident and
// message template. It covers only residents who use the mini-program.
func (s *Service) readConsents(db *gorm.DB, residents []string) (map[consentKey]int, error) {
	left := map[consentKey]int{}
	for some := range slices.Chunk(residents, idsInQuery) {
		var consents []model.TemplateConsent
		if err := db.Raw(consentsLeft, some, s.AppID).Scan(&consents).Error; err != nil {
			return nil, fmt.Errorf("find whom WeChat reaches: %w", err)
		}
		for _, c := range consents {
			left[consentKey{c.ResidentID, c.TemplateID}] = c.Allowed
		}
	}
	return left, nil
}

// Household is a home, or a voter, that a notification was meant to reach.
type Household struct {
	AboutID   string
	Residents []string // the accounts bound to the home; may be empty
	Texted    bool     // an SMS was delivered to the household
}

// Mailing identifies a set of sent messages, by kind and time, and the households that they were meant to reach.
type Mailing struct {
	Kinds      []string
	Since      time.Time // earlier messages are ignored; may be zero
	Households []Household
}

// ChannelCounts counts households by the channel through which they were notified. Each household counts under the
// first channel that applies.
type ChannelCounts struct {
	Wechat     int `json:"wechat" doc:"the number of households whose push WeChat accepted, or whose push is queued and has the resident's permission"`
	SMS        int `json:"sms" doc:"the number of households not counted in wechat to which an SMS was delivered"`
	InboxOnly  int `json:"inbox_only" doc:"the number of households that see the message only by opening the app"`
	NotReached int `json:"not_reached" doc:"the number of households that got no message of any kind"`
}

// CountByChannel counts a mailing's households by the channel that reached them: WeChat, SMS, the inbox only, or none.
func (s *Service) CountByChannel(db *gorm.DB, m Mailing) (split ChannelCounts, _ error) {
	pushed, err := s.findPushed(db, m)
	if err != nil {
		return split, err
	}
	for _, h := range m.Households {
		var byWechat, inInbox bool
		for _, resident := range h.Residents {
			isPushed, isStored := pushed[addressee{h.AboutID, resident}]
			byWechat, inInbox = byWechat || isPushed, inInbox || isStored
		}
		switch {
		case byWechat:
			split.Wechat++
		case h.Texted:
			split.SMS++
		case inInbox:
			split.InboxOnly++
		default:
			split.NotReached++
		}
	}
	return split, nil
}

type addressee struct{ about, resident string }

// findPushed finds out which recipients of the messages that m selects were reached through WeChat (订阅消息). The result
// has an entry for each recipient and subject, such as a vote. The entry is true if a push has been sent, or is queued
// and has the recipient's consent.
func (s *Service) findPushed(db *gorm.DB, m Mailing) (map[addressee]bool, error) {
	rows, err := readMailing(db, m)
	if err != nil {
		return nil, err
	}
	var waiting []string
	for i := range rows {
		if r := &rows[i]; isQueued(r) {
			waiting = append(waiting, r.ResidentID)
		}
	}
	left, err := s.readConsents(db, waiting)
	if err != nil {
		return nil, err
	}
	pushed := map[addressee]bool{}
	for i := range rows {
		r := &rows[i]
		template, _ := s.templateOf(r.Kind)
		hasConsent := r.PushGranted || left[consentKey{r.ResidentID, template.ID}] > s.reservedConsents(r)
		willBeSent := isQueued(r) && hasConsent
		to := addressee{r.AboutID, r.ResidentID}
		pushed[to] = pushed[to] || r.PushState == pushSent || willBeSent
	}
	return pushed, nil
}

func isQueued(m *model.InboxMessage) bool {
	return m.PushState == pushNew || m.PushState == pushSending || m.PushState == pushRetry
}

func readMailing(db *gorm.DB, m Mailing) (all []model.InboxMessage, _ error) {
	ids := slicex.Map(m.Households, func(h Household) string { return h.AboutID })
	for some := range slices.Chunk(slices.Compact(ids), idsInQuery) {
		query, args := messagesSent, []any{some, m.Kinds}
		if !m.Since.IsZero() {
			query, args = query+" AND at >= ?", append(args, m.Since.UTC())
		}
		var rows []model.InboxMessage
		if err := db.Raw(query, args...).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the messages of a mailing: %w", err)
		}
		all = append(all, rows...)
	}
	return all, nil
}

// NoneReached returns an SQL condition that messages did not reach a resident. It holds if messages about the given
// objects were sent since the given time, but none was read or pushed through WeChat. aboutType is a plain string,
// while resident and since are SQL expressions. aboutIDs is a comma-separated list of SQL expressions.
func NoneReached(resident, aboutType, aboutIDs, since string) string {
	return fmt.Sprintf(`(SELECT MAX(t.read_at IS NOT NULL OR t.push_state = '%s') FROM resident_tidings t
WHERE t.resident_id = %s AND t.about_type = '%s' AND t.about_id IN (%s) AND t.at >= %s) = 0`,
		pushSent, resident, aboutType, aboutIDs, since)
}

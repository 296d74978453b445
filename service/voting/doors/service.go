package doors

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting/motion"
)

// The Chinese labels for ballot delivery (送达): whether a ballot was delivered, by which method, and why a delivery
// record was withdrawn.
var (
	ServiceStateWords = map[vote.ServiceState]string{vote.Served: "已送达", vote.Announced: "已公告", vote.Unserved: "未送达"}
	ServiceWayWords   = map[vote.ServiceWay]string{
		vote.ByTakingPart: "已参与表决", vote.ByBallotBack: "已交回表决票（未计入）", vote.ByOpening: "业主在手机上打开",
		vote.ByHand: "当面送交", vote.ByLetterbox: "放入信箱", vote.ByLetter: "挂号信", vote.ByAnnouncement: "公告",
	}
	DeliveryEndWords = map[model.DeliveryEnd]string{
		model.DeliveryMistaken: "登记有误", model.DeliveryReturned: "信件退回", model.DeliveryCorrected: "单号已更正",
	}
)

// VoterService describes whether and how one voter received the ballot (送达). Its JSON form is stored and signed when
// the vote is sealed.
type VoterService struct {
	VoterID    string            `json:"voter"`
	Building   string            `json:"building"`
	Unit       string            `json:"unit"`
	Area       quantity.Area     `json:"area"`
	State      vote.ServiceState `json:"state"`
	Way        vote.ServiceWay   `json:"way,omitempty"`
	DeliveryID string            `json:"delivery,omitempty"`
	// At is the time at which the ballot was delivered to the voter, or announced in a public notice (未送达公告) instead.
	// It is nil if neither happened in time, or if the proof of delivery is that the voter has handed in a ballot. Of
	// an opening on the phone, staff get only the day.
	At           *time.Time `json:"at,omitempty"`
	RecordedLate bool       `json:"recorded_late,omitempty"` // Delivered in time, but recorded after the close.
	// Late is true if the ballot was first delivered or publicly announced after voting closed. That counts as not
	// delivered.
	Late     bool `json:"late,omitempty"`
	Returned bool `json:"returned,omitempty"` // A letter was returned.

	// OwnersMasked holds the owners' names, partly hidden. Only Service.ServiceTable fills in this field and the following
	// ones.
	OwnersMasked   string   `json:"-"`
	Homes          []string `json:"-"`
	TrackingNumber string   `json:"-"`
	// HomeToVerify is the id of a home of this voter where visiting staff should check a resident's identity. The
	// resident has asked to link an account to the home (绑定) only to answer a poll or survey, and the request is
	// pending. If there are several such homes, it is the first in door-to-door order.
	HomeToVerify string `json:"-"`
}

// ServiceSummary counts voters by the status of ballot delivery (送达). Served, Announced and Unserved add up to all
// voters.
type ServiceSummary struct {
	Served, Announced, Unserved vote.Count
	Ways                        map[vote.ServiceWay]vote.Count
	RecordedLate                int64
}

// ServiceTable is the ballot delivery status of a vote's voters (送达情况表), in door-to-door order.
type ServiceTable struct {
	ServiceSummary
	Voters []*VoterService
	Record *evidence.ServiceRecord // The signed record; nil until the seal, and for votes sealed by an earlier release.
}

func summarizeService(voters []*VoterService) ServiceSummary {
	states := map[vote.ServiceState]vote.Count{}
	sum := ServiceSummary{Ways: map[vote.ServiceWay]vote.Count{}}
	for _, v := range voters {
		one := vote.Count{Heads: 1, Area: v.Area}
		states[v.State] = states[v.State].Add(one)
		if v.Way != "" {
			sum.Ways[v.Way] = sum.Ways[v.Way].Add(one)
		}
		if v.RecordedLate {
			sum.RecordedLate++
		}
	}
	sum.Served, sum.Announced, sum.Unserved = states[vote.Served], states[vote.Announced], states[vote.Unserved]
	return sum
}

// ServiceStates returns the ballot delivery status (送达) of the voters that the caller may see. Unlike ServiceTable, it
// omits homes, names and tracking numbers.
func (s *Service) ServiceStates(ctx context.Context, caller model.Caller, m *model.Motion) (*ServiceTable, error) {
	if m.Stage == model.StageDraft {
		return nil, motion.ErrNotPublished
	}
	buildings, err := s.GridBuildings(ctx, caller, m)
	if err != nil {
		return nil, err
	}
	db, t := s.DB.Read(ctx), &ServiceTable{}
	if m.Stage == model.StageSealed {
		t.Record, t.Voters, err = s.readFrozenService(db, m.ID)
	}
	if err == nil && t.Record == nil {
		t.Voters, err = s.decideService(db, m, rollForService)
	}
	if buildings != nil {
		t.Voters = slices.DeleteFunc(t.Voters, func(v *VoterService) bool { return !slices.Contains(buildings, v.Building) })
	}
	for _, v := range t.Voters {
		v.hideOpeningTime()
	}
	t.ServiceSummary = summarizeService(t.Voters)
	return t, err
}

const (
	homesForService = `SELECT p.voter_id, p.label, v.owners_masked FROM roll_properties p
JOIN roll_voters v ON v.motion_id = p.motion_id AND v.id = p.voter_id WHERE p.motion_id = ? ORDER BY p.position`
	lettersOfMotion = "SELECT voter_id, id, tracking_number FROM deliveries WHERE motion_id = ? AND way = 'letter'"
)

type rollHome struct{ voterID, label, ownersMasked string }

func readRollHomes(db *gorm.DB, motionID string) (homes []*rollHome, _ error) {
	err := store.RunQueries(db, store.Query{SQL: homesForService, Args: []any{motionID},
		NextRow: store.AppendTo(&homes, func(h *rollHome) []any { return []any{&h.voterID, &h.label, &h.ownersMasked} })})
	if err != nil {
		return nil, fmt.Errorf("read the homes of motion %s: %w", motionID, err)
	}
	return homes, nil
}

func indexVoters(voters []*VoterService) map[string]*VoterService {
	return slicex.KeyBy(voters, func(v *VoterService) string { return v.VoterID })
}

// ServiceTable returns the ballot delivery status (送达) of all voters that the caller may see. If a record of delivery
// was signed at the seal, it returns the signed data, or ErrServiceBroken if that fails verification.
func (s *Service) ServiceTable(ctx context.Context, caller model.Caller, m *model.Motion) (*ServiceTable, error) {
	t, err := s.ServiceStates(ctx, caller, m)
	if err != nil {
		return nil, err
	}
	db, voters := s.DB.Read(ctx), indexVoters(t.Voters)
	homes, err := readRollHomes(db, m.ID)
	if err != nil {
		return nil, err
	}
	for _, h := range homes {
		if v := voters[h.voterID]; v != nil {
			v.Homes, v.OwnersMasked = append(v.Homes, h.label), h.ownersMasked
		}
	}
	if err := s.markHomesToVerify(db, m, voters); err != nil {
		return nil, err
	}
	var letters []struct{ VoterID, ID, TrackingNumber string }
	if err := db.Raw(lettersOfMotion, m.ID).Scan(&letters).Error; err != nil {
		return nil, fmt.Errorf("read the letters of motion %s: %w", m.ID, err)
	}
	for _, d := range letters {
		if v := voters[d.VoterID]; v != nil && v.DeliveryID == d.ID {
			if v.TrackingNumber, err = s.Vault.Decrypt(trackingNumber, d.TrackingNumber); err != nil {
				return nil, fmt.Errorf("read delivery %s: %w", d.ID, err)
			}
		}
	}
	return t, nil
}

// Queries for whether each voter has received the ballot (送达). A ballot that came back from the voter proves delivery
// even if it does not count: a wrongly filled in ballot, one that co-owners dispute, or a valid paper that is still
// pending. Other invalid ballots prove nothing, because they may have come from somebody else.
const (
	votersForService = `SELECT id, building, unit, area, ` + takesPart + `,
CASE WHEN invalid_reason IN ('spoiled', 'disputed') THEN 1 WHEN unconfirmed = 0 THEN 0
ELSE EXISTS (SELECT 1 FROM ballots b WHERE b.motion_id = v.motion_id AND b.voter_id = v.id
AND b.version = v.unconfirmed AND b.invalid_reason IN ('', 'spoiled')) END FROM roll_voters v WHERE motion_id = ?`
	rollForService   = votersForService + " ORDER BY position"
	silentForService = votersForService + " AND NOT " + takesPart + " ORDER BY position"

	deliveriesForService = `SELECT d.id, d.voter_id, d.way, d.proven, d.at, d.opened_as, d.tracking_number, d.notice_id,
d.served_on, d.withdrawn_cause FROM deliveries d JOIN roll_voters v ON v.motion_id = d.motion_id AND v.id = d.voter_id
WHERE d.motion_id = ? AND NOT v.` + takesPart
)

// decideService determines the ballot delivery status (送达) of each voter that votersQuery selects.
func (s *Service) decideService(db *gorm.DB, m *model.Motion, votersQuery string) ([]*VoterService, error) {
	type voter struct {
		VoterService
		tookPart, ballotBack bool
	}
	var voters []*voter
	var deliveries []*model.Delivery
	err := store.RunQueries(db,
		store.Query{SQL: deliveriesForService, Args: []any{m.ID}, NextRow: store.AppendTo(&deliveries,
			func(d *model.Delivery) []any {
				return []any{&d.ID, &d.VoterID, &d.Way, &d.Proven, &d.At, &d.OpenedAs, &d.TrackingNumber, &d.NoticeID,
					&d.ServedOn, &d.WithdrawnCause}
			})},
		store.Query{SQL: votersQuery, Args: []any{m.ID}, NextRow: store.AppendTo(&voters, func(v *voter) []any {
			return []any{&v.VoterID, &v.Building, &v.Unit, &v.Area, &v.tookPart, &v.ballotBack}
		})})
	if err != nil {
		return nil, fmt.Errorf("read the service of motion %s: %w", m.ID, err)
	}
	shown, err := s.readShownNotices(db, m.ID)
	if err != nil {
		return nil, err
	}
	byVoter := slicex.GroupBy(deliveries, func(d *model.Delivery) string { return d.VoterID })
	out := make([]*VoterService, 0, len(voters))
	for _, v := range voters {
		var attempts []vote.Attempt
		for _, d := range byVoter[v.VoterID] {
			attempts = append(attempts, newAttempt(d, shown[d.NoticeID]))
			v.Returned = v.Returned || d.WithdrawnCause == model.DeliveryReturned
		}
		found := vote.DecideService(v.tookPart, v.ballotBack, attempts, m.ClosesAt)
		v.State, v.Way, v.Late = found.Way.State(), found.Way, found.Late
		if found.Attempt >= 0 {
			d := byVoter[v.VoterID][found.Attempt]
			v.DeliveryID, v.At, v.RecordedLate = d.ID, &attempts[found.Attempt].At, !d.At.Before(m.ClosesAt)
		}
		out = append(out, &v.VoterService)
	}
	return out, nil
}

func newAttempt(d *model.Delivery, announcement *model.Notice) vote.Attempt {
	a := vote.Attempt{Way: vote.ServiceWay(d.Way), At: d.ServedAt(), ByOwner: d.OpenedAs == model.RelationOwner,
		Picture: d.Proven, Numbered: d.TrackingNumber != "", Withdrawn: d.WithdrawnCause != ""}
	if announcement != nil {
		a.At, a.Published = *announcement.PublishedAt, announcement.Stage == model.NoticePublished
	}
	return a
}

// UnservedNotice is how long before the close staff are warned of undelivered ballots (未送达).
const UnservedNotice = 72 * time.Hour

// ListUnserved returns the voters of a running vote who, before the close, have neither received the ballot nor been
// listed in a public notice (未送达公告). Draft and withdrawn notices do not count.
func (s *Service) ListUnserved(db *gorm.DB, m *model.Motion) ([]*VoterService, error) {
	voters, err := s.decideService(db, m, silentForService)
	return slices.DeleteFunc(voters, func(v *VoterService) bool { return v.State != vote.Unserved }), err
}

// ListHomes returns the homes of the given voters in door-to-door order, so that the order does not reveal who owns
// several.
func ListHomes(db *gorm.DB, motionID string, voters []*VoterService) (homes []model.RollProperty, _ error) {
	const query = "SELECT voter_id, label, building, unit FROM roll_properties WHERE motion_id = ? ORDER BY position"
	if err := db.Raw(query, motionID).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("list the homes of motion %s: %w", motionID, err)
	}
	listed := indexVoters(voters)
	return slices.DeleteFunc(homes, func(h model.RollProperty) bool { return listed[h.VoterID] == nil }), nil
}

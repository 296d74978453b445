package doors

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/notices"
	"gongdi/service/support/identity"
	"gongdi/service/voting/motion"
)

// Errors for the public notice of undelivered ballots (未送达公告).
var (
	ErrNotAnnounced   = fault.New(fault.Conflict, "announcement_missing", "这一户不在已发布的未送达公告中，请先发布未送达公告")
	ErrNobodyUnserved = fault.New(fault.Conflict, "nobody_unserved", "没有需要公告的业主：均已送达，或者已列入未送达公告（含待审核的）")
	ErrAnnounceLate   = fault.New(fault.Conflict, "announcement_late", "投票已经截止，不能再以公告方式送达")
)

// Announcement is a public notice of undelivered ballots (未送达公告), with the voters that it lists.
type Announcement struct {
	model.Notice
	Heads  int64
	voters map[string]bool
}

// Announcements returns all of a vote's public notices of undelivered ballots (未送达公告), in any stage, oldest first.
func (s *Service) Announcements(ctx context.Context, m *model.Motion) ([]Announcement, error) {
	return readAnnouncements(s.DB.Read(ctx), m.ID)
}

func readAnnouncements(db *gorm.DB, motionID string) (all []Announcement, _ error) {
	rows, err := notices.ListOfUnserved(db, motionID)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	var entries []struct{ NoticeID, VoterID string }
	const query = "SELECT notice_id, voter_id FROM deliveries WHERE motion_id = ? AND way = 'announced'"
	if err := db.Raw(query, motionID).Scan(&entries).Error; err != nil {
		return nil, fmt.Errorf("read who was announced in motion %s: %w", motionID, err)
	}
	for _, n := range rows {
		voters := map[string]bool{}
		for _, e := range entries {
			if e.NoticeID == n.ID {
				voters[e.VoterID] = true
			}
		}
		all = append(all, Announcement{Notice: n, Heads: int64(len(voters)), voters: voters})
	}
	return all, nil
}

// readShownNotices returns a vote's notices of undelivered ballots (未送达公告) that have been published, including ones
// withdrawn since, keyed by id.
func (s *Service) readShownNotices(db *gorm.DB, motionID string) (map[string]*model.Notice, error) {
	rows, err := notices.ListOfUnserved(db, motionID)
	shown := map[string]*model.Notice{}
	for i, n := range rows {
		if n.PublishedAt != nil && !n.PublishedAt.After(s.Now()) {
			shown[n.ID] = &rows[i]
		}
	}
	return shown, err
}

func (s *Service) findAnnounced(tx *gorm.DB, m *model.Motion, voterID string) (*model.Delivery, error) {
	shown, err := s.readShownNotices(tx, m.ID)
	if err != nil {
		return nil, err
	}
	rows, err := readDeliveries(tx, m.ID, voterID)
	if err != nil {
		return nil, err
	}
	for _, d := range rows {
		if a := newAttempt(&d, shown[d.NoticeID]); a.Published {
			d.At = a.At
			return &d, nil
		}
	}
	return nil, ErrNotAnnounced
}

// CheckAnnounceable returns an error unless a notice of undelivered ballots (未送达公告) may still be issued: the motion
// must be published and voting must not have closed.
func (s *Service) CheckAnnounceable(m *model.Motion) error {
	switch {
	case m.Stage == model.StageDraft:
		return motion.ErrNotPublished
	case m.Stage != model.StagePublished:
		return motion.ClosedError(m)
	case !s.Now().Before(m.ClosesAt):
		return ErrAnnounceLate
	}
	return nil
}

// AnnouncementDraft is a preview of the notice of undelivered ballots (未送达公告) that AnnounceUnserved would create now.
type AnnouncementDraft struct {
	Title       string   `json:"title"`
	Body        string   `json:"body"`
	VoterIDs    []string `json:"voter_ids" doc:"the ids of the voters in the preview; send them as voter_ids when publishing, so that the notice lists no other voter"`
	NeedsReview bool     `json:"needs_review" doc:"true if the notice will stay a draft until it is reviewed and published"`
}

// PreviewAnnouncement drafts the notice of undelivered ballots (未送达公告) for all voters who have not received their
// ballot and are not yet listed in such a notice. Withdrawn notices are ignored.
func (s *Service) PreviewAnnouncement(ctx context.Context, m *model.Motion) (*AnnouncementDraft, error) {
	db := s.DB.Read(ctx)
	voters, _, err := s.listToAnnounce(db, m)
	if err != nil {
		return nil, err
	}
	return s.draftAnnouncement(db, m, voters)
}

// listToAnnounce returns the voters who have not received their ballot and are not yet listed in a public notice of
// undelivered ballots (未送达公告). It also returns the vote's existing notices of that kind. Withdrawn notices are ignored,
// but those that await review count.
func (s *Service) listToAnnounce(db *gorm.DB, m *model.Motion) ([]*VoterService, []Announcement, error) {
	if err := s.CheckAnnounceable(m); err != nil {
		return nil, nil, err
	}
	standing, err := readAnnouncements(db, m.ID)
	if err != nil {
		return nil, nil, err
	}
	standing = slices.DeleteFunc(standing, func(a Announcement) bool { return a.Stage == model.NoticeWithdrawn })
	voters, err := s.ListUnserved(db, m)
	for _, a := range standing {
		voters = slices.DeleteFunc(voters, func(v *VoterService) bool { return a.voters[v.VoterID] })
	}
	return voters, standing, err
}

func (s *Service) draftAnnouncement(db *gorm.DB, m *model.Motion, voters []*VoterService) (*AnnouncementDraft, error) {
	if len(voters) == 0 {
		return nil, ErrNobodyUnserved
	}
	homes, err := ListHomes(db, m.ID, voters)
	if err != nil {
		return nil, err
	}
	telephone, err := identity.Telephone(db, m.AreaCode)
	if err != nil {
		return nil, err
	}
	m = m.Masked()
	d := &AnnouncementDraft{Title: "未送达公告：" + m.Title, Body: wordAnnouncement(m, homes, telephone),
		NeedsReview: slices.Contains(s.Notices.Reviewed, model.Announcement)}
	d.VoterIDs = slicex.Map(voters, func(v *VoterService) string { return v.VoterID })
	return d, nil
}

func wordAnnouncement(m *model.Motion, homes []model.RollProperty, telephone string) string {
	basis, matters := "", cmp.Or(m.Question, m.Title)
	name, paper := "征询", "征询表"
	if m.IsOwnersVote() {
		name, paper = "表决", "表决票"
		basis = "根据《业主大会和业主委员会指导规则》（建房〔2009〕274号）第二十二条，"
	}
	if m.IsAssembly() {
		matters = ""
		for i, q := range m.Questions {
			matters += fmt.Sprintf("\n（%d）%s", i+1, q.Title)
		}
	}
	if telephone != "" {
		telephone = "联系电话：" + telephone + "。"
	}
	paragraphs := []string{
		fmt.Sprintf("%s“%s”的%s，未能送达下列 %d 处房屋的业主。%s现予公告。", m.ScopeLabel, m.Title, paper, len(homes), basis),
		name + "事项：" + matters,
		"投票时间：" + quantity.InstantWords(m.OpensAt) + " 至 " + quantity.InstantWords(m.ClosesAt) + "；如有延期，以延期后的时间为准。",
		"请下列业主在截止前联系社区，查阅" + name + "内容，领取并交回" + paper + "。列入本公告不视为参与" + name + "，也不视为同意。" + telephone,
		"未送达的房屋：" + wordDoors(homes),
	}
	if m.Convener != "" {
		paragraphs = append(paragraphs, "召集人："+m.Convener)
	}
	return strings.Join(paragraphs, "\n\n")
}

// wordDoors formats a list of homes with one line per stairwell, such as 1栋1单元101、102.
func wordDoors(homes []model.RollProperty) string {
	var text strings.Builder
	line := "" // the stairwell that the last line began with
	for _, h := range homes {
		stairwell := h.Building + h.Unit
		room, inside := strings.CutPrefix(h.Label, stairwell)
		if !inside || room == "" {
			stairwell = ""
		}
		if stairwell != "" && stairwell == line {
			text.WriteString("、" + room)
		} else {
			text.WriteString("\n" + h.Label)
		}
		line = stairwell
	}
	return text.String()
}

// AnnounceUnserved publishes a notice that lists the voters who have not received their ballot (未送达公告). The notice
// stays a draft if announcements require a review. A non-nil voterIDs limits the notice to those voters. Voters who are
// already listed in such a notice are left out, unless it was withdrawn. A repeated request returns the existing
// notice.
func (s *Service) AnnounceUnserved(ctx context.Context, caller model.Caller, m *model.Motion,
	voterIDs []string) (*Announcement, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Announcement, error) {
		m, err := s.lockForService(tx, m.ID)
		if err != nil {
			return nil, err
		}
		voters, standing, err := s.listToAnnounce(tx, m)
		if err == nil && voterIDs != nil {
			voters, err = pickVoters(tx, m.ID, voters, voterIDs)
		}
		if err != nil {
			return nil, err
		}
		for _, a := range slices.Backward(standing) {
			lists := func(id string) bool { return a.voters[id] }
			if len(voters) == 0 && (voterIDs == nil || slices.ContainsFunc(voterIDs, lists)) {
				return &a, nil
			}
		}
		return s.insertAnnouncement(ctx, tx, caller, m, voters)
	})
}

// pickVoters returns those of voters whose id is in ids. An id that is not on the voter roll is an error.
func pickVoters(db *gorm.DB, motionID string, voters []*VoterService, ids []string) ([]*VoterService, error) {
	homes, err := readRollHomes(db, motionID)
	if err != nil {
		return nil, err
	}
	picked := slicex.ToMap(homes, func(h *rollHome) (string, bool) { return h.voterID, false })
	for i, id := range ids {
		if _, onRoll := picked[id]; !onRoll {
			return nil, fault.InvalidField(fmt.Sprintf("body.voter_ids[%d]", i), "名册上没有这位业主，名册可能已更正，请重新预览")
		}
		picked[id] = true
	}
	return slices.DeleteFunc(voters, func(v *VoterService) bool { return !picked[v.VoterID] }), nil
}

func (s *Service) insertAnnouncement(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	voters []*VoterService) (*Announcement, error) {
	draft, err := s.draftAnnouncement(tx, m, voters)
	if err != nil {
		return nil, err
	}
	n, err := s.Notices.AnnounceUnserved(ctx, tx, caller, m, draft.Title, draft.Body)
	if err != nil {
		return nil, err
	}
	entries := make([]model.Delivery, 0, len(voters))
	for _, v := range voters {
		entries = append(entries, model.Delivery{ID: store.NewID(), MotionID: m.ID, VoterID: v.VoterID,
			Way: model.Announced, NoticeID: n.ID, StaffID: caller.ID, At: n.CreatedAt})
	}
	if err := store.InsertAll(tx, entries); err != nil {
		return nil, fmt.Errorf("announce the unserved of motion %s: %w", m.ID, err)
	}
	return &Announcement{Notice: *n, Heads: int64(len(voters))},
		s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "announce_unserved", fmt.Sprintf("%d 人", len(voters)))
}

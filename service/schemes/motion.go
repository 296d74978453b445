package schemes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/scheme"
	"gongdi/service/notices"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// ErrVoted means that a scheme version cannot be put to a vote, because a vote on it is scheduled or running, has
// passed or is suspended, or a later version has passed.
var ErrVoted = fault.New(fault.Conflict, "scheme_voted", "这一版方案已经交付表决，需要重新表决的，请编制新版本")

// LinkMotion sets the motion that votes on a scheme's current version. The motion must be an owners' vote whose subject
// is "scheme". Voting must not have opened, so that nobody has voted on different content.
func (s *Service) LinkMotion(ctx context.Context, caller model.Caller, id, motionID string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error { return s.linkMotion(ctx, tx, caller, id, motionID) })
}

func (s *Service) linkMotion(ctx context.Context, tx *gorm.DB, caller model.Caller, id, motionID string) error {
	row, err := s.lockScheme(tx, id)
	if err != nil {
		return err
	}
	if err := s.checkVotable(tx, row); err != nil {
		return err
	}
	fits, err := s.mayDecide(tx, motionID, row)
	if err != nil {
		return err
	}
	if !fits {
		return fault.InvalidField("body.motion_id", "应为本范围业主对改造方案的表决，并且尚未开始")
	}
	outdated, err := describeLinked(tx, row, motionID)
	if err != nil {
		return err
	}
	if err := unlinkMotion(tx, id, motionID); err != nil {
		return err
	}
	if err := linkVersion(tx, id, row.Version, motionID); err != nil {
		return err
	}
	v, err := readVersion(tx, row, row.Version)
	if err != nil {
		return err
	}
	if err := voting.BindVersion(s.DB, tx, s.Voting.Vault, motionID, v.As.Digest); err != nil {
		return err
	}
	if err := s.Voting.AppendFinancing(tx, motionID, v.DescribeFinancing(), outdated); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.WriteSchemes, row, "tie_motion", "")
}

func linkVersion(tx *gorm.DB, schemeID string, version int, motionID string) error {
	return store.Exec(tx, "link motion "+motionID+" to scheme "+schemeID,
		"UPDATE scheme_versions SET motion_id = ? WHERE scheme_id = ? AND version = ?", motionID, schemeID, version)
}

func unlinkMotion(tx *gorm.DB, schemeID, motionID string) error {
	return store.Exec(tx, "release scheme "+schemeID,
		"UPDATE scheme_versions SET motion_id = '' WHERE scheme_id = ? AND motion_id = ?", schemeID, motionID)
}

// describeLinked returns the text that describes the funding of a renewal scheme, for the scheme version that the given
// motion currently votes on. It returns "" if the motion votes on no version of this scheme.
func describeLinked(tx *gorm.DB, row *model.Scheme, motionID string) (string, error) {
	numbers, err := store.All[int](tx, "the version of motion "+motionID,
		"SELECT version FROM scheme_versions WHERE scheme_id = ? AND motion_id = ?", row.ID, motionID)
	if err != nil || len(numbers) == 0 {
		return "", err
	}
	v, err := readVersion(tx, row, numbers[0])
	if err != nil {
		return "", err
	}
	return v.DescribeFinancing(), nil
}

// checkVotable returns an error if the scheme's current version cannot be put to a vote. That is so if the version is
// unpublished or has already passed, or if a vote on it is unfinished or suspended. A version that the owners
// rejected, or whose vote was sealed as undetermined (待定), may be put to a vote again.
func (s *Service) checkVotable(tx *gorm.DB, row *model.Scheme) error {
	if row.Published != row.Version {
		return ErrUnshown
	}
	v, err := readVersion(tx, row, row.Version)
	if err != nil {
		return err
	}
	found, err := verdictOf(tx, s.Voting.Key, row, v.As.Version, v.As.MotionID)
	if err != nil {
		return err
	}
	suspended, err := isSuspended(tx, s.Voting.Key, v, found)
	if found == voting.VerdictPassed || found == voting.VerdictPending || suspended {
		return ErrVoted
	}
	return err
}

// Vote holds the settings from which a motion on a scheme is drafted.
type Vote struct {
	Kind              model.MotionKind
	OpensAt, ClosesAt time.Time
	DoorList          bool
}

// MotionWording holds the title, question, summary and text of the motion on a scheme's current version.
type MotionWording struct {
	Title    string `json:"title"`
	Question string `json:"question"`
	Summary  string `json:"summary"`
	Text     string `json:"text"`

	digest string
}

// ComposeMotion returns the wording of a motion on the scheme's current version, and stores nothing. It returns an
// error if that version cannot be voted on.
func (s *Service) ComposeMotion(ctx context.Context, row *model.Scheme) (MotionWording, error) {
	db := s.DB.Read(ctx)
	if row.Stage != model.SchemeOpen {
		return MotionWording{}, ErrWithdrawn
	}
	if err := s.checkVotable(db, row); err != nil {
		return MotionWording{}, err
	}
	v, err := readVersion(db, row, row.Version)
	if err != nil {
		return MotionWording{}, err
	}
	return MotionWording{
		Title:    store.FitColumn("关于"+strings.TrimPrefix(v.As.Title, "关于")+"的表决", 100),
		Question: "您同意这个改造方案吗？",
		Summary:  v.summarize(),
		Text: joinWithin(v.titledWorks(), "\n\n"+v.DescribeFinancing(), 4800) + "\n\n请各位业主就是否同意上述方案（第 " +
			fmt.Sprint(v.As.Version) + " 版）表示同意、不同意或者弃权。",
		digest: v.As.Digest,
	}, nil
}

// DraftMotion creates a draft motion on the scheme's current version and links it to that version. Staff publish it
// like any other motion.
func (s *Service) DraftMotion(ctx context.Context, caller model.Caller, row *model.Scheme,
	d Vote) (*model.Motion, error) {
	w, err := s.ComposeMotion(ctx, row)
	if err != nil {
		return nil, err
	}
	m, err := s.Voting.CreateDraft(ctx, caller, voting.Draft{
		ScopeType: row.ScopeType, ScopeID: row.ScopeID, Kind: d.Kind, Subject: "scheme", OpensAt: d.OpensAt,
		ClosesAt: d.ClosesAt, Title: w.Title, Question: w.Question, Text: w.Text, Summary: w.Summary,
		DoorList: d.DoorList, FromScheme: true,
	})
	if err != nil {
		return nil, err
	}
	m.VersionDigest = w.digest
	return m, store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.linkMotion(ctx, tx, caller, row.ID, m.ID) })
}

// PublicityDraft returns the draft notice for a scheme version's publicity period (公示) of the given number of days; 0
// means the minimum that the street has set.
func (v *Version) PublicityDraft(days int) notices.Draft {
	about := model.SchemeMatter(v.Scheme.ID, v.As.Version)
	return notices.Draft{
		Kind: model.Publicity, Subject: notices.SchemeSubject, Title: v.publicityTitle(),
		Body:         v.publicityText(),
		AudienceType: model.AudienceType(v.Scheme.ScopeType), AudienceID: v.Scheme.ScopeID, PublicityDays: days,
		AboutType: about.Type, AboutID: about.ID, AboutVersion: about.Version,
	}
}

// publicityText returns the text of the publicity notice: the works, then the money, then everything else.
func (v *Version) publicityText() string {
	text := fmt.Sprintf("%s全体居民：\n\n现将《%s》（第 %d 版）予以公示，征求意见。", v.Scheme.ScopeLabel, v.As.Title, v.As.Version)
	for _, section := range []struct{ heading, text string }{
		{"改造内容", v.listWorks()},
		{"资金来源", strings.ReplaceAll(v.DescribeFinancing(), "\n", "\n\n")},
		{"改造安排", v.describeArrangements()},
	} {
		if section.text != "" {
			text += "\n\n# " + section.heading + "\n\n" + section.text
		}
	}
	return text
}

// publicityTitle returns the title of the publicity notice. It adds 方案 only if the scheme's own title lacks it, and
// does not repeat a leading 关于 or a final 公示.
func (v *Version) publicityTitle() string {
	subject := strings.TrimPrefix(strings.TrimSuffix(strings.TrimSuffix(v.As.Title, "公示"), "的"), "关于")
	if !strings.Contains(subject, "方案") {
		subject += "方案"
	}
	return "关于" + store.FitColumn(subject, 95) + "的公示"
}

// joinWithin concatenates the description of a scheme's works and that of its funding. It truncates the first so that
// the result fits into the given number of characters.
func joinWithin(works, money string, characters int) string {
	return store.FitColumn(works, characters-utf8.RuneCountInString(money)) + money
}

// summarize returns the summary of a motion on the version: the works, the money and the months.
func (v *Version) summarize() string {
	rest := "\n" + v.DescribeFinancing()
	if v.As.StartsOn != "" {
		rest += "\n" + v.describeMonths() + "施工。"
	}
	return joinWithin("改造"+v.nameWorks()+"。", rest, 300)
}

// nameWorks returns the names of the planned works. It names only the first six, so that a long list does not push the
// cost off a small screen.
func (v *Version) nameWorks() string {
	const mostNamed = 6
	var names []string
	for _, l := range v.Lines {
		if l.State == scheme.Planned && !slices.Contains(names, l.Name) {
			names = append(names, l.Name)
		}
	}
	text := strings.Join(names[:min(len(names), mostNamed)], "、")
	if len(names) > mostNamed {
		text += fmt.Sprintf("等%d项", len(names))
	}
	return text
}

// describeMonths returns the months in which the works start and end. The version must have a start date.
func (v *Version) describeMonths() string {
	if v.As.EndsOn == "" {
		return monthOf(v.As.StartsOn) + "起"
	}
	year := string(v.As.StartsOn[:4]) + "年"
	return monthOf(v.As.StartsOn) + "到" + strings.TrimPrefix(monthOf(v.As.EndsOn), year)
}

// monthOf formats the month of a date in Chinese, such as 2027年1月.
func monthOf(d quantity.Date) string { return d.Start().In(quantity.Shanghai).Format("2006年1月") }

func (v *Version) titledWorks() string {
	title := fmt.Sprintf("改造方案：%s（%s，第 %d 版）\n\n", v.As.Title, v.Scheme.ScopeLabel, v.As.Version)
	return strings.TrimSpace(title + labelParagraph("改造内容", v.listWorks()) + v.describeArrangements())
}

// listWorks returns all planned works with their quantities.
func (v *Version) listWorks() string {
	var names []string
	for _, l := range v.Lines {
		switch {
		case l.State != scheme.Planned:
		case l.Quantity == 0:
			names = append(names, l.Name)
		default:
			names = append(names, l.Name+strings.TrimSuffix(l.Amount().String(), ".00")+l.Unit)
		}
	}
	return strings.Join(names, "；")
}

func (v *Version) describeArrangements() string {
	return strings.TrimSpace(labelParagraph("改造范围", v.As.Coverage) + labelParagraph("改造重点", v.As.Focus) +
		labelParagraph("计划工期", quantity.PeriodWords(v.As.StartsOn, v.As.EndsOn)) + labelParagraph("推进措施", v.As.Measures))
}

// labelParagraph returns a paragraph that begins with a label, or "" if the text is empty.
func labelParagraph(label, text string) string {
	if text == "" {
		return ""
	}
	return label + "：" + text + "\n\n"
}

// mayDecide reports whether a motion can be linked to a scheme: it is an owners' vote on a scheme, its scope covers the
// scheme's scope, and voting has not opened. It returns an error for a vote between options.
func (s *Service) mayDecide(tx *gorm.DB, motionID string, row *model.Scheme) (bool, error) {
	m, err := motion.Read(tx, motionID)
	if errors.Is(err, fault.ErrNotFound) {
		return false, nil
	}
	if err != nil || m.Stage != model.StageDraft && (m.Stage != model.StagePublished || !m.OpensAt.After(s.Now())) {
		return false, err
	}
	if m.HasOptions() {
		return false, fault.InvalidField("body.motion_id", "多选一的表决请在选项中指定方案，发布时自动对应")
	}
	return isDecidedBy(tx, m, row)
}

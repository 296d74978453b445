package projects

import (
	"context"
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/registry"
	"gongdi/service/support/corrections"
)

// Errors about the residents' representatives (居民代表) at a project's final inspection.
var (
	ErrReviewByOffice    = fault.New(fault.Forbidden, "representatives_by_office", "居民代表及其意见由街道或社区登记")
	ErrNoRepresentatives = fault.New(fault.Conflict, "no_representatives", "没有登记参加验收的居民代表，或者姓名已过保存期限")
)

// EraseRepresentatives erases the names and the written opinion of the residents' representatives at a final
// inspection. Their number and overall verdict are retained.
var EraseRepresentatives = store.EmptyColumns("resident_reviews", "names", "opinion").By("project_id")

const (
	reviewNames   vault.Field = "resident_review.names"
	reviewOpinion vault.Field = "resident_review.opinion"

	longestRepresentative = 50 // characters
)

// NewReview is the input for recording the residents' representatives at a project's final inspection (验收), and their
// opinion.
type NewReview struct {
	Names   []string            `json:"names" maxItems:"30" doc:"the names of the residents' representatives; an empty list if none took part"`
	Verdict model.ReviewVerdict `json:"verdict,omitempty" enum:"@review_verdict" doc:"the representatives' overall opinion; required if names is not empty"`
	Opinion string              `json:"opinion,omitempty" maxLength:"1000"`
}

// ReviewResult is the public summary of how residents' representatives took part in a project's final inspection (验收).
// Everybody who can see the project may read it.
type ReviewResult struct {
	On      quantity.Date       `json:"on" format:"date" doc:"the day of the acceptance for which the representatives were recorded; a later acceptance that omits representatives does not change it"`
	Count   int                 `json:"count" doc:"the number of residents' representatives; 0 if none took part"`
	Verdict model.ReviewVerdict `json:"verdict,omitempty" enum:"@review_verdict"`
	Summary string              `json:"summary" example:"3位居民代表参加了2026年9月1日的验收，总体意见：满意"`
}

// Review is a ReviewResult plus the representatives' names and written opinion, which only the street and the community
// may read.
type Review struct {
	ReviewResult
	Names   []string `json:"names,omitempty" doc:"the representatives' names; returned to street and community staff until the retention period ends"`
	Opinion string   `json:"opinion,omitempty" doc:"the representatives' written opinion; returned to street and community staff until the retention period ends"`
}

func newReviewResult(row model.ResidentReview) ReviewResult {
	summary := row.OnDate.Words() + "的验收没有居民代表参加"
	if row.Headcount > 0 {
		summary = fmt.Sprintf("%d位居民代表参加了%s的验收，总体意见：%s", row.Headcount, row.OnDate.Words(),
			model.ReviewVerdicts[row.Verdict])
	}
	return ReviewResult{On: row.OnDate, Count: row.Headcount, Verdict: row.Verdict, Summary: summary}
}

// validate checks the names and the overall opinion of the residents' representatives (居民代表) who reviewed a project's
// works. Its errors never include a name.
func (r *NewReview) validate() error {
	switch {
	case r.Names == nil:
		return fault.InvalidField("body.representatives.names", "请填写居民代表的姓名；没有代表参加的，应为空的名单")
	case len(r.Names) == 0 && (r.Verdict != "" || r.Opinion != ""):
		return fault.InvalidField("body.representatives.names", "登记居民代表的意见，请填写代表的姓名")
	case len(r.Names) > 0 && r.Verdict == "":
		return fault.InvalidField("body.representatives.verdict", "请选择居民代表的总体意见")
	}
	for i, name := range r.Names {
		if strings.TrimSpace(name) == "" || utf8.RuneCountInString(name) > longestRepresentative ||
			strings.ContainsFunc(name, unicode.IsControl) {
			return fault.InvalidField(fmt.Sprintf("body.representatives.names[%d]", i),
				fmt.Sprintf("第 %d 位居民代表的姓名应为 1 至 %d 个字，不能换行", i+1, longestRepresentative))
		}
	}
	return nil
}

// saveReview stores a.Review, the residents' representatives' (居民代表) review of a project's final inspection, and
// replaces any earlier review. It does nothing if a.Review is nil. Names are left out of the change history, because
// departments can read it.
func (s *Service) saveReview(tx *gorm.DB, caller model.Caller, projectID string, a Acceptance) error {
	if a.Review == nil {
		return nil
	}
	if !caller.May(model.RevealPerson) {
		return ErrReviewByOffice
	}
	if err := a.Review.validate(); err != nil {
		return err
	}
	listed, err := registry.ReadListedNames(a.Review.Names, "body.representatives.names")
	if err != nil {
		return err
	}
	before, err := s.readReview(tx, caller, projectID)
	if err != nil {
		return err
	}
	names := strings.Join(listed, "\n")
	row := model.ResidentReview{
		ProjectID: projectID, OnDate: a.On, Headcount: len(a.Review.Names), Verdict: a.Review.Verdict,
		Names: s.Vault.Encrypt(reviewNames, names), Opinion: s.Vault.Encrypt(reviewOpinion, a.Review.Opinion),
		EnteredAt: s.Now(),
	}
	if before == nil {
		return store.Create(tx, "store the residents' review of project "+projectID, &row)
	}
	if err := tx.Select("*").Updates(&row).Error; err != nil {
		return fmt.Errorf("replace the residents' review of project %s: %w", projectID, err)
	}
	after := newReviewResult(row).Summary
	if after == before.Summary && (names != strings.Join(before.Names, "\n") || a.Review.Opinion != before.Opinion) {
		after += "（姓名或具体意见有改动）"
	}
	change := corrections.Overwrite{Table: "projects", ID: projectID, Reason: "修改验收登记"}
	change.Before.Add("representatives", "居民代表", before.Summary)
	change.After.Add("representatives", "居民代表", after)
	return s.Corrections.RecordOverwrite(tx, caller, change)
}

// ReadReview returns the residents' representatives' review of a project's final inspection, with their names only if
// the caller may see them. It returns nil if no review is recorded.
func (s *Service) ReadReview(ctx context.Context, caller model.Caller, v *View) (*Review, error) {
	if v.Result == model.NotAccepted {
		return nil, nil
	}
	return s.readReview(s.DB.Read(ctx), caller, v.ID)
}

func (s *Service) readReview(db *gorm.DB, caller model.Caller, projectID string) (*Review, error) {
	const query = "SELECT * FROM resident_reviews WHERE project_id = ?"
	row, err := store.First[model.ResidentReview](db, "the residents' review of project "+projectID, query, projectID)
	if row == nil {
		return nil, err
	}
	review := &Review{ReviewResult: newReviewResult(*row)}
	if !caller.May(model.RevealPerson) || row.Names == "" {
		return review, nil
	}
	names, err := s.Vault.Decrypt(reviewNames, row.Names)
	if err != nil {
		return nil, fmt.Errorf("decrypt the representatives of project %s: %w", projectID, err)
	}
	review.Names = strings.Split(names, "\n")
	review.Opinion, err = s.Vault.Decrypt(reviewOpinion, row.Opinion)
	if err != nil {
		return nil, fmt.Errorf("decrypt the representatives' opinion of project %s: %w", projectID, err)
	}
	return review, nil
}

// PrintReview writes the form on which the residents' representatives sign their opinion of a project's finished works
// (居民代表验收意见表), as an A4 PDF. It records the printing in the audit log.
func (s *Service) PrintReview(ctx context.Context, caller model.Caller, v *View, w io.Writer) error {
	review, err := s.ReadReview(ctx, caller, v)
	if err != nil {
		return err
	}
	if review == nil || len(review.Names) == 0 {
		return ErrNoRepresentatives
	}
	paper, err := s.newProjectPaper(ctx, caller, v)
	if err != nil {
		return err
	}
	err = s.Audit.CommitOn(ctx, caller, model.RevealPerson, &v.Project, "print", "居民代表验收意见表")
	if err != nil {
		return err
	}
	return document.WriteReviewSheet(w, paper, review.Names, review.Opinion)
}

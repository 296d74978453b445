package reporting

import (
	"context"
	"fmt"
	"html"
	"io"

	"gongdi/model"
	"gongdi/model/quantity"
)

const (
	noticeTexts = `SELECT v.notice_id, v.version, v.title, v.html, n.audience_label, v.published_at FROM notices n
JOIN notice_versions v ON v.notice_id = n.id
WHERE n.stage <> 'draft' AND ` + toEstate + ` ORDER BY n.published_at, n.id, v.version`

	// toEstate are notices n to an estate, its buildings and its stairwells.
	toEstate = `(n.audience_id = @estate AND n.audience_type = 'estate' OR n.audience_type = 'building'
AND n.audience_id IN (SELECT b.id FROM buildings b WHERE b.estate_id = @estate)
OR n.audience_type = 'unit' AND n.audience_id IN (SELECT u.id FROM units u WHERE u.estate_id = @estate))`

	noticePage = `<!DOCTYPE html>
<html lang="zh-CN"><head><meta charset="utf-8"><title>%[1]s</title>
<style>body{overflow-wrap:anywhere}table{border-collapse:collapse}td,th{border:1px solid;padding:4px}</style></head>
<body><h1>%[1]s</h1>
<p>%[2]s，%[3]s发布，第 %[4]d 版</p>
%[5]s</body></html>
`
)

// textsOf are the notices of an estate in their words, version by version, as
// pages that any browser shows and prints.
func (s *Service) textsOf(ctx context.Context, at *Estate) ([]paper, error) {
	var rows []struct {
		model.NoticeVersion
		AudienceLabel string
	}
	if err := s.DB.Read(ctx).Raw(noticeTexts, map[string]any{"estate": at.ID}).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the notices of estate %s: %w", at.ID, err)
	}
	out, number := make([]paper, 0, len(rows)), 0
	for i, v := range rows {
		if i == 0 || rows[i-1].NoticeID != v.NoticeID {
			number++
		}
		name := fmt.Sprintf("04-公告公示/%02d-%s-第%d版.html", number, fileName(v.Title), v.Version)
		out = append(out, paper{name, "公告原文：" + v.Title, func(w io.Writer) error {
			on := quantity.DateOf(v.PublishedAt).Start().Format("2006年1月2日")
			_, err := fmt.Fprintf(w, noticePage, html.EscapeString(v.Title), html.EscapeString(v.AudienceLabel), on, v.Version,
				v.HTML)
			return err
		}})
	}
	return out, nil
}

// agreementsOf are the cost agreements of an estate's lifts, each in the version
// that holds now.
func (s *Service) agreementsOf(ctx context.Context, at *Estate) ([]paper, error) {
	var plans []model.LiftPlan
	if err := s.DB.Read(ctx).Raw("SELECT * FROM lift_plans WHERE estate_id = ? ORDER BY created_at, id",
		at.ID).Scan(&plans).Error; err != nil {
		return nil, fmt.Errorf("read the lifts of estate %s: %w", at.ID, err)
	}
	out := make([]paper, 0, len(plans))
	for i := range plans {
		p := &plans[i]
		name := fmt.Sprintf("05-加装电梯/%02d-%s-费用分摊协议.pdf", i+1, fileName(p.UnitLabel))
		plan, err := s.Funds.Lifts.Read(ctx, p, p.Version)
		if err != nil {
			return nil, err
		}
		about := fmt.Sprintf("加装电梯费用分摊协议：%s，%s（第 %d 版）", p.UnitLabel, plan.As.Title, p.Version)
		if p.Stage == model.LiftWithdrawn {
			about += "，已撤回"
		}
		out = append(out, paper{name, about, func(w io.Writer) error {
			state, err := s.Funds.Lifts.StateOf(ctx, p, p.Version)
			if err != nil {
				return err
			}
			return s.Funds.Lifts.PrintAgreement(state, w)
		}})
	}
	return out, nil
}

// scans are the signed papers and vouchers behind an estate's results, lifts and
// money: a folder, what they are, and a query of their files with what each is
// called. Of a vote they come with its seal.
var scans = map[string]struct{ folder, says, query string }{
	"ballots": {"03-表决结果/纸质票", "纸质表决票扫描件", `SELECT f.*, CONCAT(m.title, ' ',
(SELECT MIN(p.label) FROM roll_properties p WHERE p.motion_id = b.motion_id AND p.voter_id = b.voter_id)) AS label
FROM motions m JOIN ballots b ON b.motion_id = m.id JOIN files f ON f.about_type = 'ballot' AND f.about_id = b.id
OR f.about_type = 'sheet' AND f.about_id = b.sheet_id
WHERE m.estate_id = ? AND m.stage = 'sealed' ORDER BY m.sealed_at, f.created_at, f.id`},
	"lifts": {"05-加装电梯/签名", "加装电梯纸质签名扫描件", `SELECT f.*,
CASE WHEN x.sheet_id = '' THEN p.label ELSE CONCAT(l.unit_label, '签字表') END AS label FROM lift_plans l
JOIN lift_signatures x ON x.plan_id = l.id
JOIN files f ON f.about_type = 'lift_signature' AND f.about_id = COALESCE(NULLIF(x.sheet_id, ''), x.id)
JOIN properties p ON p.id = x.property_id WHERE l.estate_id = ? AND (x.sheet_id = ''
OR x.id = (SELECT MIN(y.id) FROM lift_signatures y WHERE y.plan_id = l.id AND y.sheet_id = x.sheet_id))
ORDER BY f.created_at, f.id`},
	"money": {"06-资金台账/凭证", "收支凭证扫描件", `SELECT f.*, CONCAT(v.on_date, ' ', v.reference) AS label FROM vouchers v
JOIN files f ON f.about_type = 'voucher' AND f.about_id = v.id WHERE v.estate_id = ? ORDER BY f.created_at, f.id`},
}

var fileExtensions = map[string]string{"image/jpeg": ".jpg", "image/png": ".png", "application/pdf": ".pdf"}

// scansOf are the scans behind an estate's ballots, lifts or money, each once.
func (s *Service) scansOf(ctx context.Context, at *Estate, behind string) ([]paper, error) {
	of := scans[behind]
	var rows []struct {
		model.File
		Label string
	}
	if err := s.DB.Read(ctx).Raw(of.query, at.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the scans of estate %s: %w", at.ID, err)
	}
	out, seen := make([]paper, 0, len(rows)), map[string]bool{}
	for i := range rows {
		f := &rows[i]
		if seen[f.ID] { // one sheet holds several ballots
			continue
		}
		seen[f.ID] = true
		name := fmt.Sprintf("%s/%04d-%s%s", of.folder, len(out)+1, fileName(f.Label), fileExtensions[f.MediaType])
		out = append(out, paper{name, of.says + "：" + f.Label, func(w io.Writer) error {
			_, content, err := s.Files.Content(ctx, model.About{Type: f.AboutType, ID: f.AboutID}, f.ID)
			if err != nil {
				return err
			}
			_, err = w.Write(content)
			return err
		}})
	}
	return out, nil
}

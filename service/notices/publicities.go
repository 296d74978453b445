package notices

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
)

// SchemeNotice is a notice with the written objections to it.
type SchemeNotice struct {
	ID                 string
	Kind               model.NoticeKind
	Stage              model.NoticeStage
	Subject            string
	AudienceID         string
	AboutType, AboutID string
	AboutVersion       int
	EndsOn             quantity.Date
	Standing           int // neither settled nor taken back
	Unanswered         int // those of them that the office has not finished with
}

// About is the thing that the notice is about; the zero value for none.
func (n *SchemeNotice) About() model.Matter {
	return model.Matter{Type: n.AboutType, ID: n.AboutID, Version: n.AboutVersion}
}

// SchemeNotices are what was posted on some estates' schemes, the latest period first.
type SchemeNotices []SchemeNotice

const noticesOnSchemes = `SELECT n.id, n.kind, n.stage, n.subject, n.audience_id, n.about_type,
n.about_id, n.about_version, n.ends_on,
(SELECT COUNT(*) FROM objections o WHERE o.notice_id = n.id AND o.status NOT IN ('settled', 'withdrawn')) AS standing,
(SELECT COUNT(*) FROM objections o WHERE o.notice_id = n.id
AND o.status NOT IN ('settled', 'withdrawn', 'unsettled')) AS unanswered
FROM notices n WHERE n.audience_id IN ? AND (n.subject = ? OR n.about_type = 'scheme' OR n.stage = 'withdrawn')
ORDER BY n.ends_on DESC, n.id DESC`

const audiencesOfSchemes = "SELECT DISTINCT audience_id FROM notices WHERE about_type = 'scheme' AND about_id IN ?"

// SchemeSubject is the subject of a scheme's publicity period.
const SchemeSubject = "renovation_scheme"

// ListSchemeNotices returns the notices of every stage on the schemes of some estates or buildings, in two statements.
func ListSchemeNotices(tx *gorm.DB, placeIDs, schemeIDs []string) (SchemeNotices, error) {
	var audiences []string
	if len(schemeIDs) > 0 {
		if err := tx.Raw(audiencesOfSchemes, schemeIDs).Scan(&audiences).Error; err != nil {
			return nil, fmt.Errorf("find whom schemes were shown to: %w", err)
		}
	}
	var rows []SchemeNotice
	if err := tx.Raw(noticesOnSchemes, slices.Concat(placeIDs, audiences), SchemeSubject).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find what was posted on schemes: %w", err)
	}
	return rows, nil
}

// Publicity is how far something was shown.
type Publicity struct {
	LastDay   quantity.Date // of the latest period; none when it was never shown
	Unsettled int           // written objections that stand

	NoticeID, ObjectedToID, DraftID string
}

func (p *Publicity) add(n *SchemeNotice) {
	switch {
	case n.Kind != model.Publicity:
	case n.Stage == model.NoticeDraft:
		p.DraftID = n.ID
	case n.Stage == model.NoticePublished && n.EndsOn > p.LastDay:
		p.LastDay = n.EndsOn
		p.NoticeID = n.ID
	}
	p.addObjections(n, n.Standing)
}

func (p *Publicity) addObjections(n *SchemeNotice, count int) {
	if count > 0 {
		p.Unsettled += count
		p.ObjectedToID = n.ID
	}
}

// ShownTo is how far schemes were shown to an estate or a building, with the objections to withdrawn notices. It reads
// the notices about things that match.
func (l SchemeNotices) ShownTo(placeID string, matches func(about model.Matter) bool) Publicity {
	var p Publicity
	for i := range l {
		n := &l[i]
		isOnScheme := n.Kind == model.Publicity && n.Subject == SchemeSubject
		if isOnScheme && n.AudienceID == placeID && matches(n.About()) {
			p.add(n)
		}
	}
	return p
}

// ShownAsPresent is how far the present version of an estate's own scheme was shown. A notice that names no scheme
// counts for it.
func (l SchemeNotices) ShownAsPresent(estateID string, version model.Matter) Publicity {
	return l.ShownTo(estateID, func(about model.Matter) bool { return about == version || about.Type != version.Type })
}

// ShownOf is how far one version was shown. Its objections are those of CountOpenObjections.
func (l SchemeNotices) ShownOf(version model.Matter) Publicity {
	var p Publicity
	var own []*SchemeNotice
	for i := range l {
		if l[i].About() == version {
			own = append(own, &l[i])
			p.add(&l[i])
		}
	}
	for i := range l {
		n := &l[i]
		isReposted := func(o *SchemeNotice) bool { return o.AudienceID == n.AudienceID && o.Subject == n.Subject }
		if n.Stage == model.NoticeWithdrawn && n.About() != version && slices.ContainsFunc(own, isReposted) {
			p.addObjections(n, n.Unanswered)
		}
	}
	return p
}

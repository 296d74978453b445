package notices

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// SchemeNotice is a notice relevant to a renewal scheme (改造方案), with the counts of the written objections to it.
type SchemeNotice struct {
	ID                 string
	Kind               model.NoticeKind
	Stage              model.NoticeStage
	Subject            string
	AudienceID         string
	AboutType, AboutID string
	AboutVersion       int
	EndsOn             quantity.Date
	Standing           int // number of objections that are neither settled nor withdrawn
	Unanswered         int // number of objections that the office is still handling
}

// About returns the type, ID and version of what the notice publicises, such as a scheme. It is the zero value if the
// notice is linked to nothing.
func (n *SchemeNotice) About() model.Matter {
	return model.Matter{Type: n.AboutType, ID: n.AboutID, Version: n.AboutVersion}
}

// SchemeNotices lists the notices relevant to some estates' renewal schemes (改造方案), the latest publicity period first.
type SchemeNotices []SchemeNotice

const noticesOnSchemes = `SELECT n.id, n.kind, n.stage, n.subject, n.audience_id, n.about_type,
n.about_id, n.about_version, n.ends_on,
(SELECT COUNT(*) FROM objections o WHERE o.notice_id = n.id AND o.status NOT IN ('settled', 'withdrawn')) AS standing,
(SELECT COUNT(*) FROM objections o WHERE o.notice_id = n.id
AND o.status NOT IN ('settled', 'withdrawn', 'unsettled')) AS unanswered
FROM notices n WHERE n.audience_id IN ? AND (n.subject = ? OR n.about_type = 'scheme' OR n.stage = 'withdrawn')
ORDER BY n.ends_on DESC, n.id DESC`

const audiencesOfSchemes = "SELECT DISTINCT audience_id FROM notices WHERE about_type = 'scheme' AND about_id IN ?"

// SchemeSubject is the Subject of a notice that publicises a renewal scheme (改造方案).
const SchemeSubject = "renovation_scheme"

// ListSchemeNotices returns the notices, in every stage, on the renewal schemes of some estates or buildings. It also
// returns all withdrawn notices that were addressed to the places concerned, whatever their subject, because objections
// to a withdrawn notice can still count (see PublicityOfVersion). It uses at most two SQL queries.
func ListSchemeNotices(tx *gorm.DB, placeIDs, schemeIDs []string) (SchemeNotices, error) {
	var audiences []string
	if len(schemeIDs) > 0 {
		if err := tx.Raw(audiencesOfSchemes, schemeIDs).Scan(&audiences).Error; err != nil {
			return nil, fmt.Errorf("find whom schemes were shown to: %w", err)
		}
	}
	return store.All[SchemeNotice](tx, "what was posted on schemes", noticesOnSchemes, slices.Concat(placeIDs, audiences),
		SchemeSubject)
}

// schemePublicityEnd selects the column itself, because SQLite's driver would return MAX(ends_on) as an instant.
const schemePublicityEnd = `SELECT ends_on FROM notices WHERE audience_id = ? AND kind = ?
AND stage = ? AND (subject = ? OR about_type = 'scheme') AND ends_on >= ? AND begins_on <= ?
ORDER BY ends_on DESC LIMIT 1`

// FindSchemePublicityEnd returns the last day of the latest publicity period (公示) of a place's renewal scheme that
// includes a day between from and until, or "" if there is none. Withdrawn notices are ignored.
func FindSchemePublicityEnd(tx *gorm.DB, placeID string, from, until quantity.Date) (quantity.Date, error) {
	last, err := store.Value[string](tx, "the publicity of the schemes of "+placeID, schemePublicityEnd, placeID,
		model.Publicity, model.NoticePublished, SchemeSubject, from, until)
	return quantity.Date(last), err
}

// Publicity summarises the publicity periods (公示) of a scheme: when the latest one ends, and the unresolved objections.
type Publicity struct {
	LastDay   quantity.Date // last day of the latest period; empty if never publicised
	Unsettled int           // number of unresolved written objections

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

// PublicityForPlace summarises the publicity periods (公示) of renewal schemes for one estate or building. Objections to
// withdrawn notices are included. A notice is considered only if the callback matches returns true for the scheme
// version that the notice is about.
func (l SchemeNotices) PublicityForPlace(placeID string, matches func(about model.Matter) bool) Publicity {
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

// PublicityOfCurrent summarises the publicity periods (公示) of the current version of an estate's renewal scheme. The
// argument version identifies that version by the scheme's ID and a version number.
//
// Staff can also publicise a scheme that is not stored in Gongdi, so the summary includes the estate's scheme notices
// that are linked to no stored scheme.
func (l SchemeNotices) PublicityOfCurrent(estateID string, version model.Matter) Publicity {
	return l.PublicityForPlace(estateID, func(about model.Matter) bool {
		return about == version ||
			about.Type != version.Type
	})
}

// PublicityOfVersion summarises the publicity periods (公示) of one version of a renewal scheme.
//
// Staff must not be able to get rid of objections by withdrawing a notice and publishing a new one. So the result's
// Unsettled count includes objections to any withdrawn notice with the same subject and audience as a notice about this
// version, while they are still being handled.
func (l SchemeNotices) PublicityOfVersion(version model.Matter) Publicity {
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

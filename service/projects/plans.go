package projects

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/funds/dues"
	"gongdi/service/notices"
	"gongdi/service/schemes"
	"gongdi/service/voting"
)

// readSchemes loads the estates' renewal schemes and their publicity notices (公示). For estates with a scheme that was
// put to a vote and asks residents to pay, it also loads the fundraising collections.
func (r *records) readSchemes(tx *gorm.DB, estateIDs []string) error {
	versions, err := schemes.ListEstateVersions(tx, estateIDs)
	if err != nil {
		return err
	}
	r.versions = slicex.GroupBy(versions, func(v schemes.EstateVersion) string { return v.EstateID })
	var schemeIDs, payingIDs []string
	for _, v := range versions {
		if v.ScopeType == model.ScopeEstate && v.Version == 1 {
			schemeIDs = append(schemeIDs, v.SchemeID)
		}
		if v.ResidentsFen > 0 && v.MotionID != "" {
			payingIDs = append(payingIDs, v.EstateID)
		}
	}
	if r.posted, err = notices.ListSchemeNotices(tx, estateIDs, schemeIDs); err != nil || len(payingIDs) == 0 {
		return err
	}
	r.collections, err = dues.ListEstateCollections(tx, payingIDs)
	return err
}

// readBuildingNotices loads the publicity notices (公示) of building-level schemes, for the estates whose buildings have
// been loaded.
func (r *records) readBuildingNotices(tx *gorm.DB) (err error) {
	var placeIDs, schemeIDs []string
	for estateID, buildings := range r.buildings {
		for _, b := range buildings {
			placeIDs = append(placeIDs, b.ID)
		}
		for _, v := range r.versions[estateID] {
			if v.ScopeType == model.ScopeBuilding && v.Version == 1 {
				schemeIDs = append(schemeIDs, v.SchemeID)
			}
		}
	}
	if len(placeIDs) > 0 {
		r.postedByBuilding, err = notices.ListSchemeNotices(tx, placeIDs, schemeIDs)
	}
	return err
}

// listPosted returns the already loaded notices among which the publicity notices (公示) of the scheme version v are
// found. Notices are loaded in two lists, one for buildings and one for estates, and v's scope decides which is
// returned.
func (r *records) listPosted(v *schemes.EstateVersion) notices.SchemeNotices {
	if v.ScopeType == model.ScopeBuilding {
		return r.postedByBuilding
	}
	return r.posted
}

func (r *records) hasBuildingScheme(estateID string) bool {
	return slices.ContainsFunc(r.versions[estateID],
		func(v schemes.EstateVersion) bool { return v.ScopeType == model.ScopeBuilding })
}

// addSchemes adds the renewal schemes (改造方案) of an estate and of its buildings to the estate's progress, with their
// publicity periods (公示). If consent is sought building by building, the estate's period is combined from those of its
// buildings. Otherwise, if the estate's scheme is not stored in Gongdi, the period is taken from the scheme notices
// that were published to the whole estate.
func (r *records) addSchemes(p *project.Progress) error {
	votes := r.votes[p.EstateID]
	p.HasUnitSchemes = slices.ContainsFunc(r.versions[p.EstateID],
		func(v schemes.EstateVersion) bool { return v.ScopeType == model.ScopeUnit && v.PublishedAt != nil })
	shown := r.posted.PublicityForPlace(p.EstateID, func(model.Matter) bool { return true })
	var err error
	if p.Plan, p.Shown, err = r.readPlan(p, p.EstateID, votes, shown); err != nil {
		return err
	}
	for _, row := range r.buildings[p.EstateID] {
		b, err := r.newBuilding(p, row)
		if err != nil {
			return err
		}
		p.Buildings = append(p.Buildings, b)
	}
	if p.HasSchemesByBuilding() {
		p.Shown = project.SumPublicities(p.Buildings)
	}
	return nil
}

func (r *records) newBuilding(p *project.Progress, row model.Building) (project.Building, error) {
	b := project.Building{ID: row.ID, Label: row.Label}
	votes := r.votes[p.EstateID].OfBuilding(row.ID)
	var err error
	if b.Willingness, err = r.listBuildingVotes(votes, project.OnWillingness); err != nil {
		return b, err
	}
	if b.SchemeVotes, err = r.listBuildingVotes(votes, project.OnScheme); err != nil {
		return b, err
	}
	shown := r.postedByBuilding.PublicityForPlace(row.ID, func(model.Matter) bool { return true })
	// Without a publicity period of its own, a building uses the notices to the whole estate, except those about a
	// scheme other than the estate's.
	if shown.LastDay == "" && shown.Unsettled == 0 {
		shown = r.posted.PublicityForPlace(p.EstateID, func(about model.Matter) bool {
			return about.Type != model.SchemeMatter("", 0).Type || about.ID == p.Plan.ID
		})
	}
	b.Plan, b.Shown, err = r.readPlan(p, row.ID, votes, shown)
	return b, err
}

// readPlan returns the state of the renewal scheme (改造方案) of the estate or building scopeID, and the scheme's publicity
// period (公示). The argument votes holds that place's votes, which decide whether a version of the scheme is approved.
// The period is that of the approved version. If no version is approved, or the approved one was never publicised, the
// period in the argument shown is used.
//
// If residents must contribute under the approved version and no collection (筹资) has asked for that money yet, readPlan
// also adds the amount to the estate's progress p.
func (r *records) readPlan(p *project.Progress, scopeID string, votes *voting.EstateVotes,
	shown notices.Publicity) (project.Plan, project.Publicity, error) {
	own := slices.DeleteFunc(slices.Clone(r.versions[p.EstateID]),
		func(v schemes.EstateVersion) bool { return v.ScopeID != scopeID })
	plan := project.Plan{PublicityDraftID: shown.DraftID}
	if len(own) > 0 {
		plan = r.newPlan(own, votes)
	}
	approved, err := schemes.FindApproved(own, votes)
	if approved != nil {
		plan.IsApproved = true
		r.addShare(p, approved)
		if ofVersion := r.listPosted(approved).PublicityOfVersion(approved.Matter()); ofVersion.LastDay != "" {
			shown = ofVersion
		}
	}
	return plan, project.Publicity{Until: shown.LastDay, Objections: shown.Unsettled, NoticeID: shown.NoticeID,
		ObjectedToID: shown.ObjectedToID}, err
}

// newPlan builds a scheme's summary from its versions, which must be sorted newest first.
func (r *records) newPlan(versions []schemes.EstateVersion, votes *voting.EstateVotes) project.Plan {
	present := versions[0]
	shown := r.posted.PublicityOfCurrent(present.EstateID, present.Matter())
	if present.ScopeType != model.ScopeEstate {
		shown = r.postedByBuilding.PublicityOfVersion(present.Matter())
	}
	plan := project.Plan{ID: present.SchemeID, IsPublished: present.PublishedAt != nil, ShownUntil: shown.LastDay,
		PublicityID: shown.NoticeID, PublicityDraftID: shown.DraftID}
	for _, v := range versions {
		if v.PublishedAt != nil {
			plan.PublishedOn = dayOf(v.PublishedAt)
		}
	}
	motions := votes.Motions
	if i := slices.IndexFunc(motions, isOnScheme); i >= 0 && motions[i].PublishedAt != nil {
		plan.IsNewerThanVote = present.MotionID != motions[i].ID && !present.CreatedAt.Before(*motions[i].PublishedAt)
	}
	return plan
}

func (r *records) addShare(p *project.Progress, approved *schemes.EstateVersion) {
	if approved.ResidentsFen == 0 {
		return
	}
	if isAsked, draftID := r.collections[p.EstateID].FindFor(approved); !isAsked {
		p.Shares = append(p.Shares, project.Share{SchemeID: approved.SchemeID, Amount: approved.ResidentsFen,
			DraftID: draftID, IsPassedOver: approved.CollectionPassedOver})
	}
}

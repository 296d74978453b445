package rollquestion

import (
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// answerCommonRoom stores whether a home is a common room, and sets its use to match.
func (r *answering) answerCommonRoom(h *home, yes bool, field string) error {
	earlier, isAnswered := h.findCommonAnswer()
	isCommon := h.Use == model.UseCommon
	switch {
	case isAnswered && earlier.Yes == yes, isCommon && yes:
		return nil
	case !isAnswered && h.findCommonWords() == "":
		return fault.InvalidField(field, "名册上看不出这一户是公共用房，不用确认；用途有误的，请到房屋页面更正")
	}
	row := model.RollAnswer{Kind: model.AskCommonRoom, Yes: yes, UseBefore: h.Use}
	reason := "名册确认：不是公共用房"
	switch {
	case yes:
		h.Use = model.UseCommon
		reason = "名册确认：是公共用房"
	case isAnswered:
		h.Use = earlier.UseBefore
	case isCommon:
		h.Use = model.UseOther
	}
	return r.reviseHome(h, row, reason, func(state *registry.HomeState) { state.Use = h.Use })
}

// answerIsOwner stores whether the questioned owners of a home own it. A yes restores their bindings. A no removes them
// from the home's owners, and a yes after that enters them again.
func (r *answering) answerIsOwner(h *home, yes bool, field string) error {
	row := model.RollAnswer{Kind: model.AskIsOwner, Yes: yes}
	earlier, isAnswered := h.findOwnerAnswer()
	ids := h.listQuestioned()
	switch {
	case isAnswered && earlier.Yes == yes:
		return nil
	case isAnswered && yes:
		return r.enterOwnersAgain(h, earlier)
	case isAnswered: // with a verified binding she would leave as a seller, who keeps her vote
		var err error
		if ids, err = r.QuestionOwnersAgain(r.tx, h.ID); err != nil {
			return err
		}
	case len(ids) == 0:
		return fault.InvalidField(field, "没有名册说这一户的产权人是租户或家属，不用确认；产权人有误的，请到房屋页面更正")
	}
	if yes {
		if err := r.reviseHome(h, row, "", func(*registry.HomeState) {}); err != nil {
			return err
		}
		return r.ConfirmOwners(r.tx, ids)
	}
	return r.reviseHome(h, row, "名册确认：不是产权人", func(state *registry.HomeState) {
		state.Owners = slices.DeleteFunc(state.Owners, func(p registry.Person) bool { return slices.Contains(ids, p.ID) })
	})
}

const moveQuestions = "UPDATE questioned_owners SET owner_id = ?, is_confirmed = 1, reopened = '' WHERE owner_id = ?"

// enterOwnersAgain gives a home the owners that it had before the earlier answer. It reverts their removal, so that
// they are again the owners on the rolls of running votes. If a vote has been published without them, they get new ids,
// like any owner who is entered after a removal.
func (r *answering) enterOwnersAgain(h *home, earlier model.RollAnswer) error {
	var change model.PropertyChange
	if err := r.tx.Take(&change, "id = ?", earlier.ChangeID).Error; err != nil {
		return fmt.Errorf("read the history of home %s: %w", h.ID, err)
	}
	before, err := registry.DecryptState(r.Vault, change.BeforeState)
	if err != nil {
		return err
	}
	returning := slices.DeleteFunc(before.Owners, func(p registry.Person) bool {
		return slices.ContainsFunc(h.owners, func(o owner) bool { return o.ID == p.ID })
	})
	const reason = "名册确认：是产权人"
	row := model.RollAnswer{Kind: model.AskIsOwner, Yes: true}
	isReverted, err := r.RevertOwnerChange(r.ctx, r.tx, r.caller, h.EstateID, change.ID, reason)
	if err != nil {
		return err
	}
	if isReverted {
		if err := r.reviseHome(h, row, "", func(*registry.HomeState) {}); err != nil {
			return err
		}
		return r.ConfirmOwners(r.tx, slicex.Map(returning, func(p registry.Person) string { return p.ID }))
	}
	for i := range returning {
		id := store.NewID()
		if err := r.tx.Exec(moveQuestions, id, returning[i].ID).Error; err != nil {
			return fmt.Errorf("confirm owner %s: %w", returning[i].ID, err)
		}
		returning[i].ID = id
	}
	return r.reviseHome(h, row, reason, func(state *registry.HomeState) {
		state.Owners = append(state.Owners, returning...)
	})
}

// reviseHome applies edit to a home as a correction with the given reason, and stores the answer that caused it.
func (r *answering) reviseHome(h *home, row model.RollAnswer, reason string, edit func(*registry.HomeState)) error {
	revision, err := r.LockRevision(r.tx, h.ID, nil)
	if err != nil {
		return err
	}
	revision.After.Owners = slices.Clone(revision.After.Owners)
	edit(&revision.After)
	if len(registry.ChangedFields(revision.Before, revision.After)) > 0 {
		revision.After.AssessCompleteness(revision.Before.Incomplete)
		if err := r.ReviseHome(revision); err != nil {
			return err
		}
		revision.Entry.Reason = reason
		if _, err := r.StoreChange(r.ctx, r.tx, r.caller, revision); err != nil {
			return err
		}
	}
	if row.Kind == model.AskIsOwner {
		h.owners = nil
		for _, o := range revision.Owners {
			h.owners = append(h.owners, owner{Owner: o})
		}
	}
	row.PropertyID = h.ID
	row.ChangeID = revision.Entry.ID
	row.OwnerIDs = h.joinOwnerIDs()
	return r.insertAnswer(row)
}

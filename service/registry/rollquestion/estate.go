// Package rollquestion finds the questions of the roll (名册确认) and stores their answers. A question is something
// that an estate's owners' list leaves open, that changes a voter roll, and that only a person can know. Questions are
// not stored: they follow from the homes, their owners and the answers.
package rollquestion

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/heads"
)

// Estate holds an estate's homes, owners and answers.
type Estate struct {
	*heads.Grouping
	LastAnswer int // the number of the latest answer

	ids    []string // in door-to-door order
	homes  map[string]*home
	listed []heads.Home
}

type home struct {
	model.Property
	owners  []owner
	answers map[model.RollQuestionKind]model.RollAnswer // the latest of each kind
}

type owner struct {
	model.Owner
	IsQuestioned bool
	Text         string `gorm:"-"` // the decrypted name
}

const (
	homesOfEstate = `SELECT p.id, p.estate_id, p.label, p.room, p.property_use, p.use_printed, p.tenure
FROM properties p WHERE p.estate_id = ? AND ` + registry.NotRetired + " ORDER BY p.sort_key, p.id"
	ownersOfEstate = `SELECT o.id, o.property_id, o.kind, o.name, o.name_index, o.name_masked, o.document_index,
o.document_tail_index, ` + registry.IsQuestioned + ` AS is_questioned FROM owners o
JOIN properties p ON p.id = o.property_id WHERE p.estate_id = ? ORDER BY o.property_id, o.position`
	answersOfEstate = `SELECT a.* FROM roll_answers a JOIN properties p ON p.id = a.property_id
WHERE p.estate_id = ? ORDER BY a.number, p.sort_key, p.id`
)

// ReadEstate reads an estate's homes, owners and answers. The argument past replaces the present owners of some homes,
// by home id. It may be nil.
func ReadEstate(db *gorm.DB, v *vault.Vault, estateID string, past map[string]registry.PastOwnership) (*Estate, error) {
	var homes []model.Property
	if err := db.Raw(homesOfEstate, estateID).Scan(&homes).Error; err != nil {
		return nil, fmt.Errorf("read the homes of estate %s: %w", estateID, err)
	}
	e := &Estate{homes: make(map[string]*home, len(homes))}
	for _, p := range homes {
		e.ids = append(e.ids, p.ID)
		e.homes[p.ID] = &home{Property: p, answers: map[model.RollQuestionKind]model.RollAnswer{}}
	}
	if err := e.readOwners(db, v, estateID); err != nil {
		return nil, err
	}
	if err := e.replaceOwners(v, past); err != nil {
		return nil, err
	}
	var rows []model.RollAnswer
	if err := db.Raw(answersOfEstate, estateID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the roll answers of estate %s: %w", estateID, err)
	}
	for _, id := range e.ids {
		e.listed = append(e.listed, e.homes[id].toListed())
	}
	e.Grouping = heads.Group(e.listed, e.addAnswers(rows))
	return e, nil
}

func (e *Estate) readOwners(db *gorm.DB, v *vault.Vault, estateID string) (err error) {
	var owners []owner
	if err := db.Raw(ownersOfEstate, estateID).Scan(&owners).Error; err != nil {
		return fmt.Errorf("read the owners of estate %s: %w", estateID, err)
	}
	for _, o := range owners {
		if o.Text, err = registry.DecryptOwnerName(v, &o.Owner); err != nil {
			return err
		}
		if h := e.homes[o.PropertyID]; h != nil {
			h.owners = append(h.owners, o)
		}
	}
	return nil
}

func (e *Estate) replaceOwners(v *vault.Vault, past map[string]registry.PastOwnership) error {
	for id, ownership := range past {
		h := e.homes[id]
		if h == nil {
			continue
		}
		h.Tenure = ownership.Tenure
		h.owners = nil
		for _, o := range ownership.Owners {
			name, err := registry.DecryptOwnerName(v, &o)
			if err != nil {
				return err
			}
			h.owners = append(h.owners, owner{Owner: o, Text: name})
		}
	}
	return nil
}

// addAnswers notes each home's latest answers. It returns the answers about the same owner, oldest first, without the
// homes whose owners have changed since.
func (e *Estate) addAnswers(rows []model.RollAnswer) (answers []heads.Answer) {
	for _, row := range rows {
		if row.Number != e.LastAnswer {
			e.LastAnswer = row.Number
			answers = append(answers, heads.Answer{Yes: row.Yes})
		}
		h := e.homes[row.PropertyID]
		if h == nil {
			continue
		}
		h.answers[row.Kind] = row
		if row.Kind == model.AskSameOwner && row.OwnerIDs == h.joinOwnerIDs() {
			latest := &answers[len(answers)-1]
			latest.Homes = append(latest.Homes, h.ID)
		}
	}
	return answers
}

func (h *home) joinOwnerIDs() string {
	ids := slicex.Map(h.owners, func(o owner) string { return o.ID })
	slices.Sort(ids)
	return strings.Join(ids, ",")
}

// toListed returns the home as package heads compares it. The developer's homes get no owners, because they are one
// head whatever a clerk answers.
func (h *home) toListed() heads.Home {
	listed := heads.Home{ID: h.ID}
	if h.Tenure.Developer() {
		return listed
	}
	for _, o := range h.owners {
		one := registry.NewHeadsOwner(&o.Owner)
		one.Text = registry.NameKey(o.Text)
		one.IsOrganisation = one.IsOrganisation || rule.IsAllOwners(o.Text)
		if rule.NamesNobody(o.Text) { // earlier releases stored words such as 门面 as names
			one.Name = ""
		}
		listed.Owners = append(listed.Owners, one)
	}
	return listed
}

// findCommonWords returns why the home looks like a common room, or "" if it does not.
func (h *home) findCommonWords() string {
	words := cmp.Or(rule.FindCommonRoom(h.UsePrinted), rule.FindCommonRoom(h.Room))
	hasPerson := false
	for _, o := range h.owners {
		if rule.IsAllOwners(o.Text) || rule.IsCommonRoomName(o.Text) {
			words = cmp.Or(words, o.Text)
		}
		hasPerson = hasPerson || o.Kind == model.OwnerPerson
	}
	// Early releases stored a common room with the use "other", and without the list's words.
	if words == "" && h.Use == model.UseOther && h.UsePrinted == "" && !hasPerson {
		return "用途为其他"
	}
	return words
}

func (h *home) listQuestioned() (ids []string) {
	for _, o := range h.owners {
		if o.IsQuestioned {
			ids = append(ids, o.ID)
		}
	}
	return ids
}

// findCommonAnswer returns the answer about being a common room, unless the home's use has been edited against it.
func (h *home) findCommonAnswer() (model.RollAnswer, bool) {
	a, isAnswered := h.answers[model.AskCommonRoom]
	return a, isAnswered && a.Yes == (h.Use == model.UseCommon)
}

// findOwnerAnswer returns the answer about a questioned owner, unless the owners have changed or are questioned anew.
func (h *home) findOwnerAnswer() (model.RollAnswer, bool) {
	a, isAnswered := h.answers[model.AskIsOwner]
	return a, isAnswered && a.OwnerIDs == h.joinOwnerIDs() && len(h.listQuestioned()) == 0
}

// Has reports whether the estate has the home. It may not, if the home was added after the estate was read.
func (e *Estate) Has(id string) bool { return e.homes[id] != nil }

// FindUseBefore returns the earlier use of a home that an answer made a common room. It returns false for other homes.
func (e *Estate) FindUseBefore(id string) (model.Use, bool) {
	a, isAnswered := e.homes[id].findCommonAnswer()
	return a.UseBefore, isAnswered && a.Yes
}

package simulation

import (
	"fmt"
	"slices"
	"time"
)

// This file is the model of who is on a roll. Like the rest of the model it imports nothing of the program.

// The oddities of an owners' list.
const (
	organisation = "one organisation has several homes"
	commonRooms  = "common rooms name no owner"
	namedRoom    = "a common room names an owner"
	copiedNumber = "one ID number is under several names"
	sharedName   = "one name is on two homes, once without a number"
	calledTenant = "a newer list calls an owner a tenant"
)

// oddity is a building whose homes are not simply one head each. Its homes are not among the world's, so no sale or
// death befalls them.
type oddity struct {
	kind     string
	homes    []*home
	question string // what only a person knows of it; empty while there is nothing to ask
	answer   string // yes, no, or empty

	tenantFoundOn string // when a clerk confirmed that its listed owner is a tenant
	tenantFoundAt time.Time
}

func (o *oddity) isUndecided() bool { return o.question != "" && o.answer == "" }

// listHeads groups its homes by head. Until a question is answered, homes stay apart and a room stays a home. A poll
// counts homes, whoever owns them.
func (o *oddity) listHeads(isPoll bool) [][]*home {
	isYes := o.answer == "yes"
	switch {
	case o.kind == commonRooms, o.question == "common_room" && isYes:
		return nil
	case isPoll:
	case o.kind == organisation, o.question == "same_owner" && isYes:
		return [][]*home{o.homes}
	}
	return slices.Collect(slices.Chunk(o.homes, 1))
}

// findTenant notes that the listed owner is a tenant. In a running poll her answers rank as a tenant's.
func (o *oddity) findTenant(on string, at time.Time) {
	o.tenantFoundOn = on
	o.tenantFoundAt = at
	h := o.homes[0]
	h.owners[0].isTenant = true
	for _, v := range filter(h.estate.votes, isRunning) {
		if !v.isPoll() {
			continue
		}
		// A paper names no signer. It is taken for hers unless she has answered by phone.
		answers := filter(v.acts, func(a *act) bool { return a.home == h && a.by != nil })
		if len(answers) == 0 {
			answers = filter(v.acts, func(a *act) bool { return a.home == h })
		}
		for _, a := range answers {
			a.isOfTenant = true
		}
	}
}

func listIDs(homes []*home) (ids []string) {
	for _, h := range homes {
		ids = append(ids, h.id)
	}
	slices.Sort(ids)
	return ids
}

// listQuestions returns what keeps a vote from its publication. A poll asks nothing.
func (v *vote) listQuestions() (questions []string) {
	for _, o := range filter(v.estate.oddities, (*oddity).isUndecided) {
		if !v.isPoll() {
			questions = append(questions, fmt.Sprint(o.question, listIDs(o.homes)))
		}
	}
	slices.Sort(questions)
	return questions
}

// drawRoll gives a vote one line for each head.
func (v *vote) drawRoll(plain []*home) {
	heads := slices.Collect(slices.Chunk(plain, 1))
	for _, o := range v.estate.oddities {
		heads = append(heads, o.listHeads(v.isPoll())...)
	}
	v.roll = map[*home]*rollLine{}
	v.refused = map[*home]refusals{}
	for _, homes := range heads {
		line := &rollLine{}
		for _, h := range homes {
			h.rolls++
			line.area += h.area
			line.owners = append(line.owners, filter(h.owners, isOwner)...)
			v.roll[h] = line
			v.homes = append(v.homes, h)
		}
	}
}

// listLines returns each head once.
func (v *vote) listLines() (lines []*rollLine) {
	for _, h := range v.homes {
		if !slices.Contains(lines, v.roll[h]) {
			lines = append(lines, v.roll[h])
		}
	}
	return lines
}

func (v *vote) listCounted() (ballots []*act) {
	for _, line := range v.listLines() {
		if b := line.standing(); b != nil {
			ballots = append(ballots, b)
		}
	}
	return ballots
}

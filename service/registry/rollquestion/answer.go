package rollquestion

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry/heads"
	"gongdi/service/support/audit"
)

// RollAnswer is a clerk's answer to a question of the roll.
type RollAnswer struct {
	Kind        model.RollQuestionKind `json:"kind" enum:"@roll_question"`
	PropertyIDs []string               `json:"property_ids" minItems:"1" maxItems:"5000" doc:"the homes of the question; for same_owner also a part of them"`
	Yes         bool                   `json:"yes" doc:"true if the homes have the same owners, if the home is a common room, or if the person is its owner. For same_owner, false says that no two of the homes have the same owners"`
}

// answering is the state of one request that stores answers.
type answering struct {
	*Service
	ctx    context.Context
	tx     *gorm.DB
	caller model.Caller
	estate *Estate
	number int      // the number of the latest answer
	log    []string // the answers in words, for the audit log

	groups map[string][]string // by home id: all homes that may have its owners, whatever was answered
}

// StoreAnswers stores answers about an estate's homes, all or none, and logs them. An answer replaces earlier ones.
// Among the answers about the same owner, a yes prevails over a no, so that one request can say that some homes of a
// group belong together and the rest do not.
func (s *Service) StoreAnswers(ctx context.Context, caller model.Caller, estateID string, answers []RollAnswer) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.DB.LockRows(tx, "estates", "id = ?", estateID); err != nil {
			return err
		}
		e, err := ReadEstate(tx, s.Vault, estateID, nil)
		if err != nil {
			return err
		}
		r := &answering{Service: s, ctx: ctx, tx: tx, caller: caller, estate: e, number: e.LastAnswer}
		r.findGroups()
		for _, yes := range []bool{false, true} {
			for i, a := range answers {
				if a.Yes != yes {
					continue
				}
				if err := r.storeAnswer(a, fmt.Sprintf("body.answers[%d].property_ids", i)); err != nil {
					return err
				}
			}
		}
		if _, err := s.FollowHomes(ctx, tx, caller, estateID); err != nil {
			return err
		}
		return r.recordAudit(estateID)
	})
}

func (r *answering) findGroups() {
	r.groups = map[string][]string{}
	for _, group := range heads.Group(r.estate.listed, nil).ListOpen(r.estate.ids) {
		for _, id := range group {
			r.groups[id] = group
		}
	}
}

// storeAnswer validates and stores one answer. field names its homes in the request, for errors.
func (r *answering) storeAnswer(a RollAnswer, field string) error {
	ids := slices.Compact(slices.Sorted(slices.Values(a.PropertyIDs)))
	if slices.ContainsFunc(ids, func(id string) bool { return !r.estate.Has(id) }) {
		return fault.InvalidField(field, "这个小区没有这一户，或者已经注销")
	}
	if a.Kind == model.AskSameOwner {
		return r.answerSameOwner(ids, a.Yes, field)
	}
	answerHome := r.answerCommonRoom
	if a.Kind == model.AskIsOwner {
		answerHome = r.answerIsOwner
	}
	for _, id := range ids {
		if err := answerHome(r.estate.homes[id], a.Yes, field); err != nil {
			return err
		}
	}
	return nil
}

func (r *answering) answerSameOwner(ids []string, yes bool, field string) error {
	group := r.groups[ids[0]]
	if slices.ContainsFunc(ids, func(id string) bool { return !slices.Contains(group, id) }) {
		return fault.InvalidField(field, "名册已能看出这几户是不是同一业主，不用确认；名册有误的，请到房屋页面更正")
	}
	switch {
	case yes && len(ids) == 1:
		return fault.InvalidField(field, "同一业主的房屋，请至少选两户")
	case yes && !r.canJoin(ids):
		return fault.InvalidField(field, "其中有证件号码不同的，不是同一个人；请只选同一业主的几户")
	case len(ids) > 1:
		return r.insertSameOwner(ids, yes)
	}
	for _, other := range group { // one home is apart from each of the others, whatever they are to one another
		if other == ids[0] {
			continue
		}
		if err := r.insertSameOwner([]string{ids[0], other}, false); err != nil {
			return err
		}
	}
	return nil
}

// canJoin reports whether a yes would make the homes one head.
func (r *answering) canJoin(ids []string) bool {
	homes := slicex.Map(ids, func(id string) heads.Home { return r.estate.homes[id].toListed() })
	g := heads.Group(homes, []heads.Answer{{Homes: ids, Yes: true}})
	return !slices.ContainsFunc(ids, func(id string) bool { return g.KeyOf(id) != g.KeyOf(ids[0]) })
}

func (r *answering) insertSameOwner(ids []string, yes bool) error {
	rows := make([]model.RollAnswer, len(ids))
	for i, id := range ids {
		rows[i] = model.RollAnswer{PropertyID: id, Kind: model.AskSameOwner, Yes: yes,
			OwnerIDs: r.estate.homes[id].joinOwnerIDs()}
	}
	return r.insertAnswer(rows...)
}

// KindWords maps each kind of question to its Chinese label.
var KindWords = map[model.RollQuestionKind]string{
	model.AskSameOwner: "同一业主", model.AskCommonRoom: "公共用房", model.AskIsOwner: "产权人",
}

// insertAnswer stores the rows of one answer under the next number.
func (r *answering) insertAnswer(rows ...model.RollAnswer) error {
	r.number++
	var labels []string
	for i := range rows {
		row := &rows[i]
		row.Number = r.number
		row.StaffID = r.caller.ID
		row.At = r.Now()
		h := r.estate.homes[row.PropertyID]
		h.answers[row.Kind] = *row
		labels = append(labels, h.Label)
	}
	words := "不是"
	if rows[0].Yes {
		words = "是"
	}
	slices.Sort(labels)
	r.log = append(r.log, words+KindWords[rows[0].Kind]+"："+strings.Join(labels, "、"))
	return store.InsertAll(r.tx, rows)
}

// reasonLimit is the length of the reason in an audit entry, in characters.
const reasonLimit = 200

func (r *answering) recordAudit(estateID string) error {
	area, err := r.AreaOf(r.tx, estateID)
	if err != nil {
		return err
	}
	for _, words := range r.log {
		err := r.Audit.Record(r.ctx, r.tx, audit.Entry{
			Actor: r.caller, Right: model.EditRegistry, Verb: "answer_roll", ObjectType: "estate", ObjectID: estateID,
			AreaCode: area, Reason: store.FitColumn(words, reasonLimit),
		})
		if err != nil {
			return err
		}
	}
	return nil
}

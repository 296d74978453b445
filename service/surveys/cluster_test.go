package surveys_test

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/support/audit"
	"gongdi/service/surveys"
)

// TestOnAClusterAClosedSurveyTakesNoMoreAnswers closes surveys on one node while homes answer,
// and figures are stored, on all: what is read right after the close is all that was acknowledged.
func TestOnAClusterAClosedSurveyTakesNoMoreAnswers(t *testing.T) {
	var nodes []*surveys.Service
	keys := keysOf(t)
	for _, db := range dbtest.Cluster(t) {
		s := fresh(db, keys)
		s.Audit = &audit.Log{DB: db, Vault: keys, Now: time.Now}
		nodes = append(nodes, s)
	}
	clerk := model.Caller{ID: store.NewID(), Role: model.RoleStreet, AreaCode: "520523001"}
	reply := surveys.Reply{Visit: model.VisitAnswered, Relation: model.RelationOwner,
		Answers: opinion.Answers{"q": {Kind: opinion.Flag, Yes: true}}}
	for round := range 20 {
		v := &model.Survey{ID: store.NewID(), AreaCode: clerk.AreaCode, Unit: model.PerHousehold,
			Stage: model.SurveyPublished, Questions: `[{"code":"q","type":"yesno","label":"问"}]`,
			OpensAt: time.Now().Add(-time.Minute), ClosesAt: time.Now().Add(time.Hour)}
		homes := make([]model.SurveyHome, 120)
		for i := range homes {
			homes[i] = model.SurveyHome{SurveyID: v.ID, PropertyID: store.NewID()}
		}
		check(t, store.Tx(t.Context(), nodes[0].DB, func(tx *gorm.DB) error {
			return errors.Join(tx.Create(v).Error, tx.Create(homes).Error)
		}))
		var answering errgroup.Group
		var acknowledged atomic.Int64
		for worker := range 12 {
			answering.Go(func() error {
				s := nodes[worker%len(nodes)]
				for i := worker; i < len(homes); i += 12 {
					if _, err := s.EnterPaper(t.Context(), clerk, v, &homes[i], reply); errors.Is(err, surveys.ErrNotOpen) {
						break
					} else if err != nil {
						return err
					}
					acknowledged.Add(1)
				}
				return s.RefreshFigures(t.Context())
			})
		}
		time.Sleep(time.Duration(round) * 5 * time.Millisecond)
		_, closing := nodes[0].Close(t.Context(), clerk, v.ID)
		atClose, err := nodes[0].Results(t.Context(), v, surveys.Unsliced)
		check(t, errors.Join(closing, err, answering.Wait()))
		later, err := nodes[1].Results(t.Context(), v, surveys.Unsliced)
		check(t, err)
		if n := acknowledged.Load(); atClose.Counted != n || later.Counted != n {
			t.Errorf("round %d: %d acknowledged, %d at the close, %d later", round, n, atClose.Counted, later.Counted)
		}
	}
}

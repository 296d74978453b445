package surveys_test

import (
	"errors"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/surveys"
)

func TestAHouseholdsAnswersAreThoseOfTheBallotThatCounts(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		s, owner, now := fresh(db, keysOf(t)), model.Caller{ID: "owner"}, time.Now().UTC()
		write := func(do func(tx *gorm.DB) error) error { return store.Tx(t.Context(), db, do) }
		v := &model.Survey{
			ID: store.NewID(), Unit: model.PerHousehold, Stage: model.SurveyPublished, OpensAt: now, ClosesAt: now,
			Questions: `[{"code":"wish","type":"text","label":"愿望","required":true}]`,
		}
		check(t, write(func(tx *gorm.DB) error {
			return errors.Join(tx.Create(v).Error, tx.Create(&model.SurveyHome{SurveyID: v.ID, PropertyID: "home"}).Error)
		}))
		save := func(code, text string) (string, error) {
			now = now.Add(time.Second)
			return store.Do(t.Context(), db, func(tx *gorm.DB) (string, error) {
				answers := opinion.Answers{code: {Kind: opinion.Word, Text: text}}
				return s.SaveAnswers(tx, v, surveys.FilledForm{PropertyID: "home", Answers: answers})
			})
		}
		s.Clock = func() time.Time { return now }
		if _, err := save("other", "电梯"); !errors.Is(err, fault.ErrInvalid) {
			t.Errorf("a form without its required answer: %v", err)
		}
		lift, errLift := save("wish", "电梯")
		roof, errRoof := save("wish", "屋面")
		again, err := save("wish", "电梯")
		check(t, errors.Join(errLift, errRoof, err))
		if again != lift || roof == lift {
			t.Errorf("forms %s, %s and the first again %s", lift, roof, again)
		}
		count := func(form string) func(*gorm.DB) error {
			return func(tx *gorm.DB) error {
				return s.SetCurrentAnswers(tx, v, surveys.CountedBallot{
					PropertyID: "home", FormID: form, BallotID: store.NewID(), ResidentID: owner.ID, Channel: "door", At: now,
				})
			}
		}
		for _, c := range []struct {
			name   string
			change func(*gorm.DB) error
			want   string
		}{
			{"the earlier form counts with its ballot", count(lift), "电梯"},
			{"a ballot without a form leaves the latest", count(""), "屋面"},
			{"no ballot counts", func(tx *gorm.DB) error { return s.WithdrawHousehold(tx, v, "home") }, ""},
		} {
			check(t, write(c.change))
			own, err := s.OwnAnswers(t.Context(), owner, v.ID)
			check(t, err)
			if got := own["home"]["wish"].Text; got != c.want {
				t.Errorf("%s: %q", c.name, got)
			}
		}
	})
}

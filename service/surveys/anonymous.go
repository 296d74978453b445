package surveys

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

const sheetField vault.Field = "survey_answer.content"

// content is the stored form of an anonymous answer. It contains nothing about who gave it or where they live.
type content struct {
	Answers json.RawMessage `json:"a"`
}

// answersRewritten is how many earlier anonymous answers are written to the database again together with each new
// answer. Somebody who examines when or where a row was written then cannot tell which answer is the new one, and so
// cannot link it to its author.
const answersRewritten = 15

const (
	countParticipant = "SELECT COUNT(*) FROM survey_participants WHERE survey_id = ? AND party_id = ?"
	someAnswers      = "SELECT * FROM survey_answers WHERE survey_id = ? AND id >= ? ORDER BY id LIMIT ?"
	numbersTaken     = "SELECT id FROM survey_answers WHERE id IN ?"
)

// takeAnonymous stores that a household or person answered an anonymous survey by phone and, separately, the answers.
// It stores no idempotency key, since that would link the sender to the request body. A second answer returns
// ErrAnswered.
func (s *Service) takeAnonymous(ctx context.Context, caller model.Caller, v *model.Survey,
	r Reply) (receipt *Receipt, err error) {
	save := func(tx *gorm.DB) error {
		if err := s.holdOpen(tx, v); err != nil {
			return err
		}
		row, err := s.newOwnResponse(tx, v, caller, r.PropertyID)
		if err != nil {
			return err
		}
		var before int
		if err := tx.Raw(countParticipant, v.ID, row.PartyID).Scan(&before).Error; err != nil {
			return fmt.Errorf("look who took part in survey %s: %w", v.ID, err)
		}
		if before > 0 {
			return ErrAnswered
		}
		form := FilledForm{Answers: r.Answers, Ticked: r.Ticked}
		_, answers, err := form.validateFilled(v)
		if err != nil {
			return err
		}
		if err := tx.Create(&model.SurveyParticipant{SurveyID: v.ID, PartyID: row.PartyID}).Error; err != nil {
			return fmt.Errorf("note who took part in survey %s: %w", v.ID, err)
		}
		if err := s.noteAnswered(tx, v.ID, row.ResidentID); err != nil {
			return err
		}
		receipt = &Receipt{PropertyID: row.PropertyID, Anonymous: true}
		return s.insertAmongOthers(tx, v.ID, answers)
	}
	if err = store.Tx(ctx, s.DB, save); errors.Is(err, gorm.ErrDuplicatedKey) { // A random ID collided; retry once.
		err = store.Tx(ctx, s.DB, save)
	}
	return receipt, err
}

// insertAmongOthers stores an anonymous answer so that its ID and position in the table do not show when it was given.
// It removes some existing answers, and inserts them and the new one, shuffled, under new random IDs.
func (s *Service) insertAmongOthers(tx *gorm.DB, surveyID string, answers opinion.Answers) error {
	encrypted, err := s.encryptAnonymousAnswer(answers)
	if err != nil {
		return err
	}
	laid := []model.SurveyAnswer{{SurveyID: surveyID, Content: encrypted}}
	some, err := s.removeForReshuffle(tx, surveyID)
	if err != nil {
		return err
	}
	laid = append(laid, some...)
	numbers, err := drawNumbers(tx, len(laid))
	if err != nil {
		return err
	}
	rand.Shuffle(len(laid), func(i, j int) { laid[i], laid[j] = laid[j], laid[i] })
	for i := range laid {
		laid[i].ID = numbers[i]
	}
	return store.Create(tx, "lay answers of survey "+surveyID, laid)
}

// removeForReshuffle deletes up to answersRewritten stored answers of an anonymous survey, starting at a random ID, and
// returns them freshly encrypted. The caller inserts them again together with a new answer, so that the new one cannot
// be singled out in the database.
func (s *Service) removeForReshuffle(tx *gorm.DB, surveyID string) ([]model.SurveyAnswer, error) {
	var some []model.SurveyAnswer
	if err := tx.Raw(someAnswers, surveyID, randomNumber(), answersRewritten).Scan(&some).Error; err != nil {
		return nil, fmt.Errorf("take up answers of survey %s: %w", surveyID, err)
	}
	if short := answersRewritten - len(some); short > 0 { // Wrap around to the lowest IDs.
		var more []model.SurveyAnswer
		if err := tx.Raw(someAnswers, surveyID, 0, answersRewritten).Scan(&more).Error; err != nil {
			return nil, fmt.Errorf("take up answers of survey %s: %w", surveyID, err)
		}
		for _, a := range more {
			if len(some) < answersRewritten && !slices.ContainsFunc(some,
				func(b model.SurveyAnswer) bool { return a.ID == b.ID }) {
				some = append(some, a)
			}
		}
	}
	if len(some) == 0 {
		return nil, nil
	}
	ids := make([]int64, 0, len(some))
	for i, a := range some {
		plain, err := s.Vault.Decrypt(sheetField, a.Content)
		if err != nil {
			return nil, fmt.Errorf("open an answer of survey %s: %w", surveyID, err)
		}
		ids, some[i].Content = append(ids, a.ID), s.Vault.Encrypt(sheetField, plain)
	}
	if err := tx.Exec("DELETE FROM survey_answers WHERE id IN ?", ids).Error; err != nil {
		return nil, fmt.Errorf("take up answers of survey %s: %w", surveyID, err)
	}
	return some, nil
}

// randomNumber returns a random positive number that fits the INTEGER type of every supported database.
func randomNumber() int64 { return 1 + rand.Int64N(1<<31-2) }

// drawNumbers returns n distinct random IDs that no stored anonymous answer uses.
func drawNumbers(tx *gorm.DB, n int) ([]int64, error) {
	drawn := map[int64]bool{}
	for len(drawn) < n {
		more := make([]int64, 0, n)
		for len(drawn)+len(more) < n {
			if number := randomNumber(); !drawn[number] && !slices.Contains(more, number) {
				more = append(more, number)
			}
		}
		var taken []int64
		if err := tx.Raw(numbersTaken, more).Scan(&taken).Error; err != nil {
			return nil, fmt.Errorf("draw numbers: %w", err)
		}
		for _, number := range more {
			if !slices.Contains(taken, number) {
				drawn[number] = true
			}
		}
	}
	return slices.Collect(maps.Keys(drawn)), nil
}

func (s *Service) encryptAnonymousAnswer(answers opinion.Answers) (string, error) {
	text, err := opinion.Encode(answers)
	if err != nil {
		return "", err
	}
	plain, err := json.Marshal(content{json.RawMessage(text)})
	if err != nil {
		return "", fmt.Errorf("write down an answer: %w", err)
	}
	return s.Vault.Encrypt(sheetField, padText(string(plain))), nil
}

func (s *Service) decryptAnonymousAnswer(surveyID, sealed string) (opinion.Answers, error) {
	plain, err := s.Vault.Decrypt(sheetField, sealed)
	if err != nil {
		return nil, fmt.Errorf("open an answer of survey %s: %w", surveyID, err)
	}
	var c content
	if err := json.Unmarshal([]byte(strings.TrimSpace(plain)), &c); err != nil {
		return nil, fmt.Errorf("read an answer of survey %s: %w", surveyID, err)
	}
	return opinion.Decode(string(c.Answers))
}

// block is the size in bytes to whose multiple anonymous answers are padded, so that the ciphertext's length reveals
// little.
const block = 512

func padText(text string) string {
	return text + strings.Repeat(" ", (block-len(text)%block)%block)
}

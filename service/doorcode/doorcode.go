// Package doorcode generates the QR codes on door cards, posters and notices, which open the mini-program or the
// browser version.
package doorcode

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/document"
)

// Platform is the part of WeChat's API that generates mini-program codes (小程序码) and links.
type Platform interface {
	MiniCode(ctx context.Context, scene, page string) (picture []byte, mediaType string, err error)
	URLLink(ctx context.Context, page, query string) (link string, err error)
}

// Service generates QR codes for estates, buildings, stairwells, motions, surveys, meetings and notices.
type Service struct {
	DB       *store.DB
	Platform Platform
	// Account identifies the current mini-program, and is part of the cache key of its QR codes. A code that was cached
	// for another mini-program must not be used, because it would open that mini-program.
	Account string
	// Public is the base URL of the ordinary QR codes that are used while there is no mini-program. If it is empty, such a
	// code contains only the scene value (场景值), the short text that identifies what to open.
	Public string
	// OnPaper means that residents cannot take part by phone yet. Cards and posters then show no QR code, but details
	// such as the ballot box and a telephone number.
	OnPaper bool
	// InBrowser means that there is a WeChat official account (公众号) but no mini-program, so plain QR codes are used.
	InBrowser bool
	Hooks
	Now func() time.Time
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// Telephone returns the number that residents of an area can call, or "" if none is set.
	Telephone func(ctx context.Context, areaCode string) (string, error)
	// MaskQuote masks a text that quotes a notice like the notice itself.
	MaskQuote func(ctx context.Context, noticeID, text string) (string, error)
}

// target is the object that a QR code opens, such as a motion or notice. A code's scene value (场景值) normally contains
// the object's ID, and Scene is then empty. Scene is set if the value contains something else, such as a meeting's
// sign-in code.
type target struct {
	AreaCode, Label, Scene string
	ID                     string // set where the scene value does not contain the ID
	NoticeID               string // the notice that the label quotes
	BallotBox              string // the location of a motion's ballot box
	MotionKind             model.MotionKind
	PublicityDays          int        // for a notice; objections are accepted only during a publicity period (公示)
	PlaceType, PlaceID     string     // the place concerned, from a street down to a stairwell
	Since                  *time.Time // publication time; the object is not public before it
}

// kinds maps each kind of object that a QR code can open to a letter and to the query that looks the object up. The
// letter starts the code's scene value (场景值), the short text that says what to open, as in "m:ID" for a motion.
var kinds = map[string]struct{ letter, query string }{
	"estate": {"e", "SELECT area_code, name AS label, 'estate' AS place_type, id AS place_id FROM estates WHERE id = ?"},
	"building": {"b", `SELECT e.area_code, CONCAT(e.name, b.label) AS label, 'building' AS place_type, b.id AS place_id
FROM buildings b JOIN estates e ON e.id = b.estate_id WHERE b.id = ?`},
	"unit": {"u", `SELECT e.area_code, CONCAT(e.name, b.label, u.label) AS label, 'unit' AS place_type, u.id AS place_id
FROM units u JOIN buildings b ON b.id = u.building_id
JOIN estates e ON e.id = u.estate_id WHERE u.id = ?`},
	"meeting": {"s", `SELECT area_code, CONCAT(title, '（签到码 ', code, '）') AS label, code AS scene, notice_id
FROM meetings WHERE id = ? AND cancelled_at IS NULL`},
	"motion": {"m", `SELECT area_code, title AS label, scope_type AS place_type, scope_id AS place_id, ballot_box,
kind AS motion_kind FROM motions WHERE id = ? AND stage <> 'draft'`},
	"participation": {"p", `SELECT area_code, title AS label, scope_type AS place_type, scope_id AS place_id
FROM motions WHERE id = ? AND stage = 'sealed' AND door_list`},
	"survey": {"q", `SELECT area_code, title AS label, published_at AS since, audience_type AS place_type,
audience_id AS place_id FROM surveys WHERE id = ? AND stage = 'published'`},
	"notice": {"n", `SELECT area_code, title AS label, published_at AS since, audience_type AS place_type,
audience_id AS place_id, publicity_days, id AS notice_id FROM notices WHERE id = ? AND stage = 'published'`},
}

// meetingByScene selects the meeting that a scanned QR code refers to. The code's scene value (场景值) is either the
// meeting's sign-in code or its ID. Anyone may run this lookup, so it selects only the meeting's title as its label.
// The label on a printed card also shows the sign-in code.
const meetingByScene = `SELECT m.id, m.notice_id, m.area_code, m.title AS label, m.audience_type AS place_type,
m.audience_id AS place_id FROM (SELECT ? AS scene) s
JOIN meetings m ON (m.code = s.scene OR m.id = s.scene) WHERE m.cancelled_at IS NULL`

// Code is a generated QR code image with its label and scene value (场景值).
type Code struct {
	Label, Scene string
	Picture      []byte
	MediaType    string
}

// Page is the page that every mini-program code (小程序码) opens.
const Page = "pages/door/index"

// Destination is the object that a scanned QR code opens. It is public and contains no personal data.
type Destination struct {
	Type, ID, Label, Community string
	PlaceType, PlaceID         string // the street, community, estate, building or stairwell concerned
}

// Resolve returns the object that a QR code's scene value (场景值) refers to. It returns a not-found error for an unknown
// or unpublished object, such as a draft.
func (s *Service) Resolve(ctx context.Context, scene string) (Destination, error) {
	letter, id, _ := strings.Cut(scene, ":")
	for kind, k := range kinds {
		if k.letter != letter {
			continue
		}
		query := k.query
		if kind == "meeting" {
			query = meetingByScene
		}
		t, err := s.lookUpTarget(ctx, query, id)
		if err != nil {
			return Destination{}, err
		}
		if t.Since != nil && t.Since.After(s.Now()) {
			return Destination{}, fault.ErrNotFound
		}
		p := Destination{Type: kind, ID: cmp.Or(t.ID, id), Label: t.Label,
			PlaceType: t.PlaceType, PlaceID: t.PlaceID}
		if err := s.DB.Read(ctx).Raw("SELECT name FROM areas WHERE code = ?",
			t.AreaCode).Scan(&p.Community).Error; err != nil {
			return Destination{}, fmt.Errorf("find where a code leads to: %w", err)
		}
		return p, nil
	}
	return Destination{}, fault.ErrNotFound
}

// CheckExists returns a not-found error if the object does not exist, is outside the caller's area, or cannot have a QR
// code, as with a draft.
func (s *Service) CheckExists(ctx context.Context, caller model.Caller, kind, id string) error {
	_, err := s.findTarget(ctx, caller, kind, id)
	return err
}

func (s *Service) findTarget(ctx context.Context, caller model.Caller, kind, id string) (target, error) {
	k, known := kinds[kind]
	if !known {
		return target{}, fault.ErrNotFound
	}
	t, err := s.lookUpTarget(ctx, k.query, id)
	if err == nil && !caller.Covers(t.AreaCode) {
		return t, fault.ErrNotFound
	}
	return t, err
}

func (s *Service) lookUpTarget(ctx context.Context, query, id string) (t target, err error) {
	err = s.DB.Read(ctx).Raw(query, id).Take(&t).Error
	if err != nil {
		return t, fmt.Errorf("find what a code leads to: %w", store.NotFound(err))
	}
	t.Label = roster.MaskNumbersIn(t.Label)
	if t.NoticeID != "" {
		t.Label, err = s.MaskQuote(ctx, t.NoticeID, t.Label)
	}
	return t, err
}

func (t target) paperName() string {
	if t.MotionKind == model.Willingness {
		return "征询表"
	}
	return "表决票"
}

// CodeFor returns an object's mini-program code (小程序码), or a plain QR code while there is no mini-program. It returns
// ErrNotDrawn when WeChat fails.
func (s *Service) CodeFor(ctx context.Context, caller model.Caller, kind, id string) (Code, error) {
	t, err := s.findTarget(ctx, caller, kind, id)
	if err != nil {
		return Code{}, err
	}
	return s.drawCode(ctx, t.Label, kinds[kind].letter+":"+cmp.Or(t.Scene, id))
}

// MotionCodeImage returns the image of a motion's QR code, or nil when WeChat fails. Printing a result or ballot
// without a code is better than printing it late or with a code that does not work.
func (s *Service) MotionCodeImage(ctx context.Context, m *model.Motion) ([]byte, error) {
	return s.drawForPaper(ctx, "motion", m.ID, m.Title)
}

// DoorListCodeImage returns the image of the QR code that opens a finished vote's list of participating homes, or nil
// when WeChat fails.
func (s *Service) DoorListCodeImage(ctx context.Context, m *model.Motion) ([]byte, error) {
	return s.drawForPaper(ctx, "participation", m.ID, m.Title)
}

// SurveyCodeImage returns the image of a survey's QR code. It returns nil for a draft, when residents answer only on
// paper, and when WeChat fails.
func (s *Service) SurveyCodeImage(ctx context.Context, v *model.Survey) ([]byte, error) {
	if s.OnPaper || v.Stage == model.SurveyDraft {
		return nil, nil
	}
	return s.drawForPaper(ctx, "survey", v.ID, v.Title)
}

func (s *Service) drawForPaper(ctx context.Context, kind, id, title string) ([]byte, error) {
	c, err := s.drawCode(ctx, title, kinds[kind].letter+":"+id)
	if errors.Is(err, ErrNotDrawn) {
		return nil, nil
	}
	return c.Picture, err
}

func (s *Service) pageAddress(scene string) string {
	if s.Public == "" {
		return scene
	}
	return strings.TrimSuffix(s.Public, "/") + "/d/" + scene
}

const objectionsInvited = "公示期内可以提出书面异议和建议。"

// WriteCard writes an A4 card with an object's QR code and instructions, to be posted on a door. If s.OnPaper is set,
// the card has only the instructions for taking part on paper.
func (s *Service) WriteCard(ctx context.Context, caller model.Caller, kind, id string, w io.Writer) error {
	t, err := s.findTarget(ctx, caller, kind, id)
	if err != nil {
		return err
	}
	if s.OnPaper {
		lines, err := s.listPaperInstructions(ctx, kind, t)
		if err != nil {
			return err
		}
		return document.DoorCard(w, t.Label, lines, nil)
	}
	c, err := s.drawCode(ctx, t.Label, kinds[kind].letter+":"+cmp.Or(t.Scene, id))
	if err != nil {
		return err
	}
	words := []string{"打开微信扫一扫，找到您家。", "可以查看公告公示、参加表决和意愿征询、提出意见。", "不用手机的，请联系社区，纸质表决同样有效。"}
	switch kind {
	case "motion":
		words = []string{"打开微信扫一扫，查看全文并投票。", "截止以前可以更改，每次提交都有回执。", "不用手机的，请向社区领取" + t.paperName() + "，签名后交回。"}
	case "survey":
		words = []string{"打开微信扫一扫，找到您家后填写问卷。", "问卷截止以前都可以填写。", "不用手机的，请联系社区，工作人员入户登记。"}
	case "notice":
		words = []string{"打开微信扫一扫，查看全文和附件。", "不用手机的，请向社区索取纸质文本。"}
		if t.PublicityDays > 0 {
			words = slices.Insert(words, 1, objectionsInvited)
		}
	case "meeting":
		words = []string{"打开微信扫一扫，即可签到。", "会议开始前一小时起可以签到，会议结束为止。", "不用手机的，请在纸质签到表上签名。"}
	}
	return document.DoorCard(w, c.Label, words, c.Picture)
}

// listPaperInstructions returns the lines of a card or poster that tell residents what to do without a phone, such as
// how to hand in a paper ballot, and which number to call. t is the object that the card is about, and kind is its key
// in kinds, such as "motion" or "survey".
func (s *Service) listPaperInstructions(ctx context.Context, kind string, t target) ([]string, error) {
	lines := []string{"查看公告公示、参加表决、提出意见，请到社区办理。"}
	switch kind {
	case "motion":
		lines = []string{"请向社区领取" + t.paperName() + "，填好签名后投入票箱，或者交给上门的工作人员。", "票箱：" + t.BallotBox,
			"截止以前交回的有效。"}
	case "survey":
		lines = []string{"工作人员入户登记，也可以到社区填写。"}
	case "notice":
		lines = []string{"请向社区索取全文。"}
		if t.PublicityDays > 0 {
			lines[0] += objectionsInvited
		}
	case "meeting":
		lines = []string{"到会请在签到表上签名。"}
	}
	number, err := s.Telephone(ctx, t.AreaCode)
	if number != "" {
		lines = append(lines, "咨询电话："+number)
	}
	return lines, err
}

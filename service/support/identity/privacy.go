package identity

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/emmansun/gmsm/sm3"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/service/support/county"
)

// ErrPrivacyNotAccepted is returned when a resident has not agreed to the current version of the privacy notice.
var ErrPrivacyNotAccepted = fault.New(fault.Invalid, "privacy_not_accepted", "个人信息保护告知已有新版本，请阅读并同意后再继续")

//go:embed privacy.md
var privacyText string

// Agreement is the service agreement (用户服务协议). The privacy notice ends with it, so that
// one version covers both, also for a client that shows only the notice.
//
//go:embed agreement.md
var Agreement string

// Privacy returns the version and text of the current privacy notice (个人信息保护告知): what is stored about residents, why,
// for how long, and what they may request. The version is a digest of the text, so no change goes unnoticed. The notice
// names the street office of the given area. If the area does not determine a street, the notice uses a general wording
// instead of a name.
//
// Law: PIPL art. 17 (handler and contact, purpose, manner, categories, retention, rights), art. 30 (sensitive data),
// art. 35 (public bodies).
func (s *Service) Privacy(db *gorm.DB, area string) (version, text string, _ error) {
	d, err := county.ReadDivision(db)
	if err != nil {
		return "", "", err
	}
	name, contact := "您房屋所在地的街道办事处（乡镇人民政府）", ""
	if street, known := d.FindStreet(area); known {
		name, contact = d.County.Name+street.Office(), street.Telephone
		if d.IsFirst(street.Code) {
			contact = s.Contact
		}
	}
	if s.DataHandler != "" && s.DataHandler != name {
		name = s.DataHandler + "，具体事务由" + name + "办理"
	}
	text = strings.NewReplacer(
		"{{name}}", name,
		"{{contact}}", cmp.Or(contact, "请到街道办事处或者您所在社区居民委员会的服务窗口当面提出"),
		"{{retention}}", retentionWords(cmp.Or(s.RetentionDays, 3*365)),
	).Replace(privacyText + "\n" + Agreement)
	sum := sm3.Sum([]byte(text))
	return hex.EncodeToString(sum[:8]), text, nil
}

// PrivacyOfHome returns the privacy notice of the street that contains a home. For an unknown home it returns the
// notice of the first street or, if a street was added after set-up, one that names no street.
func (s *Service) PrivacyOfHome(db *gorm.DB, propertyID string) (version, text string, _ error) {
	const areaOfHome = "SELECT e.area_code FROM properties p JOIN estates e ON e.id = p.estate_id WHERE p.id = ?"
	var area string
	if err := db.Raw(areaOfHome, propertyID).Scan(&area).Error; err != nil {
		return "", "", fmt.Errorf("find the street of a home: %w", err)
	}
	return s.Privacy(db, area)
}

// ShowPrivacy returns the privacy notice for a home or, if propertyID is empty, for an area.
func (s *Service) ShowPrivacy(ctx context.Context, area, propertyID string) (version, text string, _ error) {
	if propertyID != "" {
		return s.PrivacyOfHome(s.DB.Read(ctx), propertyID)
	}
	return s.Privacy(s.DB.Read(ctx), area)
}

// CheckPrivacy returns ErrPrivacyNotAccepted unless version is the current version of the general privacy notice, or of
// the notice of the home's street.
func (s *Service) CheckPrivacy(db *gorm.DB, propertyID, version string) error {
	if general, _, err := s.Privacy(db, ""); err != nil || version == general {
		return err
	}
	if own, _, err := s.PrivacyOfHome(db, propertyID); err != nil || version == own {
		return err
	}
	return ErrPrivacyNotAccepted
}

func retentionWords(days int) string {
	if days%365 == 0 {
		return fmt.Sprintf("%d年", days/365)
	}
	return fmt.Sprintf("%d天", days)
}

const insertAcceptance = `INSERT INTO privacy_acceptances (id, resident_id, version, at)
SELECT ?, r.id, ?, ? FROM residents r WHERE r.id = ?
AND NOT EXISTS (SELECT 1 FROM privacy_acceptances a WHERE a.resident_id = r.id AND a.version = ?)`

// Accept records, once, that a resident agreed to a version of the privacy notice. The version must have passed
// CheckPrivacy.
func (s *Service) Accept(tx *gorm.DB, residentID, version string) error {
	return store.Exec(tx, "keep the acceptance of the privacy notice", insertAcceptance, store.NewID(), version, s.Now(),
		residentID, version)
}

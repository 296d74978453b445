package identity

import (
	"context"
	"crypto/rand"
	"encoding/base32"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/pquerna/otp"
	"github.com/pquerna/otp/hotp"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// Errors related to the second factor (动态口令), and to the password that a logged-in user must enter again.
var (
	ErrTOTPRequired   = fault.New(fault.Unauthenticated, "totp_required", "请输入动态口令")
	ErrTOTPEnrolled   = fault.New(fault.Conflict, "totp_enrolled", "已经启用动态口令；更换手机请先停用")
	ErrTOTPNotOffered = fault.New(fault.Conflict, "totp_not_offered", "请先获取动态口令密钥")
	ErrPasswordWrong  = fault.New(fault.Invalid, "password_wrong", "密码不正确")
	ErrTOTPCode       = fault.New(fault.Invalid, "totp_code_wrong", "动态口令不正确，请核对手机时间后重试")
)

const (
	totpSecret vault.Field = "staff.totp"

	totpPeriod  = 30 // length of a time step, in seconds
	totpDrift   = 1  // allowed clock drift in either direction, in time steps
	secretBytes = 20
	recoveries  = 10
)

var base32Plain = base32.StdEncoding.WithPadding(base32.NoPadding)

// Enrolment holds the TOTP secret for the user's authenticator app. It is shown only once.
type Enrolment struct {
	Secret string `json:"secret" doc:"the TOTP secret, which is returned only this once"`
	URI    string `json:"uri" doc:"the otpauth URI for the authenticator app, to be shown as a QR code"`
}

// OfferTOTP verifies the caller's password and generates a TOTP secret (动态口令) for their account. The secret has no
// effect until ConfirmTOTP; calling OfferTOTP again replaces it.
func (s *Service) OfferTOTP(ctx context.Context, caller model.Caller, password string) (Enrolment, error) {
	account, err := s.reauthenticate(ctx, caller, password, ErrPasswordWrong)
	if err != nil {
		return Enrolment{}, err
	}
	b := make([]byte, secretBytes)
	_, _ = rand.Read(b) // never fails since Go 1.24
	secret := base32Plain.EncodeToString(b)
	err = s.changeOwnAccount(ctx, caller, "offer_totp", func(tx *gorm.DB, account model.Staff) error {
		if account.TOTPSecret != "" {
			return ErrTOTPEnrolled
		}
		return tx.Exec("UPDATE staff SET totp_offered = ? WHERE id = ?", s.Vault.Encrypt(totpSecret, secret), caller.ID).Error
	})
	label := url.PathEscape("共缔:" + account.Username)
	query := url.Values{"secret": {secret}, "issuer": {"共缔"}, "period": {fmt.Sprint(totpPeriod)}, "digits": {"6"},
		"algorithm": {"SHA1"}}
	return Enrolment{Secret: secret, URI: "otpauth://totp/" + label + "?" + query.Encode()}, err
}

// ConfirmTOTP enables the second factor once the caller enters a correct code. It returns ten single-use recovery
// codes, for use if the phone is lost.
func (s *Service) ConfirmTOTP(ctx context.Context, caller model.Caller, code string) ([]string, error) {
	codes := make([]string, recoveries)
	err := s.changeOwnAccount(ctx, caller, "confirm_totp", func(tx *gorm.DB, account model.Staff) error {
		switch {
		case account.TOTPSecret != "":
			return ErrTOTPEnrolled
		case account.TOTPOffered == "":
			return ErrTOTPNotOffered
		}
		step, err := s.stepOf(account.TOTPOffered, code, 0)
		if err != nil {
			return err
		}
		if step == 0 {
			return ErrTOTPCode.At("body.code", "动态口令不正确")
		}
		err = tx.Exec("UPDATE staff SET totp_secret = totp_offered, totp_offered = '', totp_step = ? WHERE id = ?", step,
			caller.ID).Error
		if err != nil {
			return err
		}
		if err := tx.Exec("DELETE FROM staff_recovery WHERE staff_id = ?", caller.ID).Error; err != nil {
			return err
		}
		for i := range codes {
			codes[i] = newRecovery()
			if err := tx.Exec("INSERT INTO staff_recovery (staff_id, digest) VALUES (?, ?)", caller.ID,
				s.recoveryDigest(codes[i])).Error; err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return codes, nil
}

// DropTOTP disables the caller's own second factor, after verifying the password and a code. A wrong code counts as a
// wrong password.
func (s *Service) DropTOTP(ctx context.Context, caller model.Caller, password, code string) error {
	account, err := s.reauthenticate(ctx, caller, password, ErrPasswordWrong)
	if err != nil {
		return err
	}
	err = s.changeOwnAccount(ctx, caller, "drop_totp", func(tx *gorm.DB, account model.Staff) error {
		ok, err := s.checkSecondFactor(tx, account, code)
		if err != nil {
			return err
		}
		if !ok {
			return errSecondFactorWrong
		}
		return dropTOTP(tx, caller.ID)
	})
	if errors.Is(err, errSecondFactorWrong) {
		c := loginAttempt{account: account, subject: s.lockSubject(account.Username), caller: caller}
		return s.countWrongPassword(ctx, c, ErrTOTPCode.At("body.code", "动态口令不正确"))
	}
	return err
}

// ResetTOTP removes another account's second factor, for when its phone and recovery codes are lost.
func (s *Service) ResetTOTP(ctx context.Context, by model.Caller, id, reason string) error {
	return s.manageAccount(ctx, by, id, "reset_totp", reason, func(tx *gorm.DB, account model.Staff) error {
		if err := dropTOTP(tx, id); err != nil {
			return err
		}
		if who := s.awaitsConfirmation(by, account.Role); who != "" && account.UnconfirmedBy == "" {
			if err := tx.Exec("UPDATE staff SET unconfirmed_by = ? WHERE id = ?", who, id).Error; err != nil {
				return err
			}
		}
		return endSessions(tx, model.StaffSession, id, "")
	})
}

func dropTOTP(tx *gorm.DB, id string) error {
	return errors.Join(
		tx.Exec("UPDATE staff SET totp_secret = '', totp_offered = '', totp_step = 0 WHERE id = ?", id).Error,
		tx.Exec("DELETE FROM staff_recovery WHERE staff_id = ?", id).Error,
	)
}

// checkSecondFactor reports whether code is a valid TOTP or recovery code, and marks it as used. The account's row must
// be locked, so that no code works twice even under concurrent attempts.
func (s *Service) checkSecondFactor(tx *gorm.DB, account model.Staff, code string) (bool, error) {
	step, err := s.stepOf(account.TOTPSecret, code, account.TOTPStep)
	if err != nil {
		return false, err
	}
	if step > 0 {
		return true, tx.Exec("UPDATE staff SET totp_step = ? WHERE id = ?", step, account.ID).Error
	}
	used := tx.Exec("DELETE FROM staff_recovery WHERE staff_id = ? AND digest = ?", account.ID, s.recoveryDigest(code))
	return used.RowsAffected == 1, used.Error
}

// stepOf returns the TOTP time step that code matches, or 0 if none does. Steps up to and including the argument after
// are rejected as already used. sealed is the encrypted secret.
func (s *Service) stepOf(sealed, code string, after int64) (int64, error) {
	secret, err := s.Vault.Decrypt(totpSecret, sealed)
	if err != nil {
		return 0, fmt.Errorf("read a second factor: %w", err)
	}
	code = strings.TrimSpace(code)
	now := s.Now().Unix() / totpPeriod
	for step := now - totpDrift; step <= now+totpDrift; step++ {
		ok, err := hotp.ValidateCustom(code, uint64(step), secret,
			hotp.ValidateOpts{Digits: otp.DigitsSix, Algorithm: otp.AlgorithmSHA1})
		if err == nil && ok && step > after {
			return step, nil
		}
	}
	return 0, nil
}

func newRecovery() string {
	b := make([]byte, 10)
	_, _ = rand.Read(b) // never fails since Go 1.24
	text := strings.ToLower(base32Plain.EncodeToString(b))
	return text[:4] + "-" + text[4:8] + "-" + text[8:12] + "-" + text[12:]
}

func (s *Service) recoveryDigest(code string) string {
	return s.Vault.Index("staff.recovery", strings.ToLower(strings.TrimSpace(code)))
}

// reauthenticate verifies the caller's password again and returns their account. A wrong password returns refusal.
func (s *Service) reauthenticate(ctx context.Context, caller model.Caller, password string,
	refusal *fault.Error) (model.Staff, error) {
	account, err := s.readAccount(ctx, caller.ID)
	if err != nil {
		return account, err
	}
	c := loginAttempt{account: account, subject: s.lockSubject(account.Username), caller: caller}
	return account, s.checkPassword(ctx, c, password, refusal)
}

// changeOwnAccount locks the caller's own account, runs change on it, and writes an audit line.
func (s *Service) changeOwnAccount(ctx context.Context, caller model.Caller, verb string,
	change func(*gorm.DB, model.Staff) error) error {
	defer s.recent.Clear()
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		account, err := s.lockAccount(tx, caller.ID)
		if err != nil {
			return fmt.Errorf("hold an account: %w", err)
		}
		if err := change(tx, account); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, ownEntry(caller, verb))
	})
}

package doorcode

import (
	"cmp"
	"context"
	"encoding/base64"
	"fmt"
	"log/slog"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/service/document"
)

// ErrNotDrawn is returned when WeChat fails to generate the mini-program code for a card or poster.
var ErrNotDrawn = fault.New(fault.Unavailable, "code_not_drawn", "微信暂时没有响应，未能生成小程序码，请稍后重新打印")

// reasonsByCode maps WeChat's errcode to the message that explains to the clerk why no code was generated.
var reasonsByCode = map[int64]string{
	40013: "小程序的账号设置有误，请联系管理员",
	40125: "小程序的密钥设置有误，请联系管理员",
	40164: "服务器地址不在小程序的白名单内，请联系管理员",
	41030: "小程序尚未发布，请发布后重新打印",
	45009: "调用次数已达上限，请稍后重新打印",
	45011: "调用过于频繁，请一分钟后重新打印",
	48001: "小程序没有这项接口权限，请联系管理员",
}

const (
	pixels     = 430
	storedCode = "SELECT media_type, picture_base64 FROM door_codes WHERE account = ? AND scene = ?"
)

// drawCode returns the cached mini-program code of a scene value, or requests it from WeChat and caches it. Without a
// mini-program it returns a plain QR code; see Service.Public for its content.
func (s *Service) drawCode(ctx context.Context, label, scene string) (c Code, err error) {
	c = Code{Label: label, Scene: scene}
	if s.OnPaper || s.InBrowser {
		c.MediaType = "image/png"
		c.Picture, err = document.QR(s.pageAddress(scene), pixels)
		return c, err
	}
	var stored []struct{ MediaType, PictureBase64 string }
	if err := s.DB.Read(ctx).Raw(storedCode, s.Account, scene).Scan(&stored).Error; err != nil {
		return c, fmt.Errorf("read a stored code: %w", err)
	}
	if len(stored) > 0 {
		c.MediaType = stored[0].MediaType
		c.Picture, err = base64.StdEncoding.DecodeString(stored[0].PictureBase64)
		return c, err
	}
	if c.Picture, c.MediaType, err = s.Platform.MiniCode(ctx, scene, Page); err != nil {
		slog.WarnContext(ctx, "WeChat drew no code", "error", err)
		return c, explainNotDrawn(wechat.Code(err))
	}
	return c, s.storeCode(ctx, c)
}

func explainNotDrawn(errcode int64) error {
	if errcode == 0 {
		return ErrNotDrawn
	}
	reason := cmp.Or(reasonsByCode[errcode], wechat.Explain(errcode), "请稍后重新打印")
	return fault.New(fault.Unavailable, ErrNotDrawn.Code, fmt.Sprintf("微信未能生成小程序码（错误码 %d）：%s", errcode, reason))
}

func (s *Service) storeCode(ctx context.Context, c Code) error {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return tx.Table("door_codes").Clauses(clause.OnConflict{
			Columns:   []clause.Column{{Name: "account"}, {Name: "scene"}},
			DoUpdates: clause.AssignmentColumns([]string{"drawn_at"}), // Two clerks printed at the same time.
		}).Create(map[string]any{
			"account": s.Account, "scene": c.Scene, "media_type": c.MediaType, "drawn_at": s.Now().UTC(),
			"picture_base64": base64.StdEncoding.EncodeToString(c.Picture),
		}).Error
	})
	if err != nil {
		return fmt.Errorf("store a code: %w", err)
	}
	return nil
}

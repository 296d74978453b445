package identity_test

import (
	"errors"
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/wechat"
	"gongdi/service/support/identity"
)

func TestAPhoneIsKeptSealedAndShownMasked(t *testing.T) {
	each(t, func(t *testing.T, b *bench) {
		_, resident := b.resident("openid-1")
		number, err := b.Phone(ctx, "+86 199 0000 0001")
		b.must(err)
		if number != "19900000001" {
			t.Errorf("compared as %q", number)
		}
		b.must(store.Tx(ctx, b.db, func(tx *gorm.DB) error { return b.AttachPhone(ctx, tx, resident.ID, number) }))
		kept, masked, err := b.Resident(ctx, resident.ID)
		b.must(err)
		if masked != "199****0001" || strings.Contains(kept.Phone, number) || kept.PhoneIndex == "" {
			t.Errorf("shown %q, kept %q", masked, kept.Phone)
		}
		if _, err := b.Phone(ctx, ""); !errors.Is(err, wechat.ErrPhoneCodeInvalid) {
			t.Errorf("a used code: %v", err)
		}
		if _, _, err := b.Resident(ctx, "nobody"); !errors.Is(err, fault.ErrNotFound) {
			t.Errorf("nobody: %v", err)
		}
	})
}

func TestOnlyThePresentNoticeIsAccepted(t *testing.T) {
	each(t, func(t *testing.T, b *bench) {
		_, resident := b.resident("openid-1")
		version, _, err := b.ShowPrivacy(ctx, "", "")
		b.must(err)
		for _, other := range []string{"", "1", version + "0", strings.ToUpper(version) + " "} {
			if err := b.CheckPrivacy(b.db.Read(ctx), "", other); !errors.Is(err, identity.ErrPrivacyNotAccepted) {
				t.Errorf("%q: %v", other, err)
			}
		}
		b.must(b.CheckPrivacy(b.db.Read(ctx), "", version))
		for range 2 {
			b.must(store.Tx(ctx, b.db, func(tx *gorm.DB) error { return b.Accept(tx, resident.ID, version) }))
		}
		if n := b.count("SELECT COUNT(*) FROM privacy_acceptances WHERE resident_id = ?", resident.ID); n != 1 {
			t.Errorf("kept %d times", n)
		}
	})
}

func TestTheNoticeNamesTheOfficeAndItsVersionIsItsText(t *testing.T) {
	each(t, checkNotice)
}

func checkNotice(t *testing.T, b *bench) {
	read := func(contact string) (version, text string) {
		b.Contact = contact
		version, text, err := b.ShowPrivacy(ctx, "", "")
		b.must(err)
		return version, text
	}
	version, text := read("0857-0000000")
	if !strings.Contains(text, "金沙县鼓场街道办事处") || !strings.Contains(text, "0857-0000000") {
		t.Error("whom to ask is missing")
	}
	other, plainText := read("")
	if strings.Contains(text+plainText, "{{") {
		t.Error("a place was not filled in")
	}
	if again, _ := read("0857-0000000"); version != again || version == other || len(version) > 32 {
		t.Errorf("versions %q, %q, %q", version, again, other)
	}
	// PIPL art. 17: whoever, why, how, what, how long, which rights.
	for _, word := range []string{"个人信息处理者", "为什么处理", "怎样保存", "谁能看到", "保存多久", "您的权利", "撤回同意", "不满十四周岁"} {
		if !strings.Contains(text, word) {
			t.Errorf("nothing of %q", word)
		}
	}
}

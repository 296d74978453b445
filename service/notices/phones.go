package notices

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// OwnerPhone is the code of the warning that a notice has an owner's mobile number.
const OwnerPhone = "owner_phone"

// recordPhones adds to a notice's ListedPhones the owners' mobile numbers in some texts, so that they stay masked when
// the register no longer has them. Those include the spare numbers of the homes in the notice's street.
func (s *Service) recordPhones(db *gorm.DB, n *model.Notice, texts []string) error {
	isKnown := slicex.Set(n.ListedPhones.Numbers())
	numbers := slices.DeleteFunc(roster.FindMobilesIn(texts...), func(number string) bool { return isKnown[number] })
	listed, err := registry.FilterOwnersPhones(db, s.Vault, numbers)
	if err != nil {
		return err
	}
	spare, err := registry.FilterSparePhones(db, s.Vault, model.StreetOf(n.AreaCode), numbers)
	if err != nil {
		return err
	}
	n.ListedPhones = model.NewPhoneList(slices.Concat(n.ListedPhones.Numbers(), listed, spare))
	return nil
}

// filterAgreed returns those of the numbers whose holders agree that stand in the given texts. A consent thus ends when
// its number is taken out of the notice.
func filterAgreed(agreed []string, texts ...string) model.PhoneList {
	isAgreed := slicex.Set(agreed)
	isKept := func(number string) bool { return isAgreed[number] }
	return model.NewPhoneList(slicex.Filter(roster.FindMobilesIn(texts...), isKept))
}

// CheckPhones returns a warning if a notice has owners' mobile numbers, which says which of them residents will not
// see. The notice need not be stored.
func (s *Service) CheckPhones(ctx context.Context, notice *model.Notice) ([]Warning, error) {
	db := s.DB.Read(ctx)
	n := *notice
	texts := listTexts(&n)
	if n.ID == "" {
		if err := s.recordPhones(db, &n, texts); err != nil {
			return nil, err
		}
	}
	listed, err := s.findListedToday(db, texts...)
	if err != nil {
		return nil, err
	}
	isListed := slicex.Set(slices.Concat(listed, n.ListedPhones.Numbers()))
	phones := slicex.Filter(roster.FindMobilesIn(texts...), func(number string) bool { return isListed[number] })
	if len(phones) == 0 {
		return nil, nil
	}
	return []Warning{{Code: OwnerPhone, Message: describePhones(phones, newMask(&n, listed)), Phones: phones}}, nil
}

func describePhones(phones []string, isHidden mask) string {
	var sentences []string
	if hidden := slicex.Filter(phones, func(number string) bool { return isHidden[number] }); len(hidden) > 0 {
		sentences = append(sentences, "业主的手机号 "+joinFirst(hidden)+"，在居民的手机和张贴的打印件上会遮住中间四位")
	}
	if shown := slicex.Filter(phones, func(number string) bool { return !isHidden[number] }); len(shown) > 0 {
		sentences = append(sentences, "业主的手机号 "+joinFirst(shown)+"，已勾选本人同意公开，照原样显示")
	}
	return strings.Join(sentences, "。")
}

func joinFirst(phones []string) string {
	const most = 5
	if len(phones) <= most {
		return strings.Join(phones, "、")
	}
	return fmt.Sprintf("%s 等 %d 个", strings.Join(phones[:most], "、"), len(phones))
}

// BackfillPhones records the owners' mobile numbers in the notices that an earlier release stored, with their versions.
func (s *Service) BackfillPhones(ctx context.Context) error {
	ids, err := store.All[string](s.DB.Read(ctx), "the notices", "SELECT id FROM notices ORDER BY created_at DESC")
	if err != nil {
		return err
	}
	for _, id := range ids {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.backfillPhonesOf(tx, id) }); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) backfillPhonesOf(tx *gorm.DB, id string) error {
	n, err := store.First[model.Notice](tx, "notice "+id, s.DB.Locked(noticeByID), id)
	if err != nil || n == nil { // A draft may have been deleted meanwhile.
		return err
	}
	versions, err := listVersions(tx, id)
	if err != nil {
		return err
	}
	before := n.ListedPhones
	if err := s.recordPhones(tx, n, listTexts(n, versions...)); err != nil || n.ListedPhones == before {
		return err
	}
	return store.Exec(tx, "record the phone numbers in notice "+id, "UPDATE notices SET listed_phones = ? WHERE id = ?",
		n.ListedPhones, id)
}

package registry

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const (
	ownersWithoutIndex = "SELECT * FROM owners WHERE phone_end_index IS NULL AND id > ? ORDER BY id LIMIT ?"
	keyEnds            = `UPDATE owners SET phone_end_index = ?, document_end_index = ?, document_tail_index = ?,
name_index = ?
WHERE id = ? AND phone_end_index IS NULL AND phone = ? AND document = ?`
)

// BackfillSearchHashes backfills, in batches, the HMAC columns by which owners are searched by name or by the last
// digits of a phone or ID number. It returns nil only when no owner lacks them. An owner that cannot be decrypted
// causes an error but does not block the others. Several replicas may run it at once.
func (s *Service) BackfillSearchHashes(ctx context.Context) (failed error) {
	for after := ""; ; {
		var owners []model.Owner
		if err := s.DB.Read(ctx).Raw(ownersWithoutIndex, after, BatchSize).Scan(&owners).Error; err != nil {
			return fmt.Errorf("find owners to key: %w", err)
		}
		if len(owners) == 0 {
			if after == "" || failed != nil {
				return failed
			}
			after = "" // start again: an owner that was re-encrypted meanwhile has been skipped
			continue
		}
		after = owners[len(owners)-1].ID
		some := make([]ownerIndexes, len(owners))
		RunParallel(len(owners), func(i int) { some[i] = s.recomputeKeys(owners[i]) })
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			for i, o := range owners {
				if some[i].err != nil {
					continue
				}
				k := some[i].owner
				err := tx.Exec(keyEnds, k.PhoneEndIndex, k.DocumentEndIndex, k.DocumentTailIndex, k.NameIndex, o.ID, o.Phone,
					o.Document).Error
				if err != nil {
					return fmt.Errorf("key owner %s: %w", o.ID, err)
				}
			}
			return nil
		})
		for _, e := range some {
			failed = cmp.Or(failed, e.err)
		}
		if err != nil {
			return err
		}
	}
}

type ownerIndexes struct {
	owner model.Owner
	err   error
}

func (s *Service) recomputeKeys(o model.Owner) ownerIndexes {
	p, err := s.decryptOwner(o)
	if err != nil {
		return ownerIndexes{err: fmt.Errorf("read owner %s: %w", o.ID, err)}
	}
	return ownerIndexes{owner: s.encryptOwner(p, o.PropertyID, o.Position)}
}

// Operations that erase the personal data in bindings (绑定) and representations (代表资格).
var (
	EraseBindingContact = store.EmptyColumns("bindings", "name", "phone", "reason")
	// EraseBindingDetails erases two things that a resident gave when applying to link an account to a home (绑定): a
	// phone number for the clerk to call, and what the resident was trying to do in the mini-program. It is separate
	// from EraseBindingContact because these two can always be erased, whereas the name of a resident who has voted or
	// signed must be kept.
	EraseBindingDetails = store.EmptyColumns("bindings", "contact_phone", "came_for")
	EraseRepresentative = store.EmptyColumns("representations", "name", "phone", "phone_index", "words", "reason")
)

// EndBindingsOf ends all verified and pending bindings of a resident who closes their account.
func EndBindingsOf(tx *gorm.DB, residentID string, now time.Time) error {
	const end = `UPDATE bindings SET status = 'ended', decided_at = ? WHERE status IN ('pending', 'verified')
AND resident_id = ?`
	return store.Exec(tx, "end the bindings of a resident", end, now, residentID)
}

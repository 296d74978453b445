package files

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

// roomy is a place with so much room.
type roomy struct {
	Storage
	free uint64
}

func (r roomy) Free() (uint64, error) { return r.free, nil }

// TestNobodyFillsTheDisk has files that were sent before, by their rows alone.
func TestNobodyFillsTheDisk(t *testing.T) {
	dbtest.Each(t, func(t *testing.T, db *store.DB) {
		now := time.Now().UTC().Truncate(time.Millisecond)
		folder, err := OpenFolder("file:" + t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		defer folder.Close()
		s := service(t, db, folder, &now)
		send := func(who model.Caller) error {
			_, err := s.Upload(t.Context(), who, bytes.NewReader([]byte(pdf)))
			return err
		}
		for name, c := range map[string]struct {
			kind    model.SessionKind
			files   int
			size    int64
			about   string
			age     time.Duration
			refused bool
		}{
			"nine of 19 MiB that wait":       {model.ResidentSession, 9, 19 << 20, "", 0, false},
			"fifteen of 19 MiB that wait":    {model.ResidentSession, 15, 19 << 20, "", 0, true},
			"fifteen that were used":         {model.ResidentSession, 15, 19 << 20, "case", 0, false},
			"a gigabyte that was used":       {model.ResidentSession, 55, 19 << 20, "case", 0, true},
			"a gigabyte of the office":       {model.StaffSession, 55, 19 << 20, "case", 0, false},
			"two hundred small ones":         {model.StaffSession, 200, 1, "", 0, true},
			"fifteen that will be swept now": {model.ResidentSession, 15, 19 << 20, "", 49 * time.Hour, false},
		} {
			who := model.Caller{Kind: c.kind, ID: store.NewID()}
			err := store.Tx(t.Context(), db, func(tx *gorm.DB) error {
				for range c.files {
					f := model.File{ID: store.NewID(), OwnerKind: who.Kind, OwnerID: who.ID, Size: c.size, AboutType: c.about,
						CreatedAt: now.Add(-c.age)}
					if err := tx.Create(&f).Error; err != nil {
						return err
					}
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
			if err := send(who); errors.Is(err, ErrQuota) != c.refused || !c.refused && err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		s.Storage = roomy{folder, MinFreeBytes - 1}
		if err := send(model.Caller{Kind: model.StaffSession, ID: store.NewID()}); !errors.Is(err, ErrNoRoom) {
			t.Errorf("below the reserve: %v", err)
		}
	})
}

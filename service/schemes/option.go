package schemes

import (
	"cmp"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

const schemeOnBallot = "SELECT * FROM schemes WHERE id = ? AND estate_id = ? AND stage = 'open'"

// FindForOption implements motion.FindVersion for a ballot option that names a renewal scheme. It sets the option's
// scheme version, digest and funding text. It returns fault.ErrNotFound if that version is not published.
func FindForOption(db *gorm.DB, estateID string, o *model.Option) error {
	row, err := store.One[model.Scheme](db, "scheme "+o.Ref.ID, schemeOnBallot, o.Ref.ID, estateID)
	if err != nil {
		return err
	}
	v, err := readVersion(db, row, cmp.Or(o.Ref.Version, row.Published))
	if err != nil {
		return err
	}
	if v.As.Digest == "" {
		return fault.ErrNotFound
	}
	o.Ref.Version = v.As.Version
	o.Ref.Digest = v.As.Digest
	o.Financing = v.DescribeFinancing()
	return nil
}

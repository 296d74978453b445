package binding

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
)

const titlePhotoType = "binding"

// TitlePhotos returns the key under which an applicant's photos of the property certificate (房产证) are attached to a
// binding.
func TitlePhotos(bindingID string) model.About {
	return model.About{Type: titlePhotoType, ID: bindingID}
}

// checkPhotos returns a field error unless all files are pictures that the resident uploaded and that are not yet
// attached to anything.
func checkPhotos(tx *gorm.DB, residentID string, ids []string) error {
	if err := attachPhotos(tx, residentID, model.About{}, ids); err != nil {
		return err
	}
	for i, id := range ids {
		isPicture, err := files.IsPicture(tx, id)
		if err != nil {
			return err
		}
		if !isPicture {
			return fault.InvalidField(fmt.Sprintf("body.file_ids[%d]", i), "这里只能传照片")
		}
	}
	return nil
}

func attachPhotos(tx *gorm.DB, residentID string, to model.About, ids []string) error {
	return files.Attach(tx, model.Caller{Kind: model.ResidentSession, ID: residentID}, to, ids, "body.file_ids")
}

// takePhotos returns the ids of the photos to attach to a resident's request to be linked to a home (绑定申请). These are
// the photos just sent (named), after validation. If named is nil, the photos of the earlier pending request are
// reused.
//
// The third argument holds the resident's earlier bindings. The function detaches the photos from the pending ones,
// because a photo can belong to only one request. Photos left unattached are later deleted like any unused upload.
func takePhotos(tx *gorm.DB, residentID string, from []model.Binding, named []string) ([]string, error) {
	var detached []string
	for _, b := range from {
		if b.Status != model.BindingPending {
			continue
		}
		photos, err := files.ListIDs(tx, TitlePhotos(b.ID))
		if err != nil {
			return nil, err
		}
		detached = append(detached, photos...)
		if err := files.DetachExcept(tx, TitlePhotos(b.ID), nil); err != nil {
			return nil, err
		}
	}
	if named == nil {
		return detached, nil
	}
	return named, checkPhotos(tx, residentID, named)
}

// fillPhotos sets the FileIDs of the bindings that are pending.
func fillPhotos(db *gorm.DB, bindings []View) error {
	var pending []string
	for _, b := range bindings {
		if b.Status == model.BindingPending {
			pending = append(pending, b.ID)
		}
	}
	photos, err := files.IDsOf(db, titlePhotoType, pending)
	for i := range bindings {
		bindings[i].FileIDs = photos[bindings[i].ID]
	}
	return err
}

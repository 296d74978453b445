package binding

import "gongdi/model"

// TitlePhotos is what the photos of an applicant's title (房产证) are attached to.
func TitlePhotos(bindingID string) model.About { return model.About{Type: "binding", ID: bindingID} }

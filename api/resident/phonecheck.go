package resident

import (
	"bytes"
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/system/phonecheck"
)

// registerSamples declares the routes of a sample picture and a sample PDF. The residents' client opens them in its
// self-check, which tests that its features work on a phone. The routes need a log-in, so that the check also tests the
// short-lived links by which the client opens protected files.
func registerSamples(a *api.API) {
	serve := func(name, mediaType string, read func() ([]byte, error)) {
		api.Handle(a, getRoute("/phone-check/"+name, "文件", "a sample for the self-check"),
			func(context.Context, *struct{}) (*api.File, error) {
				content, err := read()
				return api.ShowFile(&model.File{ID: "sample", MediaType: mediaType}, bytes.NewReader(content), err)
			})
	}
	serve("picture", "image/jpeg", phonecheck.SamplePicture)
	serve("sample.pdf", "application/pdf", phonecheck.SamplePDF)
}

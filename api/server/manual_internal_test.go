package server

import (
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"testing"

	"github.com/gin-gonic/gin"
)

func requestManual(t *testing.T, address string) *httptest.ResponseRecorder {
	t.Helper()
	engine := gin.New()
	serveManual(engine)
	response := httptest.NewRecorder()
	engine.ServeHTTP(response, httptest.NewRequestWithContext(t.Context(), http.MethodGet, address, nil))
	return response
}

func TestEveryPageOfTheDocsIsServed(t *testing.T) {
	t.Parallel()
	err := fs.WalkDir(os.DirFS("../../docs"), ".", func(name string, _ fs.DirEntry, err error) error {
		if path.Ext(name) == ".md" && requestManual(t, "/manual/"+name).Code != http.StatusOK {
			t.Errorf("%s is not served; docs/embed.go lists the folders", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

package server

import (
	"compress/gzip"
	"fmt"
	"io"
	"log/slog"
	"mime"
	"net/http"
	"path"
	"sync"

	"github.com/gin-gonic/gin"
	swaggerui "github.com/swaggest/swgui/v5/static"

	"gongdi/clients"
)

// serveReference serves the API reference at /docs: our page, and Swagger UI.
func serveReference(engine *gin.Engine) {
	serve := func(address, name string, read func(name string) ([]byte, error)) {
		load := sync.OnceValues(func() ([]byte, error) { return read(name) })
		engine.GET(address, func(c *gin.Context) {
			content, err := load()
			if err != nil {
				slog.ErrorContext(c, "a file of the API reference cannot be read", "file", name, "error", err)
				c.AbortWithStatus(http.StatusInternalServerError)
				return
			}
			c.Header("Content-Security-Policy", pagePolicy)
			c.Data(http.StatusOK, mime.TypeByExtension(path.Ext(name)), content)
		})
	}
	serve("/docs", "reference/index.html", clients.Reference.ReadFile)
	serve("/docs/viewer.js", "reference/viewer.js", clients.Reference.ReadFile)
	serve("/docs/viewer.css", "reference/viewer.css", clients.Reference.ReadFile)
	serve("/docs/swagger-ui-bundle.js", "swagger-ui-bundle.js", readSwaggerFile)
	serve("/docs/swagger-ui.css", "swagger-ui.css", readSwaggerFile)
}

func readSwaggerFile(name string) ([]byte, error) {
	file, err := swaggerui.FS.Open(name + ".gz")
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := gzip.NewReader(file)
	if err != nil {
		return nil, fmt.Errorf("decompress %s: %w", name, err)
	}
	return io.ReadAll(content)
}

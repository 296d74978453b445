package api

import (
	"cmp"
	"context"

	"github.com/gin-gonic/gin"

	"gongdi/internal/accesslog"
)

// SetAccessLog sets the log to which every later request is written. A nil log turns access logging off.
func (a *API) SetAccessLog(log *accesslog.Log) { a.accessLog.Store(log) }

type entryInContext struct{}

// NoteAccount adds the account ID to the current request's access log entry.
func NoteAccount(ctx context.Context, id string) {
	if entry, logged := ctx.Value(entryInContext{}).(*accesslog.Entry); logged {
		entry.AccountID = id
	}
}

func (a *API) logAccess(c *gin.Context) {
	log := a.accessLog.Load()
	if log == nil {
		return
	}
	entry := &accesslog.Entry{Address: c.ClientIP(), Method: c.Request.Method, Route: cmp.Or(c.FullPath(), "none")}
	entry.Method = entry.Method[:min(len(entry.Method), 10)] // Truncate it: the client can send any text as the method.
	c.Request = c.Request.WithContext(context.WithValue(c.Request.Context(), entryInContext{}, entry))
	c.Next()
	entry.Status, entry.RequestID = c.Writer.Status(), c.Writer.Header().Get("X-Request-Id")
	log.Write(*entry)
}

package standin

import (
	"encoding/json"
	"net/http"
)

// Mount returns a handler that serves the SMS API at POST / and the stand-in's test controls under /_sms/. It passes
// all other requests to the given handler.
func (p *Provider) Mount(other http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", other)
	mux.Handle("POST /{$}", p)
	mux.HandleFunc("GET /_sms/{$}", func(w http.ResponseWriter, _ *http.Request) {
		p.withLock(func() { writeJSON(w, object{"account": Account, "templates": p.templates, "balance": p.balance}) })
	})
	mux.HandleFunc("GET /_sms/sent", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, p.Sent()) })
	mux.Handle("POST /_sms/templates", newControl(func(in struct{ ID, Text string }) { p.Approve(in.ID, in.Text) }))
	mux.Handle("POST /_sms/balance", newControl(func(in struct{ Parts int }) { p.SetBalance(in.Parts) }))
	mux.Handle("POST /_sms/faults", newControl(func(in Fault) { p.Fail(in) }))
	mux.Handle("POST /_sms/carriers", newControl(func(in struct{ Reason string }) { p.BlockAtCarriers(in.Reason) }))
	return mux
}

func newControl[T any](apply func(T)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var in T
		decoder := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<16))
		decoder.DisallowUnknownFields()
		if err := decoder.Decode(&in); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		apply(in)
		w.WriteHeader(http.StatusNoContent)
	}
}

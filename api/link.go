package api

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
)

// Settings of temporary file links. A browser that loads a picture or a document by URL cannot send the session's
// token. A session can therefore create a URL that opens one file for a few minutes. Each use of the URL checks that
// the session is still valid and may read the file.
const (
	linkLife              = 5 * time.Minute
	linkField vault.Field = "api.link"
	linkParam             = "key"
)

// AllowEmbedding sets the header that lets a page of another origin display a file, as WeChat's <image> and <audio> do.
// This is safe because cookies never authorize a file: the page can load only files that the URL itself authorizes.
func AllowEmbedding(h http.Header) { h.Set("Cross-Origin-Resource-Policy", "cross-origin") }

// LinkedFile pairs a file's API path with a short-lived URL that opens the file without a token.
type LinkedFile struct {
	Path string `json:"path" doc:"the path as it was given in the request"`
	URL  string `json:"url"`
}

// FileLinks is the response with the short-lived URLs of the requested files, and their expiry time.
type FileLinks struct {
	Items     []LinkedFile `json:"items"`
	ExpiresAt time.Time    `json:"expires_at"`
}

// LinkRequest is the request for short-lived URLs that open files without a token.
type LinkRequest struct {
	Authorization string `header:"Authorization" hidden:"true"`
	Body          struct {
		Paths []string `json:"paths" minItems:"1" maxItems:"100" doc:"the API paths, with their query strings, of requests that return a picture or document"`
	}
}

// Links returns a short-lived URL for each requested file path. It serves both residents and staff.
func (a *API) Links(_ context.Context, in *LinkRequest) (*Body[FileLinks], error) {
	_, token, _ := strings.Cut(in.Authorization, " ")
	until := a.now().Add(linkLife)
	out := FileLinks{Items: make([]LinkedFile, 0, len(in.Body.Paths)), ExpiresAt: until}
	for i, path := range in.Body.Paths {
		if !strings.HasPrefix(path, "/api/v1/") || strings.ContainsAny(path, "#\n") {
			return nil, fault.InvalidField("body.paths["+strconv.Itoa(i)+"]", "应为本接口的文件地址")
		}
		key := a.vault.Encrypt(linkField, strconv.FormatInt(until.Unix(), 10)+"\n"+path+"\n"+token)
		mark := "?"
		if strings.Contains(path, "?") {
			mark = "&"
		}
		out.Items = append(out.Items, LinkedFile{Path: path, URL: path + mark + linkParam + "=" + url.QueryEscape(key)})
	}
	return Answer(out), nil
}

// tokenOf returns the request's session token, from the Authorization header or, on a file route, from the encrypted
// key in the URL. It returns "" if there is none or the link is invalid or expired.
func (a *API) tokenOf(r Route, request *http.Request) string {
	scheme, token, _ := strings.Cut(request.Header.Get("Authorization"), " ")
	if strings.EqualFold(scheme, "Bearer") {
		return token
	}
	key := request.URL.Query().Get(linkParam)
	if !r.file || key == "" || a.vault == nil {
		return ""
	}
	said, err := a.vault.Decrypt(linkField, key)
	parts := strings.SplitN(said, "\n", 3)
	if err != nil || len(parts) != 3 {
		return ""
	}
	path, _, _ := strings.Cut(request.URL.RequestURI(), linkParam+"=")
	until, err := strconv.ParseInt(parts[0], 10, 64)
	if err != nil || a.now().Unix() > until || strings.TrimRight(path, "?&") != parts[1] {
		return ""
	}
	return parts[2]
}

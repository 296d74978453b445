package standin

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var authorization = regexp.MustCompile(
	`^TC3-HMAC-SHA256 Credential=([^/]+)/(\S+), SignedHeaders=(content-type;host[a-z;-]*), Signature=([0-9a-f]{64})$`)

// checkSignature verifies a request's TC3-HMAC-SHA256 signature, and returns an error code or "". It uses the real
// clock, as the SDK does.
func checkSignature(r *http.Request, body []byte) string {
	parts := authorization.FindStringSubmatch(r.Header.Get("Authorization"))
	seconds, err := strconv.ParseInt(r.Header.Get("X-TC-Timestamp"), 10, 64)
	signedAt := time.Unix(seconds, 0).UTC()
	switch {
	case parts == nil || err != nil:
		return "AuthFailure.InvalidAuthorization"
	case parts[1] != Account.SecretID:
		return "AuthFailure.SecretIdNotFound"
	case time.Since(signedAt).Abs() > 5*time.Minute:
		return "AuthFailure.SignatureExpire"
	}
	headers := r.Header.Clone()
	headers.Set("Host", r.Host)
	lines := []string{r.Method, r.URL.Path, r.URL.RawQuery}
	for name := range strings.SplitSeq(parts[3], ";") {
		lines = append(lines, name+":"+strings.ToLower(headers.Get(name)))
	}
	lines = append(lines, "", parts[3], fmt.Sprintf("%x", sha256.Sum256(body)))
	scope := signedAt.Format(time.DateOnly) + "/sms/tc3_request"
	signed := fmt.Sprintf("TC3-HMAC-SHA256\n%d\n%s\n%x", seconds, scope, sha256.Sum256([]byte(strings.Join(lines, "\n"))))
	key := []byte("TC3" + Account.SecretKey)
	for _, step := range append(strings.Split(scope, "/"), signed) {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(step))
		key = mac.Sum(nil)
	}
	if parts[2] != scope || parts[4] != hex.EncodeToString(key) {
		return "AuthFailure.SignatureFailure"
	}
	return ""
}

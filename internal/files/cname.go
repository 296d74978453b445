package files

import (
	"net/http"
	"strings"

	"github.com/minio/minio-go/v7/pkg/signer"
)

// cnameTransport sends object storage requests to a bucket's custom domain (自定义域名), where neither host nor path
// contains the bucket's name. The client library cannot build such URLs. The transport therefore removes the bucket's
// name from a path-style request, and signs the request again.
type cnameTransport struct {
	next           http.RoundTripper
	bucket, region string
	keys           Keys
}

func (c cnameTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.Path = strings.TrimPrefix(r.URL.Path, "/"+c.bucket)
	r.URL.RawPath = strings.TrimPrefix(r.URL.RawPath, "/"+c.bucket)
	return c.next.RoundTrip(signer.SignV4(*r, c.keys.Access, c.keys.Secret, "", c.region))
}

package files

import (
	"bytes"
	"context"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"gongdi/internal/files/filestest"
)

// openAtDomain leads every host name to a stand-in whose bucket answers only at oss.example.cn.
func openAtDomain(t *testing.T, query string) (*filestest.FakeBucket, *bucket, error) {
	shelf := &filestest.FakeBucket{Objects: map[string][]byte{}, Domain: "oss.example.cn"}
	web := httptest.NewServer(shelf)
	t.Cleanup(web.Close)
	dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, web.Listener.Addr().String())
	}
	b, err := openBucket(t.Context(), "s3://uploads/uploads/金沙 (1)?"+query, Keys{"access", "secret"}, dial)
	return shelf, b, err
}

func TestABucketWorksAtItsCustomDomain(t *testing.T) {
	shelf, b, err := openAtDomain(t, "endpoint=http://oss.example.cn&region=cn-chengdu&style=cname")
	if err != nil {
		t.Fatal(err)
	}
	if err := CheckWritable(t.Context(), b); err != nil || len(shelf.Names()) > 0 {
		t.Fatalf("%v, and left %v", err, shelf.Names())
	}
	for _, size := range []int64{0, 5, partSize + 1} {
		content := bytes.Repeat([]byte("abc"), int(size/3+1))[:size]
		if err := b.WriteObject(t.Context(), "night", bytes.NewReader(content), size); err != nil {
			t.Fatalf("%d bytes: %v", size, err)
		}
		if !bytes.Equal(shelf.Objects["uploads/金沙 (1)/night"], content) {
			t.Errorf("%d bytes are not among %q", size, shelf.Names())
		}
		if sizes, err := b.ListObjects(t.Context(), ".", true); err != nil || len(sizes) != 1 || sizes["night"] != size {
			t.Errorf("listed %v, %v", sizes, err)
		}
	}
}

func TestAWrongAddressOfOSSSaysWhatToSet(t *testing.T) {
	for query, want := range map[string]string{
		"endpoint=http://oss-cn-chengdu.aliyuncs.com&region=cn-chengdu": "style=cname",
		"endpoint=http://oss-cn-chengdu.aliyuncs.com":                   "style=cname",
		"endpoint=http://oss.example.cn&style=cname":                    "region",
	} {
		if _, _, err := openAtDomain(t, query); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", query, err)
		}
	}
}

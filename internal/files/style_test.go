package files

import (
	"context"
	"net"
	"net/http/httptest"
	"strings"
	"testing"

	"gongdi/internal/files/filestest"
)

// TestTheBucketIsInTheHostNameWhereTheServiceInsists leads every name to a server of the test's own.
func TestTheBucketIsInTheHostNameWhereTheServiceInsists(t *testing.T) {
	for endpoint, hostStyle := range map[string]bool{
		"cos.ap-guangzhou.myqcloud.com":            true,
		"obs.cn-southwest-2.myhuaweicloud.com":     true,
		"oss-cn-chengdu.aliyuncs.com":              true,
		"s3.cn-north-1.amazonaws.com.cn":           true,
		"files.example.cn&style=host":              true,
		"files.example.cn":                         false,
		"cos.ap-guangzhou.myqcloud.com&style=path": false,
	} {
		shelf := &filestest.FakeBucket{Objects: map[string][]byte{}, HostStyle: hostStyle}
		web := httptest.NewServer(shelf)
		dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
			return (&net.Dialer{}).DialContext(ctx, network, web.Listener.Addr().String())
		}
		b, err := openBucket(t.Context(), "s3://uploads/x?region=cn-north-1&endpoint=http://"+endpoint,
			Keys{"access", "secret"}, dial)
		if err != nil {
			t.Fatalf("%s: %v", endpoint, err)
		}
		if err := CheckWritable(t.Context(), b); err != nil || len(shelf.Names()) > 0 {
			t.Errorf("%s: %v, and left %v", endpoint, err, shelf.Names())
		}
		web.Close()
	}
}

func TestABucketThatRefusesWritesIsFoundAtTheStart(t *testing.T) {
	shelf, bucket := openShelf(t)
	shelf.ReadOnly = true
	if err := CheckWritable(t.Context(), bucket); err == nil || !strings.Contains(err.Error(), "Access Denied") {
		t.Errorf("%v", err)
	}
}

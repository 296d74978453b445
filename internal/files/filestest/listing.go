package filestest

import (
	"encoding/xml"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// listPage is the number of objects in one page of a listing. It is small, so that a client has to fetch several pages.
const listPage = 50

func (s *FakeBucket) listObjects(w http.ResponseWriter, query url.Values) {
	type object struct {
		Key  string
		Size int
	}
	var page struct {
		XMLName     xml.Name `xml:"ListBucketResult"`
		IsTruncated bool
		Contents    []object
	}
	for _, key := range slices.Sorted(maps.Keys(s.Objects)) {
		rest, below := strings.CutPrefix(key, query.Get("prefix"))
		if !below || key <= query.Get("marker") || query.Get("delimiter") == "/" && strings.Contains(rest, "/") {
			continue
		}
		if page.IsTruncated = len(page.Contents) == listPage; page.IsTruncated {
			break
		}
		page.Contents = append(page.Contents, object{key, len(s.Objects[key])})
	}
	_ = xml.NewEncoder(w).Encode(page) // the client reports a broken response
}

package journey

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestAVoiceNoteIsKeptBesideTheWords(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		resident, other := h.Resident("somebody"), h.Resident("somebody else")
		upload := func(content []byte) string {
			return h.Upload(resident, "/api/v1/files", "voice.amr", content).Want(201).Text("id")
		}
		file := func(fields map[string]any) apitest.Answer {
			fields["text"], fields["contact"] = "下水道堵塞", "none"
			return h.Post(resident, "/api/v1/complaints", fields)
		}
		voice := upload(recording(4000))
		filed := file(map[string]any{"voice_id": voice,
			"file_ids": []string{h.Upload(resident, "/api/v1/files", "a.png", photo(t)).Want(201).Text("id")}}).Want(201)
		id := filed.Text("id")
		heard := h.Get(resident, "/api/v1/complaints/"+id+"/files/"+voice).Want(200)
		if !bytes.Equal(heard.Raw, recording(4000)) || heard.Header.Get("Content-Type") != "audio/amr" {
			t.Errorf("%d bytes of %s", len(heard.Raw), heard.Header.Get("Content-Type"))
		}
		h.Get(other, "/api/v1/complaints/"+id+"/files/"+voice).Code(404, "not_found")
		h.Get(h.Department("market_regulation", apitest.Street), cases+id+"/files/"+voice).Code(404, "not_found")
		water := h.Department("water", apitest.Street)
		h.Get(water, cases+id+"/files/"+voice).Code(404, "not_found")
		clerk := h.Staff(model.RoleStreet, apitest.Street)
		h.Post(clerk, cases+id+"/accept", word()).Want(200)
		h.Post(clerk, cases+id+"/assign", word()).Want(200)
		h.Get(water, cases+id+"/files/"+voice).Want(200)
		for name, fields := range map[string]map[string]any{
			"一分钟": {"voice_id": upload(recording(2_400_001))},
			"一段":  {"voice_id": upload(recording(100)), "file_ids": []string{upload(recording(100))}},
			"录音":  {"voice_id": h.Upload(resident, "/api/v1/files", "a.png", photo(t)).Want(201).Text("id")},
			"文件":  {"voice_id": h.Upload(other, "/api/v1/files", "voice.amr", recording(100)).Want(201).Text("id")},
		} {
			if got := file(fields).Code(422, "invalid_request"); !strings.Contains(string(got.Raw), name) ||
				!strings.Contains(string(got.Raw), "body.voice_id") {
				t.Errorf("%s: %s", name, got.Raw)
			}
		}
		s.Get(s.clerk, cases+id+"/files/"+voice).Want(200)
	})
}

func TestARecordingIsServedInRanges(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	s := open(t, h)
	resident := h.Resident("somebody")
	whole := recording(4000)
	voice := h.Upload(resident, "/api/v1/files", "voice.amr", whole).Want(201).Text("id")
	id := h.Post(resident, "/api/v1/complaints", object{"text": "下水道堵塞", "contact": "none", "voice_id": voice}).
		Want(201).Text("id")
	size := len(whole)
	for prefix, token := range map[string]string{"/api/v1": resident, "/api/v1/staff": s.clerk} {
		path := prefix + "/complaints/" + id + "/files/" + voice
		link := h.Post(token, prefix+"/file-links", object{"paths": []string{path}}).Want(200).Text("items", 0, "url")
		for _, c := range []struct {
			ranges       string
			status       int
			content      []byte
			contentRange string
		}{
			{"bytes=0-1", 206, whole[:2], fmt.Sprintf("bytes 0-1/%d", size)},
			{"bytes=10-", 206, whole[10:], fmt.Sprintf("bytes 10-%d/%d", size-1, size)},
			{"bytes=-3", 206, whole[size-3:], fmt.Sprintf("bytes %d-%d/%d", size-3, size-1, size)},
			{"bytes=0-0,2-2", 200, whole, ""},
			{"", 200, whole, ""},
		} {
			got := h.Do("GET", "", link, nil, "Range", c.ranges).Want(c.status)
			if !bytes.Equal(got.Raw, c.content) || got.Header.Get("Content-Range") != c.contentRange ||
				got.Header.Get("Content-Type") != "audio/amr" {
				t.Errorf("%q: %d bytes with %v", c.ranges, len(got.Raw), got.Header)
			}
		}
		h.Do("GET", "", link, nil, "Range", fmt.Sprintf("bytes=%d-", size)).Want(416)
		h.Do("GET", "", path, nil, "Range", "bytes=0-1").Code(401, "token_missing")
	}
}

func TestAPetitionIsAnotherTrackAndListsAreSearched(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		resident := h.Resident("somebody")
		id := h.Post(resident, "/api/v1/complaints", map[string]any{"text": "下水道堵塞", "contact": "none",
			"estate_id": s.estates["临江花园"], "place": "3栋"}).Want(201).Text("id")
		h.Post(s.clerk, cases+id+"/refuse", word("text", "已在信访办登记")).Want(200)
		if got := h.Get(resident, "/api/v1/complaints/"+id).Want(200); got.Text("status") != "refused" ||
			!strings.Contains(string(got.Raw), "信访工作条例") {
			t.Errorf("%s", got.Raw)
		}
		for query, want := range map[string]float64{"3栋": 1, "4栋": 0, "临江": 1, "水务": 1, "没有": 0, "%25": 0, "_": 0} {
			if n := h.Get(s.clerk, "/api/v1/staff/complaints?q="+query).Want(200).Number("total"); n != want {
				t.Errorf("%s finds %v", query, n)
			}
		}
	})
}

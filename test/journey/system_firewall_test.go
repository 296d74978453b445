package journey

import (
	"bytes"
	"testing"

	"gongdi/api/apitest"
)

func TestAQueuedPutMatchesItsKeyWhenItComesAgainAsAPost(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", object{"kind": "ordinary", "subject": "scheme", "include_uses": []string{}})
		voter, home := homeOf(s.voters(motion)[0])
		owner := s.bind("owner", home, "owner")
		ballot := "/api/v1/motions/" + motion + "/ballots/" + voter
		send := func(method, query, choice, key string) apitest.Answer {
			return s.Do(method, owner, ballot+query, object{"choice": choice}, "Idempotency-Key", key)
		}

		first := send("PUT", "", "agree", "first").Want(200)
		send("POST", "?z=1&_method=PUT&a=%7E", "oppose", "second").Want(200)
		if again := send("POST", "?_method=PUT", "agree", "first").Want(200); !bytes.Equal(again.Raw, first.Raw) {
			t.Errorf("%s\nthen %s", first.Raw, again.Raw)
		}
		send("PUT", "?z=1&a=%7E", "oppose", "second").Want(200)
		send("POST", "?_method=PUT", "abstain", "first").Code(409, "idempotency_key_reused")

		counted := s.Get(owner, "/api/v1/motions/"+motion).Want(200).Text("my_ballots", 0, "choice")
		if n := s.count("SELECT COUNT(*) FROM ballots"); n != 2 || counted != "oppose" {
			t.Errorf("%d ballots are stored, and %s counts", n, counted)
		}
	})
}

package evidence

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"math/bits"
	"slices"
	"strings"
	"testing"
)

// rfcRoot is the recursive definition of RFC 6962 section 2.1.
func rfcRoot(leaves []Leaf) node {
	if len(leaves) == 1 {
		return leaves[0].hash()
	}
	split := 1 << (bits.Len(uint(len(leaves)-1)) - 1)
	left, right := rfcRoot(leaves[:split]), rfcRoot(leaves[split:])
	return hashPair(left[:], right[:])
}

func TestEveryVotersPathLeadsToTheSignedRoot(t *testing.T) {
	for voters := 1; voters <= 19; voters++ {
		s := newSample(t, voters, uint64(voters))
		tree, root := NewTree(s.facts, s.roll, s.lines), s.compose().Ballots.Root
		if want := rfcRoot(tree.leaves); root != hex.EncodeToString(want[:]) {
			t.Fatalf("%d voters: the root is not that of RFC 6962", voters)
		}
		for _, voter := range s.roll {
			leaf, path, found := tree.Path(voter.Ref)
			if !found || leaf.Ref != voter.Ref || leaf.RootBy(path) != root {
				t.Fatalf("%d voters: %+v does not lead to the root", voters, leaf)
			}
			if leaf.Version++; leaf.RootBy(path) == root {
				t.Fatalf("%d voters: another version leads to the root too", voters)
			}
		}
		if _, _, found := tree.Path("nobody"); found {
			t.Error("a stranger has a path")
		}
	}
}

func TestALeafIsHashedAsDocumented(t *testing.T) {
	leaf := Leaf{MotionID: "m", Ref: "r1", State: LeafCounted, Version: 2, Digest: "ab", Versions: 3}
	text := "\x00gongdi-leaf/1\nmotion_id 1:m\nref 2:r1\nstate 7:counted\nversion 1:2\ndigest 2:ab\nversions 1:3\n" +
		"voided_at 0:\n"
	if got := leaf.RootBy(nil); got != digestOf([]byte(text)) {
		t.Errorf("got %s", got)
	}
}

func TestAResultSignsNoChoicesByChannel(t *testing.T) {
	sealed := newSample(t, 25, 3).compose()
	text, err := json.Marshal(sealed.Tally.ByChannel)
	if err != nil || strings.Contains(string(text), "agree") || strings.Contains(string(text), "oppose") {
		t.Errorf("%s, %v", text, err)
	}
	var sum Count
	for _, c := range sealed.Tally.ByChannel {
		sum.addCount(*c.Participating)
	}
	if sealed.Format != "gongdi-result/3" || sum != sealed.Tally.Participating {
		t.Errorf("%s: the channels have %v of %v", sealed.Format, sum, sealed.Tally.Participating)
	}
}

func TestANewerFormatAsksForANewerProgram(t *testing.T) {
	s := newSample(t, 3, 4)
	for _, c := range []struct{ file, old, newer string }{
		{resultFile, `"gongdi-result/3",`, `"gongdi-result/4", "tally": 7,`},
		{resultFile, `"gongdi-result/3",`, `"gongdi-result/3", "requires": ["options", "ranked_choice"],`},
		{manifestFile, "gongdi-evidence/1", "gongdi-evidence/2"},
	} {
		p := unpack(t, s.bundle(t))
		p.content[c.file] = bytes.Replace(p.content[c.file], []byte(c.old), []byte(c.newer), 1)
		packed := p.pack(t)
		if _, err := Verify(bytes.NewReader(packed), int64(len(packed)), nil); !errors.Is(err, ErrNewerFormat) {
			t.Errorf("%s: %v", c.newer, err)
		}
	}
	if _, err := ParseReceipt([]byte(`{"format": "gongdi-receipt/2"}`)); !errors.Is(err, ErrNewerFormat) {
		t.Errorf("a newer receipt: %v", err)
	}
	if _, err := ParseReceipt([]byte(`{}`)); !errors.Is(err, ErrReceiptUnreadable) {
		t.Errorf("no receipt: %v", err)
	}
}

func TestEachVersionHasItsOwnReceiptNumber(t *testing.T) {
	s := newSample(t, 10, 5)
	var numbers []string
	for _, l := range s.lines {
		r, err := s.key.Receipt(l.Version, l.Recorded)
		if err != nil || len(r.Number) != 9 || slices.Contains(numbers, r.Number) {
			t.Fatalf("number %q, %v", r.Number, err)
		}
		numbers = append(numbers, r.Number)
		if r.Number = "0000 0000"; !errors.Is(r.Verify(s.key.Public()), ErrReceiptUnsigned) {
			t.Error("a receipt with another number verifies")
		}
		if r.Number = ""; r.Verify(s.key.Public()) != nil {
			t.Error("a receipt from before there were numbers does not verify")
		}
	}
}

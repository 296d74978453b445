package evidence

import (
	"encoding/hex"
	"slices"

	"github.com/emmansun/gmsm/sm3"
)

// Chain returns the head of the hash chain over all ballot versions of a motion in time order, and their number. The
// chain starts from the motion's ID and the voter roll's digest; each link is the SM3 of the previous link and the next
// recorded digest. Omitting or adding a version, or changing its digest or its place in that order, changes the head.
func Chain(motionID, rollDigest string, lines []BallotLine) (head string, count int64) {
	if !slices.IsSortedFunc(lines, byTime) {
		lines = slices.SortedStableFunc(slices.Values(lines), byTime)
	}
	start := newRecord(chainFormat)
	start.addField("motion_id", motionID)
	start.addField("roll", rollDigest)
	link := sm3.Sum(start)
	pair := make([]byte, 0, 2*len(link))
	for _, l := range lines {
		pair = append(append(pair[:0], link[:]...), linkOf(l.Recorded)...)
		link = sm3.Sum(pair)
	}
	return hex.EncodeToString(link[:]), int64(len(lines))
}

// linkOf returns the bytes of a lower-case hexadecimal SM3 digest. For any other text, such as a damaged digest, it
// returns that text's SM3, so that the result always has the length of a digest.
func linkOf(digest string) []byte {
	b, err := hex.DecodeString(digest)
	if err == nil && len(b) == sm3.Size && hex.EncodeToString(b) == digest {
		return b
	}
	sum := sm3.Sum([]byte(digest))
	return sum[:]
}

func byTime(a, b BallotLine) int { return a.Compare(b.Version) }

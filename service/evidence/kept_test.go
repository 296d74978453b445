package evidence

import (
	"os"
	"testing"
)

// They were sealed as gongdi-result/1 and /2, and are never written anew.
const (
	keptPath   = "testdata/bundle.zip"
	secondPath = "testdata/bundle-2.zip"
)

func keptBundle(t testing.TB) []byte {
	t.Helper()
	bundle, err := os.ReadFile(keptPath)
	if err != nil {
		t.Fatal(err)
	}
	return bundle
}

// A bundle lies in somebody's drawer for ten years: these must stay sound,
// whatever becomes of the program.
func TestABundleFromEarlierStaysSound(t *testing.T) {
	for bundle, pem := range map[string]string{keptPath: "testdata/key.pem", secondPath: "testdata/key-2.pem"} {
		text, err := os.ReadFile(pem)
		if err != nil {
			t.Fatal(err)
		}
		key, err := ParsePublicKey(string(text))
		if err != nil {
			t.Fatal(err)
		}
		kept, err := os.ReadFile(bundle)
		if err != nil {
			t.Fatal(err)
		}
		if report := verify(t, kept, key); !report.IsValid() || report.Tally.Roll.Heads != 6 {
			t.Errorf("%s: %+v", bundle, report.Findings)
		}
	}
}

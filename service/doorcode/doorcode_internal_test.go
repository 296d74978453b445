package doorcode

import (
	"testing"

	"gongdi/internal/store"
)

// longestScene is what the platform takes of a code, in characters.
const longestScene = 32

func TestASceneSaysWhatItLeadsToAndFitsTheCode(t *testing.T) {
	of := map[string]string{}
	for kind, k := range kinds {
		if other, taken := of[k.letter]; taken {
			t.Errorf("%q leads to a %s and to a %s", k.letter, kind, other)
		}
		of[k.letter] = kind
		if scene := k.letter + ":" + store.NewID(); len(scene) > longestScene {
			t.Errorf("the scene of a %s has %d characters", kind, len(scene))
		}
	}
}

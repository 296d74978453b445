package roster

import (
	"slices"
	"testing"
	"unicode"
)

func TestTwoCodesOfOneCharacterAreOneName(t *testing.T) {
	for listed, typed := range map[string]string{
		"刘\ue863": "刘䶮", "\u2ee9试\u2f42": "黄试文", "\u2ee2试\u2ef0": "马试龙", "\uf9e1试": "李试", "王\U0002f800": "王丽",
		"陈\ue816": "陈𠂇", "试\ue815": "试厂", "刘\ue863（户主）": "刘䶮", "刘\ue863先生": "刘䶮",
	} {
		if NameKey(listed) != NameKey(typed) || !slices.Equal(Names(listed, 1), []string{typed}) {
			t.Errorf("%+q is read as %q and compared as %q, want %s", listed, Names(listed, 1), NameKey(listed), typed)
		}
	}
	for one, other := range map[string]string{"黃试文": "黄试文", "刘龑": "刘\ue863", "刘\ue000": "刘\ue001", "山\ufa11": "山崎"} {
		if NameKey(one) == NameKey(other) {
			t.Errorf("%+q and %+q are one name", one, other)
		}
	}
	if got := MaskName(Person, "刘试\ue863"); got != "刘*䶮" {
		t.Errorf("masked as %+q", got)
	}
}

func TestEveryRadicalAndPrivateIdeographHasAStandardCode(t *testing.T) {
	for _, block := range [][2]rune{{0x2E81, 0x2E99}, {0x2E9B, 0x2EF3}, {0x2F00, 0x2FD5}, {0xE815, 0xE864}, {0xF900, 0xFA6D}} {
		for r := block[0]; r <= block[1]; r++ {
			if got := StandardCharacter(r); !unicode.Is(unicode.Unified_Ideograph, got) || StandardCharacter(got) != got {
				t.Errorf("%U becomes %U", r, got)
			}
		}
	}
}

package roster

import "testing"

func TestDocumentKindsAreReadAsListsNameThem(t *testing.T) {
	for in, want := range map[string]DocumentKind{
		"身份证": IDCard, "居民身份证": IDCard, "中华人民共和国居民身份证": IDCard, "临时居民身份证": IDCard, "id_card": IDCard,
		"护照": Passport, "外国护照": Passport, "中国护照": Passport, "香港特区护照": Passport, "Passport": Passport,
		"军官证": OfficerCard, "士官证": OfficerCard, "士兵证": OfficerCard, "武警警官证": OfficerCard, "文职干部证": OfficerCard,
		"港澳居民来往内地通行证": HKMacaoPermit, "回乡证": HKMacaoPermit, "港澳通行证": HKMacaoPermit, "hk_macao_permit": HKMacaoPermit,
		"台湾居民来往大陆通行证": TaiwanPermit, "台胞证": TaiwanPermit, " 台 胞 证 ": TaiwanPermit,
		"港澳台居民居住证": ResidencePermit, "港澳居民居住证": ResidencePermit, "台湾居民居住证": ResidencePermit,
		"外国人永久居留身份证": ResidencePermit, "外国人永久居留证": ResidencePermit,
		"户口簿": OtherDocument, "户口本": OtherDocument, "香港永久性居民身份证": OtherDocument, "组织机构代码证": OtherDocument,
		"其他":       OtherDocument,
		"统一社会信用代码": "", "营业执照": "", "": "", "无": "", "/": "",
	} {
		if got := DocumentKindOf(in); got != want {
			t.Errorf("DocumentKindOf(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestEachKindOfDocumentHasItsOwnNumbers(t *testing.T) {
	citizen, permit, foreigner := "11010519491231002X", resident("81000019900101001"), resident("91184019900101001")
	for _, c := range []struct {
		kind       DocumentKind
		sound, not []string
	}{
		{IDCard, []string{citizen}, []string{"E12345678", "110105194912310021", ""}},
		{"", []string{citizen}, []string{"E12345678", ""}},
		{Passport, []string{"E12345678", "EA1234567", "G12345678", "C01X00T47", "123456789"},
			[]string{citizen, "E1234", "ABCDEFGH", "19900000001", ""}},
		{OfficerCard, []string{"军字第1234567号", "海字第20011234号", "1234567", "士字第20091234567号"}, []string{"军字第号", citizen, ""}},
		{HKMacaoPermit, []string{"H12345678", "M1234567801", "C12345678"}, []string{"H1234567", "E12345678", "12345678", ""}},
		{TaiwanPermit, []string{"12345678", "0012345601", "0012345601(B)"}, []string{"1234567", "H12345678", ""}},
		{ResidencePermit, []string{permit, foreigner, "USA110090010112"}, []string{permit[:17], "H12345678", ""}},
		{OtherDocument, []string{"A123456(7)", citizen, "052012345"}, []string{"110105194912310021", "12", "不清楚", ""}},
		{"library_card", nil, []string{citizen, "1234567"}},
	} {
		for _, n := range c.sound {
			if !CheckDocument(c.kind, n, today) {
				t.Errorf("%q: %s is not sound", c.kind, n)
			}
		}
		for _, n := range c.not {
			if CheckDocument(c.kind, n, today) {
				t.Errorf("%q: %q is sound", c.kind, n)
			}
		}
	}
}

func TestANumberWithoutItsKindIsJudgedByWhatItPlainlyIs(t *testing.T) {
	for _, c := range []struct {
		name   string
		said   DocumentKind
		number string
		owner  string
		kind   Kind
		from   DocumentKind
		sound  bool
	}{
		{"a citizen", "", "11010519491231002X", "陈试甲", Person, IDCard, true},
		{"a resident of Hong Kong", "", resident("81000019900101001"), "陈试甲", Person, ResidencePermit, true},
		{"a foreigner with a residence permit", "", resident("91184019900101001"), "陈试甲", Person, ResidencePermit, true},
		{"a passport", "", "E12345678", "陈试甲", Person, Passport, true},
		{"a permit", "", "H12345678", "陈试甲", Person, HKMacaoPermit, true},
		{"an officer's card", "", "军字第1234567号", "陈试甲", Person, OfficerCard, true},
		{"digits that may be the rest of a number", "", "12345678", "陈试甲", Person, "", false},
		{"the same where the list says what they are", TaiwanPermit, "12345678", "陈试甲", Person, TaiwanPermit, true},
		{"a number of another kind than said", IDCard, "E12345678", "陈试甲", Person, IDCard, false},
		{"a company in a column of identity cards", IDCard, "91350100M000100Y43", "金沙酒业", Organisation, "", true},
		{"a company's older code", OtherDocument, "73800123-4", "某某公司", Organisation, OtherDocument, true},
		{"no number", Passport, "", "陈试甲", Person, "", false},
	} {
		kind, from, sound := ClassifyDocument(c.said, c.number, c.owner, today)
		if kind != c.kind || from != c.from || sound != c.sound {
			t.Errorf("%s: %s, %q, %v", c.name, kind, from, sound)
		}
	}
}

func TestOneDocumentHasOneKey(t *testing.T) {
	for _, c := range []struct {
		name string
		a, b [2]string
		same bool
	}{
		{"a citizen's number under whatever name", [2]string{"id_card", "11010519491231002X"},
			[2]string{"other", "11010519491231002X"}, true},
		{"a permit that was renewed", [2]string{"hk_macao_permit", "H1234567801"}, [2]string{"hk_macao_permit", "H12345678"},
			true},
		{"an old and a new card of Taiwan", [2]string{"taiwan_permit", "1234567801(B)"},
			[2]string{"taiwan_permit", "12345678"}, true},
		{"an officer's card with and without the words", [2]string{"officer_card", "军字第1234567号"},
			[2]string{"officer_card", "军字1234567"}, true},
		{"equal numbers of two kinds", [2]string{"passport", "12345678"}, [2]string{"taiwan_permit", "12345678"}, false},
		{"two services", [2]string{"officer_card", "军字第1234567号"}, [2]string{"officer_card", "海字第1234567号"}, false},
	} {
		a, b := DocumentKey(DocumentKind(c.a[0]), c.a[1], "陈试甲"), DocumentKey(DocumentKind(c.b[0]), c.b[1], "陈试甲（户主）")
		if (a == b) != c.same {
			t.Errorf("%s: %s, %s", c.name, a, b)
		}
	}
	if got := DocumentKey(IDCard, "11010519491231002X", "陈试甲"); got != "11010519491231002X" {
		t.Errorf("a citizen's key is the number as ever, not %s", got)
	}
}

func TestAFamilysBookletJoinsNoTwoPeople(t *testing.T) {
	if DocumentKey(OtherDocument, "052012345", "陈试甲") == DocumentKey(OtherDocument, "052012345", "陈试乙") {
		t.Error("two people of one 户口簿 have one key")
	}
}

func TestTheEndOfANumberIsToldInLettersAndDigits(t *testing.T) {
	for _, c := range []struct {
		kind         DocumentKind
		number, want string
	}{
		{IDCard, "11010519491231002X", "31002X"},
		{Passport, "E12345678", "345678"},
		{OfficerCard, "军字第1234567号", "234567"},
		{OfficerCard, "军字第12345号", "12345"},
		{HKMacaoPermit, "H1234567801", "345678"},
		{HKMacaoPermit, "H12345678", "345678"},
		{TaiwanPermit, "12345678", "345678"},
		{"", "9876543210987", "210987"},
		{"", "123", ""},
		{"", "", ""},
	} {
		if got := DocumentEnd(c.kind, c.number, 6); got != c.want {
			t.Errorf("%s %s ends with %q, want %q", c.kind, c.number, got, c.want)
		}
	}
}

func TestANameKeepsItsStarsAndLosesWhatStandsBesideIt(t *testing.T) {
	for in, want := range map[string]string{
		"李**": "李**", "李*某": "李*某", "陈试甲199****0001": "陈试甲", "陈试甲1990000****": "陈试甲", "陈试甲（户主）": "陈试甲", "陈 试 甲": "陈试甲",
		"陈试甲「女」": "陈试甲", "陈试甲等3人": "陈试甲", "买买提・试甲": "买买提试甲", "某某（集团）有限公司": "某某(集团)有限公司",
	} {
		if got := NameKey(in); got != want {
			t.Errorf("NameKey(%q) = %q, want %q", in, got, want)
		}
	}
}

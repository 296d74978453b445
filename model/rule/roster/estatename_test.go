package roster

import (
	"strings"
	"testing"
)

func TestOnlyADistrictOrRoadLeadsToAnEstatesName(t *testing.T) {
	for _, c := range []struct {
		estate, words string
		want          bool
	}{
		{"电厂家属院", "|县|市|金沙县|贵州省毕节市|七星关区|鼓场街道|鼓场街道办事处|岩孔镇|河滨社区|文化路|文化路15号|文化路15号附1号|" +
			"文化路15|建设大道东段|中山街十五号-|文化路与建设路交叉口|文化路15号（", true},
		{"电厂家属院", "热|水|第二|老|新|金沙县火|文化路热|文化路15号热|铁路|乡镇|城市|东区|金园小区|2号", false},
		{"桃试路102号（财税宿舍）", "金沙县|桃试路|金沙县桃试路102号", true},
		{"桃试路102号（财税宿舍）", "杏试路9号|桃试路10号|县地方", false},
	} {
		for words := range strings.SplitSeq(c.words, "|") {
			if LeadsToEstate(words, c.estate) != c.want {
				t.Errorf("%s before %s: want %v", words, c.estate, c.want)
			}
		}
	}
}

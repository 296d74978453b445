package evidence

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/fault"
)

// ErrNewerFormat says that an evidence file, such as a bundle, result or receipt, was written by a later release in a
// format that this program cannot verify.
var ErrNewerFormat = fault.New(fault.Unreadable, "format_newer", "这份文件的格式比本程序新，请使用新版本的程序核对")

// knownFeatures lists the names in a result's "requires" that this program can verify.
var knownFeatures = []string{optionsFeature, ownerFirstFeature, severalSheetsFeature, rerankedFeature}

// isNewer reports whether format is a later version of own, the format that this program writes.
func isNewer(format, own string) bool {
	name, number, _ := strings.Cut(format, "/")
	ownName, ownNumber, _ := strings.Cut(own, "/")
	n, err := strconv.Atoi(number)
	known, ownErr := strconv.Atoi(ownNumber)
	return err == nil && ownErr == nil && name == ownName && n > known
}

// needsNewerProgram reports whether a JSON evidence file is too new for this program. That is so if its "format" field
// names a later version than the argument own, which is the format that this program writes. It is also so if its
// "requires" field lists a feature that this program does not support.
func needsNewerProgram(text []byte, own string) bool {
	var head struct {
		Format   string   `json:"format"`
		Requires []string `json:"requires"`
	}
	unknown := func(feature string) bool { return own != resultFormat || !slices.Contains(knownFeatures, feature) }
	return json.Unmarshal(text, &head) == nil && (isNewer(head.Format, own) || slices.ContainsFunc(head.Requires, unknown))
}

// Package evidencetest verifies evidence bundles (证据包) for the tests of other packages.
package evidencetest

import (
	"io"

	"gongdi/service/evidence"
)

// Verify opens an evidence bundle and compares its stated result with a recount. If trusted is not nil, the signature
// must match that key.
func Verify(r io.ReaderAt, size int64, trusted *evidence.PublicKey) (evidence.Report, error) {
	b, err := evidence.Open(r, size)
	if err != nil {
		return evidence.Report{}, err
	}
	return b.Verify(trusted), nil
}

package evidence

import (
	"archive/zip"
	"bufio"
	_ "embed" // for the explanation
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/emmansun/gmsm/sm3"

	"gongdi/model/quantity"
)

// The names of the files in a vote's evidence bundle (证据包), in their order.
const (
	resultFile      = "result.json"
	motionFile      = "motion.txt"
	questionsFile   = "questions.json" // only for an assembly
	lotsFile        = "lots.jsonl"     // only if lots were drawn
	rollFile        = "roll.jsonl"
	correctionsFile = "corrections.jsonl" // only if the voter roll was corrected
	ballotsFile     = "ballots.jsonl"
	keyFile         = "key.pem"
	explanationFile = "说明.txt"
	manifestFile    = "manifest.json"
)

// contentFiles returns the names of the files that the manifest of a vote's evidence bundle must list. withLots adds
// the file that records a drawing of lots.
func contentFiles(s Sealed, withLots bool) []string {
	files := []string{resultFile, motionFile}
	if s.Motion.IsAssembly() {
		files = append(files, questionsFile)
	}
	if withLots {
		files = append(files, lotsFile)
	}
	files = append(files, rollFile)
	if s.Corrected != nil {
		files = append(files, correctionsFile)
	}
	return append(files, ballotsFile, keyFile, explanationFile)
}

// manifest lists the files of a bundle and carries the signature on its result.
type manifest struct {
	Format    string         `json:"format"`
	MotionID  string         `json:"motion_id"`
	Files     []manifestFact `json:"files"`
	Signature string         `json:"signature"`
}

type manifestFact struct {
	Name   string `json:"name"`
	Size   int64  `json:"size"`
	Digest string `json:"sm3"`
}

// Contents is the input for writing an evidence bundle. Roll must be sorted by reference, and Ballots by time,
// reference and version.
type Contents struct {
	Seal        Seal
	Text        string // the motion's text
	Roll        []RollLine
	Corrections []Correction // in the order in which they were applied
	Ballots     []BallotLine

	QuestionTexts map[string]string // an assembly's question texts, by question ID
	Lots          []Lot
}

// ErrOrder is returned by Write if the voter roll or the ballots are not in the required order.
var ErrOrder = errors.New("the lines of a bundle are not in order")

// Write writes an evidence bundle (证据包) as a zip file. The same contents always produce the same bytes. It does not
// check the contents against their signed result; Verify does.
func Write(w io.Writer, c Contents) error {
	sealed, err := ParseSealed(c.Seal.Text)
	if err != nil {
		return err
	}
	byWrittenTime := func(a, b BallotLine) int { return byTime(a.inCanonicalForm(), b.inCanonicalForm()) }
	if !slices.IsSortedFunc(c.Roll, byRef) || !slices.IsSortedFunc(c.Ballots, byWrittenTime) {
		return ErrOrder
	}
	b := &bundleWriter{zip: zip.NewWriter(w), at: sealed.Motion.SealedAt}
	b.writeText(resultFile, c.Seal.Text)
	b.writeText(motionFile, c.Text)
	if sealed.Motion.IsAssembly() {
		b.writeValue(questionsFile, c.QuestionTexts)
	}
	if len(c.Lots) > 0 {
		writeLines(b, lotsFile, c.Lots, Lot.inCanonicalForm)
	}
	writeLines(b, rollFile, c.Roll, RollLine.inCanonicalForm)
	if sealed.Corrected != nil {
		writeLines(b, correctionsFile, c.Corrections, Correction.inCanonicalForm)
	}
	writeLines(b, ballotsFile, c.Ballots, BallotLine.inCanonicalForm)
	b.writeText(keyFile, c.Seal.PublicKey)
	b.writeText(explanationFile, explainBundle(sealed))
	b.writeManifest(sealed.Motion.ID, c.Seal.Signature)
	if b.err != nil {
		return b.err
	}
	if err := b.zip.Close(); err != nil {
		return fmt.Errorf("finish the bundle: %w", err)
	}
	return nil
}

//go:embed explanation.txt
var explanationText string

func explainBundle(s Sealed) string {
	text := explanationText
	if s.Corrected != nil {
		text += correctedExplanation
	}
	if s.Papers != nil {
		text += papersExplanation
	}
	if s.Ballots.Root != "" {
		text += treeExplanation
	}
	if len(s.Questions) > 0 {
		text += questionsExplanation
	}
	if slices.Contains(s.Requires, ownerFirstFeature) {
		text += ownerFirstExplanation
	}
	if slices.Contains(s.Requires, rerankedFeature) {
		text += rerankedExplanation
	}
	if slices.Contains(s.Requires, severalSheetsFeature) {
		text += severalSheetsExplanation
	}
	return strings.NewReplacer(
		"{title}", s.Motion.Title,
		"{motion}", s.Motion.ID,
		"{sealed}", shanghaiTime(s.Motion.SealedAt),
		"{fingerprint}", s.Key.Fingerprint,
	).Replace(text)
}

func shanghaiTime(t time.Time) string {
	return t.In(quantity.Shanghai).Format("2006-01-02 15:04:05.000") + "（北京时间）"
}

// bundleWriter writes files into a bundle and records their digests. After an error it does nothing more.
type bundleWriter struct {
	zip   *zip.Writer
	at    time.Time
	facts []manifestFact
	err   error
}

func (b *bundleWriter) writeText(name, content string) {
	b.writeFile(name, func(w io.Writer) error {
		_, err := io.WriteString(w, content)
		return err
	})
}

func (b *bundleWriter) writeFile(name string, fill func(io.Writer) error) {
	if b.err != nil {
		return
	}
	entry, err := b.zip.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: b.at})
	if err != nil {
		b.err = fmt.Errorf("add %s to the bundle: %w", name, err)
		return
	}
	sum := &digestWriter{hash: sm3.New()}
	buffered := bufio.NewWriterSize(io.MultiWriter(entry, sum), 64<<10)
	if err := errors.Join(fill(buffered), buffered.Flush()); err != nil {
		b.err = fmt.Errorf("add %s to the bundle: %w", name, err)
		return
	}
	b.facts = append(b.facts, manifestFact{Name: name, Size: sum.size, Digest: sum.sumDigest()})
}

func (b *bundleWriter) writeManifest(motionID, signature string) {
	if b.err != nil {
		return
	}
	b.writeValue(manifestFile, manifest{Format: bundleFormat, MotionID: motionID, Files: b.facts, Signature: signature})
}

func (b *bundleWriter) writeValue(name string, value any) {
	b.writeFile(name, func(w io.Writer) error {
		text, err := writeJSON(value)
		if err == nil {
			_, err = w.Write(text)
		}
		return err
	})
}

// writeLines writes a file with one line for each value, in its canonical form.
func writeLines[T any](b *bundleWriter, name string, values []T, normal func(T) T) {
	b.writeFile(name, func(w io.Writer) error {
		for _, value := range values {
			text, err := lineOf(normal(value))
			if err != nil {
				return err
			}
			if _, err := w.Write(text); err != nil {
				return err
			}
		}
		return nil
	})
}

// lineOf returns the canonical encoding of one line: compact JSON and a line feed.
func lineOf(line any) ([]byte, error) {
	text, err := json.Marshal(line)
	return append(text, '\n'), err
}

// digestWriter counts and digests what is written to it.
type digestWriter struct {
	hash hash.Hash
	size int64
}

func (s *digestWriter) Write(b []byte) (int, error) {
	n, err := s.hash.Write(b)
	s.size += int64(n)
	return n, err
}

func (s *digestWriter) sumDigest() string { return hex.EncodeToString(s.hash.Sum(nil)) }

package vault

import (
	"bufio"
	"bytes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/durable"
)

// indexName is the line of the key file that holds the look-up key; it stays
// when the sealing keys are rotated.
const indexName = "index"

// Open reads the key file. When it is missing and create is set, it makes one
// that only its owner may read.
func Open(path string, create bool) (*Vault, error) {
	v := &Vault{path: path}
	err := v.Refresh()
	if errors.Is(err, fs.ErrNotExist) {
		if !create {
			return nil, ErrNoKey
		}
		if err = makeFile(path); err == nil {
			err = v.Refresh()
		}
	}
	if err != nil {
		return nil, err
	}
	return v, nil
}

// Parse returns a vault for the content of a key file that is not on the disk.
func Parse(content []byte) (*Vault, error) {
	keys, err := parseRing(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	v := &Vault{}
	v.keys.Store(keys)
	return v, nil
}

// Refresh reads the key file again, so that a key which was added serves
// without a stop. It refuses a file with another look-up key.
func (v *Vault) Refresh() error {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.reloadKeys()
}

func (v *Vault) reloadKeys() error {
	content, info, err := readFile(v.path)
	if err != nil {
		return fmt.Errorf("read the data key file: %w", err)
	}
	keys, err := parseRing(bytes.NewReader(content))
	if err != nil {
		return err
	}
	if before := v.keys.Load(); before != nil && !hmac.Equal(keys.index, before.index) {
		return ErrBadKey
	}
	v.keys.Store(keys)
	v.read = info
	return nil
}

func readFile(path string) (content []byte, info fs.FileInfo, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if info, err = file.Stat(); err != nil {
		return nil, nil, err
	}
	content, err = io.ReadAll(file)
	return content, info, err
}

// cipherFor is one of the file's, which may have been added a moment ago: the file
// is read again for an unknown one, if it is another than was read last.
func (v *Vault) cipherFor(name string) (cipher.AEAD, error) {
	if gcm, ok := v.keys.Load().sealing[name]; ok {
		return gcm, nil
	}
	if v.path == "" {
		return nil, ErrForeign
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	there, err := os.Stat(v.path)
	if err == nil && (!os.SameFile(there, v.read) || there.Size() != v.read.Size() ||
		!there.ModTime().Equal(v.read.ModTime())) {
		err = v.reloadKeys()
	}
	if gcm, ok := v.keys.Load().sealing[name]; ok {
		return gcm, nil
	}
	return nil, errors.Join(ErrForeign, err)
}

// Rotate adds a sealing key to the file and seals with it from now on. What is
// sealed with an earlier one stays readable. No name serves a second key, so
// that a retired key's texts never look like another's.
func (v *Vault) Rotate() error {
	next := 1
	for name := range v.keys.Load().sealing {
		if n, err := strconv.Atoi(strings.TrimPrefix(name, "k")); err == nil {
			next = max(next, n+1)
		}
	}
	return v.rewriteFile(func(lines []string) []string {
		return append(lines,
			fmt.Sprintf("k%d %s", next, randomHex(32)))
	})
}

// Retire removes every sealing key but the current one from the file. What is
// still sealed with one of them is lost.
func (v *Vault) Retire() error {
	current := v.Current()
	return v.rewriteFile(func(lines []string) []string {
		return slices.DeleteFunc(lines, func(line string) bool {
			return isKey(line) && keyName(line) != indexName &&
				keyName(line) != current
		})
	})
}

func (v *Vault) rewriteFile(change func([]string) []string) error {
	content, err := os.ReadFile(v.path)
	if err == nil {
		err = durable.WriteSecret(v.path, joinLines(change(splitLines(content))), os.Rename)
	}
	if err != nil {
		return fmt.Errorf("write the data key file: %w", err)
	}
	return v.Refresh()
}

// MergeKeys is a key file with the keys of an earlier one and of a later one,
// whose current key is the current one: it reveals what was sealed at any time
// between.
func MergeKeys(earlier, later []byte) []byte {
	now := splitLines(later)
	before := slices.DeleteFunc(splitLines(earlier), func(line string) bool {
		return !isKey(line) ||
			slices.Contains(now, line)
	})
	return joinLines(append(before, now...))
}

// Fits reports, with ErrOther, that the file at a path lacks a key of this
// content. No file fits.
func Fits(path string, content []byte) error {
	if _, err := parseRing(bytes.NewReader(content)); err != nil {
		return err
	}
	there, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read the data key file: %w", err)
	}
	known := splitLines(there)
	for _, line := range splitLines(content) {
		if isKey(line) && !slices.Contains(known, line) {
			return ErrOther
		}
	}
	return nil
}

// Place puts a key file where there is none. One that Fits stays.
func Place(path string, content []byte) error {
	if err := Fits(path, content); err != nil {
		return err
	}
	return createKeyFile(path, content)
}

func makeFile(path string) error {
	return createKeyFile(path, fmt.Appendf(nil, "%s %s\nk1 %s\n", indexName, randomHex(32), randomHex(32)))
}

// createKeyFile makes a key file and its folder, unless it is there: of two starters
// one wins and both use the same key.
func createKeyFile(path string, content []byte) error {
	if err := durable.MakeFolder(filepath.Dir(path)); err != nil {
		return fmt.Errorf("make the data key's folder: %w", err)
	}
	if err := durable.WriteSecret(path, content, os.Link); err != nil && !errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("write the data key file: %w", err)
	}
	return nil
}

// ReplaceFile replaces a file beside the key at once; only its owner may read it.
func ReplaceFile(path string, content []byte) error {
	return durable.WriteSecret(path, content, os.Rename)
}

func splitLines(content []byte) []string {
	return strings.Split(strings.TrimRight(string(content), "\n"), "\n")
}

func joinLines(lines []string) []byte { return []byte(strings.Join(lines, "\n") + "\n") }

func isKey(line string) bool {
	line = strings.TrimSpace(line)
	return line != "" && !strings.HasPrefix(line, "#")
}

func keyName(line string) string {
	name, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	return name
}

func randomHex(n int) string {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never fails since Go 1.24
	return hex.EncodeToString(b)
}

func parseRing(r io.Reader) (*ring, error) {
	v := newRing()
	lines := bufio.NewScanner(r)
	for lines.Scan() {
		if !isKey(lines.Text()) {
			continue
		}
		name, text, _ := strings.Cut(strings.TrimSpace(lines.Text()), " ")
		key, err := hex.DecodeString(strings.TrimSpace(text))
		if err != nil || len(key) != 32 {
			return nil, ErrBadKey
		}
		if name == indexName {
			v.index = key
			continue
		}
		if v.sealing[name], err = newCipher(key); err != nil {
			return nil, err
		}
		v.current = name
	}
	if v.current == "" || v.index == nil {
		return nil, ErrBadKey
	}
	return v, nil
}

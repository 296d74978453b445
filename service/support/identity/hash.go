package identity

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"golang.org/x/crypto/argon2"

	"gongdi/internal/capacity"
)

// Cost holds the Argon2id parameters for hashing one password.
type Cost struct {
	MemoryKiB uint32
	Passes    uint32
	Lanes     uint8
}

// DefaultCost is 64 MiB and two passes in one lane: slow enough to hinder cracking stolen hashes, and fast enough for
// an office's morning logins on two cores.
var DefaultCost = Cost{MemoryKiB: 64 << 10, Passes: 2, Lanes: 1}

// hashing limits concurrent password hashing, so that a burst of logins leaves CPU and memory for other requests.
// Client addresses take turns, so 150 attempts from one address delay a clerk elsewhere by only one hash.
var hashing = &capacity.Queue{AtOnce: capacity.HalfTheCores(), Waiting: 200}

const (
	saltBytes = 16
	keyBytes  = 32
)

var errHashForm = errors.New("a password's hash is not of a known form")

// deriveKey waits for a slot in the hashing queue and returns the password's Argon2id key.
func deriveKey(ctx context.Context, password string, salt []byte, c Cost) ([]byte, error) {
	leave, err := hashing.Enter(ctx, capacity.AddressOf(ctx))
	if err != nil {
		return nil, err
	}
	defer leave()
	return argon2.IDKey([]byte(password), salt, c.Passes, c.MemoryKiB, c.Lanes, keyBytes), nil
}

func (s *Service) hashCost() Cost {
	if s.Cost == (Cost{}) {
		return DefaultCost
	}
	return s.Cost
}

// hashPassword returns the Argon2id hash of a password, in the standard encoded form.
func (s *Service) hashPassword(ctx context.Context, password string) (string, error) {
	salt, c := make([]byte, saltBytes), s.hashCost()
	_, _ = rand.Read(salt) // never fails since Go 1.24
	key, err := deriveKey(ctx, password, salt, c)
	if err != nil {
		return "", fmt.Errorf("hash a password: %w", err)
	}
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s", argon2.Version, c.MemoryKiB, c.Passes, c.Lanes,
		base64.RawStdEncoding.EncodeToString(salt), base64.RawStdEncoding.EncodeToString(key)), nil
}

// passwordMatches reports whether a password matches a stored hash. An empty hash never matches, but takes the same
// time to check.
func (s *Service) passwordMatches(ctx context.Context, hash, password string) (bool, error) {
	c, salt, want := s.hashCost(), make([]byte, saltBytes), []byte(nil)
	if hash != "" {
		var err error
		if c, salt, want, err = parseHash(hash); err != nil {
			return false, err
		}
	}
	got, err := deriveKey(ctx, password, salt, c)
	if err != nil {
		return false, fmt.Errorf("check a password: %w", err)
	}
	return subtle.ConstantTimeCompare(got, want) == 1, nil
}

func parseHash(hash string) (c Cost, salt, key []byte, err error) {
	parts := strings.Split(hash, "$")
	if len(parts) != 6 || parts[1] != "argon2id" || parts[2] != fmt.Sprintf("v=%d", argon2.Version) {
		return c, nil, nil, errHashForm
	}
	if _, err := fmt.Sscanf(parts[3], "m=%d,t=%d,p=%d", &c.MemoryKiB, &c.Passes, &c.Lanes); err != nil {
		return c, nil, nil, errHashForm
	}
	salt, saltErr := base64.RawStdEncoding.DecodeString(parts[4])
	key, keyErr := base64.RawStdEncoding.DecodeString(parts[5])
	if saltErr != nil || keyErr != nil || len(key) != keyBytes || c.Passes == 0 || c.Lanes == 0 {
		return c, nil, nil, errHashForm
	}
	return c, salt, key, nil
}

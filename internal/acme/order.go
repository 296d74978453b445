package acme

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/mholt/acmez/v3"
	protocol "github.com/mholt/acmez/v3/acme"
)

const (
	requestTimeout = 30 * time.Second
	orderTimeout   = 5 * time.Minute
)

// orderCertificate returns a new key and its chain as one PEM text.
func (m *Manager) orderCertificate(ctx context.Context) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, orderTimeout)
	defer cancel()
	accountKey, err := m.openAccountKey()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrStorage, err)
	}
	client := acmez.Client{
		Client: &protocol.Client{Directory: m.config.Directory, UserAgent: "gongdi",
			HTTPClient: &http.Client{Transport: m.config.Transport, Timeout: requestTimeout}},
		ChallengeSolvers: map[string]acmez.Solver{protocol.ChallengeTypeTLSALPN01: &m.solver},
	}
	// For a key that it knows, the CA returns the existing account.
	account, err := client.NewAccount(ctx, protocol.Account{PrivateKey: accountKey, TermsOfServiceAgreed: true})
	if err != nil {
		return nil, classifyError(err)
	}
	key, keyPEM, err := generateKey()
	if err != nil {
		return nil, err
	}
	chains, err := client.ObtainCertificateForSANs(ctx, account, key, []string{m.config.Domain})
	if err != nil {
		return nil, classifyError(err)
	}
	if len(chains) == 0 {
		return nil, fmt.Errorf("%w: it sent no certificate", ErrRefused)
	}
	return append(keyPEM, chains[0].ChainPEM...), nil
}

func classifyError(err error) error {
	var problem protocol.Problem
	if !errors.As(err, &problem) {
		return err
	}
	if _, ok := problem.Resource.(protocol.Authorization); ok {
		return fmt.Errorf("%w: %w", ErrValidation, err)
	}
	return fmt.Errorf("%w: %w", ErrRefused, err)
}

// solver holds the TLS certificate that answers the pending ACME challenge, by which the certificate authority verifies
// control of the domain.
type solver struct {
	answer atomic.Pointer[tls.Certificate]
}

func (s *solver) Present(_ context.Context, challenge protocol.Challenge) error {
	answer, err := acmez.TLSALPN01ChallengeCert(challenge)
	s.answer.Store(answer)
	return err
}

func (s *solver) CleanUp(context.Context, protocol.Challenge) error {
	s.answer.Store(nil)
	return nil
}

package standin

import (
	"bytes"
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha1" //nolint:gosec // the platform signs with it
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	originalID   = "gh_standin"
	pushTries    = 3
	pushPatience = 5 * time.Second
)

// PushTo sets the URL to which the stand-in pushes events. It first verifies the URL as WeChat does: the server must
// echo a random string.
func (p *Platform) PushTo(ctx context.Context, address string) error {
	echo, q := randomHex(8), p.signPush("", randomHex(5))
	q.Set("echostr", echo)
	said, err := p.requestServer(ctx, http.MethodGet, address+"?"+q.Encode(), nil)
	if err != nil {
		return err
	}
	if said != echo {
		return errors.New("the office does not echo: its token differs")
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pushTo = address
	return nil
}

// PushToWhenReady calls PushTo in the background, and retries every second until PushTo succeeds or Close is called.
func (p *Platform) PushToWhenReady(address string) {
	p.runLater(0, func(ctx context.Context) {
		turn := time.NewTicker(time.Second)
		defer turn.Stop()
		for p.PushTo(ctx, address) != nil {
			select {
			case <-ctx.Done():
				return
			case <-turn.C:
			}
		}
	})
}

// signPush returns the signed query parameters of a push. sealed is the encrypted message, or "" for the URL
// verification.
func (p *Platform) signPush(sealed, nonce string) url.Values {
	at := strconv.FormatInt(p.cfg.Now().Unix(), 10)
	q := url.Values{"timestamp": {at}, "nonce": {nonce}, "signature": {signParts(p.cfg.Token, at, nonce)}}
	if sealed != "" {
		q.Set("encrypt_type", "aes")
		q.Set("msg_signature", signParts(p.cfg.Token, at, nonce, sealed))
	}
	return q
}

func signParts(parts ...string) string {
	slices.Sort(parts)
	sum := sha1.Sum([]byte(strings.Join(parts, ""))) //nolint:gosec // see above
	return hex.EncodeToString(sum[:])
}

// EncryptEvent encrypts and signs an event as WeChat would push it, and returns the request's query and body.
func (p *Platform) EncryptEvent(event any) (url.Values, []byte, error) {
	message, err := json.Marshal(event)
	if err != nil {
		return nil, nil, fmt.Errorf("write an event: %w", err)
	}
	var random [16]byte
	_, _ = rand.Read(random[:]) // never fails since Go 1.24
	secret, err := encryptPush(random, message, p.cfg.AppID, p.cfg.AESKey)
	if err != nil {
		return nil, nil, err
	}
	body, err := json.Marshal(map[string]string{"ToUserName": originalID, "Encrypt": secret})
	return p.signPush(secret, randomHex(5)), body, err
}

// paddedTo is the block size of the padding in bytes, which is twice the AES block size.
const paddedTo = 32

// encryptPush encrypts a message as WeChat does. The plaintext is 16 random bytes, the length, the message and the
// appid. The cipher is AES-256-CBC, with the first half of the key as the IV.
func encryptPush(random [16]byte, message []byte, appID, aesKey string) (string, error) {
	key, err := base64.StdEncoding.DecodeString(aesKey + "=")
	if err != nil || len(key) != 32 {
		return "", errors.New("the AES key must be 43 characters")
	}
	//nolint:gosec // events are short
	plain := append(random[:], binary.BigEndian.AppendUint32(nil, uint32(len(message)))...)
	plain = append(append(plain, message...), appID...)
	padding := paddedTo - len(plain)%paddedTo
	plain = append(plain, bytes.Repeat([]byte{byte(padding)}, padding)...)
	block, err := aes.NewCipher(key)
	if err != nil {
		return "", fmt.Errorf("prepare the cipher: %w", err)
	}
	cipher.NewCBCEncrypter(block, key[:aes.BlockSize]).CryptBlocks(plain, plain)
	return base64.StdEncoding.EncodeToString(plain), nil
}

// Push sends an event to the server. Like WeChat, it tries up to three times, until the response is "success" or empty.
func (p *Platform) Push(ctx context.Context, event any) (err error) {
	p.mu.Lock()
	address := p.pushTo
	p.mu.Unlock()
	if address == "" {
		return errors.New("nobody listens: POST /_standin/push names the office's address")
	}
	for range pushTries {
		q, body, sealing := p.EncryptEvent(event)
		if sealing != nil {
			return sealing
		}
		said, failed := p.requestServer(ctx, http.MethodPost, address+"?"+q.Encode(), body)
		if err = failed; err == nil && (said == "success" || said == "") {
			return nil
		}
		if err == nil {
			err = errors.New("the office does not answer success")
		}
	}
	return err
}

func (p *Platform) requestServer(ctx context.Context, method, address string, body []byte) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, pushPatience)
	defer cancel()
	//nolint:gosec // where the driver said that the office is
	ask, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return "", fmt.Errorf("push: %w", err)
	}
	ask.Header.Set("Content-Type", "application/json")
	answer, err := http.DefaultClient.Do(ask) //nolint:gosec // where the driver said that the office is
	if err != nil {
		return "", fmt.Errorf("push: %w", err)
	}
	defer answer.Body.Close()
	said, err := io.ReadAll(io.LimitReader(answer.Body, orderLimit))
	if err == nil && answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("push: status %d", answer.StatusCode)
	}
	return string(said), err
}

// runLater calls the given function in the background after a delay, unless the stand-in is closed first.
func (p *Platform) runLater(wait time.Duration, do func(context.Context)) {
	p.background.Go(func() {
		select {
		case <-p.closed.Done():
		case <-time.After(wait):
			do(p.closed)
		}
	})
}

// Close stops the fake WeChat server's background work and waits for it to end.
func (p *Platform) Close() {
	p.close()
	p.background.Wait()
}

// pushOrder is the control API's request that sets the server's push URL.
type pushOrder struct {
	URL string `json:"url"`
}

func (p *Platform) orderPush(o pushOrder) (any, error) {
	return map[string]bool{"ok": true}, p.PushTo(p.closed, o.URL)
}

func (p *Platform) orderMedia(m MediaMode) (any, error) {
	if m.DelayMS < 0 || m.DelayMS > longDelay {
		return nil, errors.New("delay_ms must be between 0 and 60000")
	}
	p.SetMediaMode(m)
	return map[string]bool{"ok": true}, nil
}

func (p *Platform) listTraces(w http.ResponseWriter, _ *http.Request) {
	writeControlAnswer(w, http.StatusOK, p.Traces())
}

// orderVerdict handles POST /_standin/media/{trace}, with which a test makes the stand-in send the server a moderation
// result for the picture with that trace id.
func (p *Platform) orderVerdict(w http.ResponseWriter, r *http.Request) {
	handleOrder(func(j judgement) (any, error) {
		return map[string]bool{"ok": true}, p.PushVerdict(r.Context(), r.PathValue("trace"), j.Suggest, j.Label)
	}).ServeHTTP(w, r)
}

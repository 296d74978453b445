package wechat

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"github.com/silenceper/wechat/v2/util"
)

// answerLimit is the most that is read of one answer, in bytes.
const answerLimit = 4 << 20

// installTransport puts the SDK's calls through our transport. The SDK has one HTTP client
// for the whole process, so it is set once and knows no address itself: each
// call carries its own in its context.
var installTransport = sync.OnceFunc(func() {
	util.DefaultHTTPClient = &http.Client{Transport: transport{}}
})

// requestContext is what the context of a call carries: its route and its access token.
type requestContext struct {
	route *route
	token string
}

type requestContextKey struct{}

func withRequestContext(ctx context.Context, p requestContext) context.Context {
	return context.WithValue(ctx, requestContextKey{}, p)
}

// contextTokens gives the SDK the token that the call carries, so that a
// refused one is known for certain.
type contextTokens struct{}

var errNoRequestContext = errors.New("wechat: a call outside a client")

func (contextTokens) GetAccessToken() (string, error) { return "", errNoRequestContext }

func (contextTokens) GetAccessTokenContext(ctx context.Context) (string, error) {
	if p, ok := ctx.Value(requestContextKey{}).(requestContext); ok && p.token != "" {
		return p.token, nil
	}
	return "", errNoRequestContext
}

// transport hands each call to its line. A call without one goes nowhere.
type transport struct{}

func (transport) RoundTrip(r *http.Request) (*http.Response, error) {
	p, ok := r.Context().Value(requestContextKey{}).(requestContext)
	if !ok {
		return nil, errors.Join(errNoRequestContext, closeBody(r))
	}
	return p.route.RoundTrip(r)
}

// route leads what is meant for the platform to one address.
type route struct {
	base *url.URL
	next http.RoundTripper
}

func newRoute(address string, next http.RoundTripper) (*route, error) {
	if address == "" {
		address = platform
	}
	base, err := url.Parse(address)
	if err != nil || base.Scheme != "http" && base.Scheme != "https" || base.Host == "" ||
		base.User != nil || base.RawQuery != "" || base.Fragment != "" {
		return nil, errors.New("wechat: the platform's address must be http(s)://host, without user or query")
	}
	if next == nil {
		next = newTransport()
	}
	return &route{base: base, next: next}, nil
}

func newTransport() http.RoundTripper {
	if t, ok := http.DefaultTransport.(*http.Transport); ok {
		return t.Clone()
	}
	return &http.Transport{Proxy: http.ProxyFromEnvironment}
}

// statusError is an answer other than 200. It is made here, before the SDK
// would print the address with its secrets; a redirect is one of these and is
// never followed.
type statusError int

func (e statusError) Error() string { return fmt.Sprintf("HTTP status %d", int(e)) }

func (l *route) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme+"://"+r.URL.Host != platform {
		return nil, errors.Join(errors.New("wechat: a call to another host"), closeBody(r))
	}
	out := r.Clone(r.Context())
	out.URL.Scheme, out.URL.Host, out.Host = l.base.Scheme, l.base.Host, l.base.Host
	out.URL.Path = strings.TrimSuffix(l.base.Path, "/") + r.URL.Path
	answer, err := l.next.RoundTrip(out)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode != http.StatusOK {
		return nil, errors.Join(statusError(answer.StatusCode), answer.Body.Close())
	}
	answer.Body = http.MaxBytesReader(nil, answer.Body, answerLimit)
	return answer, nil
}

func closeBody(r *http.Request) error {
	if r.Body == nil {
		return nil
	}
	return r.Body.Close()
}

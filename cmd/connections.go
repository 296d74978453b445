package cmd

import (
	"crypto/tls"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"
)

// Limits on open connections: per process, and per client IP address. The second is high because a whole estate may
// share one address of a mobile network.
const (
	maxConnections = 4096
	maxOfAddress   = 1024
)

// connections is a listener that limits open connections, in total and per client address. When a limit is reached, it
// makes room for the new connection by closing the one that has been idle the longest. For the per-address limit, it
// chooses only among that address's connections. If there is no idle one to close, it closes the new one.
type connections struct {
	net.Listener
	most, ofAddress int
	proxies         []netip.Prefix // exempt from the per-address limit, because they carry many people's requests

	mu   sync.Mutex
	open map[*connection]struct{}
	from map[netip.Addr]int
}

type connection struct {
	net.Conn
	of        *connections
	from      netip.Addr
	idleSince time.Time // zero while a request is under way
}

func limitConnections(l net.Listener, proxies []string) *connections {
	c := &connections{Listener: l, most: maxConnections, ofAddress: maxOfAddress, open: map[*connection]struct{}{},
		from: map[netip.Addr]int{}}
	for _, text := range proxies {
		if !strings.Contains(text, "/") {
			if ip, err := netip.ParseAddr(text); err == nil {
				c.proxies = append(c.proxies, netip.PrefixFrom(ip, ip.BitLen()))
			}
		} else if network, err := netip.ParsePrefix(text); err == nil {
			c.proxies = append(c.proxies, network)
		}
	}
	return c
}

// Accept returns the next connection that fits within the limits, and closes those that do not.
func (l *connections) Accept() (net.Conn, error) {
	for {
		accepted, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if c := l.trackConnection(accepted); c != nil {
			return c, nil
		}
		_ = accepted.Close() // nothing has been written to it yet
	}
}

func (l *connections) trackConnection(accepted net.Conn) *connection {
	c := &connection{Conn: accepted, of: l, idleSince: time.Now()}
	if remote, err := netip.ParseAddrPort(accepted.RemoteAddr().String()); err == nil {
		c.from = remote.Addr().Unmap()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.from[c.from] >= l.ofAddress && !l.isProxy(c.from) &&
		!l.closeIdle(func(o *connection) bool { return o.from == c.from }) {
		return nil
	}
	if len(l.open) >= l.most && !l.closeIdle(func(*connection) bool { return true }) {
		return nil
	}
	l.open[c] = struct{}{}
	l.from[c.from]++
	return c
}

func (l *connections) isProxy(ip netip.Addr) bool {
	return slices.ContainsFunc(l.proxies, func(p netip.Prefix) bool { return p.Contains(ip) })
}

// closeIdle closes the longest idle connection among those that match the filter, and reports whether there was one.
func (l *connections) closeIdle(of func(*connection) bool) bool {
	var longest *connection
	for c := range l.open {
		if !c.idleSince.IsZero() && of(c) && (longest == nil || c.idleSince.Before(longest.idleSince)) {
			longest = c
		}
	}
	if longest == nil {
		return false
	}
	l.removeConnection(longest)
	_ = longest.Conn.Close() // the client will reconnect when it needs to
	return true
}

func (l *connections) removeConnection(c *connection) {
	if _, held := l.open[c]; !held {
		return
	}
	delete(l.open, c)
	if l.from[c.from]--; l.from[c.from] == 0 {
		delete(l.from, c.from)
	}
}

// Close closes the connection and frees its slot in the listener's limits.
func (c *connection) Close() error {
	c.of.mu.Lock()
	c.of.removeConnection(c)
	c.of.mu.Unlock()
	return c.Conn.Close()
}

// noteState is the http.Server's ConnState hook. It records whether a connection is active or idle.
func (l *connections) noteState(conn net.Conn, state http.ConnState) {
	if secured, ok := conn.(*tls.Conn); ok {
		conn = secured.NetConn()
	}
	c, ours := conn.(*connection)
	if !ours {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	switch state {
	case http.StateActive:
		c.idleSince = time.Time{}
	case http.StateIdle:
		c.idleSince = time.Now()
	default: // a new connection counts as idle since it was accepted; Close removes a closed one
	}
}

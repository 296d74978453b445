package cmd

import (
	"net"
	"net/http"
	"testing"
)

// TestIdleConnectionsMakeRoom opens more than there are places, from one address.
func TestIdleConnectionsMakeRoom(t *testing.T) {
	for name, c := range map[string]struct {
		most, ofAddress int
		proxies         []string
		closed          bool // the first of three
	}{
		"two of an address":              {9, 2, nil, true},
		"two in all":                     {2, 9, []string{"127.0.0.0/8"}, true},
		"a proxy's, which are many's":    {9, 2, []string{"127.0.0.1"}, false},
		"as many as there are places":    {3, 3, nil, false},
		"another network is the proxy's": {9, 2, []string{"172.30.0.0/24"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			places := limitConnections(listener, c.proxies)
			places.most, places.ofAddress = c.most, c.ofAddress
			defer places.Close()
			var held []net.Conn
			for range 3 {
				client, err := net.Dial("tcp", listener.Addr().String())
				if err != nil {
					t.Fatal(err)
				}
				defer client.Close()
				conn, err := places.Accept()
				if err != nil {
					t.Fatal(err)
				}
				held = append(held, conn)
			}
			_, err = held[0].Write([]byte("x"))
			if c.closed != (err != nil) {
				t.Errorf("the first is answered: %v", err)
			}
			if _, err := held[2].Write([]byte("x")); err != nil {
				t.Errorf("the last is shut out: %v", err)
			}
			for _, conn := range held {
				_ = conn.Close()
			}
			if len(places.open) != 0 || len(places.from) != 0 {
				t.Errorf("places that nobody gave back: %d, %v", len(places.open), places.from)
			}
		})
	}
}

func TestAConnectionInUseIsNeverClosed(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	places := limitConnections(listener, nil)
	places.ofAddress = 1
	defer places.Close()
	busy, there := net.Pipe()
	defer there.Close()
	first := places.trackConnection(busy)
	places.noteState(first, http.StateActive)
	if places.trackConnection(there) != nil {
		t.Error("a request under way made room")
	}
	places.noteState(first, http.StateIdle)
	if places.trackConnection(there) == nil {
		t.Error("an idle one made none")
	}
}

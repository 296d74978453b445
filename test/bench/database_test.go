package bench

import (
	"database/sql"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/go-sql-driver/mysql"

	"gongdi/api/apitest"
)

// databaseProcess is the file in /proc with the processor time of a database server.
type databaseProcess string

// findDatabaseProcess fails unless the server of GONGDI_TEST_MYSQL runs on this machine, under Linux.
func findDatabaseProcess() (databaseProcess, error) {
	db, err := sql.Open("mysql", os.Getenv("GONGDI_TEST_MYSQL"))
	if err != nil {
		return "", err
	}
	defer db.Close()
	var host, pidFile string
	if err := db.QueryRow("SELECT @@hostname, @@pid_file").Scan(&host, &pidFile); err != nil {
		return "", err
	}
	ownHost, err := os.Hostname()
	if err != nil {
		return "", err
	}
	if host != ownHost {
		return "", fmt.Errorf("it runs on the host %s", host)
	}
	pid, err := os.ReadFile(pidFile)
	if err != nil {
		return "", err
	}
	path := "/proc/" + strings.TrimSpace(string(pid)) + "/stat"
	if _, err := os.Stat(path); err != nil {
		return "", err
	}
	return databaseProcess(path), nil
}

// readSeconds returns the user and system time that the server has used for all its clients; 0 without a process.
func (p databaseProcess) readSeconds(b *testing.B) (seconds float64) {
	if p == "" {
		return 0
	}
	stat, err := os.ReadFile(string(p))
	apitest.Check(b, err)
	_, afterName, _ := strings.Cut(string(stat), ") ")
	for _, field := range strings.Fields(afterName)[11:13] { // utime and stime, in hundredths of a second
		ticks, err := strconv.ParseFloat(field, 64)
		apitest.Check(b, err)
		seconds += ticks / 100
	}
	return seconds
}

// startCountingProxy forwards connections to a MySQL database, and returns the address to use instead. It counts a
// round trip whenever the server starts to answer, so BEGIN, COMMIT and preparing count in any release.
func startCountingProxy(b *testing.B, address string, trips *atomic.Int64) string {
	target, err := mysql.ParseDSN(strings.TrimPrefix(address, "mysql:"))
	apitest.Check(b, err)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	apitest.Check(b, err)
	b.Cleanup(func() { listener.Close() })
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return // closed
			}
			server, err := net.Dial(target.Net, target.Addr)
			if err != nil {
				b.Error(err)
				client.Close()
				continue
			}
			var isWaiting atomic.Bool
			go forward(server, client, func() { isWaiting.Store(true) })
			go forward(client, server, func() {
				if isWaiting.Swap(false) {
					trips.Add(1)
				}
			})
		}
	}()
	proxied := target.Clone()
	proxied.Net = "tcp"
	proxied.Addr = listener.Addr().String()
	return "mysql:" + proxied.FormatDSN()
}

// forward copies until either side closes, and calls a function before each write.
func forward(to, from net.Conn, before onWrite) {
	defer to.Close()
	io.Copy(io.MultiWriter(before, to), from)
}

type onWrite func()

func (f onWrite) Write(p []byte) (int, error) {
	f()
	return len(p), nil
}

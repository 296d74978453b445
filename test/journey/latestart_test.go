package journey

import (
	"os"
	"os/user"
	"path/filepath"
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
)

func TestTheServerWaitsForADatabaseThatStartsLater(t *testing.T) {
	t.Parallel()
	dbtest.SkipUnlessLong(t)
	skipUnlessInstalled(t, "mariadbd")
	binary, folder, database := programPath(t), t.TempDir(), findFreeAddress(t)
	serve := func(login string) (*program, string) {
		address := findFreeAddress(t)
		return startProgram(t, folder, []string{"GONGDI_LISTEN=" + address,
			"GONGDI_REDIS=redis://" + findFreeAddress(t), // it never starts, and is not waited for
			"GONGDI_DATABASE=mysql:" + login + "@tcp(" + database + ")/gongdi"}, binary, "serve"), "http://" + address
	}
	stopped, _ := serve("root")
	stopped.awaitOutput("waiting for the database server")
	stopped.terminate()
	stopped.wantExit(0, "")

	me, err := user.Current()
	apitest.Check(t, err)
	data := t.TempDir()
	options := []string{"--no-defaults", "--user=" + me.Username, "--datadir=" + data, "--tmpdir=" + t.TempDir()}
	startProgram(t, folder, nil, append(append([]string{"mariadb-install-db"}, options...),
		"--auth-root-authentication-method=normal", "--skip-test-db")...).wantExit(0, "")
	apitest.Check(t, os.Mkdir(filepath.Join(data, "gongdi"), 0o700))

	server, url := serve("root")
	server.awaitStatus(url+"/healthz", 200)
	server.awaitStatus(url+"/readyz", 503)
	startProgram(t, folder, nil, append(append([]string{"mariadbd"}, options...),
		"--socket=socket", "--bind-address=127.0.0.1", "--port="+database[len("127.0.0.1:"):])...)
	server.awaitStatus(url+"/readyz", 200)
	server.awaitStatus(url+"/api/v1/public/privacy", 200)
	server.terminate()

	refused, _ := serve("root:wrong")
	refused.wantExit(1, "Access denied")
}

package store

import (
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	mysqldriver "github.com/go-sql-driver/mysql"
)

var uriEscaper = strings.NewReplacer("%", "%25", "#", "%23", "?", "%3F")

// sqliteURI names a file to SQLite, which reads %, # and ? as a URI's syntax.
func sqliteURI(path, query string) string { return "file:" + uriEscaper.Replace(path) + "?" + query }

var percentEscape = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)

// locateSQLite returns the file of a database. Releases up to 0.3.0 passed the path on unescaped:
// they left an empty file there, and stored the data where the path leads as a URI.
func locateSQLite(path string) string {
	if info, err := os.Stat(path); err != nil || info.Size() > 0 {
		return path
	}
	earlier, _, _ := strings.Cut(path, "#")
	earlier, _, _ = strings.Cut(earlier, "?")
	earlier = percentEscape.ReplaceAllStringFunc(earlier, func(escape string) string {
		character, _ := url.PathUnescape(escape) // the pattern admits only valid ones
		return character
	})
	if holdsTables(earlier) {
		return earlier
	}
	return path
}

// holdsTables reports whether a file or its log is larger than the one page of an empty database. It opens neither:
// closing a file would release the locks that this process holds on it.
func holdsTables(path string) bool {
	const page = 4096
	return slices.ContainsFunc([]string{path, path + "-wal"}, func(name string) bool {
		info, err := os.Stat(name)
		return err == nil && info.Mode().IsRegular() && info.Size() > 2*page
	})
}

// DescribeAddress names a database to people: a file by its whole path, a server without account and password.
func DescribeAddress(address string) string {
	if path, isFile := strings.CutPrefix(address, "sqlite:"); isFile {
		if whole, err := filepath.Abs(locateSQLite(path)); err == nil {
			return "sqlite:" + whole
		}
		return address
	}
	dsn, isServer := strings.CutPrefix(address, "mysql:")
	cfg, err := mysqldriver.ParseDSN(dsn)
	if !isServer || err != nil || strings.Contains(cfg.DBName, "@") { // a slash in the password, and no name
		return "****"
	}
	return "mysql:" + cfg.Addr + "/" + cfg.DBName
}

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

// sqliteURI returns the SQLite URI of a file. It escapes %, # and ?, which SQLite would read as URI syntax.
func sqliteURI(path, query string) string { return "file:" + uriEscaper.Replace(path) + "?" + query }

var percentEscape = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)

// locateSQLite returns the file that really holds the SQLite database configured as path. Releases up to 0.3.0 passed
// the path to SQLite as an unescaped URI. If it contained ?, # or a %-escape, they left an empty file at path and
// stored the data in another file, such as "a" for "a#b".
func locateSQLite(path string) string {
	if info, err := os.Stat(path); err != nil || info.Size() > 0 {
		return path
	}
	earlier, _, _ := strings.Cut(path, "#")
	earlier, _, _ = strings.Cut(earlier, "?")
	earlier = percentEscape.ReplaceAllStringFunc(earlier, func(escape string) string {
		character, _ := url.PathUnescape(escape) // the pattern matches only valid escapes
		return character
	})
	if holdsTables(earlier) {
		return earlier
	}
	return path
}

// holdsTables reports whether a SQLite file or its write-ahead log is larger than an empty database. It opens neither,
// because closing a file would release the locks that this process holds on it.
func holdsTables(path string) bool {
	const page = 4096
	return slices.ContainsFunc([]string{path, path + "-wal"}, func(name string) bool {
		info, err := os.Stat(name)
		return err == nil && info.Mode().IsRegular() && info.Size() > 2*page
	})
}

// DescribeAddress returns a database address that is safe to display: the absolute path of a SQLite file, or a MySQL
// address without user and password.
func DescribeAddress(address string) string {
	if path, isFile := strings.CutPrefix(address, "sqlite:"); isFile {
		if whole, err := filepath.Abs(locateSQLite(path)); err == nil {
			return "sqlite:" + whole
		}
		return address
	}
	dsn, isServer := strings.CutPrefix(address, "mysql:")
	cfg, err := mysqldriver.ParseDSN(dsn)
	// the password has a slash, and the database name is missing
	if !isServer || err != nil || strings.Contains(cfg.DBName, "@") {
		return "****"
	}
	return "mysql:" + cfg.Addr + "/" + cfg.DBName
}

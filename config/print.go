package config

import (
	"fmt"
	"io"
	"net/url"
	"reflect"
	"strings"
)

// Print shows the effective settings with secrets hidden.
func (s Settings) Print(w io.Writer) error {
	for _, f := range s.listFields() {
		if _, err := fmt.Fprintf(w, "%s=%s\n", f.name, f.show(f.value)); err != nil {
			return err
		}
	}
	return nil
}

// field is one setting, with its value formatted as in a settings file.
type field struct {
	name, value string
	secret      bool
}

// show returns a value of this setting without its secrets.
func (f field) show(value string) string {
	switch {
	case f.secret:
		return hideSecrets(value)
	case strings.Contains(value, "://"):
		return hideInURL(value)
	}
	return value
}

func (s Settings) listFields() []field { return listFieldsOf("", reflect.ValueOf(s)) }

func listFieldsOf(prefix string, group reflect.Value) (fields []field) {
	for declared, value := range group.Fields() {
		if nested, ok := declared.Tag.Lookup("envPrefix"); ok {
			fields = append(fields, listFieldsOf(prefix+nested, value)...)
		} else if name, ok := declared.Tag.Lookup("env"); ok {
			fields = append(fields, field{prefix + name, formatValue(value.Interface()), declared.Tag.Get("secret") != ""})
		}
	}
	return fields
}

func formatValue(value any) string {
	if list, isList := value.([]string); isList {
		return strings.Join(list, ",")
	}
	return fmt.Sprint(value)
}

// hideInURL masks the parts of a URL that may be credentials: the user information, and all query parameters except a
// bucket's endpoint, region and style.
func hideInURL(value string) string {
	u, err := url.Parse(value)
	if err != nil {
		return "****"
	}
	if u.User != nil {
		u.User = url.User("hidden")
	}
	query := u.Query()
	for name, given := range query {
		for i := range given {
			switch {
			case name == "endpoint" && strings.Contains(given[i], "://"):
				given[i] = hideInURL(given[i])
			case name != "endpoint" && name != "region" && name != "style":
				given[i] = "hidden"
			}
		}
	}
	u.RawQuery, u.Fragment = query.Encode(), ""
	return u.String()
}

// hideSecrets masks a secret value. It keeps only the scheme of a MySQL or Redis address, and the whole of a SQLite
// address.
func hideSecrets(value string) string {
	if value == "" || strings.HasPrefix(value, "sqlite:") {
		return value
	}
	if engine, _, ok := strings.Cut(value, ":"); ok && (engine == "mysql" || engine == "redis" || engine == "rediss") {
		return engine + ":****"
	}
	return "****"
}

package standin

import (
	"cmp"
	_ "embed"
	"html/template"
	"maps"
	"net/http"
	"slices"
	"strings"

	"gongdi/model/quantity"
)

// The maximum numbers of users, and of messages per user, on the stand-in's status page.
const (
	peopleShown   = 50
	messagesShown = 20
)

//go:embed page.html
var pageText string

var pageTemplate = template.Must(template.New("page").Parse(pageText))

// screen is one user's entry on the stand-in's status page: the user's openid and the messages received, latest first.
type screen struct {
	OpenID, Seen string
	Messages     []line
}

type line struct{ At, Template, Page, Text string }

func (p *Platform) servePage(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'")
	_ = pageTemplate.Execute(w, p.recentScreens()) // fails only when the client has disconnected
}

// recentScreens returns the status page's entries for the most recently seen users.
func (p *Platform) recentScreens() []screen {
	p.mu.Lock()
	defer p.mu.Unlock()
	people := slices.SortedFunc(maps.Keys(p.users), func(a, b string) int {
		return cmp.Or(p.users[b].seen.Compare(p.users[a].seen), strings.Compare(a, b))
	})
	people = people[:min(len(people), peopleShown)]
	list := make([]screen, len(people))
	for i, openID := range people {
		list[i] = screen{openID, p.users[openID].seen.In(quantity.Shanghai).Format("15:04:05"), p.messageLines(openID)}
	}
	return list
}

func (p *Platform) messageLines(openID string) []line {
	var list []line
	for _, m := range slices.Backward(p.messages) {
		if m.To == openID && m.Errcode == 0 && len(list) < messagesShown {
			list = append(list, m.toLine())
		}
	}
	return list
}

func (m Message) toLine() line {
	parts := make([]string, 0, len(m.Data))
	for name, text := range m.Data {
		parts = append(parts, name+"："+text.Value)
	}
	slices.Sort(parts)
	return line{m.At.In(quantity.Shanghai).Format("15:04:05"), m.Template, m.Page, strings.Join(parts, "；")}
}

// Package docs embeds the manual, so that the program serves it without an outside host.
package docs

import "embed"

// Pages holds the Markdown pages and the pictures of the Chinese manual.
//
//go:embed *.md adr zh
var Pages embed.FS

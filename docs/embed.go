// Package docs embeds the manual, so that the program serves it without an outside host.
package docs

import "embed"

// Pages holds the Markdown pages and the pictures of the Chinese manual.
//
//go:embed use operate integrate develop adr zh
var Pages embed.FS

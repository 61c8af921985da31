// Package markdown turns the answer of a model into HTML. An answer may repeat whatever a prompt or a document has told the
// model, so its markup stays text, it loads nothing, and only a link to a web page is a link.
package markdown

import (
	"bytes"
	"io"
	"net/http"
	"sync"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

const (
	// maxBytes are about 60,000 tokens. The chat shows a longer answer as plain text.
	maxBytes = 256 << 10
	// maxCells limits tables. Each short row is filled up, so a model that repeats itself could ask for billions of cells.
	maxCells = 1 << 20
)

// converter is built at its first use, so that the other commands of the plugin do not pay for it.
var converter = sync.OnceValue(func() goldmark.Markdown {
	// These are the parsers of CommonMark without those for HTML, whose text so remains.
	withoutHTML := parser.NewParser(
		parser.WithBlockParsers(
			util.Prioritized(parser.NewSetextHeadingParser(), 100),
			util.Prioritized(parser.NewThematicBreakParser(), 200),
			util.Prioritized(parser.NewListParser(), 300),
			util.Prioritized(parser.NewListItemParser(), 400),
			util.Prioritized(parser.NewCodeBlockParser(), 500),
			util.Prioritized(parser.NewATXHeadingParser(), 600),
			util.Prioritized(parser.NewFencedCodeBlockParser(), 700),
			util.Prioritized(parser.NewBlockquoteParser(), 800),
			util.Prioritized(parser.NewParagraphParser(), 1000),
		),
		parser.WithInlineParsers(
			util.Prioritized(parser.NewCodeSpanParser(), 100),
			util.Prioritized(parser.NewLinkParser(), 200),
			util.Prioritized(parser.NewAutoLinkParser(), 300),
			util.Prioritized(parser.NewEmphasisParser(), 500),
		),
		parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
	)
	return goldmark.New(
		goldmark.WithParser(withoutHTML),
		// The policy of the page forbids the attribute style.
		goldmark.WithExtensions(extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)), extension.Strikethrough),
		goldmark.WithRendererOptions(html.WithHardWraps(), renderer.WithNodeRenderers(util.Prioritized(inChat{}, 0))),
	)
})

// Serve answers a request whose body is Markdown with its HTML.
func Serve(w http.ResponseWriter, r *http.Request) {
	source, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBytes))
	if err != nil || mostCells(source) > maxCells {
		http.Error(w, "The text is too large to format.", http.StatusRequestEntityTooLarge)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_ = converter().Convert(source, w) // It fails only if the tab is gone.
}

// mostCells returns an upper limit for the cells in all tables of a text.
func mostCells(source []byte) (cells int) {
	columns := 0
	for line := range bytes.Lines(source) {
		if len(bytes.Trim(line, " \r\n")) == 0 {
			columns = 0 // An empty line ends a table.
		}
		columns = max(columns, bytes.Count(line, []byte("|")))
		cells += columns
	}
	return cells
}

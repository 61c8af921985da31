// Package markdown converts a model's response to HTML for the console's chat. A response is untrusted, because it may
// repeat anything that a prompt or a document told the model. Therefore raw HTML stays text, the result does not load
// any resources, and only links to web pages are clickable.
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
	// maxBytes is the size of the largest response that is converted, about 60,000 tokens. The chat shows a longer
	// response as plain text.
	maxBytes = 256 << 10
	// maxCells limits the total number of table cells in a response. Short rows are padded with empty cells, so a model
	// that repeats itself could otherwise produce billions of cells.
	maxCells = 1 << 20
)

// converter returns the Markdown converter. It is built on first use, so that it does not slow down the startup of the
// plugin's other commands.
var converter = sync.OnceValue(func() goldmark.Markdown {
	// These are the CommonMark parsers without the HTML parsers, so raw HTML is treated as plain text.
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
		// Cells are aligned with the align attribute, because the page's Content-Security-Policy forbids the style
		// attribute.
		goldmark.WithExtensions(extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute)), extension.Strikethrough),
		goldmark.WithRendererOptions(html.WithHardWraps(), renderer.WithNodeRenderers(util.Prioritized(inChat{}, 0))),
	)
})

// Serve converts the Markdown in the request body to HTML and writes it as the response.
func Serve(w http.ResponseWriter, r *http.Request) {
	source, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBytes))
	if err != nil || mostCells(source) > maxCells {
		http.Error(w, "The text is too large to format.", http.StatusRequestEntityTooLarge)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_ = converter().Convert(source, w) // Convert fails only if the browser has disconnected.
}

// mostCells returns an upper bound on the total number of table cells in the Markdown source.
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

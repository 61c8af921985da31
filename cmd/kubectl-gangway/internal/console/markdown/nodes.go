package markdown

import (
	"bytes"
	"fmt"
	"io"
	"net/url"

	"github.com/yuin/goldmark/ast"
	tableast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/util"
)

// inChat is a goldmark node renderer that overrides the nodes whose default HTML does not suit the chat.
type inChat struct{}

func (inChat) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindLink, renderLink)
	r.Register(ast.KindImage, renderImage)
	r.Register(ast.KindAutoLink, renderAutoLink)
	r.Register(ast.KindCodeBlock, renderCode)
	r.Register(ast.KindFencedCodeBlock, renderCode)
	r.Register(ast.KindHeading, renderHeading)
	r.Register(tableast.KindTable, renderTable)
}

// renderLink renders a link's label as plain text, followed by its address, so that a label cannot hide where the link
// leads.
func renderLink(w util.BufWriter, source []byte, node ast.Node, isEntering bool) (ast.WalkStatus, error) {
	address := node.(*ast.Link).Destination
	label, isPlain := node.FirstChild().(*ast.Text)
	if isPlain && node.ChildCount() == 1 && bytes.Equal(label.Value(source), address) {
		if isEntering {
			writeAddress(w, address)
		}
		return ast.WalkSkipChildren, nil
	}
	if !isEntering {
		writeAddressBehindLabel(w, address)
	}
	return ast.WalkContinue, nil
}

// renderImage renders an image as a link to its address, so that the browser does not load the image.
func renderImage(w util.BufWriter, _ []byte, node ast.Node, isEntering bool) (ast.WalkStatus, error) {
	if isEntering {
		fmt.Fprint(w, "Image: ")
	} else {
		writeAddressBehindLabel(w, node.(*ast.Image).Destination)
	}
	return ast.WalkContinue, nil
}

func renderAutoLink(w util.BufWriter, source []byte, node ast.Node, isEntering bool) (ast.WalkStatus, error) {
	address := node.(*ast.AutoLink).Label(source)
	switch {
	case !isEntering:
	case isWebPage(address):
		writeAddress(w, address)
	default:
		fmt.Fprintf(w, "&lt;%s&gt;", util.EscapeHTML(address)) // The address may really be a tag, such as <xsl:template>.
	}
	return ast.WalkContinue, nil
}

func writeAddressBehindLabel(w io.Writer, address []byte) {
	fmt.Fprint(w, " (")
	writeAddress(w, address)
	fmt.Fprint(w, ")")
}

func writeAddress(w io.Writer, address []byte) {
	if !isWebPage(address) {
		fmt.Fprintf(w, "%s", util.EscapeHTML(address))
		return
	}
	fmt.Fprintf(w, `<a href="%[1]s" target="_blank" rel="noopener noreferrer">%[1]s</a>`, util.EscapeHTML(util.URLEscape(address, true)))
}

// isWebPage reports whether address is an HTTP or HTTPS URL. It returns false for a URL with user information, because
// https://bank.example@other.example looks like the bank's page.
func isWebPage(address []byte) bool {
	u, err := url.Parse(string(address))
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && u.User == nil
}

// renderCode renders a code block with a Copy button, like every other code block in the console.
func renderCode(w util.BufWriter, source []byte, node ast.Node, isEntering bool) (ast.WalkStatus, error) {
	if isEntering {
		fmt.Fprintf(w, `<div class="code"><pre><code>%s</code></pre><button type="button" class="copy" data-own>Copy</button></div>`,
			util.EscapeHTML(node.Lines().Value(source)))
	}
	return ast.WalkContinue, nil
}

// renderHeading demotes the headings in a model's response, so that they rank below the page's own headings.
func renderHeading(w util.BufWriter, _ []byte, node ast.Node, isEntering bool) (ast.WalkStatus, error) {
	const levelsOfPage, lastLevel = 2, 6
	level := min(node.(*ast.Heading).Level+levelsOfPage, lastLevel)
	if isEntering {
		fmt.Fprintf(w, "<h%d>", level)
	} else {
		fmt.Fprintf(w, "</h%d>", level)
	}
	return ast.WalkContinue, nil
}

// renderTable wraps a table in a focusable element, so that a wide table can be scrolled, including with the keyboard.
func renderTable(w util.BufWriter, _ []byte, _ ast.Node, isEntering bool) (ast.WalkStatus, error) {
	if isEntering {
		fmt.Fprint(w, `<div class="table" tabindex="0"><table>`)
	} else {
		fmt.Fprint(w, "</table></div>")
	}
	return ast.WalkContinue, nil
}

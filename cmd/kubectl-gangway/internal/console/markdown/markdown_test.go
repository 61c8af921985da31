package markdown

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

func render(source string) (status int, page string) {
	w := httptest.NewRecorder()
	Serve(w, httptest.NewRequest(http.MethodPost, "/markdown", strings.NewReader(source)))
	return w.Code, w.Body.String()
}

func link(address string) string {
	return `<a href="` + address + `" target="_blank" rel="noopener noreferrer">` + address + "</a>"
}

var answers = map[string]string{
	"**bold**, `a<b` and ~~gone~~":     "<p><strong>bold</strong>, <code>a&lt;b</code> and <del>gone</del></p>",
	"# Title\none\ntwo":                "<h3>Title</h3><p>one<br>two</p>",
	"3. a\n   - b":                     `<ol start="3"><li>a<ul><li>b</li></ul></li></ol>`,
	"| a |\n|--:|\n| 1 |":              `<th align="right">a</th></tr></thead><tbody><tr><td align="right">1</td></tr></tbody></table></div>`,
	"```html\n<b>not closed yet":       "<pre><code>&lt;b&gt;not closed yet</code></pre>",
	"<script>alert(1)</script>":        "<p>&lt;script&gt;alert(1)&lt;/script&gt;</p>",
	"a <img src=x> <!-- b --> <c:d>":   "a &lt;img src=x&gt; &lt;!-- b --&gt; &lt;c:d&gt;",
	"<xsl:template>":                   "&lt;xsl:template&gt;",
	"![a cat](https://a.example/c)":    "Image: a cat (" + link("https://a.example/c") + ")",
	"![x][1]\n\n[1]: data:image/png,a": "Image: x (data:image/png,a)",

	"[https://a.example](https://b.example)":   "https://a.example (" + link("https://b.example") + ")",
	"[https://a.example](https://a.example)":   "<p>" + link("https://a.example") + "</p>",
	"<https://a.example/?a=1&b=2>":             link("https://a.example/?a=1&amp;b=2"),
	`[a](<https://a.example/" onclick="b>)`:    link("https://a.example/%22%20onclick=%22b"),
	"[a](javascript:alert(1)) [b](/usage)":     "<p>a (javascript:alert(1)) b (/usage)</p>",
	"[a](https://a.example@b.example) [](//c)": "<p>a (https://a.example@b.example)  (//c)</p>",
}

func TestAnswers(t *testing.T) {
	for source, want := range answers {
		if _, got := render(source); !strings.Contains(strings.ReplaceAll(got, "\n", ""), want) {
			t.Errorf("%q\n got %s\nwant %s", source, got, want)
		}
	}
}

// The seeds are each answer as far as it may have arrived.
func FuzzAnAnswerHasOnlyHarmlessElements(f *testing.F) {
	for source := range answers {
		for end := range len(source) {
			f.Add(source[:end+1])
		}
	}
	elements := strings.Fields("p br hr em strong del code pre div button a ul ol li blockquote h3 h4 h5 h6 table thead tbody tr th td")
	attributes := strings.Fields("class type data-own href target rel start align tabindex")
	f.Fuzz(func(t *testing.T, source string) {
		_, page := render(source)
		for tokens := html.NewTokenizer(strings.NewReader(page)); tokens.Next() != html.ErrorToken; {
			token := tokens.Token()
			isHarmful := func(a html.Attribute) bool {
				return !slices.Contains(attributes, a.Key) || a.Key == "href" && !strings.HasPrefix(strings.ToLower(a.Val), "http")
			}
			if token.Type != html.TextToken && (!slices.Contains(elements, token.Data) || slices.ContainsFunc(token.Attr, isHarmful)) {
				t.Errorf("%q gives %s", source, token)
			}
		}
	})
}

func TestAModelThatRepeatsItselfIsNotFormatted(t *testing.T) {
	wide := strings.Repeat("|a", 5000) + "\n" + strings.Repeat("|-", 5000) + "\n"
	for name, source := range map[string]string{"long": strings.Repeat("a", maxBytes+1), "a huge table": wide + strings.Repeat("a\n", 5000)} {
		if status, _ := render(source); status != http.StatusRequestEntityTooLarge {
			t.Errorf("%s: status %d", name, status)
		}
	}
	if status, _ := render(wide + strings.Repeat("\na\n", 5000)); status != http.StatusOK {
		t.Errorf("paragraphs after a table: status %d", status)
	}
}

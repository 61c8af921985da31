package anthropic

// fence removes the Markdown that a model puts around JSON for which it was only asked, and the remarks after that. No line
// of JSON begins with a backtick.
type fence struct {
	// marks counts the lines that do, and inMark says that the current one does.
	marks          int
	inMark, inLine bool
}

// strip returns what stays of the next part of a text.
func (f *fence) strip(text string) string {
	var kept []byte
	for _, c := range []byte(text) {
		if c == '`' && !f.inLine {
			f.marks, f.inMark = f.marks+1, true
		}
		if !f.inMark && f.marks < 2 {
			kept = append(kept, c)
		}
		f.inLine = c != '\n'
		f.inMark = f.inMark && f.inLine
	}
	return string(kept)
}

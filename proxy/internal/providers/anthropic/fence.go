package anthropic

// fence strips the Markdown code fence, and any remarks after it, from a response. A model may add them when JSON
// output is only requested in the prompt and not enforced. Fence lines are easy to recognize, because no line of JSON
// begins with a backtick.
type fence struct {
	// The marks field counts the lines that begin with a backtick. inMark is true while such a line is being read.
	marks          int
	inMark, inLine bool
}

// strip takes the next piece of the response text, and returns it without the fence lines and without anything after
// the closing fence.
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

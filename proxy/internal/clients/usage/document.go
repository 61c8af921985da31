package usage

import (
	"bytes"
	"slices"

	"github.com/gangway-serving/gangway/internal/pythonjson"
)

// maxFieldSize is the size in bytes from which a top-level JSON field is no longer parsed for token counts.
const maxFieldSize = 4 << 10

// document is an incremental scanner that finds the top-level fields of JSON objects as a response arrives in chunks.
// It also scans each object in the array that a batch request returns. Deeper levels are ignored, because a "usage"
// there can be client-controlled text, such as tool arguments.
type document struct {
	// depth is the current JSON nesting level, not counting the array that wraps the results of a batch.
	depth             int
	batch             bool
	inString, escaped bool
	escapes           escapes
	// start holds the first bytes of the current field, if the field began in an earlier chunk.
	start []byte
	// predictions is the number of open arrays while the scanner is inside a "predictions" field, where Vertex AI puts
	// the results of a batch. Otherwise it is 0.
	predictions int

	// choices holds the sizes of the generated texts in the "choices" field. inChoices is true while the scanner is
	// inside that field, and inText while it is inside one of the texts.
	choices           texts
	inChoices, inText bool
	// before holds the last bytes of the earlier chunks while inChoices is set, so that a key split across chunks is
	// still recognized.
	before []byte

	// lines counts the objects that contain text if the response is a stream of JSON lines (NDJSON). Otherwise it is
	// nil.
	lines *events
}

var structural = [256]bool{'"': true, '\\': true, '{': true, '}': true, '[': true, ']': true, ',': true}

func (d *document) scan(p []byte, r *report) {
	// from is the offset in p where the current field begins, and textFrom is the offset of the current generated text.
	from, textFrom, i := 0, 0, 0
	d.escapes.resume(p)
	if d.escaped && len(p) > 0 {
		i, d.escaped = 1, false
	}
	for ; i < len(p); i++ {
		switch c := p[i]; {
		case !structural[c]:
		case c == '\\':
			d.escapes.add(p[i:])
			i++
			d.escaped = i == len(p)
		case c == '"':
			if d.inText {
				d.choices.grow(int64(i - textFrom))
			}
			d.inString = !d.inString
			d.inText, textFrom = d.inString && d.inChoices && d.endsWithTextKey(p[:i]), i+1
		case d.inString:
		case c == '{', c == '[':
			hasUsageFields := d.open(c, p[from:i], r)
			if hasUsageFields {
				from = i + 1
			}
		default:
			if d.depth <= 1 {
				d.endField(p[from:i], r)
				from = i + 1
			}
			if c != ',' {
				d.close()
			}
		}
	}
	if d.inText {
		d.choices.grow(int64(len(p) - textFrom))
	}
	if d.inChoices {
		d.before = d.lastBytes(p)
	}
	if d.depth > 0 {
		d.keep(p[from:])
	}
}

// open enters a JSON object or array, and reports whether it is an object whose fields are read for token counts. head
// holds the bytes of the current JSON field that are not yet in d.start.
func (d *document) open(bracket byte, head []byte, r *report) bool {
	isList := bracket == '['
	switch {
	case isList && d.depth == 0:
		d.batch = true
		if d.predictions > 0 {
			d.predictions++
		}
		return false
	case isList && d.depth == 1 && !d.batch && d.isAtValueOf(`"predictions"`, head):
		d.depth, d.batch, d.predictions, d.start = 0, true, 1, d.start[:0]
		return false
	case isList && d.depth == 1:
		d.inChoices = d.isAtValueOf(`"choices"`, head)
	case d.depth == 0 && d.batch:
		r.switchTo(r.index + 1)
		d.choices = texts{}
	case d.depth == 2 && d.inChoices:
		d.choices.add(0)
	}
	d.depth++
	return d.depth == 1
}

// close leaves the current JSON object or array.
func (d *document) close() {
	switch {
	case d.depth > 0:
		d.depth--
	case d.predictions > 1:
		d.predictions--
	case d.predictions == 1:
		d.depth, d.batch, d.predictions = 1, false, 0
	}
}

// isAtValueOf reports whether the current field is named quotedName and its value is about to begin.
func (d *document) isAtValueOf(quotedName string, head []byte) bool {
	if len(d.start)+len(head) >= maxFieldSize {
		return false
	}
	if len(d.start) > 0 {
		head = slices.Concat(d.start, head)
	}
	return string(bytes.Trim(head, ": \t\r\n")) == quotedName
}

// endsWithTextKey reports whether the JSON string that follows head is generated text, judging by its key. head is the
// current chunk up to that string.
func (d *document) endsWithTextKey(head []byte) bool {
	if len(head) < maxTextKey {
		head = d.lastBytes(head)
	}
	return slices.ContainsFunc(textKeys[:], func(key []byte) bool { return bytes.HasSuffix(head, key) })
}

// lastBytes returns the document's last bytes up to the end of head, enough to contain any of the textKeys.
func (d *document) lastBytes(head []byte) []byte {
	last := slices.Concat(d.before, head[max(0, len(head)-maxTextKey):])
	return last[max(0, len(last)-maxTextKey):]
}

func (d *document) keep(p []byte) {
	d.start = append(d.start, p[:min(len(p), maxFieldSize-len(d.start))]...)
}

func (d *document) endField(text []byte, r *report) {
	if d.depth == 0 {
		return
	}
	d.inChoices = false
	if len(d.start) > 0 {
		d.keep(text)
		text, d.start = d.start, d.start[:0]
	}
	if len(text) >= maxFieldSize {
		return
	}
	name, value, _ := bytes.Cut(text, []byte(":"))
	name = bytes.TrimSpace(name)
	switch string(name) {
	case `"usage"`, `"timings"`, `"meta_info"`, `"meta"`, `"prompt_eval_count"`, `"eval_count"`, `"duration"`:
		r.readField(string(name[1:len(name)-1]), pythonjson.Parse(value))
	case `"system_fingerprint"`:
		r.isVLLM = bytes.Contains(value, []byte(vllmFingerprint))
	case `"id"`, `"status"`, `"background"`:
		if r.stored != nil {
			r.stored.readField(string(name[1:len(name)-1]), pythonjson.Parse(value))
		}
	case `"response"`, `"thinking"`, `"message"`:
		if d.lines != nil {
			d.lines.readLine(pythonjson.Parse(value))
		}
	}
}

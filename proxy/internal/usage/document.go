package usage

import (
	"bytes"

	"github.com/tidwall/gjson"
)

// maxMember is the size of the largest member that can have counts.
const maxMember = 4 << 10

// document finds the members of the top level of JSON objects that pass in parts, also in the list that answers a batch. A
// usage at a deeper level can be the text of a client, such as the arguments of a tool.
type document struct {
	// depth does not count that list.
	depth             int
	batch             bool
	inString, escaped bool
	// start has the first bytes of a member that began in an earlier part.
	start []byte
}

var structural = [256]bool{'"': true, '\\': true, '{': true, '}': true, '[': true, ']': true, ',': true}

func (d *document) scan(p []byte, r *report) {
	from, i := 0, 0
	if d.escaped && len(p) > 0 {
		i, d.escaped = 1, false
	}
	for ; i < len(p); i++ {
		switch c := p[i]; {
		case !structural[c]:
		case c == '\\':
			i++
			d.escaped = i == len(p)
		case c == '"':
			d.inString = !d.inString
		case d.inString:
		case c == '[' && d.depth == 0:
			d.batch = true
		case c == '{', c == '[':
			if d.depth++; d.depth == 1 {
				from = i + 1
			}
			if d.depth == 1 && d.batch {
				r.turnTo(r.index + 1)
			}
		default:
			if d.depth == 1 {
				d.member(p[from:i], r)
				from = i + 1
			}
			if c != ',' && d.depth > 0 {
				d.depth--
			}
		}
	}
	if d.depth > 0 {
		d.keep(p[from:])
	}
}

func (d *document) keep(p []byte) {
	d.start = append(d.start, p[:min(len(p), maxMember-len(d.start))]...)
}

func (d *document) member(text []byte, r *report) {
	if len(d.start) > 0 {
		d.keep(text)
		text, d.start = d.start, d.start[:0]
	}
	if len(text) >= maxMember {
		return
	}
	name, value, _ := bytes.Cut(text, []byte(":"))
	switch name = bytes.TrimSpace(name); string(name) {
	case `"usage"`, `"timings"`, `"meta_info"`, `"prompt_eval_count"`, `"eval_count"`:
		r.member(string(name[1:len(name)-1]), gjson.ParseBytes(value))
	}
}

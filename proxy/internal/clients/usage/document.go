package usage

import (
	"bytes"
	"slices"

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
	escapes           escapes
	// start has the first bytes of a member that began in an earlier part.
	start []byte
	// predictions is the number of open lists if the batch is in the member of that name, as Vertex AI has it.
	predictions int

	// choices has the sizes of the generated text in that member. inChoices says that the member is passing, and inText that
	// such a text is.
	choices           texts
	inChoices, inText bool
	// before has the last bytes of the earlier parts while inChoices is set.
	before []byte

	// lines counts the objects with text if they are the lines of a stream. Otherwise it is nil.
	lines *events
}

var structural = [256]bool{'"': true, '\\': true, '{': true, '}': true, '[': true, ']': true, ',': true}

func (d *document) scan(p []byte, r *report) {
	// from is where the current member begins in p, and textFrom where the current text does.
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
			d.inText, textFrom = d.inString && d.inChoices && d.announcesText(p[:i]), i+1
		case d.inString:
		case c == '{', c == '[':
			membersCount := d.open(c, p[from:i], r)
			if membersCount {
				from = i + 1
			}
		default:
			if d.depth <= 1 {
				d.endMember(p[from:i], r)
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

// open enters an object or a list, and reports whether it is an object whose members count. head is the part of the current
// member that d.start lacks.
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
		r.turnTo(r.index + 1)
		d.choices = texts{}
	case d.depth == 2 && d.inChoices:
		d.choices.add(0)
	}
	d.depth++
	return d.depth == 1
}

// close leaves an object or a list.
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

// isAtValueOf reports whether the current member has a name, and nothing after it yet.
func (d *document) isAtValueOf(quotedName string, head []byte) bool {
	if len(d.start)+len(head) >= maxMember {
		return false
	}
	if len(d.start) > 0 {
		head = slices.Concat(d.start, head)
	}
	return string(bytes.Trim(head, ": \t\r\n")) == quotedName
}

// announcesText reports whether the string after the start of a part is generated text.
func (d *document) announcesText(head []byte) bool {
	if len(head) < maxTextKey {
		head = d.lastBytes(head)
	}
	return slices.ContainsFunc(textKeys[:], func(key []byte) bool { return bytes.HasSuffix(head, key) })
}

// lastBytes returns enough of the document up to the end of head to hold one of the textKeys.
func (d *document) lastBytes(head []byte) []byte {
	last := slices.Concat(d.before, head[max(0, len(head)-maxTextKey):])
	return last[max(0, len(last)-maxTextKey):]
}

func (d *document) keep(p []byte) {
	d.start = append(d.start, p[:min(len(p), maxMember-len(d.start))]...)
}

func (d *document) endMember(text []byte, r *report) {
	if d.depth == 0 {
		return
	}
	d.inChoices = false
	if len(d.start) > 0 {
		d.keep(text)
		text, d.start = d.start, d.start[:0]
	}
	if len(text) >= maxMember {
		return
	}
	name, value, _ := bytes.Cut(text, []byte(":"))
	name = bytes.TrimSpace(name)
	switch string(name) {
	case `"usage"`, `"timings"`, `"meta_info"`, `"meta"`, `"prompt_eval_count"`, `"eval_count"`, `"duration"`:
		r.member(string(name[1:len(name)-1]), gjson.ParseBytes(value))
	case `"system_fingerprint"`:
		r.isVLLM = bytes.Contains(value, []byte(vllmFingerprint))
	case `"id"`, `"status"`, `"background"`:
		if r.stored != nil {
			r.stored.member(string(name[1:len(name)-1]), gjson.ParseBytes(value))
		}
	case `"response"`, `"thinking"`, `"message"`:
		if d.lines != nil {
			d.lines.readLine(gjson.ParseBytes(value))
		}
	}
}

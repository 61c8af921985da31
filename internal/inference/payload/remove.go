package payload

import (
	"bytes"
	"encoding/json"
	"slices"
	"sort"
)

// maxNesting is how many objects deep Without looks. Each level is scanned again.
const maxNesting = 3

// Without returns a copy of JSON without every member whose name is unwanted, or r itself if it has none. It also looks into the
// objects whose names are nested. Spaces take the place of a member, so all others stay where they are.
func (r *Request) Without(unwanted, nested func(name string) bool) *Request {
	search := removal{data: r.Data, unwanted: unwanted, nested: nested}
	search.object(bytes.IndexByte(r.Data, '{'), 1)
	if len(search.spans) == 0 {
		return r
	}
	edited := *r
	edited.Data, edited.Media = r.Concat(r.Data), slices.Clone(r.Media)
	for _, s := range search.spans {
		for i := s.Start; i < s.End; i++ {
			edited.Data[i] = ' '
		}
	}
	for m, s := range &edited.spans {
		if search.covers(s) {
			edited.place(Field(m), Span{}, nil)
		}
	}
	edited.Media = slices.DeleteFunc(edited.Media, search.covers)
	return &edited
}

// Replace returns the parts of JSON that lacks the unwanted members of the top level, and ends with further ones, such as
// `"a":1,"b":2`. The parts share the memory of Data. Without a function, it does not have to scan.
func (r *Request) Replace(unwanted func(name string) bool, members []byte) (parts [][]byte) {
	search := removal{data: r.Data, unwanted: unwanted, nested: func(string) bool { return false }}
	if unwanted != nil {
		search.object(bytes.IndexByte(r.Data, '{'), 1)
	}
	end, done, empty := bytes.LastIndexByte(r.Data, '}'), 0, true
	for _, s := range append(search.spans, Span{end, end}) {
		part := r.Data[done:s.Start]
		if text := bytes.TrimSpace(part); len(text) > 0 {
			empty = text[len(text)-1] == '{'
		}
		parts, done = append(parts, part), s.End
	}
	if !empty {
		parts = append(parts, []byte(","))
	}
	return append(parts, members, r.Data[end:])
}

// removal finds what must go from JSON that Scan has accepted.
type removal struct {
	data             []byte
	unwanted, nested func(name string) bool
	spans            []Span
}

// object adds the unwanted members of the object at a position, each with one comma.
func (m *removal) object(at, level int) {
	s := scanner{data: m.data, at: at + 1}
	for first, kept := true, false; ; first = false {
		previous := s.at
		if s.peek() == '}' {
			return
		}
		s.take(',')
		s.peek()
		key := s.at
		s.text()
		name := nameOf(m.data[key:s.at])
		s.peek()
		s.take(':')
		isObject, value := s.peek() == '{', s.at
		_ = s.value(2) // It is valid. At this depth, the scanner records nothing.
		if m.unwanted(name) {
			m.add(previous, s.at)
			continue
		}
		if !first && !kept {
			m.add(previous, key) // It is the first member now, and loses its comma.
		}
		if kept = true; isObject && level < maxNesting && m.nested(name) {
			m.object(value, level+1)
		}
	}
}

// covers reports whether a value is within a removed member.
func (m *removal) covers(value Span) bool {
	i := sort.Search(len(m.spans), func(i int) bool { return m.spans[i].End > value.Start })
	return i < len(m.spans) && m.spans[i].contains(value)
}

func (m *removal) add(start, end int) {
	if last := len(m.spans) - 1; last >= 0 && m.spans[last].End == start {
		m.spans[last].End = end
	} else {
		m.spans = append(m.spans, Span{start, end})
	}
}

// nameOf returns the text of a quoted key.
func nameOf(key []byte) (name string) {
	if bytes.IndexByte(key, '\\') < 0 || json.Unmarshal(key, &name) != nil {
		return string(key[1 : len(key)-1])
	}
	return name
}

package genai

import "strings"

// list is the value of one span attribute: a JSON array whose items can be dropped individually to fit a size limit.
type list struct {
	// array is a JSON array, or "" if there are no items. It is built once, so reading an attribute does not copy it.
	array string
	// items are substrings of array, one for each item, oldest first.
	items []string
}

func (l list) size() int { return len(l.array) }

// space returns the size that the list is charged when a limit is divided among lists: its items, its brackets, and a
// comma for every item. A tighter count would move the point at which a prompt is cut, so the same request would get a
// different record after an upgrade.
func (l list) space() int { return max(l.size()+len(","), len("[]")) }

func (l list) String() string { return l.array }

// newList copies items into a JSON array that is allocated at exactly the right size. appendPieces must append the
// strings that make up an item's JSON.
func newList[T any](items []T, appendPieces func(T, []string) []string) list {
	if len(items) == 0 {
		return list{}
	}
	var pieces []string
	sizes, total := make([]int, len(items)), len(items)+1 // The two brackets and the commas between the items take len(items)+1 bytes.
	for i, item := range items {
		pieces = appendPieces(item, pieces[:0])
		for _, piece := range pieces {
			sizes[i] += len(piece)
		}
		total += sizes[i]
	}
	var array strings.Builder
	array.Grow(total)
	views, separator := make([]string, len(items)), "["
	for i, item := range items {
		array.WriteString(separator)
		for _, piece := range appendPieces(item, pieces[:0]) {
			array.WriteString(piece)
		}
		views[i], separator = array.String()[array.Len()-sizes[i]:], ","
	}
	array.WriteString("]")
	return list{array: array.String(), items: views}
}

func messageList(messages []message) list { return newList(messages, message.appendPieces) }

func partList(parts []part) list {
	return newList(parts, func(p part, pieces []string) []string { return append(pieces, p.head, p.text, p.tail) })
}

func stringList(encoded []string) list {
	return newList(encoded, func(item string, pieces []string) []string { return append(pieces, item) })
}

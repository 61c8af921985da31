package genai

import (
	"slices"
	"sort"

	"github.com/tidwall/gjson"
)

const (
	cutMarker = "[…truncated…]"
	// minStringSize is the size below which strings are never cut when an item is shortened, so that names, roles and
	// IDs stay whole.
	minStringSize = 96
	// minShortenedSize is the least space for which shortening an item is worthwhile.
	minShortenedSize = 512
)

// wrapFunc wraps a JSON string in an item that is valid in its list. It is used to record an item as truncated text if
// the item is still too large after its strings have been shortened.
type wrapFunc func(item, quoted string) string

// newest returns a list of the last items that fit into limit bytes. The oldest of these items may be shortened.
func (l list) newest(limit int, wrap wrapFunc) list {
	left := limit - len("[]")
	for i, item := range slices.Backward(l.items) {
		left -= len(",")
		if len(item) <= left {
			left -= len(item)
			continue
		}
		kept := slices.Clone(l.items[i+1:])
		if left >= minShortenedSize {
			kept = slices.Insert(kept, 0, shorten(item, left, wrap))
		}
		return stringList(kept)
	}
	return l
}

// shorten cuts the middle out of an item's longest strings until the item fits into limit bytes.
func shorten(item string, limit int, wrap wrapFunc) string {
	var sizes []int
	mapStrings(item, func(text string) string {
		if len(text) > minStringSize {
			sizes = append(sizes, len(text))
		}
		return ""
	})
	fits := func(maxString int) bool {
		total := len(item)
		for _, size := range sizes {
			total -= max(0, size-maxString)
		}
		return total <= limit
	}
	if !fits(minStringSize) {
		e := encoder{limit: limit}
		return wrap(item, `"`+cutMiddle(e.escape(item), limit-len(wrap(item, `""`)))+`"`)
	}
	maxString := sort.Search(limit+1, func(size int) bool { return !fits(size) }) - 1
	return mapStrings(item, func(text string) string { return cutMiddle(text, maxString) })
}

// cutMiddle shortens escaped text to limit bytes by removing its middle. It keeps both ends, because a long prompt has
// its question at the start or the end.
func cutMiddle(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	half := max(0, limit-len(cutMarker)) / 2
	head, _ := characterAt(text, half)
	_, tail := characterAt(text, len(text)-half-1)
	return text[:head] + cutMarker + text[tail:]
}

func wrapMessage(item, quoted string) string {
	short := func(name string) string {
		if v := value(gjson.Get(item, name).Raw); v != "" {
			return `"` + cutMiddle(v.text(), minStringSize) + `"`
		}
		return ""
	}
	return objectOf("role", short("role"), "parts", "["+wrapPart(item, quoted)+"]", "finish_reason", short("finish_reason"))
}

func wrapPart(_, quoted string) string { return objectOf("type", `"text"`, "content", quoted) }

func wrapTool(_, quoted string) string {
	return objectOf("type", `"truncated"`, "name", `""`, "description", quoted)
}

func wrapParameters(_, quoted string) string { return objectOf("truncated", quoted) }

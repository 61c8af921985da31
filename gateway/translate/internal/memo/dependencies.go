package memo

// source and reader are the two ends of a dependency. Both are entries, which can belong to Tables of any type.
type (
	source interface {
		firstReader() **dependency
		dropIfUnused()
	}
	reader interface{ outdate() }
)

// dependency records that one entry has read another. An entry's readers form a doubly linked list, because a Gateway
// has thousands of readers, and each must be removable without a search.
type dependency struct {
	source         source
	reader         reader
	previous, next *dependency
}

func connect(r reader, sources []source) []dependency {
	links := make([]dependency, len(sources))
	for i, s := range sources {
		l, first := &links[i], s.firstReader()
		*l = dependency{source: s, reader: r, next: *first}
		if l.next != nil {
			l.next.previous = l
		}
		*first = l
	}
	return links
}

func (g *Graph) disconnect(links []dependency) {
	for i := range links {
		l, first := &links[i], links[i].source.firstReader()
		if l.next != nil {
			l.next.previous = l.previous
		}
		if l.previous != nil {
			l.previous.next = l.next
		} else {
			*first = l.next
		}
		if *first == nil {
			g.unread = append(g.unread, l.source)
		}
	}
}

// Package memo implements incremental computation. It is the translator's only mechanism for reusing results and for
// detecting that a result is out of date.
//
// Objects and results are entries in Tables. Each result comes from a plain function that reads other entries, and Get
// records what the function reads. Refresh then follows one rule: a result is recomputed when an entry that it read has
// changed. If the new result is deeply equal to the previous one, the previous one is kept, and its readers are not
// recomputed.
//
// As a result, no translation step needs code to invalidate, add or remove cached data. In return, a function must read
// mutable state only through Tables, and must return plain values that are never modified afterwards. Values with the
// same content are not necessarily the same pointer, so compare them by name.
package memo

import "reflect"

// Graph is a set of Tables that depend on each other. A Table may read only Tables that were created before it. A Graph
// and its Tables are not safe for concurrent use.
type Graph struct {
	tables []table
	// reads is a stack of the entries that the currently running functions have read. The innermost function's reads
	// are last.
	reads   []source
	running int
	// unread contains the entries that may have no readers left. Refresh checks whether they can be dropped.
	unread   []source
	computed int
}

type table interface {
	refresh()
	forgetChanges()
}

// Refresh brings all results up to date with the inputs.
func (g *Graph) Refresh() {
	for _, t := range g.tables {
		t.refresh()
	}
	for _, t := range g.tables {
		t.forgetChanges()
	}
	// The list can grow during the loop, because dropping an entry can leave its own sources without readers.
	for i := 0; i < len(g.unread); i++ {
		g.unread[i].dropIfUnused()
	}
	g.unread = nil
}

// Computed returns how many results have been computed so far. It measures work independently of the machine's speed.
func (g *Graph) Computed() int { return g.computed }

// Table is a map that records which results have read each entry.
type Table[K comparable, V any] struct {
	graph   *Graph
	entries map[K]*entry[K, V]
	// update brings the Table up to date during a Refresh. It is nil for an input Table.
	update func()
	// onDemand computes an entry when it is first read. It is set only for the Table behind a Func.
	onDemand func(K) (V, bool)
	// outdated lists the entries that must be recomputed, and changes lists the entries that have changed since the
	// last Refresh.
	outdated []*entry[K, V]
	changes  []change[K, V]
}

// entry is one key of a Table, with its value and dependencies. A key without a value also has an entry as long as it
// has a reader, because that reader depends on the value's absence.
type entry[K comparable, V any] struct {
	table   *Table[K, V]
	key     K
	value   V
	readers *dependency
	reads   []dependency
	// batch is the 1-based index of this entry's pending changes while Merge updates its Table. It is 0 if there are
	// none.
	batch                         int32
	exists, isOutdated, isChanged bool
}

// change is a changed entry, together with its state at the last Refresh.
type change[K comparable, V any] struct {
	*entry[K, V]
	before  V
	existed bool
}

func newTable[K comparable, V any](g *Graph) *Table[K, V] {
	t := &Table[K, V]{graph: g, entries: map[K]*entry[K, V]{}}
	g.tables = append(g.tables, t)
	return t
}

// Get returns the value for a key, or the zero value. If a result is being computed, Get records that the result
// depends on this key.
func (t *Table[K, V]) Get(key K) V {
	if t.graph.running == 0 && t.onDemand == nil {
		return t.Peek(key)
	}
	e := t.entries[key]
	if e == nil {
		e = t.add(key)
		if t.onDemand != nil {
			e.value, e.exists = e.compute(t.onDemand)
		}
	}
	if t.graph.running > 0 {
		t.graph.reads = append(t.graph.reads, e)
	} else {
		t.graph.unread = append(t.graph.unread, e)
	}
	return e.value
}

// Peek returns the value for a key without recording a dependency. Use it only to choose among strategies that lead to
// the same result.
func (t *Table[K, V]) Peek(key K) (value V) {
	if e := t.entries[key]; e != nil {
		return e.value
	}
	return value
}

func (t *Table[K, V]) add(key K) *entry[K, V] {
	e := &entry[K, V]{table: t, key: key}
	t.entries[key] = e
	return e
}

func (t *Table[K, V]) entry(key K) *entry[K, V] {
	if e := t.entries[key]; e != nil {
		return e
	}
	return t.add(key)
}

// reserve preallocates an empty Table, so that it does not have to grow during the first Refresh.
func (t *Table[K, V]) reserve(size int) {
	if len(t.entries) == 0 && size > 0 {
		t.entries, t.changes = make(map[K]*entry[K, V], size), make([]change[K, V], 0, size)
	}
}

func (t *Table[K, V]) refresh() {
	if t.update != nil {
		t.update()
	}
}

func (t *Table[K, V]) forgetChanges() {
	for _, c := range t.changes {
		c.isChanged = false
	}
	t.changes = nil
}

// recompute recomputes the outdated entries with f. If a new value is deeply equal to the previous value, the entry
// stays unchanged and its readers are not affected.
func (t *Table[K, V]) recompute(f func(K) (V, bool)) {
	for _, e := range t.outdated {
		e.isOutdated = false
		value, exists := e.compute(f)
		if exists != e.exists || exists && !reflect.DeepEqual(value, e.value) {
			e.set(value, exists)
		} else if !exists {
			t.graph.unread = append(t.graph.unread, e)
		}
	}
	t.outdated = nil
}

// set changes an entry's value, and marks its readers as outdated.
func (e *entry[K, V]) set(value V, exists bool) {
	t := e.table
	if !e.isChanged {
		e.isChanged = true
		t.changes = append(t.changes, change[K, V]{e, e.value, e.exists})
	}
	e.value, e.exists = value, exists
	for l := e.readers; l != nil; l = l.next {
		l.reader.outdate()
	}
	if !exists {
		t.graph.unread = append(t.graph.unread, e)
	}
}

func (e *entry[K, V]) outdate() {
	if !e.isOutdated {
		e.isOutdated = true
		e.table.outdated = append(e.table.outdated, e)
	}
}

// compute calls f, and replaces the entry's recorded dependencies with the entries that f read.
func (e *entry[K, V]) compute(f func(K) (V, bool)) (V, bool) {
	g := e.table.graph
	first := len(g.reads)
	g.computed++
	g.running++
	value, exists := f(e.key)
	g.running--

	last := e.reads
	e.reads = connect(e, g.reads[first:])
	g.disconnect(last)
	clear(g.reads[first:])
	g.reads = g.reads[:first]
	return value, exists
}

// dropIfUnused removes an entry that has no readers. Unless the entry belongs to a Func, it is kept while it has a
// value, or has dependencies that could give it a value.
func (e *entry[K, V]) dropIfUnused() {
	t := e.table
	isNeeded := e.readers != nil || t.onDemand == nil && (e.exists || len(e.reads) > 0)
	if isNeeded {
		return
	}
	t.graph.disconnect(e.reads)
	e.reads = nil
	delete(t.entries, e.key)
}

func (e *entry[K, V]) firstReader() **dependency { return &e.readers }

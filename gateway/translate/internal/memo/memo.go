// Package memo is the one way in which the translator reuses a result, and knows that one is out of date.
//
// Objects and results are entries of Tables. A result comes from a plain function that reads other entries, and Get records
// what it has read. Refresh then follows one rule:
//
//	A result is computed again when an entry that it has read has changed. If the new result is deeply equal to the last
//	one, the last one stays, and nothing has changed for those who have read it.
//
// So no step of the translator has code that invalidates, adds to or removes from anything. In return, a function must read
// nothing that can change except through Tables, and must return plain values that nobody changes afterwards. Values with the
// same content need not be the same pointer, so compare them by name.
package memo

import "reflect"

// Graph has Tables that read each other. Each may read only those that were made before it. A Graph and its Tables must not be
// used from two goroutines at the same time.
type Graph struct {
	tables []table
	// reads are what the functions that are running have read, those of the innermost last.
	reads   []source
	running int
	// unread are the entries that may have no reader.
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
	// An entry that is dropped stops reading, which makes the list longer.
	for i := 0; i < len(g.unread); i++ {
		g.unread[i].dropIfUnused()
	}
	g.unread = nil
}

// Computed returns how many results have been computed so far. It is the measure of work that does not depend on the machine.
func (g *Graph) Computed() int { return g.computed }

// Table is a map whose readers are recorded.
type Table[K comparable, V any] struct {
	graph   *Graph
	entries map[K]*entry[K, V]
	// update does what the kind of Table does in a Refresh. It is nil for an input.
	update func()
	// onDemand computes the entries of a Func.
	onDemand func(K) (V, bool)
	// outdated are the entries to compute again, and changes those that differ since the last Refresh.
	outdated []*entry[K, V]
	changes  []change[K, V]
}

// entry also stands for a key without a value while someone has read it, because that reader depends on the absence.
type entry[K comparable, V any] struct {
	table   *Table[K, V]
	key     K
	value   V
	readers *dependency
	reads   []dependency
	// batch is the position of its changes in a Group, counted from 1.
	batch                         int32
	exists, isOutdated, isChanged bool
}

// change is an entry with what it was at the last Refresh.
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

// Get returns the value of a key, or the zero value. The result that is being computed then depends on it.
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

// Peek is Get without the dependency. It is only for choosing among ways that lead to the same result.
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

// reserve spares the first Refresh the growth of the Table.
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

// recompute applies the rule of the package to the outdated entries.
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

// set changes an entry, and so outdates its readers.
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

// compute calls f, and replaces what the entry has read.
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

// dropIfUnused frees an entry that nobody reads, if it is that of a Func, or has no value and waits for nothing.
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

package memo

import (
	"reflect"
	"slices"
)

// Group returns a Table of sorted lists. For each entry of the Table from, emit adds items to the lists under keys of
// its choice. emit must not read Tables. Items for which compare returns 0 must be interchangeable.
func Group[G, K comparable, S, T any](from *Table[K, S], compare func(a, b T) int, emit func(K, S, func(G, T))) *Table[G, []T] {
	return Merge(from.graph, compare, From(from, emit))
}

// Count returns a Table that counts how often the emit function reports each key. A key's value is a list of empty
// structs, whose length is the count.
func Count[G, K comparable, S any](from *Table[K, S], emit func(S, func(G))) *Table[G, []struct{}] {
	return Merge(from.graph, func(_, _ struct{}) int { return 0 }, func(remove, add func(G, struct{})) {
		removeOne, addOne := func(key G) { remove(key, struct{}{}) }, func(key G) { add(key, struct{}{}) }
		from.visitChanges(func(_ K, before S) { emit(before, removeOne) }, func(_ K, now S) { emit(now, addOne) })
	})
}

// Items is a source of list items for Merge. It reports the items that were removed and added since the last Refresh.
type Items[G comparable, T any] func(remove, add func(G, T))

// From returns the Items that emit produces from the entries of a Table.
func From[G, K comparable, S, T any](from *Table[K, S], emit func(K, S, func(G, T))) Items[G, T] {
	return func(remove, add func(G, T)) {
		from.visitChanges(func(key K, before S) { emit(key, before, remove) }, func(key K, now S) { emit(key, now, add) })
	}
}

func (t *Table[K, V]) visitChanges(before, now func(K, V)) {
	for _, c := range t.changes {
		if c.existed {
			before(c.key, c.before)
		}
		if c.exists {
			now(c.key, c.value)
		}
	}
}

// Merge returns a Table of sorted lists, like Group, but combines the items from several Tables.
func Merge[G comparable, T any](g *Graph, compare func(a, b T) int, sources ...Items[G, T]) *Table[G, []T] {
	type batch struct {
		list           *entry[G, []T]
		removed, added []T
	}
	t := newTable[G, []T](g)
	var batches []batch
	batchOf := func(key G) *batch {
		e := t.entry(key)
		if e.batch == 0 {
			batches = append(batches, batch{list: e})
			e.batch = int32(len(batches))
		}
		return &batches[e.batch-1]
	}
	remove := func(key G, item T) {
		b := batchOf(key)
		b.removed = append(b.removed, item)
	}
	add := func(key G, item T) {
		b := batchOf(key)
		b.added = append(b.added, item)
	}
	isSame := func(a, b T) bool { return compare(a, b) == 0 && reflect.DeepEqual(a, b) }
	t.update = func() {
		for _, items := range sources {
			items(remove, add)
		}
		t.changes = slices.Grow(t.changes, len(batches))
		for _, b := range batches {
			b.list.batch = 0
			slices.SortFunc(b.removed, compare)
			slices.SortFunc(b.added, compare)
			if !slices.EqualFunc(b.removed, b.added, isSame) {
				list := patch(b.list.value, b.removed, b.added, compare)
				b.list.set(list, list != nil)
			}
		}
		batches = nil
	}
	return t
}

// patch returns a copy of list with the removed items taken out and the added items inserted, or nil if the result is
// empty. All three lists must be sorted.
func patch[T any](list, removed, added []T, compare func(a, b T) int) []T {
	if len(list) == len(removed) {
		return slices.Clip(added)
	}
	result := make([]T, 0, len(list)-len(removed)+len(added))
	keepUpTo := func(item T) {
		i, _ := slices.BinarySearchFunc(list, item, compare)
		result, list = append(result, list[:i]...), list[i:]
	}
	for len(removed)+len(added) > 0 {
		if len(added) == 0 || len(removed) > 0 && compare(removed[0], added[0]) <= 0 {
			keepUpTo(removed[0])
			list, removed = list[1:], removed[1:]
		} else {
			keepUpTo(added[0])
			result, added = append(result, added[0]), added[1:]
		}
	}
	return append(result, list...)
}

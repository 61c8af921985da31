package memo

import (
	"maps"
	"slices"
)

// Func returns a memoized version of f. A result is computed when it is first requested, and is kept as long as another
// result depends on it.
func Func[K comparable, V any](g *Graph, f func(K) V) func(K) V {
	t := newTable[K, V](g)
	t.onDemand = func(key K) (V, bool) { return f(key), true }
	t.update = func() { t.recompute(t.onDemand) }
	return t.Get
}

// Each returns a Table with the result of f for each entry of the Table from. It omits the keys for which f returns
// nil.
func Each[K comparable, S, V any](from *Table[K, S], f func(K, S) *V) *Table[K, *V] {
	t := newTable[K, *V](from.graph)
	compute := func(key K) (*V, bool) {
		e := from.entries[key]
		if e == nil || !e.exists {
			return nil, false
		}
		value := f(key, e.value)
		return value, value != nil
	}
	t.update = func() {
		t.reserve(len(from.changes))
		t.outdated = slices.Grow(t.outdated, len(from.changes))
		for _, c := range from.changes {
			t.entry(c.key).outdate()
		}
		t.recompute(compute)
	}
	return t
}

// Collect returns a function that gives code outside the Graph a snapshot of a Table, as a map that later Refreshes do
// not modify. entryOf converts each entry and decides whether to include it. That decision and the converted key must
// depend only on the entry's key.
func Collect[K, L comparable, V, W any](from *Table[K, V], entryOf func(K, V) (L, W, bool)) func() map[L]W {
	all := map[L]W{}
	newTable[K, V](from.graph).update = func() {
		if len(from.changes) == 0 {
			return
		}
		if len(all) == 0 {
			all = make(map[L]W, len(from.changes))
		} else {
			all = maps.Clone(all)
		}
		for _, c := range from.changes {
			if c.exists {
				if key, value, ok := entryOf(c.key, c.value); ok {
					all[key] = value
				}
			} else if c.existed {
				if key, _, ok := entryOf(c.key, c.before); ok {
					delete(all, key)
				}
			}
		}
	}
	return func() map[L]W { return all }
}

package memo

import "reflect"

// Input returns a Table for external data, which the caller fills with FromList or FromMap.
func Input[K comparable, V any](g *Graph) *Table[K, V] { return newTable[K, V](g) }

// FromList returns a function that updates an Input Table with a list of items, replacing the items from the previous
// call. Items are compared with ==. Their order does not matter, except that the last item wins if several have the
// same key. Several lists can fill one Input if their keys differ.
func FromList[T, K comparable, V any](t *Table[K, V], entryOf func(T) (K, V)) func([]T) {
	var last []T
	keys := 0
	put := func(items []T) {
		t.reserve(len(items))
		for _, item := range items {
			key, value := entryOf(item)
			e := t.entry(key)
			if !e.exists {
				keys++
			}
			e.set(value, true)
		}
	}
	return func(next []T) {
		removed, added := difference(last, next)
		last = next
		for item := range removed {
			key, _ := entryOf(item)
			if e := t.entries[key]; e != nil && e.exists {
				keys--
				e.set(*new(V), false)
			}
		}
		put(added)
		if len(removed)+len(added) > 0 && keys != len(next) {
			put(sharingKeys(t, next, entryOf))
		}
	}
}

// sharingKeys returns the items whose key another item has or had. This happens when two watches deliver the same
// object. FromList's comparison of the old and new lists does not handle such items correctly.
func sharingKeys[T, K comparable, V any](t *Table[K, V], items []T, entryOf func(T) (K, V)) (shared []T) {
	seen := make(map[K]bool, len(items))
	for _, item := range items {
		key, _ := entryOf(item)
		if e := t.entries[key]; seen[key] || e == nil || !e.exists {
			shared = append(shared, item)
		}
		seen[key] = true
	}
	return shared
}

// difference returns the items that are only in last (removed) and the items that are only in next (added).
func difference[T comparable](last, next []T) (removed map[T]struct{}, added []T) {
	for len(last) > 0 && len(next) > 0 && last[0] == next[0] {
		last, next = last[1:], next[1:]
	}
	for len(last) > 0 && len(next) > 0 && last[len(last)-1] == next[len(next)-1] {
		last, next = last[:len(last)-1], next[:len(next)-1]
	}
	if len(last) == 0 {
		return nil, next
	}
	removed = make(map[T]struct{}, len(last))
	for _, item := range last {
		removed[item] = struct{}{}
	}
	for _, item := range next {
		if _, stays := removed[item]; stays {
			delete(removed, item)
		} else {
			added = append(added, item)
		}
	}
	return removed, added
}

// FromMap replaces all entries of an Input Table with the entries of a map.
func FromMap[K comparable, V any](t *Table[K, V], next map[K]V) {
	for key, e := range t.entries {
		if _, stays := next[key]; e.exists && !stays {
			e.set(*new(V), false)
		}
	}
	for key, value := range next {
		if e := t.entry(key); !e.exists || !reflect.DeepEqual(value, e.value) {
			e.set(value, true)
		}
	}
}

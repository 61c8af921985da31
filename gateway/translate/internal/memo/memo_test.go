package memo

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

type item struct {
	key   string
	value int
}

func itemEntry(i item) (string, int) { return i.key, i.value }

func TestOnlyReadersOfAChangeAreComputedAgain(t *testing.T) {
	g := &Graph{}
	words, lengths := Input[string, string](g), Input[string, int](g)
	var computed []string
	isLong := Func(g, func(word string) bool {
		computed = append(computed, "isLong "+word)
		return lengths.Get(word) > 3
	})
	results := Each(words, func(key, word string) *bool {
		computed = append(computed, key)
		return new(isLong(word))
	})
	expect := func(change string, next map[string]int, want ...string) {
		t.Helper()
		computed = nil
		FromMap(lengths, next)
		g.Refresh()
		slices.Sort(computed)
		if !slices.Equal(computed, want) {
			t.Errorf("%s: computed %q, want %q", change, computed, want)
		}
	}
	FromMap(words, map[string]string{"a": "x", "b": "x", "c": "y"})
	expect("the start", map[string]int{"x": 1}, "a", "b", "c", "isLong x", "isLong y")
	first := results.Get("a")
	expect("nothing", map[string]int{"x": 1})
	expect("the same result", map[string]int{"x": 2}, "isLong x")
	if results.Get("a") != first {
		t.Error("a result that has not changed is another pointer")
	}
	expect("another result", map[string]int{"x": 4}, "a", "b", "isLong x")
	expect("an entry that was missing", map[string]int{"x": 4, "y": 4}, "c", "isLong y")
	expect("an entry is gone", map[string]int{"x": 4}, "c", "isLong y")
}

// sums has all kinds of Tables. It adds up the items with the same remainder, each with the item that it points to.
type sums struct {
	graph   *Graph
	replace func([]item)
	result  func() map[int]int
}

func newSums() sums {
	g := &Graph{}
	items := Input[string, int](g)
	pointedTo := Func(g, func(value int) int { return items.Get(fmt.Sprint(value)) })
	values := Each(items, func(_ string, value int) *int {
		if pointedTo(value) == 1 {
			return nil
		}
		return new(value + pointedTo(value))
	})
	groups := Group(values, func(a, b int) int { return a - b }, func(_ string, value *int, put func(int, int)) { put(*value%3, *value) })
	counts := Count(values, func(value *int, put func(int)) { put(*value % 2) })
	totals := Each(groups, func(key int, list []int) *int {
		total := len(counts.Get(key))
		for i, value := range list {
			total += (i + 1) * value // The order counts.
		}
		return &total
	})
	return sums{g, FromList(items, itemEntry), Collect(totals, func(key int, total *int) (int, int, bool) { return key, *total, true })}
}

func (s sums) of(items []item) map[int]int {
	s.replace(items)
	s.graph.Refresh()
	return s.result()
}

func TestChangesGiveTheSameResultsAsANewGraph(t *testing.T) {
	r, s := rand.New(rand.NewPCG(1, 2)), newSums()
	var items []item
	var last, lastCopy map[int]int
	for step := range 5000 {
		items = slices.DeleteFunc(slices.Clone(items), func(item) bool { return r.IntN(6) == 0 })
		for range r.IntN(4) {
			// Several items can have the same key.
			items = slices.Insert(items, r.IntN(len(items)+1), item{fmt.Sprint(r.IntN(12)), r.IntN(12)})
		}
		got := s.of(items)
		if want := newSums().of(items); !maps.Equal(got, want) {
			t.Fatalf("step %d, %v: got %v, want %v", step, items, got, want)
		}
		if !maps.Equal(last, lastCopy) {
			t.Fatalf("step %d: an earlier map was changed", step)
		}
		last, lastCopy = got, maps.Clone(got)
	}

	s.of(nil)
	for i, table := range s.graph.tables {
		if n := reflect.ValueOf(table).Elem().FieldByName("entries").Len(); n > 0 {
			t.Errorf("without items, table %d still has %d entries", i, n)
		}
	}
}

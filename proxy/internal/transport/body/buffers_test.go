package body

import (
	"io"
	"runtime"
	"strings"
	"sync"
	"testing"
	"weak"
)

func TestMemoryInUseIsNotReused(t *testing.T) {
	const size = 3 * Small
	load := func(letter string) *Body {
		b := New(strings.NewReader(strings.Repeat(letter, size)), size, &Budget{Each: size, Total: size})
		if err := b.Load(); err != nil {
			t.Fatal(err)
		}
		return b
	}
	a, b := load("a"), load("b")
	taken, _ := a.Bytes()
	borrowed, _ := b.Clone().Borrow()
	a.Close()
	b.Close()
	load("x")
	load("x")
	if string(taken) != strings.Repeat("a", size) || string(borrowed) != strings.Repeat("b", size) {
		t.Errorf("the bodies now start with %.3s and %.3s", taken, borrowed)
	}
}

func TestABodyThatDoesNotFitCanBeStreamedAfterTryLoad(t *testing.T) {
	text := strings.Repeat("abc", Small)
	for _, length := range []int64{-1, int64(len(text))} {
		b := New(strings.NewReader(text), length, &Budget{Each: 2 * Small, Total: 2 * Small})
		loaded := b.TryLoad()
		if got, err := io.ReadAll(b); loaded || err != nil || string(got) != text {
			t.Errorf("length %d: loaded is %v, and %d bytes were read: %v", length, loaded, len(got), err)
		}
	}
}

func TestEachPoolHasBuffersOfOneSize(t *testing.T) {
	sizes := map[*sync.Pool]int64{}
	for size := int64(Small); size < 1<<60; size += size/50 + 1 {
		pool, rounded := class(size)
		if again, same := class(rounded); again != pool || same != rounded || rounded < size || rounded-size > max(size/8, Small/2) {
			t.Fatalf("%d bytes get a buffer of %d, which returns as one of %d", size, rounded, same)
		}
		if other := sizes[pool]; other != 0 && other != rounded {
			t.Fatalf("one pool has buffers of %d and %d bytes", other, rounded)
		}
		sizes[pool] = rounded
	}
}

func TestLargeBuffersAreReusedUntilTheNextCollection(t *testing.T) {
	text := make([]byte, 2*maxKept)
	use := func() *byte {
		b, err := Concat(&Budget{Total: 2 * maxKept}, text)
		if err != nil {
			t.Fatal(err)
		}
		defer b.Close()
		data, _ := b.Borrow()
		return &data[0]
	}
	// A sync.Pool can lose any single item.
	for seen := map[*byte]bool{}; ; {
		start := use()
		if seen[start] {
			break
		}
		seen[start] = true
		if len(seen) == 50 {
			t.Fatal("each body gets new memory")
		}
	}
	idle := weak.Make(use())
	runtime.GC()
	if idle.Value() != nil {
		t.Error("an idle buffer has survived a garbage collection")
	}
}

func TestMemoryFollowsWhatHasArrived(t *testing.T) {
	for _, length := range []int64{Small + 1, 100_000, 1 << 20, 3_000_001} {
		b := New(strings.NewReader(strings.Repeat("a", int(length))), length, &Budget{Each: length, Total: 2 * length})
		b.Keep()
		reader, part := b.Clone(), make([]byte, 1000)
		for received := int64(0); received < length; {
			n, _ := reader.Read(part)
			received += int64(n)
			if n == 0 || b.Memory() < received || b.Memory() > min(max(4*received+3, Small), length) {
				t.Fatalf("%d of %d bytes occupy %d", received, length, b.Memory())
			}
		}
	}
}

package body

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
)

func TestClonesGetTheCompleteBodyOrAnError(t *testing.T) {
	source := rand.NewChaCha8([32]byte{})
	random := rand.New(source)
	for i := range 300 {
		want := make([]byte, 1+random.IntN(100_000))
		_, _ = source.Read(want)
		budget := &Budget{Each: int64(len(want) + random.IntN(3) - 1), Total: 1 << 20}
		fits := int64(len(want)) <= budget.Each
		b := New(iotest.HalfReader(bytes.NewReader(want)), []int64{-1, int64(len(want))}[i%2], budget)
		kept := 0
		b.WhenKept(func() { kept++ })
		if i%3 == 0 {
			if err := b.Load(); (err == nil) != fits {
				t.Fatalf("body %d: Load: %v", i, err)
			}
		}
		var readers sync.WaitGroup
		for range 3 {
			c := b.Clone()
			readers.Go(func() {
				defer c.Close()
				if got, err := io.ReadAll(c); !bytes.HasPrefix(want, got) || err == nil && len(got) != len(want) || err != nil && fits {
					t.Errorf("body %d: %d of %d bytes: %v", i, len(got), len(want), err)
				}
			})
		}
		readers.Wait()
		if b.Repeatable() != fits || (kept == 1) != fits || budget.Used() > budget.Each {
			t.Errorf("body %d: fits: %t, repeatable: %t, reported %d times, uses %d bytes", i, fits, b.Repeatable(), kept, budget.Used())
		}
		_ = b.Close()
		if budget.Used() != 0 {
			t.Errorf("body %d: %d bytes are still counted", i, budget.Used())
		}
	}
}

func TestAnAnnouncedBodyOccupiesLittle(t *testing.T) {
	budget := &Budget{Each: 1 << 30, Total: 1 << 30}
	b := New(iotest.TimeoutReader(strings.NewReader("start")), 1<<30, budget)
	if err := b.Load(); !errors.Is(err, iotest.ErrTimeout) || budget.Used() > Small || b.Repeatable() {
		t.Errorf("%d bytes are used after the error %v", budget.Used(), err)
	}
}

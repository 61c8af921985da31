package readahead

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"
)

const (
	memory         = 16 * blockSize
	teamA, teamB   = "service/a/llm/80", "service/b/llm/80"
	timeToBeCaught = 2 * checkInterval
)

// write lets the simulated time pass that a client needs for a write.
func write(r *Reader, takes time.Duration) {
	r.Writing()
	time.Sleep(takes)
	synctest.Wait()
}

func TestAClientThatKeepsUpCostsNoMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := NewWatcher(memory)
		r := w.Watch(strings.NewReader(strings.Repeat("a", 100)), teamA)
		defer r.Stop()
		for range 100 {
			write(r, time.Millisecond)
			if _, err := r.Read(make([]byte, 1)); err != nil || w.Used() > 0 {
				t.Fatalf("%d bytes are kept; error: %v", w.Used(), err)
			}
			time.Sleep(29 * time.Millisecond)
		}
	})
}

func TestAClientIsAlsoSlowIfEachWriteIsShort(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		source := strings.NewReader(strings.Repeat("a", 1000))
		r := NewWatcher(memory).Watch(source, teamA)
		defer r.Stop()
		for range 40 {
			write(r, 7*time.Millisecond)
			if _, err := r.Read(make([]byte, 1)); err != nil {
				t.Fatal(err)
			}
		}
		if source.Len() > 0 {
			t.Errorf("the engine still has %d bytes", source.Len())
		}
	})
}

func TestOneAnswerAndOneTeamLeaveMemoryToOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := NewWatcher(memory)
		for i, c := range []struct {
			cluster string
			gets    int
		}{{teamA, memory / 2}, {teamA, memory / 4}, {teamA, 0}, {teamB, memory / 4}, {teamB, 0}} {
			source := bytes.NewReader(make([]byte, memory))
			r := w.Watch(source, c.cluster)
			t.Cleanup(r.Stop)
			write(r, timeToBeCaught)
			if got := memory - source.Len(); got != c.gets {
				t.Errorf("%d bytes of answer %d were read ahead, want %d", got, i, c.gets)
			}
		}
	})
}

// pacedSource gives its bytes in random portions, at random times.
type pacedSource struct {
	io.Reader
	random *rand.Rand
}

func (s pacedSource) Read(p []byte) (int, error) {
	time.Sleep(time.Duration(s.random.Int64N(int64(checkInterval / 4))))
	return s.Reader.Read(p[:1+s.random.IntN(len(p))])
}

func TestBytesAndErrorArriveInOrderAtAnyPace(t *testing.T) {
	errBroken := errors.New("broken")
	want := make([]byte, 2*memory)
	_, _ = rand.NewChaCha8([32]byte{}).Read(want)
	for seed := range uint64(30) {
		synctest.Test(t, func(t *testing.T) {
			w, random := NewWatcher(memory), rand.New(rand.NewPCG(seed, 0))
			source := io.MultiReader(bytes.NewReader(want), iotest.ErrReader(errBroken))
			r := w.Watch(pacedSource{source, rand.New(rand.NewPCG(seed, 1))}, teamA)
			var got bytes.Buffer
			var err error
			for err == nil {
				if random.IntN(8) == 0 {
					write(r, time.Duration(random.Int64N(int64(20*checkInterval))))
				}
				_, err = io.CopyN(&got, r, 1+random.Int64N(2*blockSize))
			}
			r.Stop()
			if !bytes.Equal(got.Bytes(), want) || !errors.Is(err, errBroken) || w.Used() > 0 {
				t.Errorf("seed %d: got %d of %d bytes and %v; %d are still kept", seed, got.Len(), len(want), err, w.Used())
			}
		})
	}
}

type panickingSource struct{}

func (panickingSource) Read([]byte) (int, error) { panic("a fault") }

func TestAPanicWhileReadingAheadEndsOnlyItsRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := NewWatcher(memory)
		r := w.Watch(panickingSource{}, teamA)
		write(r, timeToBeCaught)
		defer func() {
			if got := fmt.Sprint(recover()); !strings.Contains(got, "a fault") || w.Used() > 0 {
				t.Errorf("the request has the panic %q, and %d bytes are kept", got, w.Used())
			}
		}()
		r.Stop()
	})
}

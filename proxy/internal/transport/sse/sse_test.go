package sse

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// split returns NAME=DATA for each event with data of a stream that arrives in parts of a size.
func split(t *testing.T, stream string, size int) (events []string) {
	t.Helper()
	var s Splitter
	var all []byte
	for part := range slices.Chunk([]byte(stream), size) {
		if err := s.Split(part, func(e Event) error {
			if data := e.Data(); data != nil {
				events = append(events, e.Name()+"="+string(data))
			}
			all = append(all, e...)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
	}
	if got := string(all) + string(s.Rest()); got != stream {
		t.Fatalf("%q became %q", stream, got)
	}
	return events
}

func TestEventsWithEachLineEnding(t *testing.T) {
	const stream = "\uFEFFdata: a\n\n: ping\n\nevent: b\ndata:1\ndata\ndata:  2\n\n\ndata:\n\ndatabase: c\n\ndata: unfinished\n"
	want := []string{"=a", "b=1\n\n 2", "="}
	for _, ending := range []string{"\n", "\r\n", "\r"} {
		for size := 1; size < 2*len(stream); size++ {
			if got := split(t, strings.ReplaceAll(stream, "\n", ending), size); !slices.Equal(got, want) {
				t.Fatalf("%q in parts of %d: got %q, want %q", ending, size, got, want)
			}
		}
	}
}

func TestEndlessEvent(t *testing.T) {
	var s Splitter
	err := s.Split(bytes.Repeat([]byte("x"), MaxEvent+1), nil)
	if !errors.Is(err, ErrTooLarge) || len(s.Rest()) != MaxEvent+1 {
		t.Errorf("%d bytes are left: %v", len(s.Rest()), err)
	}
}

// FuzzSplit compares the Splitter with a parser that has the whole stream.
func FuzzSplit(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 2))
	words := []string{"data", "data: ", "event:", ":", " ", "x", "\n", "\n\n", "\r", "\r\n"}
	for range 200 {
		var stream strings.Builder
		for range 60 {
			stream.WriteString(words[random.IntN(len(words))])
		}
		f.Add(stream.String(), uint8(random.IntN(20)))
	}
	f.Fuzz(func(t *testing.T, stream string, size uint8) {
		stream = strings.ReplaceAll(stream, "\uFEFF", "x")
		var want, data []string
		name := ""
		for line := range strings.Lines(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(stream)) {
			switch field, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ":"); {
			case line == "\n":
				if data != nil {
					want = append(want, name+"="+strings.Join(data, "\n"))
				}
				name, data = "", nil
			case field == "event":
				name = strings.TrimPrefix(value, " ")
			case field == "data":
				data = append(data, strings.TrimPrefix(value, " "))
			}
		}
		if got := split(t, stream, int(size)+1); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

package key

import (
	"errors"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// entry is what a Secret has for one client. Comments, and the lines that a command does not concern, stay as they are.
type entry struct {
	client string
	lines  []*line
	// secret is NAMESPACE/NAME, and clients are all that it has. They are for errors.
	secret  string
	clients []string
}

type line struct {
	text string
	// Key is zero for a comment, and for a line with a problem.
	tokenpolicy.Key
	problem error
}

func readLines(data []byte) (lines []*line) {
	for _, text := range tokenpolicy.Lines(data) {
		l := &line{text: text}
		if !l.isComment() {
			l.Key, l.problem = tokenpolicy.ParseKey(text)
		}
		lines = append(lines, l)
	}
	return lines
}

func (l *line) isComment() bool { return tokenpolicy.IsComment(l.text) }

// keys returns the lines that are no comments.
func (e *entry) keys() []*line { return slices.DeleteFunc(slices.Clone(e.lines), (*line).isComment) }

// encode returns nil if no key is left.
func (e *entry) encode() (data []byte) {
	if len(e.keys()) == 0 {
		return nil
	}
	for _, l := range e.lines {
		data = append(data, l.text+"\n"...)
	}
	return data
}

func (e *entry) add(key tokenpolicy.Key) {
	e.lines = append(e.lines, &line{text: key.Line(), Key: key})
}

func (e *entry) remove(lines []*line) {
	e.lines = slices.DeleteFunc(e.lines, func(l *line) bool { return slices.Contains(lines, l) })
}

// retire lets keys expire after the overlap, unless they do earlier, and returns when the last one does. Those that no longer work
// are removed, so that an entry does not grow with each rotation.
func (e *entry) retire(old []*line, now time.Time, overlap time.Duration) (last time.Time) {
	deadline := now.Add(overlap)
	for _, l := range old {
		if l.problem != nil || l.ExpiresBefore(now) {
			e.remove([]*line{l})
			continue
		}
		if !l.ExpiresBefore(deadline) {
			l.Expires = deadline
			l.text = l.Line()
		}
		if l.Expires.After(last) {
			last = l.Expires
		}
	}
	return last
}

// renewal returns when a key expires that lasts as long as the newest of the old ones, or zero for never.
// It does not guess, because a key that was meant to expire must not be replaced by one that never does.
func renewal(old []*line, now time.Time) (time.Time, error) {
	switch newest := old[len(old)-1]; {
	case newest.problem == nil && newest.Expires.IsZero():
		return time.Time{}, nil
	case newest.Created.IsZero() || !newest.Expires.After(newest.Created):
		return time.Time{}, errors.New("the Secret does not record the old key's lifetime: set --expires to a value such as 90d or never")
	default:
		return now.Add(newest.Expires.Sub(newest.Created)), nil
	}
}

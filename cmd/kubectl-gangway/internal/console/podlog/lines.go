package podlog

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/bundle/redact"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/secretmask"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
)

const (
	// MaxLines and maxBytes limit how much of a log is kept, because the page receives all kept lines with every
	// refresh.
	MaxLines = 1000
	maxBytes = 256 << 10
	// maxLineBytes is the length at which a line is truncated. It is long enough for the line in which vLLM lists its
	// configuration.
	maxLineBytes = 8 << 10
	// maxKeyLines limits how many lines are masked after the start of a private key, so that a missing END marker does
	// not hide the rest of the log. An 8192-bit RSA key has about 100 lines.
	maxKeyLines = 128
)

var keyMarker = regexp.MustCompile(`-----(BEGIN|END) [A-Z ]*PRIVATE KEY-----`)

// Line is one line of a log, as plain text.
type Line struct {
	// Number is the line's position in the stream. It does not change when earlier lines are dropped.
	Number int
	Text   string
}

// lines is an io.Writer that keeps the last lines of a log as a terminal would show them. It is safe for concurrent
// use.
type lines struct {
	mu sync.Mutex
	// kept holds the complete lines. Control characters and secrets are removed only when a line is read, so a very
	// noisy log costs little.
	kept    []line
	bytes   int
	dropped int
	// open is the current line, which has no newline yet.
	open  []byte
	isCut bool
	// hasReturned is true after a carriage return. The next character then restarts the current line, as in a progress
	// bar.
	hasReturned bool
	// keyLinesLeft is positive inside a private key. The filter sees one line at a time, so it recognizes only the key's
	// first line.
	keyLinesLeft int
}

type line struct {
	text     string
	rawBytes int
	isClean  bool
}

func (l *lines) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, b := range p {
		switch {
		case b == '\n':
			l.endLine()
		case b == '\r':
			l.hasReturned = true
		case l.hasReturned:
			l.open, l.isCut, l.hasReturned = append(l.open[:0], b), false, false
		case len(l.open) < maxLineBytes:
			l.open = append(l.open, b)
		default:
			l.isCut = true
		}
	}
	return len(p), nil
}

func (l *lines) endLine() {
	l.kept, l.bytes = append(l.kept, line{text: l.openText(), rawBytes: len(l.open)}), l.bytes+len(l.open)
	l.trackKey()
	l.open, l.isCut, l.hasReturned = l.open[:0], false, false
	for len(l.kept) > MaxLines || l.bytes > maxBytes {
		l.bytes, l.dropped = l.bytes-l.kept[0].rawBytes, l.dropped+1
		l.kept[0], l.kept = line{}, l.kept[1:]
	}
}

// trackKey records whether the line after the current one is part of a private key.
func (l *lines) trackKey() {
	l.keyLinesLeft = max(l.keyLinesLeft-1, 0)
	for _, marker := range keyMarker.FindAllSubmatch(l.open, -1) {
		l.keyLinesLeft = 0
		if string(marker[1]) == "BEGIN" {
			l.keyLinesLeft = maxKeyLines
		}
	}
}

func (l *lines) openText() string {
	if l.keyLinesLeft > 0 {
		return redact.Placeholder
	}
	if l.isCut {
		return string(l.open) + " …"
	}
	return string(l.open)
}

// read returns the cleaned lines, and whether the log may have earlier lines. Each call uses a new filter, because a
// filter remembers every secret that it has seen.
func (l *lines) read(newFilter func() secretmask.Filter) (all []Line, hasEarlier bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	filter := sync.OnceValue(newFilter)
	clean := func(raw string) string { return filter().Text(plain(raw)) }
	all = slices.Grow(all, len(l.kept)+1)
	for i := range l.kept {
		if kept := &l.kept[i]; !kept.isClean {
			kept.text, kept.isClean = clean(kept.text), true
		}
		all = append(all, Line{l.dropped + i, l.kept[i].text})
	}
	if len(l.open) > 0 {
		all = append(all, Line{l.dropped + len(l.kept), clean(l.openText())})
	}
	return all, l.dropped > 0 || len(l.kept) == MaxLines
}

func plain(raw string) string {
	return strings.TrimRight(exitlog.Plain(strings.ReplaceAll(raw, "\t", "    ")), " ")
}

package keepalive

import (
	"bytes"

	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// position follows what a client has got of a stream, to know where a keep-alive can go.
type position struct {
	// ofLines says that the stream has lines of JSON, not events.
	ofLines bool
	events  sse.Splitter
	// begun says that the stream has had more than white space, and inLine that its last line has not ended.
	begun, inLine bool
	// lost says that the stream cannot be followed. Servers that people write themselves also label plain text as events.
	lost bool
}

// advance is called with the next bytes, of which there is at least one.
func (p *position) advance(data []byte) {
	p.inLine = data[len(data)-1] != '\n'
	if p.ofLines || p.lost {
		return
	}
	if !p.begun {
		start := bytes.TrimLeft(data, "\ufeff \t\r\n")
		p.begun, p.lost = len(start) > 0, !sse.CanBegin(start)
	}
	if bytes.HasSuffix(data, []byte("\n\n")) {
		p.events = sse.Splitter{}
		return
	}
	tooLarge := p.events.Split(data, func(sse.Event) error { return nil }) != nil
	p.lost = p.lost || tooLarge
	if p.lost || sse.OnlyComments(p.events.Rest()) {
		p.events = sse.Splitter{}
	}
}

// isBetweenEvents reports whether the client has no part of an event or a line.
func (p *position) isBetweenEvents() bool { return !p.lost && !p.inLine && len(p.events.Rest()) == 0 }

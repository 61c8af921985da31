package engine

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/proxy/internal/sse"
)

// look reads the next bytes of the response. last says that no others follow.
func (a *Attempt) look(p []byte, last bool) {
	worked := len(p) > 0 && !a.events
	each := func(e sse.Event) error {
		worked = a.event(e) == inference.Output || worked
		return nil
	}
	if a.events {
		tooLarge := a.splitter.Split(p, each) != nil
		// The last event can lack its blank line, as can a comment that keeps the connection open.
		if rest := a.splitter.Rest(); tooLarge || last && gjson.ValidBytes(sse.Event(rest).Data()) || sse.OnlyComments(rest) {
			_ = each(rest)
			a.splitter = sse.Splitter{}
		}
	}
	if !worked {
		return
	}
	if a.events {
		a.clock.set(a.between)
	}
	if a.observer != nil {
		a.observer.Worked()
	}
}

// maxPing is more than the size of an event that keeps a connection open.
const maxPing = 100

func (a *Attempt) event(e sse.Event) inference.EventKind {
	c := a.call
	switch {
	case c.Failure != nil:
		return inference.Failed
	case a.output && len(e) > maxPing && e[0] != ':' && !inference.MayFail(e):
		return inference.Output // This is nearly every event.
	}
	name, data := e.Name(), e.Data()
	if old := e.Field("error"); old != nil { // Older versions of llama.cpp have a field of their own.
		name, data = "error", old
	}
	kind, failure := inference.ReadEvent(name, data)
	if c.Failure = failure; failure != nil && a.observer != nil {
		a.observer.Failed(failure)
	}
	switch {
	case failure != nil && !a.begun && !failure.ByClient():
		if a.failure = bytes.Clone(data); !gjson.GetBytes(data, "error").Exists() {
			a.failure = c.Dialect.Error(*failure, "")
		}
	case !a.begun:
		c.Begun = c.Begun || kind != inference.KeepAlive
		a.begun = kind != inference.Opening || a.first == nil
	}
	a.output = a.output || kind == inference.Output
	return kind
}

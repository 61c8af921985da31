package request

import "github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"

// partsSent holds the values that Attempt.Sent returns for a list of prompts that was split into parts.
type partsSent struct {
	times  int
	server string
}

// NewPart returns a Request for one part of a split list of prompts. The whole argument is the attempt for the entire
// list. The part runs through the remaining middleware on its own goroutine, so it does not share any state with req
// that the remaining middleware changes. The caller must copy whatever the earlier middleware needs from the part back
// to req, and must call End on the part.
//
// The admitted callback is called when the queue has given the part its slots. The new part has no body yet, and has no
// timeout or token limits.
func (req *Request) NewPart(whole *Attempt, admitted func()) *Request {
	part := &Request{
		Context: req.Context, Listener: req.Listener, Entrance: req.Entrance, Config: req.Config, Client: req.Client,
		Route: req.Route, Model: req.Model, Span: req.Span, Audit: req.Audit, EarlyHeader: req.EarlyHeader,
		HasFallback: req.HasFallback, HasAlternativeBackend: req.HasAlternativeBackend, IsProbe: req.IsProbe,
		Body:  Body{Budget: req.Body.Budget},
		Usage: &Usage{Series: req.Usage.Series},
		Log:   accesslog.Record{Time: req.Log.Time, RequestID: req.Log.RequestID, Host: req.Log.Host},

		method: req.method, path: req.path, operation: req.operation, work: req.work, admitted: admitted,
	}
	part.Client.Inform = nil // The response for the whole list may already have begun.
	part.first.beginLike(req, whole, whole.Destination)
	part.first.UseLatestServers(req.Config)
	part.Attempt = &part.first
	return part
}

// NoteAdmitted signals that the queue has admitted the request to its server. It does nothing unless the request is a
// part of a split list of prompts.
func (req *Request) NoteAdmitted() {
	if req.admitted != nil {
		req.admitted()
	}
}

// NoteParts adds times to the number of times that parts of the attempt's list of prompts were sent. server is the last
// server that received a part, or "".
func (a *Attempt) NoteParts(times int, server string) {
	if a.parts == nil {
		a.parts = &partsSent{}
	}
	a.parts.times += times
	if server != "" {
		a.parts.server = server
	}
}

package request

import "github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"

// partsSent is the result of Sent for an attempt that is sent in parts.
type partsSent struct {
	times  int
	server string
}

// NewPart returns a Request for a part of what an attempt stands for. It passes the later links on a goroutine of its own, so it
// shares nothing with req that they change. The caller takes from it what the earlier links must know, and calls its End.
//
// admitted is called when the part has its slots. The part has no body yet, no timeout and no limits of tokens.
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
	part.Client.Inform = nil // The response to the whole can have begun.
	part.first.beginLike(req, whole, whole.Destination)
	part.first.UseLatestServers(req.Config)
	part.Attempt = &part.first
	return part
}

// NoteAdmitted says that the queue lets the request go on to its server.
func (req *Request) NoteAdmitted() {
	if req.admitted != nil {
		req.admitted()
	}
}

// NoteParts adds to the times that the parts of an attempt were sent. server is the last that got one, or "".
func (a *Attempt) NoteParts(times int, server string) {
	if a.parts == nil {
		a.parts = &partsSent{}
	}
	a.parts.times += times
	if server != "" {
		a.parts.server = server
	}
}

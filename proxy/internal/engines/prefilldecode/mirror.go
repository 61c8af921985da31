package prefilldecode

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/engines/kvtransfer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// Mirror sends this model a mirrored copy of a request that was routed to another backend. The copy has not passed
// through this model's middleware, so Mirror removes the transfer parameters and plans the request itself. send makes
// the attempts, and must use the same call.
func (m Model) Mirror(call *responsewatch.Call, r *http.Request, send func(*Request, *http.Request) (*http.Response, error)) (*http.Response, error) {
	r = new(*r)
	defer func() { _ = r.Body.Close() }() // SetPayload may have replaced the body by then.
	c := &mirrored{r: r, budget: m.Budget}
	if err := kvtransfer.RemoveWithRank(c); err != nil {
		return nil, err
	}
	x, err := m.Begin(call, r, c.payload)
	if err != nil {
		return nil, err
	}
	defer x.End()
	return send(x, r)
}

// mirrored implements kvtransfer.Request for a mirrored request, whose body is already in memory.
type mirrored struct {
	r       *http.Request
	budget  *body.Budget
	payload *payload.Request
}

func (m *mirrored) Header() http.Header { return m.r.Header }

func (m *mirrored) Payload() (_ *payload.Request, err error) {
	if content := body.Of(m.r); content != nil {
		data, _ := content.Borrow()
		m.payload, err = payload.Scan(data, m.r.Header.Get("Content-Type"))
	}
	return m.payload, err
}

func (m *mirrored) SetPayload(p *payload.Request) error {
	content, err := body.FromBytes(p.Data, m.budget)
	if err == nil {
		_ = m.r.Body.Close()
		m.r.Body, m.payload = content, p
	}
	return err
}

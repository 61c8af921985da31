package prefilldecode

import (
	"net/http"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/proxy/internal/engines/kvtransfer"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// Mirror sends the copy of a request for another backend, which has passed none of the links for this model.
// send makes its attempts, with the same call.
func (m Model) Mirror(call *responsewatch.Call, r *http.Request, send func(*Request, *http.Request) (*http.Response, error)) (*http.Response, error) {
	r = new(*r)
	defer func() { _ = r.Body.Close() }() // It can be a new one.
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

// mirrored implements kvtransfer.Request for a copy, whose body is in memory.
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

package upstream

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
	"github.com/gangway-serving/gangway/proxy/internal/transport/resend"
)

// During a rollout, the servers of a model can differ in their names. Package modelrenames has the rules, and this file renames a
// request for its server.

// ErrNoServerForName says that a Cluster has servers, but none for the model of a request.
var ErrNoServerForName = fmt.Errorf("%w: the backend's servers serve the model under other names", ErrNoServer)

// sendUnderOwnName is sendOrResend with the name that the server has for the alias of the request.
func (d *Delivery) sendUnderOwnName(r *http.Request, content *body.Body, s *server, harmless bool) (*http.Response, error) {
	own, isCertain := d.cluster.names.Substitute(s.Address, d.request.Name)
	// A server with a role gets no second call, because a refusal ends the hand-over.
	if own != "" && (isCertain || d.cluster.role != "") {
		return d.sendAs(own, r, content, s, harmless)
	}
	response, err := d.sendAs(d.request.Name.Model, r, content, s, harmless)
	if own == "" || err != nil || !resend.UnderOwnName(response.StatusCode, content) {
		return response, err
	}
	_ = response.Body.Close() // Nobody reads it.
	return d.sendAs(own, r, content, s, harmless)
}

// sendAs sends a copy of the request if it has an alias that is written as another name.
func (d *Delivery) sendAs(name string, r *http.Request, content *body.Body, s *server, harmless bool) (*http.Response, error) {
	if d.request.Name.Alias == "" || name == d.request.Name.Written {
		return d.sendOrResend(r, content, s, harmless)
	}
	r = r.Clone(r.Context())
	modelrenames.RenameOutsideBody(r, d.request.Name.Written, name)
	if data := renamedBody(r, content, d.request.Name.Written, name); data != nil {
		content = body.ConcatAnyway(content.Budget(), data)
		defer content.Close()
		r.Body, r.ContentLength = content, int64(len(data))
	}
	return d.sendOrResend(r, content, s, harmless)
}

// renamedBody returns nil unless a body has the name. The link for aliases has loaded each body that can have it.
func renamedBody(r *http.Request, content *body.Body, from, to string) []byte {
	p := scanLoaded(r, content)
	if p == nil || p.Model != from {
		return nil
	}
	return p.With(p.ModelEdit(to)).Data
}

// scanLoaded returns nil unless a body is in memory and can be read.
func scanLoaded(r *http.Request, content *body.Body) *payload.Request {
	if content == nil {
		return nil
	}
	data, isLoaded := content.Borrow()
	if !isLoaded {
		return nil
	}
	p, _ := payload.Scan(data, strings.Join(r.Header["Content-Type"], ","))
	return p
}

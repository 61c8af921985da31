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

// During a rollout, the servers of a model can serve it under different names. Package modelrenames defines the rules,
// and this file rewrites the model name in a request to suit its server.

// ErrNoServerForName is returned when a Cluster has servers, but none of them serves the requested model name.
var ErrNoServerForName = fmt.Errorf("%w: the backend's servers serve the model under other names", ErrNoServer)

// sendUnderOwnName sends a request whose model may be an alias, using the name by which server s knows the model. If
// the server might still accept the name that the alias stands for, sendUnderOwnName tries that name first, and the
// server's own name after a 404.
func (d *Delivery) sendUnderOwnName(r *http.Request, content *body.Body, s *server, harmless bool) (*http.Response, error) {
	own, isCertain := d.cluster.names.Substitute(s.Address, d.request.Name)
	// A prefill or decode server gets the request under its own model name right away. It cannot be called a second
	// time, because a rejection ends the hand-over from prefill to decode.
	if own != "" && (isCertain || d.cluster.role != "") {
		return d.sendAs(own, r, content, s, harmless)
	}
	response, err := d.sendAs(d.request.Name.Model, r, content, s, harmless)
	if own == "" || err != nil || !resend.UnderOwnName(response.StatusCode, content) {
		return response, err
	}
	_ = response.Body.Close() // The response is discarded, so the error does not matter.
	return d.sendAs(own, r, content, s, harmless)
}

// sendAs sends a request under the given model name. If the request uses an alias and currently contains a different
// name, sendAs sends a rewritten copy.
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

// renamedBody returns the request body with its model name changed, or nil if the body does not name the model from.
// The alias middleware has already loaded into memory every body that could contain the name.
func renamedBody(r *http.Request, content *body.Body, from, to string) []byte {
	p := scanLoaded(r, content)
	if p == nil || p.Model != from {
		return nil
	}
	return p.With(p.ModelEdit(to)).Data
}

// scanLoaded parses a request body. It returns nil if the body is not in memory or cannot be parsed.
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

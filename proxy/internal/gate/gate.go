// Package gate is the link that keeps from model servers what their clients may not send: requests for closed paths and, where a
// route says so, the members by which engines talk to each other.
package gate

import (
	"errors"
	"net/http"

	"github.com/gangway-serving/gangway/internal/wire/reach"
	"github.com/gangway-serving/gangway/proxy/internal/transfer"
)

// Request is what the link needs of a request.
type Request interface {
	// Target returns the method, and the escaped path after plugins and the rewrite of the route.
	Target() (method, path string)
	transfer.Request
}

// Refusal is the answer to a request that may not go on.
type Refusal struct {
	Status        int
	Code, Message string
}

func (r *Refusal) Error() string { return r.Message }

// Gate is the link for one backend of a route.
type Gate struct {
	reach.Rules
	// Engine says that the servers of the backend are model servers.
	Engine bool
}

// Needed is false if the Gate lets all requests pass as they are.
func (g Gate) Needed() bool { return g.guardsPaths() || g.RemoveTransferParams }

func (g Gate) guardsPaths() bool { return g.Unlisted || g.Engine && g.Open != reach.AllPaths }

// Pass returns nil if a request may go on. It can change the request.
func (g Gate) Pass(r Request) error {
	if g.guardsPaths() {
		if reason := g.Refusal(r.Target()); reason != "" {
			return &Refusal{http.StatusNotFound, "path_closed", reason}
		}
	}
	if !g.RemoveTransferParams {
		return nil
	}
	err := transfer.Remove(r)
	if errors.Is(err, transfer.ErrForm) {
		return &Refusal{http.StatusBadRequest, "transfer_params", err.Error()}
	}
	return err
}

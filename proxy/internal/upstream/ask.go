package upstream

import (
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/balancer"
)

// maxQuestions is how many calls of Ask can be open at the servers of one Cluster. Further calls wait.
const maxQuestions = 16

// AskResponse is what a server has replied to Ask.
type AskResponse struct {
	Status int
	Header http.Header
	Body   []byte
}

// Ask sends a request of the data plane itself, which has no body, to one server. It reads at most maxBody bytes of the
// answer. The request is no load, keeps no model awake, and its result does not count for the health of the server.
func (c *Cluster) Ask(r *http.Request, maxBody int64) (*AskResponse, error) {
	select {
	case c.questions <- struct{}{}:
		defer func() { <-c.questions }()
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
	i := c.picker.PickAny()
	if i == balancer.None {
		return nil, ErrNoServer
	}
	response, err := c.servers[i].port.SendWithoutKey(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(io.LimitReader(response.Body, maxBody))
	if err != nil {
		return nil, err
	}
	return &AskResponse{Status: response.StatusCode, Header: response.Header, Body: content}, nil
}

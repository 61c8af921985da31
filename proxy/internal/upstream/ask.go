package upstream

import (
	"io"
	"net/http"

	"github.com/gangway-serving/gangway/proxy/internal/balancer"
)

// maxConcurrentAsks is how many calls to Ask can be in flight for one Cluster. Further calls wait.
const maxConcurrentAsks = 16

// AskResponse is a server's response to Ask.
type AskResponse struct {
	Status int
	Header http.Header
	Body   []byte
}

// Ask sends one of the proxy's own requests, which must have no body, to one of the servers. It reads at most maxBody
// bytes of the response. The request does not count as load, does not keep the model from scaling to zero, and does not
// affect the server's health.
func (c *Cluster) Ask(r *http.Request, maxBody int64) (*AskResponse, error) {
	select {
	case c.openAsks <- struct{}{}:
		defer func() { <-c.openAsks }()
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

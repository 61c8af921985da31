package account

import (
	"errors"
	"fmt"
	"slices"
)

// ErrNotAllowed means that the client is not in the allowedClients of a route's policy. The route must appear not to
// exist for that client, so only the access log may show this error.
var ErrNotAllowed = errors.New("the client is not in the allowedClients")

// checkAllowed returns an error if the policy has an allowedClients list that does not include the client.
func (p *Policy) checkAllowed(client string) error {
	switch {
	case p.AllowedClients == nil:
		return nil
	case client == "":
		// If a route has allowedClients but no policy identifies clients, the control plane configures the route to
		// reject all requests. This check is still needed, because the update that removes a policy's API keys reaches
		// the proxy before the updated routes do.
		return fmt.Errorf("TokenPolicy %s has allowedClients, but no policy identifies the client", p.Name)
	case slices.Contains(p.AllowedClients, client):
		return nil
	}
	return fmt.Errorf("%w of TokenPolicy %s", ErrNotAllowed, p.Name)
}

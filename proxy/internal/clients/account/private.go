package account

import (
	"errors"
	"fmt"
	"slices"
)

// ErrNotAllowed says that a route is private, and does not exist for the client. Only the access log may show it.
var ErrNotAllowed = errors.New("the client is not in the allowedClients")

// checkAllowed returns an error unless the policy lets a client use its targets.
func (p *Policy) checkAllowed(client string) error {
	switch {
	case p.AllowedClients == nil:
		return nil
	case client == "":
		// The control plane closes such a route too, but a policy that has lost its keys arrives before the routes.
		return fmt.Errorf("TokenPolicy %s has allowedClients, but no policy identifies the client", p.Name)
	case slices.Contains(p.AllowedClients, client):
		return nil
	}
	return fmt.Errorf("%w of TokenPolicy %s", ErrNotAllowed, p.Name)
}

package adminclient

import (
	"context"
	"errors"
	"net/url"
	"path"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// ReadKeyUse returns when the API keys of the Gateway NAMESPACE/NAME were last used.
func (c *Client) ReadKeyUse(ctx context.Context, gateway string) (use adminapi.KeyUse, _ error) {
	accounts, err := c.gatewaysIn(ctx, path.Dir(gateway))
	if err != nil {
		return use, err
	}
	account, exists := accounts[gateway]
	if !exists {
		return use, errors.New("this control plane does not run its proxy Pods")
	}
	token, err := c.usageToken(ctx, gateway, account)
	if err != nil {
		return use, err
	}
	err = c.get(ctx, token, adminapi.KeyUsePath, url.Values{"gateway": {gateway}}, nil, &use)
	return use, err
}

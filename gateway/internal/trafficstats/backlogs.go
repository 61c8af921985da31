package trafficstats

import (
	"context"
	"encoding/json"
	"io"
	"net/url"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/modelrenames"
)

// ReadBacklogs asks the proxy Pod at an admin address for the pending work that it has sent to each of a backend's
// servers. Only servers that can serve the model name are included.
func ReadBacklogs(ctx context.Context, address, backend string, name modelrenames.Name) (servers []adminapi.Backlog, _ error) {
	query := url.Values{"backend": {backend}, "model": {name.Model}, "alias": {name.Alias}}
	target := "http://" + address + adminapi.BacklogsPath + "?" + query.Encode()
	err := get(ctx, target, func(body io.Reader) error { return json.NewDecoder(body).Decode(&servers) })
	return servers, err
}

// ReadRanks asks the proxy Pod at an admin address for its open load on each data-parallel rank.
func ReadRanks(ctx context.Context, address string) (ranks []adminapi.Rank, _ error) {
	err := get(ctx, "http://"+address+adminapi.RanksPath, func(body io.Reader) error { return json.NewDecoder(body).Decode(&ranks) })
	return ranks, err
}

// ReadLoad asks the proxy Pod at an admin address for its open load on each of a backend's servers.
func ReadLoad(ctx context.Context, address, backend string) (servers []adminapi.ServerLoad, _ error) {
	target := "http://" + address + adminapi.LoadPath + "?backend=" + url.QueryEscape(backend)
	err := get(ctx, target, func(body io.Reader) error { return json.NewDecoder(body).Decode(&servers) })
	return servers, err
}

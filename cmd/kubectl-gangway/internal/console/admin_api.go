package console

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/page"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// adminAPI makes the same requests to the control plane's admin API as the top and usage commands.
type adminAPI struct {
	options *cli.Options
	// clients caches a single client, which is created once the cluster has a control plane.
	clients *ttlcache.Cache[struct{}, *adminclient.Client]
}

func newAdminAPI(ctx context.Context, o *cli.Options, connection adminclient.Connection) adminAPI {
	return adminAPI{o, ttlcache.New(ctx, func(ctx context.Context, _ struct{}) (*adminclient.Client, error) { return connection.Connect(ctx, o) })}
}

func (a adminAPI) client(ctx context.Context) (*adminclient.Client, error) {
	return a.clients.Get(ctx, struct{}{}, time.Hour)
}

func (a adminAPI) measure(ctx context.Context, window time.Duration) ([]adminapi.Traffic, error) {
	c, err := a.client(ctx)
	if err != nil {
		return nil, err
	}
	return adminclient.List[adminapi.Traffic](ctx, c, "/v1/top", url.Values{"window": {window.String()}, "namespace": {*a.options.Config.Namespace}})
}

// load returns the backends of a model, given as NAMESPACE/NAME, including the load on each of their servers.
func (a adminAPI) load(ctx context.Context, model string) ([]adminapi.Backend, error) {
	c, err := a.client(ctx)
	if err != nil {
		return nil, err
	}
	return adminclient.List[adminapi.Backend](ctx, c, "/v1/backends", url.Values{"load": {model}})
}

// usage returns the usage totals by day, client and model for the month that starts at the given time. It fails if no
// Gateway can be read. If only some can be read, it reports the others in Sums.Failures.
func (a adminAPI) usage(ctx context.Context, month time.Time) (sums page.Sums, _ error) {
	c, err := a.client(ctx)
	if err != nil {
		return sums, err
	}
	gateways, err := c.FindGateways(ctx, a.options, "", false)
	if err != nil {
		return sums, err
	}
	sums.Query = queryOf(month)
	byDay, byClient, byModel := sums.Query, sums.Query, sums.Query
	byDay.ByDay, byClient.ByClient, byModel.ByModel = true, true, true
	var errs [3]error
	sums.ByDay, errs[0] = c.ReadUsage(ctx, gateways, byDay)
	sums.ByClient, errs[1] = c.ReadUsage(ctx, gateways, byClient)
	sums.ByModel, errs[2] = c.ReadUsage(ctx, gateways, byModel)
	sums.Time, sums.Failures = time.Now(), cmp.Or(errs[:]...)
	if len(sums.ByDay) == 0 {
		return sums, sums.Failures
	}
	return sums, nil
}

// gatewayMonth is the cache key for per-user usage: a Gateway's NAMESPACE/NAME and the first day of a month.
type gatewayMonth struct {
	gateway string
	month   time.Time
}

// users returns the per-user usage of a Gateway in a month. The rows, one for each user, are in Sums.ByClient, and the
// other groupings are empty.
func (a adminAPI) users(ctx context.Context, of gatewayMonth) (sums page.Sums, _ error) {
	c, err := a.client(ctx)
	if err != nil {
		return sums, err
	}
	gateways, err := c.FindGateways(ctx, a.options, "", false) // The URL must not select a Gateway outside --namespace.
	if err != nil {
		return sums, err
	}
	account, exists := gateways[of.gateway]
	if !exists {
		return sums, fmt.Errorf("there is no Gateway %.100q; choose a client under Usage", of.gateway)
	}
	sums.Query = queryOf(of.month)
	sums.Query.ByClient, sums.Query.ByUser = true, true
	sums.ByClient, err = c.ReadUsage(ctx, adminclient.Accounts{of.gateway: account}, sums.Query)
	sums.Time = time.Now()
	return sums, err
}

func queryOf(month time.Time) spending.Query {
	return spending.Query{From: month.Format(time.DateOnly), To: month.AddDate(0, 1, -1).Format(time.DateOnly)}
}

package adminclient

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/plan/names"
)

// A Gateway's usage is read with a token for the ServiceAccount of its proxy Pods. The owner of the Gateway's namespace
// therefore controls who can read it. The viewer Role, which lets the other commands see all Gateways, does not grant
// access to usage.

// GatewayUsage is the usage that one Gateway recorded between the dates From and To.
type GatewayUsage struct {
	Gateway string `json:"gateway"`
	From    string `json:"from"`
	To      string `json:"to"`
	adminapi.Usage
}

// Accounts maps each Gateway's NAMESPACE/NAME to the name of the ServiceAccount of its proxy Pods. With
// --admin-token-file, the ServiceAccount names are empty.
type Accounts map[string]string

// FindGateways returns the Gateways that name, allNamespaces and the --namespace flag select. name is NAME or
// NAMESPACE/NAME, or empty to match any Gateway.
func (c *Client) FindGateways(ctx context.Context, o *cli.Options, name string, allNamespaces bool) (Accounts, error) {
	namespace := *o.Config.Namespace
	if own, _, hasNamespace := strings.Cut(name, "/"); hasNamespace {
		namespace = own
	} else if allNamespaces {
		namespace = ""
	}
	found, err := c.gatewaysIn(ctx, namespace)
	if apierrors.IsForbidden(err) && namespace == "" && !allNamespaces {
		namespace, err = o.Namespace()
		if err == nil {
			found, err = c.gatewaysIn(ctx, namespace)
		}
	}
	where := "the cluster"
	if namespace != "" {
		where = "namespace " + namespace
	}
	if apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("you do not have permission to list the ServiceAccounts of %s, which this command uses to find Gateways; "+
			"set --namespace to your Gateway's namespace, or ask its owner for the permission", where)
	}
	if err != nil {
		return nil, err
	}
	existing := slices.Sorted(maps.Keys(found))
	maps.DeleteFunc(found, func(gateway, _ string) bool { return name != "" && name != gateway && name != path.Base(gateway) })
	switch {
	case len(existing) == 0:
		return nil, fmt.Errorf("%s has none of Gangway's own Gateways, and only those track usage; to list all Gateways, run kubectl get gateways -A", where)
	case len(found) == 0:
		return nil, fmt.Errorf("--gateway=%s: %s has no such Gateway; it has %s", name, where, cli.Shorten(existing, 10))
	}
	return found, nil
}

func (c *Client) gatewaysIn(ctx context.Context, namespace string) (Accounts, error) {
	found := Accounts{}
	if c.fileToken != "" {
		gateways, err := List[adminapi.Gateway](ctx, c, "/v1/summary", url.Values{})
		for _, g := range gateways {
			if namespace == "" || namespace == path.Dir(g.Name) {
				found[g.Name] = ""
			}
		}
		return found, err
	}
	all, err := c.core.ServiceAccounts(namespace).List(ctx, metav1.ListOptions{
		LabelSelector: names.LabelGateway + "," + names.LabelGatewayClass + "," + names.LabelManagedBy + "=" + names.ManagedByGangway,
	})
	if err != nil {
		return nil, err
	}
	// While a Gateway is changing its class, it has two ServiceAccounts. Sorting by age makes the newer one win.
	slices.SortFunc(all.Items, func(a, b corev1.ServiceAccount) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for i := range all.Items {
		found[all.Items[i].Namespace+"/"+all.Items[i].Labels[names.LabelGateway]] = all.Items[i].Name
	}
	return found, nil
}

// ReadUsage returns the usage of each Gateway that could be read, sorted by Gateway, along with the joined errors of
// the other Gateways.
func (c *Client) ReadUsage(ctx context.Context, gateways Accounts, q spending.Query) (all []GatewayUsage, _ error) {
	var failures []error
	for _, q.Gateway = range slices.Sorted(maps.Keys(gateways)) {
		usage, err := c.readGateway(ctx, gateways[q.Gateway], q)
		if err != nil {
			failures = append(failures, fmt.Errorf("cannot read the usage of Gateway %s: %w", q.Gateway, err))
			continue
		}
		all = append(all, GatewayUsage{Gateway: q.Gateway, From: q.From, To: q.To, Usage: usage})
	}
	return all, errors.Join(failures...)
}

// usageToken returns a token that can read the usage of a Gateway, whose proxy Pods have the given ServiceAccount.
func (c *Client) usageToken(ctx context.Context, gateway, account string) (string, error) {
	namespace := path.Dir(gateway)
	token, err := c.tokenOf(ctx, namespace, account)
	if apierrors.IsForbidden(err) {
		return "", fmt.Errorf("you do not have permission to request a token for its ServiceAccount; "+
			"the namespace owner can grant it with kubectl -n %s create role NAME --verb=create --resource=serviceaccounts/token --resource-name=%s, "+
			"and a RoleBinding", namespace, account)
	}
	return token, err
}

func (c *Client) readGateway(ctx context.Context, account string, q spending.Query) (usage adminapi.Usage, _ error) {
	token, err := c.usageToken(ctx, q.Gateway, account)
	if err != nil {
		return usage, err
	}
	usage.Rows = []spending.Row{}
	for _, part := range partsOf(q) {
		var response adminapi.Usage
		if err := c.get(ctx, token, adminapi.UsagePath, adminapi.UsageValues(part), nil, &response); err != nil {
			return usage, err
		}
		response.Rows, response.Problems = append(usage.Rows, response.Rows...), append(usage.Problems, response.Problems...)
		usage = response
	}
	slices.Sort(usage.Problems)
	usage.Problems = slices.Compact(usage.Problems)
	return usage, nil
}

// partsOf splits a query that is grouped by day into one query per day, if a single day can have many rows. This is
// needed because a proxy Pod limits the number of rows in a response.
func partsOf(q spending.Query) (parts []spending.Query) {
	hasLargeDays := q.ByUser || q.ByClient && q.ByModel
	if !q.ByDay || !hasLargeDays {
		return []spending.Query{q}
	}
	days, _ := q.Days() // The query has already been validated.
	for _, day := range days {
		q.From, q.To = day.Format(time.DateOnly), day.Format(time.DateOnly)
		parts = append(parts, q)
	}
	return parts
}

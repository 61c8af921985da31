package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/admintoken"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/plan/names"
)

// The control plane reads usage data through the proxy Pods. Only they connect to a Gateway's Valkey, because the
// Gateway's author may have specified any address.

// maxOwnCounts limits the total size in bytes of the usage responses from proxy Pods that run without Valkey. The
// control plane keeps these responses in memory to add them up.
const maxOwnCounts = 32 << 20

// usageClient requests usage data from proxy Pods. It has no overall timeout, because reading a long period takes time.
var usageClient = &http.Client{
	Transport:     &http.Transport{DisableKeepAlives: true, DisableCompression: true, DialContext: (&net.Dialer{Timeout: 3 * time.Second}).DialContext},
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// accountOf returns the Kubernetes user name of the ServiceAccount of a Gateway's proxy Pods, or "" if there is no such
// Gateway. The Pods themselves do not mount a token. So whoever presents a token of this ServiceAccount had permission
// to request it in the Gateway's namespace.
func (s *Server) accountOf(gateway string) string {
	gateways := s.gateways.Load()
	if gateways == nil {
		return ""
	}
	for _, g := range (*gateways)() {
		if g.name != gateway {
			continue
		}
		for _, o := range g.objects.Gateways {
			if client.ObjectKeyFromObject(o) == g.key {
				return "system:serviceaccount:" + o.Namespace + ":" + names.DataPlane(o.Name, string(o.Spec.GatewayClassName))
			}
		}
	}
	return ""
}

// usage returns a Gateway's usage as an adminapi.Usage. If a proxy Pod has responded with data from Valkey, it returns
// a reader for that JSON instead, because the data can be too large to decode.
func (s *Server) usage(q *query) (any, error) {
	g, err := q.onlyGateway()
	if err != nil {
		return nil, err
	}
	asked, err := adminapi.ParseUsageQuery(q.values)
	if err != nil {
		return nil, fail(http.StatusBadRequest, "%s", err)
	}
	usage := adminapi.Usage{Rows: []spending.Row{}, Unpriced: unpricedModels(g.snapshot)}
	if g.envoy {
		usage.Problems = []string{"its proxy Pods run Envoy, which does not track usage"}
		return usage, nil
	}
	nodes, err := s.readNodes(q.Context(), q.gateways)
	if err != nil {
		return nil, err
	}
	return s.collectUsage(q.Context(), syncedFirst(trusted(nodes[g])), asked, usage)
}

// onlyGateway returns the Gateway that the query names in full, for which the caller was authorized.
func (q *query) onlyGateway() (*gateway, error) {
	if len(q.gateways) != 1 || q.gateways[0].name != q.values.Get("gateway") {
		return nil, invalid("gateway", q.values.Get("gateway"), "specify one Gateway as NAMESPACE/NAME")
	}
	return q.gateways[0], nil
}

// collectUsage adds the proxy Pods' counts to the usage argument. A Pod that uses Valkey responds for all Pods. Without
// Valkey, each Pod has only its own counts, so the responses are added up.
func (s *Server) collectUsage(ctx context.Context, nodes []adminapi.Node, asked spending.Query, usage adminapi.Usage) (any, error) {
	var reports []spending.Report
	budget := &io.LimitedReader{N: maxOwnCounts}
	for _, n := range nodes {
		response, err := s.askUsage(ctx, n, asked)
		if _, appliesToAll := errors.AsType[*failure](err); appliesToAll {
			return nil, err
		}
		if err != nil {
			usage.Problems = append(usage.Problems, fmt.Sprintf("the usage from proxy Pod %s is unavailable: %s", n.Pod, err))
			continue
		}
		if response.Header.Get(adminapi.StoredHeader) != "" {
			return withUnpriced(response.Body, usage.Unpriced)
		}
		report, err := readOwnCounts(response.Body, budget)
		if err != nil {
			return nil, fmt.Errorf("read the usage from proxy Pod %s: %w", n.Pod, err)
		}
		reports = append(reports, report)
	}
	switch {
	case len(reports) == 0 && len(usage.Problems) == 0:
		return nil, errors.New("usage is read through proxy Pods, and none is running; run kubectl gangway gateway nodes to find out why")
	case len(reports) == 0:
		return nil, errors.New(usage.Problems[0])
	}
	sum := spending.Merge(reports...)
	usage.Rows, usage.Budgets, usage.Since = append(usage.Rows, sum.Rows...), sum.Budgets, sum.Since
	return usage, nil
}

// syncedFirst moves the synced proxy Pods to the front. That way, a Pod that knows the current budgets is asked first,
// and there is no wait for a Pod whose node is lost.
func syncedFirst(nodes []adminapi.Node) []adminapi.Node {
	isSynced := func(n adminapi.Node) bool { return n.State == adminapi.Synced }
	synced := slices.DeleteFunc(slices.Clone(nodes), func(n adminapi.Node) bool { return !isSynced(n) })
	return append(synced, slices.DeleteFunc(nodes, isSynced)...)
}

// askUsage requests usage data from one proxy Pod. The error is a *failure if every other proxy Pod would respond with
// the same error.
func (s *Server) askUsage(ctx context.Context, n adminapi.Node, q spending.Query) (*http.Response, error) {
	response, err := s.askProxy(ctx, n, adminapi.UsagePath, adminapi.UsageValues(q))
	if err != nil {
		return nil, err
	}
	if response.StatusCode == http.StatusOK {
		return response, nil
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(io.LimitReader(response.Body, 1<<10)) // After a read error, a partial reason is better than none.
	switch reason := strings.TrimSpace(string(text)); response.StatusCode {
	case http.StatusServiceUnavailable, http.StatusUnprocessableEntity:
		return nil, fail(response.StatusCode, "%s", reason)
	default:
		return nil, fmt.Errorf("it responded with status %d: %s", response.StatusCode, reason)
	}
}

// askProxy sends a request to a proxy Pod's admin port, signed for the Gateway that the values name.
func (s *Server) askProxy(ctx context.Context, n adminapi.Node, path string, values url.Values) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.adminAddress(n)+path+"?"+values.Encode(), http.NoBody)
	if err != nil {
		return nil, err
	}
	if s.options.Certificate != nil {
		certificate, err := s.options.Certificate(nil)
		if err != nil {
			return nil, err
		}
		signed, err := admintoken.Sign(certificate, values.Get("gateway"), time.Now())
		if err != nil {
			return nil, err
		}
		request.Header.Set(admintoken.Header, signed)
	}
	response, err := usageClient.Do(request)
	if err != nil {
		return nil, fmt.Errorf("%w; check that it is running and that NetworkPolicies allow traffic from the control plane", errors.Unwrap(err)) // Unwrap drops the URL from the message.
	}
	return response, nil
}

// readOwnCounts decodes and closes a proxy Pod's usage response. It reads the body through the budget reader, so that
// this response and the earlier ones share one limit on their size.
func readOwnCounts(body io.ReadCloser, budget *io.LimitedReader) (report spending.Report, _ error) {
	defer body.Close()
	budget.R = body
	err := json.NewDecoder(budget).Decode(&report)
	if err != nil && budget.N == 0 {
		return report, fail(http.StatusUnprocessableEntity, "the usage data is larger than %d MiB; request fewer days or columns, or use Valkey", maxOwnCounts>>20)
	}
	return report, err
}

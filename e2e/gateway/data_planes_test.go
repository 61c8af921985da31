package gateway

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/gateway/ir"
	gatewaynodes "github.com/gangway-serving/gangway/gateway/nodes"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// dataPlanes returns the addresses of those in a namespace, or an error unless all are Ready.
func dataPlanes(ctx context.Context, namespace string) (addresses []string, _ error) {
	var pods corev1.PodList
	if err := k8s.List(ctx, &pods, client.InNamespace(namespace), client.HasLabels{names.LabelGatewayClass}); err != nil {
		return nil, err
	}
	for _, p := range pods.Items {
		if !isReady(p) {
			return nil, fmt.Errorf("%s is not Ready", p.Name)
		}
		addresses = append(addresses, p.Status.PodIP)
	}
	return addresses, nil
}

func awaitTwoDataPlanes(t *testing.T, namespace string) (addresses []string) {
	t.Helper()
	gangwaytesting.Eventually(t, "both data planes are Ready", func(ctx context.Context) (err error) {
		addresses, err = dataPlanes(ctx, namespace)
		return errors.Join(err, gangwaytesting.Equal(2, len(addresses)))
	})
	return addresses
}

// waitNoReportedRequests waits until the data planes report no requests. A report is smoothed, so it outlasts its requests.
func waitNoReportedRequests(t *testing.T, namespace string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the data planes report no requests", func(ctx context.Context) error {
		var leases coordinationv1.LeaseList
		if err := k8s.List(ctx, &leases, client.InNamespace(namespace), client.HasLabels{names.LabelGatewayClass}); err != nil {
			return err
		}
		if len(leases.Items) == 0 {
			return errors.New("no data plane has a Lease")
		}
		for _, lease := range leases.Items {
			report, _, err := gatewaynodes.Read(&lease)
			if err != nil {
				return err
			}
			for model, load := range report.Load.ByModel {
				if requests := load.Requests[demand.Main].Demand(); requests > 0 {
					return fmt.Errorf("%s reports %d requests for %s", lease.Name, requests, model)
				}
			}
		}
		return nil
	})
}

func clientFor(address string) *http.Client {
	return modelserver.NewHTTPClient(nil, func(port string) string { return net.JoinHostPort(address, port) })
}

// sumOfDataPlanes returns the sum of the series that begin with a text.
func sumOfDataPlanes(ctx context.Context, namespace, series string) (sum int64, _ error) {
	addresses, err := dataPlanes(ctx, namespace)
	if err != nil {
		return 0, err
	}
	for _, address := range addresses {
		r, err := modelserver.Request(ctx, clientFor(address), http.MethodGet, urlOf("http", address, ir.AdminPort)+"/metrics", "")
		if err != nil {
			return 0, err
		}
		for line := range strings.Lines(string(r.Body)) {
			if strings.HasPrefix(line, series) {
				sum += gjson.Parse(line[strings.LastIndexByte(line, ' '):]).Int()
			}
		}
	}
	return sum, nil
}

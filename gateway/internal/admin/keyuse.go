package admin

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// keyUse returns when a Gateway's API keys were last used. It asks every proxy Pod, even though they share Valkey,
// because each can have uses that it has not sent yet, and any of them can be unable to record.
func (s *Server) keyUse(q *query) (any, error) {
	g, err := q.onlyGateway()
	if err != nil {
		return nil, err
	}
	if g.envoy {
		return adminapi.MergeKeyUse(unknownUse("its proxy Pods run Envoy, which does not record key use")), nil
	}
	nodes, err := s.readNodes(q.Context(), q.gateways)
	if err != nil {
		return nil, err
	}
	var reports []adminapi.KeyUse
	writers := sets.New[string]()
	var responded []string
	for _, n := range trusted(nodes[g]) {
		report, err := s.askKeyUse(q.Context(), n)
		if err != nil {
			report.KeyUse = unknownUse(fmt.Sprintf("proxy Pod %s does not report key use: %s", n.Pod, err))
		}
		reports, responded = append(reports, report.KeyUse), append(responded, report.Writer)
		writers.Insert(report.Writers...)
	}
	switch {
	case len(reports) == 0:
		reports = append(reports, unknownUse("no proxy Pod is running; run kubectl gangway gateway nodes to find out why"))
	case writers.Delete(responded...).Len() > 0:
		reports = append(reports, unknownUse("a proxy Pod has just started, or has stopped without saving its records; try again in five minutes"))
	}
	merged := adminapi.MergeKeyUse(reports...)
	slices.Sort(merged.Problems)
	merged.Problems = slices.Compact(merged.Problems)
	return merged, nil
}

func unknownUse(problem string) adminapi.KeyUse { return adminapi.KeyUse{Problems: []string{problem}} }

func (s *Server) askKeyUse(ctx context.Context, n adminapi.Node) (report adminapi.ProxyKeyUse, _ error) {
	response, err := s.askProxy(ctx, n, adminapi.KeyUsePath, url.Values{"gateway": {n.Gateway}})
	if err != nil {
		return report, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return report, fmt.Errorf("it responded with status %d", response.StatusCode)
	}
	err = json.NewDecoder(io.LimitReader(response.Body, maxOwnCounts)).Decode(&report)
	return report, err
}

package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/trafficstats"
	"github.com/gangway-serving/gangway/internal/kube/modelautoscalers"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

const (
	minWindow = 100 * time.Millisecond
	maxWindow = 30 * time.Second
)

// top returns each Gateway's current traffic. It scrapes the metrics of all proxy Pods at the start and at the end of a
// time window, so the control plane does not have to store any statistics.
func (s *Server) top(q *query) (rows []row, _ error) {
	window, err := time.ParseDuration(cmp.Or(q.values.Get("window"), "5s"))
	if err != nil || window < minWindow || window > maxWindow {
		return nil, invalid("window", q.values.Get("window"), fmt.Sprintf("use a duration from %s to %s", minWindow, maxWindow))
	}
	selected, err := q.selectModels()
	if err != nil {
		return nil, err
	}
	if selected != nil {
		q.gateways = slices.DeleteFunc(q.gateways, func(g *gateway) bool { return selected[g] == nil })
	}
	nodes, err := s.readNodes(q.Context(), q.gateways)
	if err != nil {
		return nil, err
	}
	rows = make([]row, len(q.gateways))
	var all sync.WaitGroup
	for i, g := range q.gateways {
		namespace := q.namespaceOn(g)
		all.Go(func() {
			sum, problems := s.measure(q.Context(), trusted(nodes[g]), window)
			item := adminapi.Traffic{Gateway: g.name, Models: sum.Models(namespace), Clients: sum.Clients(namespace), Checks: sum.Checks(namespace), Problems: problems}
			item.Aliases = g.sharedAliasesIn(namespace)
			s.addDrains(q.Context(), &item, namespace)
			s.addRanks(q.Context(), &item, g, trusted(nodes[g]), namespace)
			if selected != nil {
				keepModels(&item, selected[g])
			}
			if err := s.addAutoscalers(q.Context(), item.Models); err != nil {
				item.Problems = append(item.Problems, "the replica counts are unavailable: "+err.Error())
			}
			rows[i] = row{gateway: g, item: item}
		})
	}
	all.Wait()
	return rows, nil
}

// addAutoscalers adds to each model the state of the ModelAutoscalers that set its replica count.
func (s *Server) addAutoscalers(ctx context.Context, models []adminapi.Model) error {
	if len(models) == 0 {
		return nil
	}
	all, err := modelautoscalers.Read(ctx, s.options.Live, "")
	for i := range all.Items {
		a, subject := &all.Items[i], all.SubjectOf(&all.Items[i])
		ready := meta.FindStatusCondition(a.Status.Conditions, gangwayv1alpha1.ConditionReady)
		m := slices.IndexFunc(models, func(m adminapi.Model) bool { return m.Name == subject.Model.Namespace+"/"+subject.Model.Name })
		if m >= 0 && ready != nil && a.Status.DesiredReplicas > 0 {
			models[m].Autoscalers = append(models[m].Autoscalers, adminapi.Autoscaler{
				Name: a.Name, Role: subject.Role, Serving: int(a.Status.ServingReplicas), Desired: int(a.Status.DesiredReplicas), Reason: ready.Reason,
			})
		}
	}
	return err
}

func (s *Server) measure(ctx context.Context, nodes []adminapi.Node, window time.Duration) (sum *trafficstats.Sum, problems []string) {
	sum, problems = &trafficstats.Sum{}, make([]string, len(nodes))
	var all sync.WaitGroup
	for i, n := range nodes {
		all.Go(func() {
			if err := sum.Measure(ctx, s.adminAddress(n), window); err != nil {
				problems[i] = fmt.Sprintf("the request metrics from proxy Pod %s are unavailable: %s", n.Pod, err)
			}
		})
	}
	all.Wait()
	return sum, slices.DeleteFunc(problems, func(p string) bool { return p == "" })
}

//go:build kueue

package gateway

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// BenchmarkKueueAdmission compares the manager's CPU time for 100 ServingGroups with its CPU time for 10.
func BenchmarkKueueAdmission(b *testing.B) {
	runKueue(b, usualKueue)
	setKueueFlag(b, true)
	admissionCost(b, 1, 1) // The first model also pays for new connections and caches.
	compare := func(name string, cost func(b *testing.B, groups int) float64) {
		b.Run(name, func(b *testing.B) {
			var few, many float64
			for b.Loop() {
				few += cost(b, 10)
				many += cost(b, 100)
			}
			b.ReportMetric(few/float64(b.N), "cpu-s/10-groups")
			b.ReportMetric(many/float64(b.N), "cpu-s/100-groups")
			b.ReportMetric(many/few, "100/10")
			b.ReportMetric(0, "ns/op")
		})
	}
	compare("one-model", func(b *testing.B, groups int) float64 { return admissionCost(b, 1, groups) })
	compare("one-group-per-model", func(b *testing.B, groups int) float64 { return admissionCost(b, groups, 1) })
}

// admissionCost returns the manager's CPU seconds from the creation of the models until all their groups are available.
func admissionCost(b *testing.B, models, groups int) float64 {
	b.Helper()
	const limit = 10 * time.Minute
	pods := 2 * models * groups
	q := newTeam(b, pods)
	capacity := *resource.NewQuantity(int64(pods), resource.DecimalSI)
	addReservedNode(b, q.namespace, corev1.ResourceList{gpu: capacity, corev1.ResourcePods: capacity})
	namespace := client.InNamespace(q.namespace)

	before := managerCPUSeconds(b)
	for i := range models {
		create(b, q.newModel(fmt.Sprint("llm", i), int32(groups)).ModelServing)
	}
	gangwaytesting.EventuallyWithin(b, limit, "all groups are available", func(ctx context.Context) error {
		var list workloadv1alpha1.ModelServingList
		err, available := k8s.List(ctx, &list, namespace), 0
		for i := range list.Items {
			available += int(list.Items[i].Status.AvailableReplicas)
		}
		return errors.Join(err, gangwaytesting.Equal(models*groups, available))
	})
	cost := managerCPUSeconds(b) - before

	// The deletion must not overlap with the next measurement.
	if err := k8s.DeleteAllOf(b.Context(), &workloadv1alpha1.ModelServing{}, namespace); err != nil {
		b.Fatal(err)
	}
	gangwaytesting.EventuallyWithin(b, limit, "no Pod or Workload is left", func(ctx context.Context) error {
		return q.leftovers(ctx, anyObject)
	})
	return cost
}

var cpuMetric = regexp.MustCompile(`(?m)^process_cpu_seconds_total (\S+)$`)

func managerCPUSeconds(b *testing.B) float64 {
	b.Helper()
	metrics, err := local.ReadMetrics(b.Context(), local.ManagerMetrics())
	if err != nil {
		b.Fatal(err)
	}
	match := cpuMetric.FindStringSubmatch(metrics)
	if match == nil {
		b.Fatalf("the manager's metrics do not match %s", cpuMetric)
	}
	seconds, err := strconv.ParseFloat(match[1], 64)
	if err != nil {
		b.Fatal(err)
	}
	return seconds
}

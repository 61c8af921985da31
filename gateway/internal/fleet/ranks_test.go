package fleet

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/plan/names"
)

// addWorkers gives the entry Pods at 10.0.0.N a worker at 10.0.1.N. Each Pod has two ports.
func (b *bed) addWorkers() {
	b.ranks = &balancing.Ranks{Ports: map[string]balancing.PortRanks{}}
	for i, entry := range b.pods {
		for rank := range 4 {
			b.ranks.Ports[fmt.Sprintf("10.0.%d.%d:%d", rank/2, i+1, 8000+rank%2)] = balancing.PortRanks{Count: 1, First: rank, Replica: entry.Name}
		}
	}
	b.publish()
}

func TestADrainCoversTheWorkersOfItsReplica(t *testing.T) {
	run(t, func(b *bed) {
		b.addWorkers()
		key := b.drain("first")
		advice := b.report("llm", "a", nil)[service]
		b.expect("addresses", map[string][]string{key: {"10.0.0.1", "10.0.1.1"}}, advice.Draining)
		b.expect("foreign ports", 0, len(advice.ForeignPorts))

		b.ranks.Ports["10.0.1.1:9000"] = balancing.PortRanks{Count: 2, Replica: "qwen-1"}
		b.publish()
		b.expect("beside another worker on one node", map[string][]int32{key: {9000}}, b.report("llm", "a", nil)[service].ForeignPorts)
	})
}

func TestAHungWorkerCountsForItsEntry(t *testing.T) {
	run(t, func(b *bed) {
		b.addWorkers()
		// With experts, all ranks hang together, and each data plane may notice another one first.
		b.report("llm", "a", demand.Report{service: {Hung: []string{"10.0.1.2:8001"}}})
		b.expect("for one data plane", 0, len(b.servers().Hung))
		b.report("llm", "b", demand.Report{service: {Hung: []string{"10.0.1.2:8000/1"}}})
		b.expect("for all", []string{podreport.Key(b.pods[1])}, b.servers().Hung)
	})
}

func TestASurveyAddsUpThePortsOfAReplica(t *testing.T) {
	type states = map[string]demand.ServerState
	run(t, func(b *bed) {
		asked, ms := time.Now(), &workloadv1alpha1.ModelServing{Namespace: "ai", Name: "qwen"}
		ms.Status.Conditions = []metav1.Condition{{Type: podreport.ConditionScaleDownPending, LastTransitionTime: metav1.NewTime(asked)}}
		b.servings = append(b.servings, ms)
		b.addWorkers()
		b.report("llm", "a", demand.Report{service: {Survey: &demand.Survey{Asked: asked, Servers: states{"10.0.0.1:8001": {Work: 2}, "10.0.1.1:8000": {Work: 3}}}}})
		b.report("llm", "b", demand.Report{service: {Survey: &demand.Survey{Asked: asked, Servers: states{"10.0.1.2:8001": {Unresponsive: true}}}}})
		b.expect("sum", states{podreport.Key(b.pods[0]): {Work: 5}, podreport.Key(b.pods[1]): {Unresponsive: true}}, b.servers().LoadQueryResult.Servers)
	})
}

func TestAReplicaHasTheSlotsOfAllItsRanks(t *testing.T) {
	const sixteenRanks = "vllm serve m --max-num-seqs=10 -dp=16 "
	container := func(layout string) []corev1.Container {
		return []corev1.Container{{Name: "vllm", Command: strings.Fields(sixteenRanks + layout), Env: []corev1.EnvVar{{Name: names.EnvGroupSize, Value: "2"}}}}
	}
	for _, tc := range []struct {
		// layouts has that of each entry Pod.
		layouts                 []string
		requestsPerServer, want int
	}{
		{[]string{""}, 0, 160},
		{[]string{"-dph"}, 0, 160},
		{[]string{"-dpm"}, 0, 160},
		{[]string{"", "-dph", "-dpm", "-dpm"}, 0, 157}, // The mean size of a port is rounded to 18.
		{[]string{""}, 8, 8},
		{[]string{"-dph"}, 8, 16},
		{[]string{"-dpm"}, 8, 128},
		{nil, 8, 128},
	} {
		run(t, func(b *bed) {
			ms := gangwaytesting.MakeModelServing("qwen").Namespace("ai").Role(gangwaytesting.MakeRole("a").Replicas(3).Obj()).Obj()
			role := &ms.Spec.Template.Roles[0]
			role.WorkerReplicas, role.EntryTemplate.Spec.Containers = 1, container("-dpm")
			b.servings, b.pods = append(b.servings, ms), nil
			for i, layout := range tc.layouts {
				pod := server(fmt.Sprint("qwen-", i), fmt.Sprint("10.0.0.", i))
				pod.Labels[names.LabelRole], pod.Labels[names.LabelRevision] = "a", layout
				pod.Spec = engine.Reduce(&corev1.PodSpec{Containers: container(layout)})
				b.pods = append(b.pods, pod)
			}
			b.queue = balancing.Queue{RequestsPerServer: max(1, tc.requestsPerServer), FollowsEngines: tc.requestsPerServer == 0}
			b.publish()
			sizes := b.total().ReplicaSizes
			if role, group := sizes["a"].Slots, sizes[""].Slots; role != tc.want || group != 3*role {
				b.Errorf("%+v: a role replica has %d slots, and a group %d", tc, role, group)
			}
		})
	}
}

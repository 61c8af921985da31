package scaling

import (
	"context"
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// stripped gets objects as the cache has them.
type stripped struct{ client.Reader }

func (s stripped) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if err := s.Reader.Get(ctx, key, o, options...); err != nil {
		return err
	}
	_, err := Strip(o)
	return err
}

const (
	share  = "{rollingUpdateConfiguration: {partition: 75%}}"
	number = "{rollingUpdateConfiguration: {partition: 3}}"
	paused = "{paused: true}"
	byRole = "{type: RoleRollingUpdate}"
)

// renameBed has a model on its way from the name first to the name second, with some groups of each revision.
func renameBed(t *testing.T, strategy string, earlier, update int) *bed {
	b := newBed(t)
	b.cached = stripped{b.cached}
	b.patch(modelServing, fmt.Sprintf("spec: {replicas: %d, rolloutStrategy: %s}", earlier+update, strategy))
	b.patch(modelServing, "status: {currentRevision: qwen-old, updateRevision: qwen-new, nameSplit: {earlier: [first], update: [second]}}")
	b.setGroups(earlier, update)
	return b
}

func (b *bed) setGroups(earlier, update int) {
	b.Helper()
	b.patch(modelServing, fmt.Sprintf("status: {replicas: %d, servingReplicas: %[1]d, updatedReplicas: %d}", earlier+update, update))
}

// setDecode gives the role decode a partition, and replicas of each revision.
func (b *bed) setDecode(partition string, earlier, update int) {
	b.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	b.must(server.Client.Get(b.Context(), client.ObjectKey{Namespace: b.namespace, Name: "qwen"}, ms))
	ms.Spec.Template.Roles[1].Partition = new(intstr.Parse(partition))
	b.must(server.Client.Update(b.Context(), ms))
	const roles = "status: {roles: [{name: decode, replicas: %d, readyReplicas: %[1]d, updatedReplicas: %d, currentRevision: qwen-old}]}"
	b.patch(modelServing, fmt.Sprintf(roles, earlier+update, update))
	b.patch(adapter("decode"), fmt.Sprintf("spec: {replicas: %d}", earlier+update))
}

func (b *bed) loadByName(first, second int) {
	total := demand.Total{Load: demand.Load{ByName: map[string]int{"first": first, "second": second}}}
	total.Requests[demand.Main].Open = first + second
	b.loads[demand.Key("ModelServing", b.namespace, "qwen")] = total
}

func TestKeepsAReplicaForEachName(t *testing.T) {
	const keeps = `NamesDiffer: keeps %d replicas, so that each revision has one, because only one knows "first" and "second"`
	for name, tc := range map[string]struct {
		strategy        string
		earlier, update int
		replicas        int64
		state           string
	}{
		"a share":                       {share, 6, 2, 4, fmt.Sprintf(keeps, 4)},
		"a number":                      {"{rollingUpdateConfiguration: {partition: 2}}", 2, 3, 3, fmt.Sprintf(keeps, 3)},
		"paused":                        {paused, 3, 1, 2, fmt.Sprintf(keeps, 2)},
		"under way":                     {"{}", 3, 1, 2, fmt.Sprintf(keeps, 2)},
		"up to a share":                 {share, 1, 0, 4, "ReplicasLoading"},
		"up to a number":                {number, 2, 0, 4, "ReplicasLoading"},
		"a partition that was raised":   {"{rollingUpdateConfiguration: {partition: 6}}", 2, 1, 3, fmt.Sprintf(keeps, 3)},
		"no canary at any number":       {"{rollingUpdateConfiguration: {partition: 100%}}", 4, 0, 1, "Scaled"},
		"paused before the canary":      {"{paused: true, rollingUpdateConfiguration: {partition: 75%}}", 2, 0, 1, "Scaled"},
		"both exist beyond maxReplicas": {"{rollingUpdateConfiguration: {partition: 90%}}", 3, 1, 2, fmt.Sprintf(keeps, 2)},
		"maxReplicas is too low": {
			"{rollingUpdateConfiguration: {partition: 90%}}", 2, 0, 1,
			`NameWithoutReplica: cannot keep a replica of each revision, although only one knows "first" and "second": raise maxReplicas to 10, or lower the partition`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := renameBed(t, tc.strategy, tc.earlier, tc.update)
			b.autoscale("a", modelServing)
			b.load(2, 0, "")
			b.expect("a", 240, tc.replicas, tc.state)
		})
	}
}

func TestTheFloorEndsWithTheDifferenceOfNames(t *testing.T) {
	b := renameBed(t, share, 3, 1)
	b.autoscale("a", modelServing)
	b.expect("a", 100, 4, "NamesDiffer")
	b.patch(modelServing, "status: {nameSplit: null}")
	b.expect("a", 100, 1, "Scaled")
}

func TestARenameWithASurgeAddsNoReplica(t *testing.T) {
	b := renameBed(t, "{rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}}", 1, 0)
	b.setGroups(1, 1)
	b.autoscale("a", modelServing)
	b.loadByName(4, 4)
	b.expect("a", 60, 1, "Scaled")
}

func TestAddsOnlyReplicasThatGetLoad(t *testing.T) {
	const starves = "NamesDiffer: the requests for %q need more replicas, but the next one would get a revision that does not know the name: %s"
	for name, tc := range map[string]struct {
		strategy, status string
		first, second    int
		replicas         int64
		state            string
	}{
		"the old name under a number":  {number, "{}", 70, 0, 4, fmt.Sprintf(starves, "first", "raise the partition")},
		"the new name under a number":  {number, "{}", 0, 40, 7, "ReplicasLoading"},
		"the old name under a share":   {share, "{}", 60, 0, 7, "ReplicasLoading"},
		"the new name under a share":   {share, "{}", 0, 70, 4, fmt.Sprintf(starves, "second", "lower the partition")},
		"the old name in a pause":      {paused, "{}", 60, 0, 7, "ReplicasLoading"},
		"the new name in a pause":      {paused, "{}", 0, 80, 4, fmt.Sprintf(starves, "second", "resume the rollout")},
		"the old name under way":       {"{}", "{}", 80, 0, 4, fmt.Sprintf(starves, "first", "raise the partition")},
		"the old name while unproven":  {"{}", "{fallbackRevision: qwen-old}", 60, 0, 7, "ReplicasLoading"},
		"the new name while unproven":  {"{}", "{fallbackRevision: qwen-old}", 0, 80, 4, fmt.Sprintf(starves, "second", "the new revision has to serve")},
		"names that both sides know":   {number, "{nameSplit: {earlier: [a], update: [b]}}", 70, 0, 7, "ReplicasLoading"},
		"a manager that tells no name": {number, "{nameSplit: null}", 70, 0, 7, "ReplicasLoading"},
	} {
		t.Run(name, func(t *testing.T) {
			b := renameBed(t, tc.strategy, 3, 1)
			b.patch(modelServing, "status: "+tc.status)
			b.autoscale("a", modelServing)
			b.loadByName(tc.first, tc.second)
			b.expect("a", 60, tc.replicas, tc.state)
		})
	}
}

func TestAScaleDownLeavesEachNameItsReplicas(t *testing.T) {
	for name, tc := range map[string]struct {
		strategy        string
		earlier, update int
		first, second   int
		replicas        int64
		kept            string
	}{
		"a share":                    {share, 6, 2, 1, 15, 8, "second"},
		"a number":                   {number, 3, 5, 1, 15, 5, "second"},
		"a pause can remove any":     {paused, 4, 4, 1, 22, 7, "second"},
		"earlier ones would go next": {"{}", 4, 4, 22, 1, 7, "first"},
	} {
		t.Run(name, func(t *testing.T) {
			b := renameBed(t, tc.strategy, tc.earlier, tc.update)
			b.autoscale("a", modelServing)
			b.loadByName(tc.first, tc.second)
			b.expect("a", 200, tc.replicas, fmt.Sprintf("NamesDiffer: keeps the replicas, because fewer could leave too few for the requests for %q", tc.kept))
		})
	}
}

func TestThePartitionOfARoleAppliesInEachGroup(t *testing.T) {
	b := renameBed(t, byRole, 2, 0)
	b.setDecode("2", 2, 0)
	b.autoscale("d", adapter("decode"))
	b.expect("d", 10, 5, "ReplicasLoading") // Each of the two groups gets 3.
	b.expectEvents(`only one revision knows "first" and "second"`)
	b.setDecode("2", 4, 2)
	b.expect("d", 200, 5, "NamesDiffer: keeps 5 replicas")
	b.loadByName(80, 0)
	b.expect("d", 60, 5, `NamesDiffer: the requests for "first" need more`)
	b.loadByName(0, 40)
	b.expect("d", 60, 7, "ReplicasLoading")
}

func TestNoFloorWhereEachReplicaHasBothRevisions(t *testing.T) {
	t.Run("groups under a partition of a role", func(t *testing.T) {
		b := renameBed(t, byRole, 4, 0)
		b.setDecode("1", 4, 4)
		b.autoscale("a", modelServing)
		b.loadByName(0, 8) // Half of a group knows the name.
		b.expect("a", 200, 2, "NamesDiffer: keeps the replicas")
		b.loadByName(1, 1)
		b.expect("a", 200, 1, "Scaled")
	})
	t.Run("a role under a partition of groups", func(t *testing.T) {
		b := renameBed(t, share, 3, 1)
		b.setDecode("0", 6, 2)
		b.autoscale("d", adapter("decode"))
		b.loadByName(0, 18)
		b.expect("d", 200, 8, "NamesDiffer: keeps the replicas")
		b.loadByName(1, 1)
		b.expect("d", 300, 1, "Scaled")
	})
}

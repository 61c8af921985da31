package scaling

import (
	"context"
	"fmt"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/modelinfo"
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

// These are fields of a division. TestDivisions in package plan has the rollouts that lead to them.
const (
	share        = "growth: Update, partition: 75%, minReplicas: 4"
	number       = "growth: Update, partition: 3, minReplicas: 4"
	paused       = "growth: Paused, minReplicas: 2"
	underWay     = "growth: Update, minReplicas: 2"
	unproven     = "growth: Unproven, minReplicas: 2"
	proportional = "growth: Proportional"
)

// renameBed has a model on its way from the name first to the name second, with some groups of each revision.
func renameBed(t *testing.T, division string, earlier, update int) *bed {
	b := newBed(t)
	b.cached = stripped{b.cached}
	b.patch(modelServing, fmt.Sprintf("spec: {replicas: %d}", earlier+update))
	b.patch(modelServing, fmt.Sprintf("status: {replicas: %d, servingReplicas: %[1]d, nameSplit: {earlier: [first], update: [second]}}", earlier+update))
	b.setDivision(division, earlier, update)
	return b
}

func (b *bed) setDivision(fields string, earlier, update int) {
	b.Helper()
	b.patch(modelServing, fmt.Sprintf("status: {nameSplit: {divisions: [{%s, earlier: %d, update: %d}]}}", fields, earlier, update))
}

// setDecode gives the role decode replicas of each revision.
func (b *bed) setDecode(division string, earlier, update int) {
	b.Helper()
	b.setDivision("role: decode, "+division, earlier, update)
	b.patch(modelServing, fmt.Sprintf("status: {roles: [{name: decode, replicas: %d, readyReplicas: %[1]d, updatedReplicas: %d}]}", earlier+update, update))
	b.patch(adapter("decode"), fmt.Sprintf("spec: {replicas: %d}", earlier+update))
}

func (b *bed) loadByName(first, second int) {
	total := demand.Total{ByName: map[string]int{"first": first, "second": second}}
	total.Requests[demand.Main].Open = first + second
	b.loads[modelinfo.NewID("ModelServing", b.namespace, "qwen").Key()] = total
}

func TestKeepsAReplicaForEachName(t *testing.T) {
	const keeps = `NamesDiffer: keeping %d replicas so that each revision has one, because only one revision serves "first" and "second"`
	for name, tc := range map[string]struct {
		division        string
		earlier, update int
		replicas        int64
		state           string
	}{
		"a share":                       {share, 6, 2, 4, fmt.Sprintf(keeps, 4)},
		"a number":                      {"growth: Update, partition: 2, minReplicas: 3", 2, 3, 3, fmt.Sprintf(keeps, 3)},
		"paused":                        {paused, 3, 1, 2, fmt.Sprintf(keeps, 2)},
		"under way":                     {underWay, 3, 1, 2, fmt.Sprintf(keeps, 2)},
		"up to a share":                 {share, 1, 0, 4, "ReplicasLoading"},
		"up to a number":                {number, 2, 0, 4, "ReplicasLoading"},
		"a partition that was raised":   {"growth: Update, partition: 5, minReplicas: 3", 2, 1, 3, fmt.Sprintf(keeps, 3)},
		"no canary at any number":       {"growth: Update, partition: 100%", 4, 0, 1, "Scaled"},
		"paused before the canary":      {"growth: Paused, partition: 75%", 2, 0, 1, "Scaled"},
		"both exist beyond maxReplicas": {"growth: Update, partition: 90%, minReplicas: 4", 3, 1, 4, fmt.Sprintf(keeps, 4)},
		"maxReplicas is too low": {
			"growth: Update, partition: 90%, minReplicas: 10", 2, 0, 1,
			`NameWithoutReplica: cannot keep a replica of each revision, although only one revision serves "first" and "second": raise maxReplicas to 10, or lower the partition`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := renameBed(t, tc.division, tc.earlier, tc.update)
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

func TestAllReplicasStayBesideAManagerThatWritesNoDivisions(t *testing.T) {
	b := renameBed(t, share, 6, 2)
	b.patch(modelServing, "status: {nameSplit: {divisions: null}}")
	b.autoscale("a", modelServing)
	b.expect("a", 100, 8, "NamesDiffer")
}

func TestARenameWithASurgeAddsNoReplica(t *testing.T) {
	b := renameBed(t, "growth: Update, minReplicas: 1", 1, 1)
	b.patch(modelServing, "spec: {replicas: 1}")
	b.autoscale("a", modelServing)
	b.loadByName(4, 4)
	b.expect("a", 60, 1, "Scaled")
}

func TestAddsOnlyReplicasThatGetLoad(t *testing.T) {
	const starves = "NamesDiffer: requests for %q need more replicas, but the next replica would run a revision that does not serve that name: %s"
	for name, tc := range map[string]struct {
		division, status string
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
		"the old name under way":       {underWay, "{}", 80, 0, 4, fmt.Sprintf(starves, "first", "raise the partition")},
		"the old name while unproven":  {unproven, "{}", 60, 0, 7, "ReplicasLoading"},
		"the new name while unproven":  {unproven, "{}", 0, 80, 4, fmt.Sprintf(starves, "second", "the new revision must serve")},
		"names that both sides know":   {number, "{nameSplit: {earlier: [a], update: [b]}}", 70, 0, 7, "ReplicasLoading"},
		"a manager that tells no name": {number, "{nameSplit: null}", 70, 0, 7, "ReplicasLoading"},
	} {
		t.Run(name, func(t *testing.T) {
			b := renameBed(t, tc.division, 3, 1)
			b.patch(modelServing, "status: "+tc.status)
			b.autoscale("a", modelServing)
			b.loadByName(tc.first, tc.second)
			b.expect("a", 60, tc.replicas, tc.state)
		})
	}
}

func TestAScaleDownLeavesEachNameItsReplicas(t *testing.T) {
	for name, tc := range map[string]struct {
		division        string
		earlier, update int
		first, second   int
		replicas        int64
		kept            string
	}{
		"a share":                    {share, 6, 2, 1, 15, 8, "second"},
		"a number":                   {number, 3, 5, 1, 15, 5, "second"},
		"a pause can remove any":     {paused, 4, 4, 1, 22, 7, "second"},
		"earlier ones would go next": {underWay, 4, 4, 22, 1, 7, "first"},
	} {
		t.Run(name, func(t *testing.T) {
			b := renameBed(t, tc.division, tc.earlier, tc.update)
			b.autoscale("a", modelServing)
			b.loadByName(tc.first, tc.second)
			b.expect("a", 200, tc.replicas, fmt.Sprintf("NamesDiffer: not scaling down, because that could leave too few replicas for %q", tc.kept))
		})
	}
}

func TestAScaleDownWaitsForTheReplicaThatAnOldNameNeeds(t *testing.T) {
	b := renameBed(t, "growth: Update, partition: 50%, minReplicas: 2", 2, 2)
	b.patch(modelServing, "spec: {minReadySeconds: 300}")
	b.patch(modelServing, "status: {servingReplicas: 3}")
	b.autoscale("a", modelServing)
	b.loadByName(15, 0)
	b.expect("a", 200, 4, "")
	b.patch(modelServing, "status: {servingReplicas: 4}")
	b.expect("a", 300, 4, "NamesDiffer: not scaling down")
	b.expect("a", 20, 3, "")
}

func TestThePartitionOfARoleAppliesInEachGroup(t *testing.T) {
	const twoStay = "growth: Update, partition: 2, minReplicas: 3"
	b := renameBed(t, proportional, 2, 0)
	b.setDecode(twoStay, 2, 0)
	b.autoscale("d", adapter("decode"))
	b.expect("d", 10, 5, "ReplicasLoading") // Each of the two groups gets 3.
	b.expectEvents(`only one revision serves "first" and "second"`)
	b.setDecode(twoStay, 4, 2)
	b.expect("d", 200, 5, "NamesDiffer: keeping 5 replicas")
	b.loadByName(80, 0)
	b.expect("d", 60, 5, `NamesDiffer: requests for "first" need more`)
	b.loadByName(0, 40)
	b.expect("d", 60, 7, "ReplicasLoading")
}

func TestNoFloorWhereEachReplicaHasBothRevisions(t *testing.T) {
	t.Run("groups under a partition of a role", func(t *testing.T) {
		b := renameBed(t, proportional, 2, 2)
		b.autoscale("a", modelServing)
		b.loadByName(0, 8) // Half of a group knows the name.
		b.expect("a", 200, 2, "NamesDiffer: not scaling down")
		b.loadByName(1, 1)
		b.expect("a", 200, 1, "Scaled")
	})
	t.Run("a role under a partition of groups", func(t *testing.T) {
		b := renameBed(t, share, 3, 1)
		b.setDecode(proportional, 6, 2)
		b.autoscale("d", adapter("decode"))
		b.loadByName(0, 18)
		b.expect("d", 200, 8, "NamesDiffer: not scaling down")
		b.loadByName(1, 1)
		b.expect("d", 300, 1, "Scaled")
	})
}

package scaling

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// loadOnSize is load for replicas of some size.
func (b *bed) loadOnSize(open, waiting int, size demand.Size) {
	total := demand.Total{ReplicaSizes: map[string]demand.Size{"": size}}
	total.Requests[demand.Main] = demand.Requests{Open: open, Waiting: waiting}
	b.loads[modelinfo.NewID("ModelServing", b.namespace, "qwen").Key()] = total
}

func (b *bed) expectTarget(requests int32, source string) {
	b.Helper()
	if s := b.get("a").Status; s.TargetRequests != requests || s.TargetRequestsSource != source {
		b.Errorf("status %+v, want the target %d from %q", s, requests, source)
	}
}

func TestTheDefaultTargetFollowsTheSizeOfAReplica(t *testing.T) {
	b := newBed(t)
	b.create(autoscaler("a"), "spec: {maxReplicas: 8, scaleTargetRef: "+modelServing+"}")
	b.loadOnSize(24, 0, demand.Size{})
	b.expect("a", 10, 1, "SizeUnknown: not scaling until")
	b.expectEvents()

	b.loadOnSize(24, 0, demand.Size{Slots: 32, Origin: demand.VLLMFlag})
	b.expect("a", 10, 1, "Scaled")
	b.expectTarget(24, "three quarters of the 32 slots of a replica, from --max-num-seqs")

	b.loadOnSize(8, 16, demand.Size{Slots: 8, Origin: demand.Measured})
	b.expect("a", 60, 4, "ReplicasLoading")
	b.elect()
	b.loadOnSize(24, 0, demand.Size{})
	b.expect("a", 10, 4, "ReplicasLoading")
	b.expectTarget(6, "three quarters of the 8 slots of a replica, as measured under load")
}

func TestTheFlagOfALoadingPodDoesNotReplaceAMeasuredTarget(t *testing.T) {
	b := newBed(t)
	b.create(autoscaler("a"), "spec: {maxReplicas: 8, scaleTargetRef: "+modelServing+"}")
	b.loadOnSize(5, 0, demand.Size{Slots: 10, Origin: demand.Measured})
	b.expect("a", 10, 1, "Scaled")

	b.patch(modelServing, "status: {servingReplicas: 0}")
	b.loadOnSize(0, 5, demand.Size{Slots: 256, Origin: demand.VLLMFlag})
	b.expect("a", 10, 1, "ReplicasLoading")
	b.expectTarget(7, "three quarters of the 10 slots of a replica, as measured under load")
}

func TestAModelDoesNotWakeWithTheTargetOfItsLastJob(t *testing.T) {
	b := newBed(t)
	b.create(autoscaler("a"), "spec: {maxReplicas: 8, scaleTargetRef: "+modelServing+"}")
	b.loadOnSize(1, 0, demand.Size{Slots: 2, Origin: demand.Measured})
	b.expect("a", 10, 1, "Scaled")

	b.patch(modelServing, "status: {servingReplicas: 0}")
	b.patch(modelServing, condition("Asleep", "True", "Idle"))
	b.loadOnSize(0, 0, demand.Size{})
	b.expect("a", 10, 1, "Asleep")

	b.patch(modelServing, condition("Asleep", "False", "Waking"))
	flag := demand.Size{Slots: 64, Origin: demand.VLLMFlag}
	b.loadOnSize(0, 24, flag)
	b.expect("a", 60, 1, "ReplicasLoading")
	b.expectTarget(48, "three quarters of the 64 slots of a replica, from --max-num-seqs")
	b.patch(modelServing, "status: {servingReplicas: 1}")
	b.loadOnSize(24, 0, flag)
	b.expect("a", 10, 1, "Scaled")
	b.expectTarget(48, "three quarters of the 64 slots of a replica, from --max-num-seqs")
}

func TestAModelThatSleepsKeepsTheTargetOfALargeGPU(t *testing.T) {
	b := newBed(t)
	b.create(autoscaler("a"), "spec: {maxReplicas: 8, scaleTargetRef: "+modelServing+"}")
	b.loadOnSize(1, 0, demand.Size{Slots: 1024, Origin: demand.Measured})
	b.expect("a", 10, 1, "Scaled")

	b.patch(modelServing, "status: {servingReplicas: 0}")
	b.patch(modelServing, condition("Asleep", "True", "Idle"))
	b.loadOnSize(0, 0, demand.Size{})
	b.expect("a", 10, 1, "Asleep")
	b.expectTarget(768, "three quarters of the 1024 slots of a replica, as measured under load")
}

func TestAGuessedSizeOnlyKeepsTheLimits(t *testing.T) {
	b := newBed(t)
	b.create(autoscaler("a"), "spec: {maxReplicas: 3, scaleDownDelay: 10s, scaleTargetRef: "+modelServing+"}")
	b.patch(modelServing, "spec: {replicas: 5}")
	b.loadOnSize(1, 0, demand.Guess)
	b.expect("a", 60, 3, "set spec.targetRequests")
	b.expectTarget(0, "")
}

func TestTheStatusNeverSaysThatFewerWouldDoWhileRequestsWait(t *testing.T) {
	b := newBed(t)
	b.create(autoscaler("a"), "spec: {maxReplicas: 8, targetRequests: 200, scaleTargetRef: "+modelServing+"}")
	b.patch(modelServing, "spec: {replicas: 2}")
	b.patch(modelServing, "status: {servingReplicas: 2}")
	four := demand.Size{Slots: 4, Origin: demand.LlamaCppFlag}
	const tooHigh = "RequestsWait: requests are queued because the target of 200 is more than the 4 slots of a replica, from --parallel"

	b.loadOnSize(8, 60, four)
	b.expect("a", 10, 2, tooHigh)
	b.expectTarget(200, "spec.targetRequests")
	b.loadOnSize(68, 0, four) // Without a queue, they wait in the engines.
	b.expect("a", 10, 2, tooHigh)
	b.loadOnSize(8, 60, demand.Size{})
	b.expect("a", 10, 2, "RequestsWait: requests are queued although")
	b.loadOnSize(2, 0, four)
	b.expect("a", 10, 2, "fewer replicas would be enough")
}

func TestMessagesUseTheSingularForOne(t *testing.T) {
	p, a := pass{scaled: true, rejection: errors.New("no")}, &gangwayv1alpha1.ModelAutoscaler{}
	p.replicas, p.decision.Replicas, a.Spec.MinReplicas = 2, 1, new(int32(1))
	got := fmt.Sprint(p.events(a, nil), describeReplica(demand.Size{Slots: 1, Origin: demand.VLLMFlag}))
	for _, want := range []string{"from 2 to 1 replica, with", "cannot scale from 2 to 1 replica: no", "the 1 slot of a replica"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}

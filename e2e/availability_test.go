//go:build !kind

package e2e

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// installReplicas runs the manager with n replicas until the test ends.
func installReplicas(t *testing.T, n int, args ...string) {
	t.Helper()
	t.Cleanup(func() {
		if err := local.InstallGangway(context.Background(), cluster.GangwayOptions{}); err != nil {
			t.Errorf("install Gangway with one replica: %v", err)
		}
	})
	if err := local.InstallGangway(t.Context(), cluster.GangwayOptions{Replicas: n, Args: args}); err != nil {
		t.Fatal(err)
	}
}

// All replicas are replaced while the API server calls the webhooks, and no request fails.
func TestRollingRestartFailsNoAdmissionRequest(t *testing.T) {
	installReplicas(t, 2)
	traffic := startAdmissionTraffic(t)
	if err := local.RestartManager(t.Context()); err != nil {
		t.Fatal(err)
	}
	traffic.verify(t)
}

// A stall of etcd, as on a busy disk, must not end the only manager, because nothing would start it again.
func TestTheOnlyManagerOutlastsAStallOfEtcd(t *testing.T) {
	gangwaytesting.Variant(t)
	leader(t)
	etcd := programOfCluster(t, "etcd")
	signal := func(s syscall.Signal) {
		if err := syscall.Kill(etcd.PID, s); err != nil {
			t.Fatal(err)
		}
	}
	signal(syscall.SIGSTOP)
	defer signal(syscall.SIGCONT)
	const stall = 18 * time.Second // This is longer than the default Lease.
	gangwaytesting.Consistently(t, stall, "the manager runs", func(context.Context) error {
		return gangwaytesting.Equal(true, programOfCluster(t, "gangway-0").Running)
	})
	signal(syscall.SIGCONT)

	ms := singleRole(t, 1, 0)
	create(t, ms)
	waitReady(t, ms)
}

func programOfCluster(t *testing.T, name string) cluster.ProcessStatus {
	t.Helper()
	status, err := cluster.ReadStatus(local.Dir())
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(status.Processes, func(p cluster.ProcessStatus) bool { return p.Name == name })
	if i < 0 {
		t.Fatalf("the cluster has no program %s", name)
	}
	return status.Processes[i]
}

// The leader is killed 20 times during rollouts. Each time, another replica continues. The rollouts keep
// maxUnavailable, and create each Pod once.
func TestRolloutsContinueWhenTheLeaderIsKilled(t *testing.T) {
	gangwaytesting.Variant(t)
	const (
		kills = 20
		lease = 3 * time.Second
	)
	installReplicas(t, 2, "--leader-election-lease-duration="+lease.String(),
		"--leader-election-renew-deadline=2s", "--leader-election-retry-period=500ms")
	seed := uint64(time.Now().UnixNano())
	t.Logf("seed %d", seed)
	random := rand.New(rand.NewPCG(seed, 1))

	ms := singleRole(t, 5, 1)
	setSlowImage(ms, 1)
	create(t, ms)
	waitReady(t, ms)
	verifyGroups, verifyCreations := monitorGroups(t, ms, 2), monitorCreations(t, ms)
	image := 1
	var longest time.Duration
	for range kills {
		// A leader that could not renew its Lease has exited. The kubelet would restart it.
		if err := local.StartManager(t.Context(), cluster.GangwayOptions{}); err != nil {
			t.Fatal(err)
		}
		if condition(t.Context(), ms, workloadv1alpha1.ConditionUpdateInProgress, metav1.ConditionTrue, "") != nil {
			image++
			edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { setSlowImage(ms, image) })
		}
		old := leader(t)
		// The random delay is part of the test: the leader is killed while it is at work.
		timer := time.NewTimer(time.Duration(random.IntN(1000)) * time.Millisecond)
		<-timer.C
		if err := local.KillReplica(old, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		killed := time.Now()
		leader(t)
		longest = max(longest, time.Since(killed))
	}
	t.Logf("%d rollouts; a new leader was found after at most %s", image-1, longest.Round(100*time.Millisecond))
	waitStable(t, ms)
	verifyCreations()
	verifyGroups(4)
	checkImage(t, mustPods(t, ms, nil), imageName(image))
}

// leader waits for a leader and returns the number of its replica.
func leader(t *testing.T) int {
	t.Helper()
	var replica int
	gangwaytesting.Eventually(t, "a leader", func(ctx context.Context) error {
		var err error
		replica, err = local.Leader(ctx)
		return err
	})
	return replica
}

// monitorCreations watches the Pods of a ModelServing. The returned function ends that and fails the test if a
// Pod was created twice for the same revision.
func monitorCreations(t *testing.T, ms *workloadv1alpha1.ModelServing) (verify func()) {
	t.Helper()
	w, err := k8s.Watch(t.Context(), &corev1.PodList{}, client.InNamespace(ms.Namespace), client.MatchingLabels{names.LabelModelServing: ms.Name})
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan struct{})
	created, twice := map[string]types.UID{}, map[string]string{}
	go func() {
		defer close(done)
		for event := range w.ResultChan() {
			p, ok := event.Object.(*corev1.Pod)
			if !ok || event.Type != watch.Added {
				continue
			}
			key := p.Name + " of revision " + p.Labels[names.LabelRevision]
			if first, ok := created[key]; ok && first != p.UID {
				twice[key] = fmt.Sprintf("%s, then %s", first, p.UID)
			}
			created[key] = p.UID
		}
	}()
	return func() {
		t.Helper()
		w.Stop()
		<-done
		t.Logf("%d Pods were created", len(created))
		if diff := cmp.Diff(map[string]string{}, twice); diff != "" {
			t.Errorf("Pods were created twice (-want +got):\n%s", diff)
		}
	}
}

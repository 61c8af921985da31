package kubetest

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// These images make a Kubelet simulate a problem with the container that uses them.
const (
	ImageBroken  = "registry.example/broken:1"  // The pull fails.
	ImageSlow    = "registry.example/slow:1"    // The pull never finishes.
	ImageFailing = "registry.example/failing:1" // An init container always fails.
)

// Kubelet simulates the scheduler and the kubelet for the Pods of a namespace. It binds them to its own node, sets
// their initial status according to their images, and removes terminating Pods. Any later status change must come from
// the test, through methods such as Crash.
type Kubelet struct {
	// Node is the name of the node to which the Kubelet binds Pods.
	Node string

	t      testing.TB
	client client.WithWatch
	ns     string
	now    func() time.Time

	mu           sync.Mutex
	keptPrefixes map[string]bool
	full         bool
}

// StartKubelet runs a Kubelet for the namespace ns until the test ends. It calls now for the timestamps in Pod
// statuses.
func StartKubelet(t testing.TB, server *APIServer, ns string, now func() time.Time) *Kubelet {
	t.Helper()
	c := server.Client
	node := &corev1.Node{Name: "node-of-" + ns}
	if err := c.Create(context.Background(), node); err != nil {
		t.Fatal(err)
	}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	if err := c.Status().Update(context.Background(), node); err != nil {
		t.Fatal(err)
	}
	k := &Kubelet{t: t, client: c, ns: ns, Node: node.Name, now: now, keptPrefixes: map[string]bool{}}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			k.run(ctx)
		}
	}()
	t.Cleanup(func() { cancel(); <-done })
	return k
}

// run syncs every changed Pod until the watch ends.
func (k *Kubelet) run(ctx context.Context) {
	watcher, err := k.client.Watch(ctx, &corev1.PodList{}, client.InNamespace(k.ns))
	if err != nil {
		return
	}
	defer watcher.Stop()
	for event := range watcher.ResultChan() {
		if pod, ok := event.Object.(*corev1.Pod); ok && event.Type != "DELETED" {
			if err := k.sync(ctx, pod); err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) && ctx.Err() == nil {
				k.t.Errorf("kubelet: Pod %s: %v", pod.Name, err)
			}
		}
	}
}

func (k *Kubelet) sync(ctx context.Context, pod *corev1.Pod) error {
	switch {
	case pod.DeletionTimestamp != nil:
		if k.keepsTerminating(pod.Name) {
			return nil
		}
		return k.client.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
	case pod.Spec.NodeName == "" && (k.isFull() || len(pod.Spec.SchedulingGates) > 0):
		return nil
	case pod.Spec.NodeName == "":
		return k.client.SubResource("binding").Create(ctx, pod, &corev1.Binding{
			Name: pod.Name, UID: pod.UID,
			Target: corev1.ObjectReference{Kind: "Node", Name: k.Node},
		})
	case len(pod.Status.ContainerStatuses) == 0:
		before := pod.DeepCopy()
		k.start(pod)
		return k.client.Status().Patch(ctx, pod, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	}
	return nil
}

// start sets the status of a bound Pod according to its images.
func (k *Kubelet) start(pod *corev1.Pod) {
	now := k.now()
	start := now.Add(-2 * time.Second) // Start earlier, because whether a Pod was ever Ready is determined from timestamps with a resolution of one second.
	pod.Status.Phase = corev1.PodPending
	pod.Status.StartTime = &metav1.Time{Time: start}
	initialized := true
	for _, c := range pod.Spec.InitContainers {
		s := corev1.ContainerStatus{Name: c.Name, Image: c.Image}
		if c.Image == ImageFailing {
			initialized = false
			s.RestartCount = 3
			s.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: "back-off 40s restarting failed container=" + c.Name}
			s.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 7, Reason: "Error"}
		} else {
			s.State.Terminated = &corev1.ContainerStateTerminated{ExitCode: 0, Reason: "Completed"}
		}
		pod.Status.InitContainerStatuses = append(pod.Status.InitContainerStatuses, s)
	}
	ready := initialized
	for _, c := range pod.Spec.Containers {
		s := corev1.ContainerStatus{Name: c.Name, Image: c.Image}
		switch {
		case !initialized:
			s.State.Waiting = &corev1.ContainerStateWaiting{Reason: "PodInitializing"}
		case strings.Contains(c.Image, "broken"):
			ready = false
			s.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff", Message: "Back-off pulling image " + c.Image}
		case c.Image == ImageSlow:
			ready = false
			s.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
		default:
			s.Ready = true
			s.State.Running = &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(now)}
		}
		pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, s)
	}
	SetPodCondition(pod, corev1.PodInitialized, initialized, start)
	SetPodCondition(pod, corev1.ContainersReady, ready, start)
	SetPodCondition(pod, corev1.PodReady, ready, start)
	if ready {
		pod.Status.Phase = corev1.PodRunning
		SetPodCondition(pod, corev1.PodReady, true, now)
	}
}

// SetPodCondition sets a condition with its last transition time.
func SetPodCondition(pod *corev1.Pod, t corev1.PodConditionType, value bool, since time.Time) {
	c := corev1.PodCondition{Type: t, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(since)}
	if value {
		c.Status = corev1.ConditionTrue
	} else {
		c.Reason = "ContainersNotReady"
	}
	for i := range pod.Status.Conditions {
		if pod.Status.Conditions[i].Type == t {
			pod.Status.Conditions[i] = c
			return
		}
	}
	pod.Status.Conditions = append(pod.Status.Conditions, c)
}

// Update applies change to the status of the named Pod, and retries on conflicts.
func (k *Kubelet) Update(name string, change func(*corev1.Pod)) {
	k.t.Helper()
	ctx := context.Background()
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		pod := &corev1.Pod{}
		if err := k.client.Get(ctx, client.ObjectKey{Namespace: k.ns, Name: name}, pod); err != nil {
			return err
		}
		change(pod)
		return k.client.Status().Update(ctx, pod)
	})
	if err != nil {
		k.t.Fatalf("update Pod %q: %v", name, err)
	}
}

// Crash simulates a crash and restart of the named Pod's first container. The Pod is not Ready afterwards.
func (k *Kubelet) Crash(name string) {
	k.t.Helper()
	k.Update(name, func(pod *corev1.Pod) {
		now := metav1.NewTime(k.now())
		s := &pod.Status.ContainerStatuses[0]
		s.Ready = false
		s.RestartCount++
		s.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "Error", FinishedAt: now}
		s.State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}}
		SetPodCondition(pod, corev1.ContainersReady, false, now.Time)
		SetPodCondition(pod, corev1.PodReady, false, now.Time)
	})
}

// SetReady changes the readiness of a Pod without a container restart.
func (k *Kubelet) SetReady(name string, value bool) {
	k.t.Helper()
	k.Update(name, func(pod *corev1.Pod) {
		for i := range pod.Status.ContainerStatuses {
			pod.Status.ContainerStatuses[i].Ready = value
		}
		SetPodCondition(pod, corev1.ContainersReady, value, k.now())
		SetPodCondition(pod, corev1.PodReady, value, k.now())
	})
}

// Fail puts the named Pod into phase Failed, as a kubelet eviction does.
func (k *Kubelet) Fail(name string) {
	k.t.Helper()
	k.Update(name, func(pod *corev1.Pod) {
		pod.Status.Phase = corev1.PodFailed
		pod.Status.Reason = "Evicted"
		pod.Status.Message = "The node was low on resource: memory."
		SetPodCondition(pod, corev1.PodReady, false, k.now())
	})
}

// KeepTerminating keeps deleted Pods whose names begin with prefix in the Terminating state, until FinishTerminating is
// called.
func (k *Kubelet) KeepTerminating(prefix string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.keptPrefixes[prefix] = true
}

// FinishTerminating undoes KeepTerminating for prefix, and removes the terminating Pods that it kept.
func (k *Kubelet) FinishTerminating(prefix string) {
	k.t.Helper()
	k.mu.Lock()
	delete(k.keptPrefixes, prefix)
	k.mu.Unlock()
	var pods corev1.PodList
	if err := k.client.List(context.Background(), &pods, client.InNamespace(k.ns)); err != nil {
		k.t.Fatal(err)
	}
	for i := range pods.Items {
		if pods.Items[i].DeletionTimestamp != nil && strings.HasPrefix(pods.Items[i].Name, prefix) {
			if err := k.sync(context.Background(), &pods.Items[i]); client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
				k.t.Fatal(err)
			}
		}
	}
}

// SetFull sets whether the node is full, in which case new Pods stay pending. After SetFull(false), a pending Pod is
// bound only when it next changes or is recreated.
func (k *Kubelet) SetFull(full bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.full = full
}

func (k *Kubelet) isFull() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.full
}

func (k *Kubelet) keepsTerminating(name string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	for prefix := range k.keptPrefixes {
		if strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return false
}

package swapping

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping/kueuequota"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/plan/names"
)

// mockKueue is one ClusterQueue with one flavor, whose nodes have a taint that only the flavor tolerates. Like Kueue 0.19:
//
//   - It does not evaluate a Workload behind the head of a StrictFIFO queue, or one that is equivalent to a rejected Workload.
//   - In a BestEffortFIFO queue, a rejection stays as it is until a second after some Workload has been deleted.
//   - A Workload keeps its quota, or its place in the queue, for a moment after its Pods are gone.
type mockKueue struct {
	*world
	quota        int
	isStrictFIFO bool
	// borrows makes it stop at the first PodSet that does not fit, as Kueue does if the quota belongs to the cohort.
	borrows bool
	// hasPendingCheck keeps new Workloads from being admitted after their quota is reserved.
	hasPendingCheck bool
	workloads       []*mockWorkload
	// rejected contains the shapes that have not fitted since the last requeue.
	rejected  map[[2]int]bool
	requeueAt time.Time
}

// mockWorkload has one PodSet for each Pod. Its replica is nil for a Job.
type mockWorkload struct {
	replica               *replica
	size, gpus            int
	createdAt, reservedAt time.Time
	// endsAt is when the Workload is deleted, or zero.
	endsAt                    time.Time
	message                   string
	isAdmitted, isDeactivated bool
}

const mockQueue = "gpus"

func (w *world) useKueue(quota int) *mockKueue {
	w.kueue = &mockKueue{world: w, quota: quota, rejected: map[[2]int]bool{}}
	for _, m := range w.models {
		for i, pod := range m.FirstReplica {
			pod.Labels[kueuepod.LabelQueue], pod.Labels[names.LabelRole] = mockQueue, fmt.Sprint(i)
		}
	}
	w.describe = func(nodes []corev1.Node, pods []corev1.Pod) *capacity.Cluster {
		for i := range nodes {
			nodes[i].Spec.Taints = []corev1.Taint{{Key: gpu, Effect: corev1.TaintEffectNoSchedule}}
		}
		return capacity.New(nodes, pods)
	}
	return w.kueue
}

// addJob submits a Job that runs on other nodes.
func (k *mockKueue) addJob(gpus int) *mockWorkload {
	job := &mockWorkload{size: 1, gpus: gpus, createdAt: k.now}
	k.workloads = append(k.workloads, job)
	return job
}

func (w *mockWorkload) isWaiting() bool { return w.reservedAt.IsZero() && !w.isDeactivated }

func (k *mockKueue) hasWaitingJob() bool {
	return slices.ContainsFunc(k.workloads, func(w *mockWorkload) bool { return w.replica == nil && w.isWaiting() })
}

func (k *mockKueue) admits(r *replica) bool {
	return slices.ContainsFunc(k.workloads, func(w *mockWorkload) bool { return w.replica == r && w.isAdmitted })
}

func (k *mockKueue) unused(counts func(*mockWorkload) bool) int {
	unused := k.quota
	for _, w := range k.workloads {
		if !w.reservedAt.IsZero() && counts(w) {
			unused -= w.size * w.gpus
		}
	}
	return unused
}

func (k *mockKueue) wouldAdmit(m *simulated, gone func(*replica) bool) bool {
	return m.size*m.gpus <= k.unused(func(w *mockWorkload) bool { return w.replica == nil || w.replica.nodes != nil && !gone(w.replica) })
}

func (k *mockKueue) run() {
	if !k.requeueAt.IsZero() && !k.requeueAt.After(k.now) {
		k.requeueAt, k.rejected = time.Time{}, map[[2]int]bool{}
	}
	k.workloads = slices.DeleteFunc(k.workloads, func(w *mockWorkload) bool {
		if w.replica != nil && w.endsAt.IsZero() && !slices.Contains(k.replicas, w.replica) {
			w.endsAt = k.now.Add(time.Duration(k.random.IntN(2)) * time.Second)
		}
		hasEnded := !w.endsAt.IsZero() && !w.endsAt.After(k.now)
		if hasEnded && k.requeueAt.IsZero() {
			k.requeueAt = k.now.Add(time.Second)
		}
		return hasEnded
	})
	for _, r := range k.replicas {
		if !slices.ContainsFunc(k.workloads, func(w *mockWorkload) bool { return w.replica == r }) {
			k.workloads = append(k.workloads, &mockWorkload{replica: r, size: r.of.size, gpus: r.of.gpus, createdAt: k.now})
		}
	}
	for _, w := range k.workloads {
		shape := [2]int{w.size, w.gpus}
		if w.isWaiting() && (k.isStrictFIFO || !k.rejected[shape]) {
			k.evaluate(w)
			k.rejected[shape] = w.isWaiting()
		}
		w.isAdmitted = w.isAdmitted || !w.reservedAt.IsZero() && !k.hasPendingCheck
		if k.isStrictFIFO && w.isWaiting() {
			return
		}
	}
}

func (k *mockKueue) evaluate(w *mockWorkload) {
	unused := max(0, k.unused(func(*mockWorkload) bool { return true }))
	var parts []string
	for i := range w.size {
		needed, prefix := (i+1)*w.gpus, fmt.Sprintf("couldn't assign flavors to pod set %d: ", i)
		if needed > k.quota {
			parts = append(parts, prefix+fmt.Sprintf("insufficient quota for %s in flavor f, previously considered podsets requests (%d) + "+
				"current podset request (%d) > maximum capacity (%d)", gpu, i*w.gpus, w.gpus, k.quota))
		} else if needed > unused {
			parts = append(parts, prefix+fmt.Sprintf("insufficient unused quota for %s in flavor f, %d more needed", gpu, needed-unused))
		}
		if needed > k.quota || needed > unused && k.borrows {
			break
		}
	}
	w.message = strings.Join(parts, "; ")
	if w.message == "" {
		w.reservedAt = k.now
	}
}

// describe adds Kueue's objects to a cluster, and tells the models which of its Pods belong to additional replicas.
func (k *mockKueue) describe(cluster *Cluster, all []Model) {
	byReplica := map[string][]*corev1.Pod{}
	for i := range cluster.Pods {
		pod := &cluster.Pods[i]
		name := pod.Labels[names.LabelGroup]
		podSet := fmt.Sprint(len(byReplica[name]))
		pod.Labels[kueuepod.LabelGroup], pod.Labels[kueuepod.LabelManaged], pod.Labels[names.LabelRole] = name, "true", podSet
		pod.Annotations, byReplica[name] = map[string]string{kueuepod.Prefix + "role-hash": podSet}, append(byReplica[name], pod)
	}
	for i, m := range k.models {
		pending := slices.DeleteFunc(k.staying(m), func(r *replica) bool { return r.nodes != nil })
		all[i].Additional = slices.Clone(m.Additional)
		for n, r := range pending[min(len(m.Urgent), len(pending)):] {
			all[i].Additional[n] = byReplica[r.name]
		}
	}

	o := &cluster.Kueue
	o.ClusterQueues, o.Flavors, o.LocalQueues = make([]kueuequota.ClusterQueue, 1), make([]kueuequota.Flavor, 1), make([]kueuequota.LocalQueue, 3)
	o.ClusterQueues[0].Name, o.Flavors[0].Name = mockQueue, "f"
	o.ClusterQueues[0].Spec.ResourceGroups = []kueuequota.ResourceGroup{
		{CoveredResources: []corev1.ResourceName{gpu}, Flavors: []kueuequota.FlavorQuotas{
			{Name: "f", Resources: []kueuequota.ResourceQuota{{Name: gpu, NominalQuota: *resource.NewQuantity(int64(k.quota), resource.DecimalSI)}}},
		}},
	}
	o.Flavors[0].Spec.Tolerations = []corev1.Toleration{{Key: gpu, Operator: corev1.TolerationOpExists}}
	for i, namespace := range []string{"a", "b", "jobs"} {
		o.LocalQueues[i].Namespace, o.LocalQueues[i].Name, o.LocalQueues[i].Spec.ClusterQueue = namespace, mockQueue, mockQueue
	}
	for _, w := range k.workloads {
		o.Workloads = append(o.Workloads, w.object())
	}
	o.Resolve(cluster.Pods)
}

func (w *mockWorkload) object() (o kueuequota.Workload) {
	o.Namespace, o.CreationTimestamp.Time, o.Spec.QueueName, o.Spec.Active = "jobs", w.createdAt, mockQueue, new(!w.isDeactivated)
	if r := w.replica; r != nil {
		o.Namespace, o.Name, o.Labels = r.of.Namespace, r.name, map[string]string{names.LabelModelServing: r.of.Name}
		o.Annotations = map[string]string{kueuepod.AnnotationGroupWorkload: "true"}
	}
	status, requests := &o.Status, corev1.ResourceList{gpu: *resource.NewQuantity(int64(w.gpus), resource.DecimalSI)}
	for i := range w.size {
		name := fmt.Sprint(i)
		o.Spec.PodSets = append(o.Spec.PodSets, kueuequota.PodSet{Name: name})
		if w.message != "" {
			status.ResourceRequests = append(status.ResourceRequests, kueuequota.PodSetRequest{Name: name, Resources: requests})
		}
		if !w.reservedAt.IsZero() {
			assignment := kueuequota.PodSetAssignment{Name: name, Flavors: map[corev1.ResourceName]string{gpu: "f"}, ResourceUsage: requests}
			status.Admission.ClusterQueue, status.Admission.PodSetAssignments = mockQueue, append(status.Admission.PodSetAssignments, assignment)
		}
	}
	switch {
	case w.message != "":
		status.Conditions = []metav1.Condition{{Type: "QuotaReserved", Status: metav1.ConditionFalse, Message: w.message}}
	case !w.reservedAt.IsZero():
		status.Conditions = []metav1.Condition{{Type: "QuotaReserved", Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(w.reservedAt)}}
	}
	if w.isAdmitted {
		status.Conditions = append(status.Conditions, metav1.Condition{Type: "Admitted", Status: metav1.ConditionTrue})
	}
	return o
}

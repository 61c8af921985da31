package capacity_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// limited is a node with 8 GPUs, on which the model old has a Pod with 1 GPU. The model new asks for the same.
type limited struct {
	capacity.Rules
	pods       []corev1.Pod
	old, asked *corev1.Pod
}

func newLimited() *limited {
	l := &limited{pods: running("old", "gpu=1 cpu=500m", 0), asked: gang(1, "gpu=1 cpu=500m")[0]}
	l.Now, l.old = time.Unix(1000, 0), &l.pods[0]
	l.old.Name, l.old.ResourceVersion = "old", "1"
	l.old.Spec.Containers[0].Resources.Requests = l.old.Spec.Containers[0].Resources.Limits
	return l
}

func (l *limited) cluster() *capacity.Cluster {
	c := capacity.New(nodes(1, "gpu=8", func(n *corev1.Node) { n.Name = "node-0" }), l.pods)
	c.Limits = capacity.NewLimits(l.Rules, l.pods)
	return c
}

func (l *limited) quota(hard string) *corev1.ResourceQuota {
	l.Quotas = []corev1.ResourceQuota{{Namespace: "team", Name: "gpus", Spec: corev1.ResourceQuotaSpec{Hard: resources(hard)}}}
	return &l.Quotas[0]
}

func (l *limited) quotaForClass(operator corev1.ScopeSelectorOperator, values ...string) {
	scope := corev1.ScopedResourceSelectorRequirement{ScopeName: corev1.ResourceQuotaScopePriorityClass, Operator: operator, Values: values}
	l.quota("pods=0").Spec.ScopeSelector = &corev1.ScopeSelector{MatchExpressions: []corev1.ScopedResourceSelectorRequirement{scope}}
}

// queue puts both models into the queue research, and returns the gang of the model old.
func (l *limited) queue(capability string) *capacity.Gang {
	l.Queues = []capacity.Queue{{Name: "research", Descendants: []string{"child"}, Capability: resources(capability)}}
	l.Gangs = []capacity.Gang{{Namespace: "team", Name: "old", Queue: "research", IsAdmitted: true, FollowsPods: true}}
	l.old.Spec.SchedulerName, l.old.Annotations = "volcano", map[string]string{podmeta.AnnotationGroupName: "old"}
	l.asked.Spec.SchedulerName, l.asked.Annotations = "volcano", map[string]string{podmeta.AnnotationQueue: "research"}
	return &l.Gangs[0]
}

func (l *limited) terminate(ago time.Duration) {
	l.old.DeletionTimestamp, l.old.DeletionGracePeriodSeconds = &metav1.Time{Time: l.Now.Add(-ago)}, new(int64(30))
}

const oneGPU = "requests.nvidia.com/gpu=1"

func TestLimits(t *testing.T) {
	const now, withoutOld, never = "now", "without the model old", "never"
	for _, tt := range []struct {
		name, fits string
		edit       func(*limited)
	}{
		{"a full quota", withoutOld, func(l *limited) { l.quota(oneGPU) }},
		{"a quota of nothing", never, func(l *limited) { l.quota("requests.nvidia.com/gpu=0") }},
		{"keys that limit no Pod", now, func(l *limited) { l.quota("limits.nvidia.com/gpu=0 gpu=0 services=0 requests.storage=0") }},
		{"just enough CPU", now, func(l *limited) { l.quota("cpu=1 requests.cpu=1 limits.cpu=1") }},
		{"too little CPU", withoutOld, func(l *limited) { l.quota("limits.cpu=999m") }},
		{"another namespace", now, func(l *limited) { l.quota("pods=0").Namespace = "other" }},
		{"a Pod without a node", withoutOld, func(l *limited) { l.quota(oneGPU); l.old.Spec.NodeName = "" }},
		{"a Pod that is counted already", now, func(l *limited) { l.quota(oneGPU); l.old.Spec.NodeName = ""; l.asked = l.old.DeepCopy() }},
		{"a terminating Pod", withoutOld, func(l *limited) { l.quota(oneGPU); l.terminate(time.Second) }},
		{"a Pod on a lost node", now, func(l *limited) { l.quota(oneGPU); l.terminate(time.Minute) }},
		{"a status that lags", now, func(l *limited) { l.quota("pods=2").Status.Used = resources("pods=2") }},
		{"finished Pods", withoutOld, func(l *limited) { l.quota("count/pods=2").Status.Used = resources("count/pods=2") }},
		{"unread Pods", never, func(l *limited) { l.quota(oneGPU).Status.Used, l.pods, l.UnreadPods.Any = resources(oneGPU), nil, true }},
		{"a scope for jobs", now, func(l *limited) { l.quota("pods=0").Spec.Scopes = []corev1.ResourceQuotaScope{"Terminating"} }},
		{"two scopes", never, func(l *limited) {
			l.quota("pods=0").Spec.Scopes = []corev1.ResourceQuotaScope{"NotTerminating", "NotBestEffort"}
		}},
		{"another class", now, func(l *limited) { l.quotaForClass("In", "high") }},
		{"all other classes", never, func(l *limited) { l.quotaForClass("NotIn", "high") }},
		{"the default class", never, func(l *limited) { l.quotaForClass("In", "high"); l.DefaultPriorityClass = "high" }},
		{"the default of a LimitRange", never, func(l *limited) {
			items := []corev1.LimitRangeItem{{Type: corev1.LimitTypeContainer, Default: resources("memory=2Gi")}}
			l.LimitRanges = []corev1.LimitRange{{ObjectMeta: l.quota("limits.memory=1Gi").ObjectMeta, Spec: corev1.LimitRangeSpec{Limits: items}}}
		}},

		{"a full queue", withoutOld, func(l *limited) { l.queue("gpu=1") }},
		{"a queue without a limit on CPU", now, func(l *limited) { l.queue("gpu=2 cpu=0") }},
		{"a child of the queue", withoutOld, func(l *limited) { l.queue("gpu=1").Queue = "child" }},
		{"another queue", now, func(l *limited) { l.queue("gpu=1").Queue = "other" }},
		{"unread PodGroups", now, func(l *limited) { l.queue("gpu=0"); l.UnreadGangs.Any = true }},
		{"unread PodGroups of other namespaces", withoutOld, func(l *limited) {
			l.queue("gpu=2")
			l.Queues[0].Allocated, l.UnreadGangs = resources("gpu=2"), capacity.Unread{Any: true, Except: "team"}
		}},
		{"another scheduler", now, func(l *limited) { l.queue("gpu=1"); l.asked.Spec.SchedulerName = "" }},
		{"the default queue", never, func(l *limited) { l.queue("gpu=0"); l.Queues[0].Name, l.asked.Annotations = "default", nil }},
		{"the namespace's queue", withoutOld, func(l *limited) {
			l.queue("gpu=1")
			l.asked.Annotations, l.QueueOfNamespace = nil, map[string]string{"team": "research"}
		}},
		{"a queue with a terminating Pod", now, func(l *limited) { l.queue("gpu=1"); l.terminate(0) }},
		{"a gang that is not admitted", now, func(l *limited) { l.queue("gpu=1").IsAdmitted, l.old.Spec.NodeName = false, "" }},
		{"a reservation", withoutOld, func(l *limited) { l.queue("gpu=1").Reserved, l.old.Spec.NodeName = resources("gpu=1"), "" }},
		{"the own reservation", now, func(l *limited) {
			l.queue("gpu=1").Reserved, l.old.Spec.NodeName, l.asked = resources("gpu=1"), "", l.old
		}},
		{"a model's PodGroup before its Pods", now, func(l *limited) { l.queue("gpu=1").Reserved, l.pods = resources("gpu=1"), nil }},
		{"a job's PodGroup without Pods", never, func(l *limited) {
			g := l.queue("gpu=1")
			g.Reserved, g.FollowsPods, l.pods = resources("gpu=1"), false, nil
		}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			l := newLimited()
			tt.edit(l)
			before, pods := l.cluster(), []*corev1.Pod{l.asked}
			after := before.Without(func(pod *corev1.Pod) bool { return pod == l.old })
			for c, want := range map[*capacity.Cluster]bool{before: tt.fits == now, after: tt.fits != never} {
				got := [...]bool{c.WithinLimits(pods), c.HasRoom(pods), c.MayHaveRoom(pods), len(c.Limits.Exceeded(pods)) == 0}
				if got != [...]bool{want, want, want, want} {
					t.Errorf("the answers are %v (with the model old: %t), but the Pod fits %s", got, c == before, tt.fits)
				}
			}
		})
	}
}

func TestLimitsThatCannotBeRead(t *testing.T) {
	l := newLimited()
	l.UnreadQuotas.Any, l.HasUnreadQueues, l.asked.Spec.SchedulerName = true, true, "volcano"
	c := l.cluster()
	a := capacity.View{Cluster: c, Limits: c.Limits}.Explain([]*corev1.Pod{l.asked})
	if want := "not counted: ResourceQuotas (cannot be read), Volcano queues (cannot be read)"; !a.HasRoom || a.Why[len(a.Why)-1] != want {
		t.Errorf("got %+v, want room and %q", a, want)
	}
}

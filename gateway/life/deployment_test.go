package life_test

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// deployment simulates the Kubernetes Deployment and ReplicaSet controllers for the Deployment of a VLLMService.
type deployment struct {
	// sets holds the ReplicaSets, oldest first.
	sets   []*replicaSet
	newest *replicaSet
	// generation and replicas are the values that the Deployment had in the last round.
	generation int64
	replicas   int
	// createErr is the error from a failed Pod creation in the last round, or nil.
	createErr error
	// shrankAt is when the Deployment's replica count was last lowered.
	shrankAt time.Time
}

type replicaSet struct {
	hash     string
	template *corev1.PodTemplateSpec
	replicas int
	// maxTotal is the Deployment's replicas plus its maxSurge at the time when this ReplicaSet was last resized.
	maxTotal int
	// pods holds the Pods that are neither terminating nor finished, in the order in which a scale-down deletes them.
	pods  []*corev1.Pod
	ready int
}

func (w *world) runDeployment() {
	d, c := named[*appsv1.Deployment](w.store, w.name), &w.deployment
	if d == nil {
		return
	}
	if int(*d.Spec.Replicas) < c.replicas {
		c.shrankAt = w.now
	}
	c.count(w.pods())
	if int(*d.Spec.Replicas) != c.replicas || d.Spec.Paused {
		c.scale(d)
	}
	if d.Generation != c.generation {
		c.generation = d.Generation
		c.findNewest(d)
	}
	switch {
	case d.Spec.Paused:
	case d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType:
		c.recreate(w.pods())
	default:
		c.roll(d.Spec.Strategy.RollingUpdate)
	}
	c.createErr = nil
	for _, set := range c.sets {
		for range set.replicas - len(set.pods) {
			c.createErr = cmp.Or(c.createErr, w.createPod(set.newPod(d, w.version)))
		}
		for _, p := range set.pods[:max(0, len(set.pods)-set.replicas)] {
			w.delete(p)
		}
	}
	w.reportDeployment()
}

// reportDeployment updates the Deployment's status, which Kubernetes does as soon as a Pod changes.
func (w *world) reportDeployment() {
	d, c := named[*appsv1.Deployment](w.store, w.name), &w.deployment
	if d == nil || d.Generation != c.generation {
		return
	}
	c.count(w.pods())
	if status := c.status(d); !reflect.DeepEqual(status, d.Status) {
		d = clone(d)
		d.Status = status
		w.put(d)
	}
}

func (c *deployment) findNewest(d *appsv1.Deployment) {
	for _, set := range c.sets {
		if equality.Semantic.DeepEqual(set.template, &d.Spec.Template) {
			c.newest = set
			return
		}
	}
	c.newest = &replicaSet{hash: "set" + strconv.Itoa(len(c.sets)), template: &d.Spec.Template}
	c.sets = append(c.sets, c.newest)
}

// scale distributes a changed replica count over the ReplicaSets, like the function of the same name in Kubernetes'
// pkg/controller/deployment/sync.go. If no ReplicaSet has replicas, Kubernetes sees no scaling event, and the rollout
// creates the Pods.
func (c *deployment) scale(d *appsv1.Deployment) {
	c.replicas = int(*d.Spec.Replicas)
	active := slices.DeleteFunc(slices.Clone(c.sets), func(set *replicaSet) bool { return set.replicas == 0 })
	maxTotal := c.replicas
	if limits := d.Spec.Strategy.RollingUpdate; limits != nil && c.replicas > 0 {
		maxTotal += must(intstr.GetScaledValueFromIntOrPercent(limits.MaxSurge, c.replicas, true))
	}
	switch {
	case len(active) == 1:
		active[0].replicas, active[0].maxTotal = c.replicas, maxTotal
	case len(active) > 1:
		scaleInProportion(active, maxTotal)
	}
}

// scaleInProportion resizes the ReplicaSets proportionally so that they total maxTotal replicas, regardless of which
// Pods are Ready. Among sets of equal size, the newest grows first and the oldest shrinks first.
func scaleInProportion(sets []*replicaSet, maxTotal int) {
	toAdd := maxTotal
	for _, set := range sets {
		toAdd -= set.replicas
	}
	grows := toAdd > 0
	if grows {
		slices.Reverse(sets)
	}
	slices.SortStableFunc(sets, func(a, b *replicaSet) int { return b.replicas - a.replicas })
	for _, set := range sets {
		share := int(math.Round(float64(set.replicas*maxTotal)/float64(set.maxTotal))) - set.replicas
		switch {
		case toAdd == 0:
			share = 0
		case grows:
			share = min(share, toAdd)
		default:
			share = max(share, toAdd)
		}
		set.replicas, set.maxTotal, toAdd = set.replicas+share, maxTotal, toAdd-share
	}
	sets[0].replicas = max(0, sets[0].replicas+toAdd)
}

func (c *deployment) count(pods []*corev1.Pod) {
	rank := func(p *corev1.Pod) int {
		cost, _ := strconv.Atoi(p.Annotations[corev1.PodDeletionCost])
		if p.Spec.NodeName == "" {
			return -1 << 41
		}
		if !isReady(p) {
			return -1 << 40
		}
		return cost
	}
	for _, set := range c.sets {
		set.pods, set.ready = nil, 0
		for _, p := range pods {
			if p.Labels[appsv1.DefaultDeploymentUniqueLabelKey] != set.hash || p.DeletionTimestamp != nil || hasEnded(p) {
				continue
			}
			set.pods = append(set.pods, p)
			if isReady(p) {
				set.ready++
			}
		}
		slices.SortStableFunc(set.pods, func(a, b *corev1.Pod) int { return rank(a) - rank(b) })
	}
}

func (c *deployment) old() []*replicaSet {
	return slices.DeleteFunc(slices.Clone(c.sets), func(set *replicaSet) bool { return set == c.newest })
}

func (c *deployment) recreate(pods []*corev1.Pod) {
	for _, set := range c.old() {
		set.replicas = 0
	}
	isOld := func(p *corev1.Pod) bool {
		return p.Labels[appsv1.DefaultDeploymentUniqueLabelKey] != c.newest.hash && !hasEnded(p)
	}
	if !slices.ContainsFunc(pods, isOld) {
		c.newest.resize(c.replicas, c.replicas)
	}
}

func (c *deployment) roll(limits *appsv1.RollingUpdateDeployment) {
	surge := must(intstr.GetScaledValueFromIntOrPercent(limits.MaxSurge, c.replicas, true))
	unavailable := must(intstr.GetScaledValueFromIntOrPercent(limits.MaxUnavailable, c.replicas, false))
	if surge == 0 {
		unavailable = max(1, unavailable)
	}
	// Kubernetes scales in a pass of its own, so the Pods that a scale-down removes do not count as Ready here.
	for _, set := range c.sets {
		set.ready = min(set.ready, set.replicas)
	}
	old, ready := 0, c.newest.ready
	for _, set := range c.old() {
		old, ready = old+set.replicas, ready+set.ready
	}
	c.newest.resize(min(c.replicas, max(c.newest.replicas, c.replicas+surge-old)), c.replicas+surge)
	needed := c.replicas - unavailable
	// Old Pods that are not Ready are deleted first, as long as the remaining Pods will be enough once they are Ready.
	spare := old + c.newest.ready - needed
	for _, set := range c.old() {
		n := max(0, min(spare, set.replicas-set.ready))
		set.resize(set.replicas-n, c.replicas+surge)
		spare -= n
	}
	spare = min(spare, ready-needed)
	for _, set := range c.old() {
		n := max(0, min(spare, set.replicas))
		set.resize(set.replicas-n, c.replicas+surge)
		spare -= n
	}
}

func (set *replicaSet) resize(replicas, maxTotal int) {
	if replicas != set.replicas {
		set.replicas, set.maxTotal = replicas, maxTotal
	}
}

func (set *replicaSet) newPod(d *appsv1.Deployment, number int) *corev1.Pod {
	name := d.Name + "-" + set.hash
	pod := &corev1.Pod{
		Spec: set.template.Spec, Status: corev1.PodStatus{Phase: corev1.PodPending},
		Namespace: d.Namespace, Name: fmt.Sprint(name, "-", number), Labels: maps.Clone(set.template.Labels), Annotations: set.template.Annotations,
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: name, Controller: new(true)}},
	}
	pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = set.hash
	return pod
}

func (c *deployment) status(d *appsv1.Deployment) appsv1.DeploymentStatus {
	status := appsv1.DeploymentStatus{ObservedGeneration: d.Generation, UpdatedReplicas: int32(len(c.newest.pods))}
	for _, set := range c.sets {
		status.Replicas += int32(len(set.pods))
		status.ReadyReplicas += int32(set.ready)
		status.UnavailableReplicas += int32(set.replicas)
	}
	status.AvailableReplicas, status.UnavailableReplicas = status.ReadyReplicas, max(0, status.UnavailableReplicas-status.ReadyReplicas)
	if c.createErr != nil {
		status.Conditions = []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: c.createErr.Error()},
		}
	}
	return status
}

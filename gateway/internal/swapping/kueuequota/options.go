package kueuequota

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/internal/capacity"
)

// Option is one way in which Kueue could admit a model's first replica.
type Option struct {
	// Pods are the replica's Pods with the node labels and tolerations of their flavors.
	Pods []*corev1.Pod
	// Shortfalls is the quota that must become free first.
	Shortfalls map[Quota]int64
}

// flavorsByPodSet contains one flavor for each resource group that a PodSet uses.
type flavorsByPodSet map[string][]string

// Options returns the ways in which Kueue could admit a replica whose Workload is w. There are none if some PodSet has
// no usable flavor. Without an admission decision from Kueue, for example because w is nil, any flavor is possible and
// no shortfall is known.
func (o *Objects) Options(w *Workload, clusterQueue string, pods []*corev1.Pod) (options []Option) {
	switch w.AdmissionState() {
	case Admitted, AwaitsChecks:
		flavors := flavorsByPodSet{}
		for _, a := range w.Status.Admission.PodSetAssignments {
			flavors[a.Name] = slices.Compact(slices.Sorted(maps.Values(a.Flavors)))
		}
		return []Option{{Pods: o.withFlavors(w, pods, flavors)}}
	case LacksCapacity:
	default:
		w = assumedWorkload(pods)
	}
	rejections, groups := w.rejections(), o.clusterQueue(clusterQueue).Spec.ResourceGroups
	var tried []flavorsByPodSet
	for _, group := range groups {
		// Trying every combination would be exponential, so each flavor is tried once for all the PodSets that can use it.
		for _, preferred := range group.Flavors {
			flavors := o.assign(w, pods, groups, rejections, preferred.Name)
			isSame := func(other flavorsByPodSet) bool { return maps.EqualFunc(flavors, other, slices.Equal) }
			if flavors != nil && !slices.ContainsFunc(tried, isSame) {
				tried = append(tried, flavors)
				options = append(options, Option{o.withFlavors(w, pods, flavors), w.shortfalls(rejections, flavors)})
			}
		}
	}
	return options
}

// assumedWorkload returns a placeholder for a Workload for which no decision from Kueue is known. Its only PodSet
// requests every resource that the Pods use.
func assumedWorkload(pods []*corev1.Pod) *Workload {
	requests := corev1.ResourceList{}
	for _, pod := range pods {
		maps.Copy(requests, capacity.RequestList(pod))
	}
	w := &Workload{}
	w.Spec.PodSets, w.Status.ResourceRequests = make([]PodSet, 1), []PodSetRequest{{Resources: requests}}
	return w
}

// assign gives each PodSet the preferred flavor or else its first usable one. It returns nil if a PodSet has no usable flavor.
func (o *Objects) assign(w *Workload, pods []*corev1.Pod, groups []ResourceGroup, rejections map[string]rejection, preferred string) flavorsByPodSet {
	flavors := flavorsByPodSet{}
	for _, set := range w.Status.ResourceRequests {
		isRequested := func(name corev1.ResourceName) bool { return !new(set.Resources[name]).IsZero() }
		for _, group := range groups {
			if !slices.ContainsFunc(group.CoveredResources, isRequested) {
				continue
			}
			chosen := ""
			for _, f := range group.Flavors {
				conflicts := func(pod *corev1.Pod) bool {
					return w.podSetOf(pod) == set.Name && labels.Conflicts(pod.Spec.NodeSelector, o.flavor(f.Name).Spec.NodeLabels)
				}
				if (chosen == "" || f.Name == preferred) && rejections[set.Name].allows(group, f.Name) && !slices.ContainsFunc(pods, conflicts) {
					chosen = f.Name
				}
			}
			if chosen == "" {
				return nil
			}
			flavors[set.Name] = append(flavors[set.Name], chosen)
		}
	}
	return flavors
}

// withFlavors returns copies of the Pods as Kueue changes them when it admits them.
func (o *Objects) withFlavors(w *Workload, pods []*corev1.Pod, flavors flavorsByPodSet) []*corev1.Pod {
	admitted := make([]*corev1.Pod, len(pods))
	for i, pod := range pods {
		admitted[i] = new(*pod)
		spec := &admitted[i].Spec
		for _, name := range flavors[w.podSetOf(pod)] {
			flavor := o.flavor(name).Spec
			spec.NodeSelector, spec.Tolerations = labels.Merge(spec.NodeSelector, flavor.NodeLabels), slices.Concat(spec.Tolerations, flavor.Tolerations)
		}
	}
	return admitted
}

// flavor returns the ResourceFlavor with the given name, or an empty Flavor if it does not exist. Kueue deactivates the
// ClusterQueues that refer to a missing flavor.
func (o *Objects) flavor(name string) *Flavor {
	for i := range o.Flavors {
		if o.Flavors[i].Name == name {
			return &o.Flavors[i]
		}
	}
	return &Flavor{}
}

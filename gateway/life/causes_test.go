package life_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// checkCause checks a manager action against invariant 3: a Pod is replaced only for a cause that the user would
// recognize. stored is the object before the action.
func (w *world) checkCause(a action.Action, stored client.Object) {
	switch old := stored.(type) {
	case *appsv1.Deployment:
		now := &a.Object.(*appsv1.Deployment).Spec.Template
		isSame := aspectsOf(&now.Spec, now.Annotations) == aspectsOf(&old.Spec.Template.Spec, old.Spec.Template.Annotations)
		if isSame && !reflect.DeepEqual(now, &old.Spec.Template) {
			w.violate("needless rollout: the template of the Deployment changes in nothing that the user has written")
		}
	case *corev1.Pod:
		if ms := w.modelServing(); ms != nil && a.Verb == action.Delete && old.DeletionTimestamp == nil {
			if w.deleted[old.Name] == "" {
				w.deleted[old.Name] = a.Reason
			}
			w.deletedFor[old.UID] = a.Reason
			if why := w.whyNeedless(ms, old, a.Reason); !podIsExtra.Applies(why != "" && w.isExtra(old)) && why != "" {
				w.violate("needless deletion: %s, but %s", describeAction(a), why)
			}
		}
	}
}

// whyNoRollout explains why a rollout should not have deleted pod, or returns "" if the deletion is justified. It
// compares what the user had written for the Pod, or for its ServingGroup, with the current spec.
func (w *world) whyNoRollout(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod) string {
	own := w.find(&appsv1.ControllerRevision{}, names.RevisionName(ms.Name, pod.Labels[names.LabelRevision]))
	had, wants := must(revision.Decode(own.(*appsv1.ControllerRevision))), revision.TemplateOf(ms)
	var data struct {
		Source struct{ Roles []workloadv1alpha1.Role }
	}
	check(json.Unmarshal(own.(*appsv1.ControllerRevision).Data.Raw, &data))
	written := data.Source.Roles
	if written == nil {
		written = had.Roles
	}
	if !reflect.DeepEqual(had.Weights, wants.Weights) || len(had.Roles) != len(wants.Roles) || removalHadBegun.Applies(w.wereLeaving.Has(pod.UID)) {
		return ""
	}
	m, onlyImages := editable(ms), false
	for i, role := range wants.Roles {
		if m.rollsRoles() && role.Name != pod.Labels[names.LabelRole] {
			continue
		}
		old, _ := had.Role(role.Name)
		before, after := aspectsOfRole(old), aspectsOfRole(role)
		for j := range before {
			onlyImages = onlyImages || before[j].image != after[j].image
			before[j].image = after[j].image
		}
		// Declaring a port explicitly changes the template, even if it is the default port.
		was, is := &written[i].EntryTemplate.Spec.Containers[0], &ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0]
		if before != after || !slices.Equal(was.Args, is.Args) || len(was.Ports) != len(is.Ports) {
			return ""
		}
	}
	isInPlace := ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.UpdateMethod == workloadv1alpha1.UpdateInPlace
	switch {
	case !onlyImages:
		return "nothing that the user has written for it has changed"
	case cachesForbidUpdate.Applies(isInPlace && w.mayCacheOtherKernels(ms, pod)):
	case isInPlace && !notUpdatedInPlace.Applies(w.isGroupDown(pod)) && !returnsToFlags.Applies(w.returnsToOtherFlags(ms, pod)):
		return "only images have changed, which are to be updated in place"
	}
	return ""
}

// mayCacheOtherKernels reports whether the kernels cached in pod's ServingGroup might not suit the new image. That is
// the case if a Pod of the group has a fixed FlashInfer workspace and the old or new image tag has a suffix, which
// could name a CUDA version.
func (w *world) mayCacheOtherKernels(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod) bool {
	hasSuffix := func(image string) bool { return strings.Contains(image[strings.LastIndex(image, ":")+1:], "-") }
	changesVariant := slices.ContainsFunc(editable(ms).containers, func(c container) bool { return hasSuffix(*c.image) })
	isFixed := func(v corev1.EnvVar) bool { return v.Name == "FLASHINFER_WORKSPACE_BASE" && v.Value != "" }
	return slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool {
		c := &p.Spec.Containers[0]
		return replicaOf(p) == replicaOf(pod) && slices.ContainsFunc(c.Env, isFixed) && (changesVariant || hasSuffix(c.Image))
	})
}

// isGroupDown reports whether any Pod in pod's ServingGroup has failed, is not Ready, or has to leave its node.
func (w *world) isGroupDown(pod *corev1.Pod) bool {
	isDown := func(p *corev1.Pod) bool { return replicaOf(p) == replicaOf(pod) && !isReady(p) }
	return w.affectedByFailure.Has(pod.UID) || w.displaced.Has(pod.UID) || slices.ContainsFunc(w.pods(), isDown)
}

// returnsToOtherFlags reports whether a percentage partition takes pod's replica back to the current revision, and that
// revision gives the engine different flags. An in-place image update cannot make that change.
func (w *world) returnsToOtherFlags(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod) bool {
	roleName := pod.Labels[names.LabelRole]
	partition := editable(clone(ms)).partitionOf(roleName)
	if partition == nil || partition.Type != intstr.String {
		return false
	}
	stored := w.find(&appsv1.ControllerRevision{}, ms.Status.CurrentRevision).(*appsv1.ControllerRevision)
	role, _ := must(revision.Decode(stored)).Role(roleName)
	isCurrent := func(p *corev1.Pod) bool { return names.RevisionName(ms.Name, revisionOf(p)) == stored.Name }
	lacksShare := func(p pool) bool {
		hasPod := slices.ContainsFunc(p.pods, func(other *corev1.Pod) bool { return other.UID == pod.UID })
		return hasPod && p.unitsWith(isCurrent).Len() < must(intstr.GetScaledValueFromIntOrPercent(partition, p.wanted, true))
	}
	return slices.ContainsFunc(w.pools(), lacksShare) && aspectsOfRole(role)[0].engine != aspectsOf(&pod.Spec, nil).engine
}

// aspects holds the parts of a Pod that a script's steps can change. It omits whatever a plugin adds by itself.
type aspects struct {
	image, engine, weights, restartedAt string
}

func aspectsOf(pod *corev1.PodSpec, annotations map[string]string) aspects {
	a := aspects{image: pod.Containers[0].Image, engine: fmt.Sprint(engineOf(pod)), restartedAt: annotations["kubectl.kubernetes.io/restartedAt"]}
	for _, v := range pod.Containers[0].Env {
		if v.Name == "MODEL_PATH" {
			a.weights = fmt.Sprint(v.Value, hubLinksOf(pod))
		}
	}
	return a
}

func aspectsOfRole(role workloadv1alpha1.Role) (both [2]aspects) {
	for i, template := range []*workloadv1alpha1.PodTemplateSpec{&role.EntryTemplate, role.WorkerTemplate} {
		if template == nil {
			continue
		}
		var annotations map[string]string
		if template.Metadata != nil {
			annotations = template.Metadata.Annotations
		}
		both[i] = aspectsOf(&template.Spec, annotations)
	}
	return both
}

// forecast returns the Pod deletions that kubectl gangway plan predicts for an edit that was just applied to a
// ModelServing at rest, as reasons by Pod name. It returns nil if the command's assumptions do not hold.
func (w *world) forecast() map[string]string {
	ms := w.modelServing()
	isOnlyEdit := ms != nil && w.version == w.restedAt+1 && w.translated == w.restedAt && ms.Generation > ms.Status.ObservedGeneration
	if !isOnlyEdit || noForecast.Applies(!w.isHealthy() || w.autoscaler != nil || len(w.load) > 0 || w.isIdle) {
		return nil
	}
	f := must(forecast.Run(forecast.Input{Snapshot: must(w.observer.ModelServing(context.Background(), clone(ms))), Now: w.now}))
	foretold := map[string]string{}
	for _, step := range f.Steps {
		for _, write := range step.Writes {
			if write.Verb == action.Delete && write.Kind == "Pod" && foretold[write.Name] == "" {
				foretold[write.Name] = write.Reason
			}
		}
	}
	return foretold
}

// checkForecast checks the second part of invariant 3: kubectl gangway plan predicts which Pods an edit replaces, and
// for what reason.
func (w *world) checkForecast(foretold map[string]string) {
	if foretold != nil && w.isHealthy() && !maps.Equal(foretold, w.deleted) {
		w.violate("wrong forecast: plan has foretold the deletions %v, and they were %v", foretold, w.deleted)
	}
}

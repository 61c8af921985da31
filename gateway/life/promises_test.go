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
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/forecast"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// judge has what the promises need to know of the past. The words before the colon of a violation identify its kind.
type judge struct {
	violation error
	// owed are the names that have been answered, and that nothing has ended since.
	owed sets.Set[string]
	// routed are the names that the route of the model or of its peer has had at the last check.
	routed sets.Set[string]
	// comparedShares counts how often both have served an alias at rest.
	comparedShares int
	// dropped are the names that an edit has taken out of the spec since the model was last at rest.
	dropped sets.Set[string]
	// These say what has happened since the model was last at rest. With isStarting, requests may wait for new Pods.
	isRolling, isScaled, isStarting bool
	// alarm is the last message of NameNotServed which says that waiting will not help.
	alarm string
	// mayFail are the Pods that were there when some have failed.
	mayFail map[types.UID]bool
	// restedAt is the version of the store when the model was last healthy and at rest.
	restedAt int
	// deleted has the reason for each Pod that the manager has deleted since then.
	deleted map[string]string
	// replaced are all Pods that a rollout has deleted.
	replaced sets.Set[types.UID]
	// wereLeaving are the ServingGroups whose removal had begun when the spec changed again. It is not called off.
	wereLeaving sets.Set[string]
}

func newJudge() judge {
	return judge{
		owed: sets.New[string](), dropped: sets.New[string](), deleted: map[string]string{},
		replaced: sets.New[types.UID](), wereLeaving: sets.New[string](),
	}
}

func (j *judge) violate(format string, args ...any) {
	if j.violation == nil {
		j.violation = fmt.Errorf(format, args...)
	}
}

// noteEdit ends the names that the user has dropped. Only the name that a rename replaces lives on with its Pods.
func (w *world) noteEdit(before, after manifest) {
	for i, name := range before.names() {
		if slices.Contains(after.names(), name) {
			continue
		}
		w.dropped.Insert(name)
		if i > 0 {
			w.owed.Delete(name)
		}
	}
	w.noteRollout()
}

func (w *world) noteRollout() {
	if ms := w.modelServing(); ms != nil {
		for _, removal := range ms.Status.Removals {
			w.wereLeaving.Insert(removal.Group)
		}
	}
	w.isRolling = true
	// A partition of all replicas scales the canary away, even one that a surge has brought.
	w.isScaled = w.isScaled || editable(w.model()).holdsAllReplicas()
	w.isStarting = w.isStarting || editable(w.model()).allowsDowntime()
}

func (w *world) noteFailure() {
	w.isStarting, w.mayFail = true, map[types.UID]bool{}
	for _, p := range w.pods() {
		w.mayFail[p.UID] = true
	}
}

// listed returns the names of the spec and of the route.
func (w *world) listed() sets.Set[string] {
	return w.routedNames().Insert(editable(w.model()).names()...)
}

func (w *world) routedNames() sets.Set[string] {
	all := sets.New[string]()
	if route := w.route(); route != nil {
		for _, rule := range route.Spec.Rules {
			for _, match := range rule.Matches {
				for _, header := range match.Headers {
					all.Insert(header.Value)
				}
			}
		}
	}
	return all
}

// checkNames has promise 2: a name that is answered stays so, until the user drops it, its rollout ends, or its Pods fail or
// are scaled away by the user.
func (w *world) checkNames() {
	m := editable(w.model())
	for _, name := range sets.List(w.listed().Union(w.owed)) {
		got := w.ask(name)
		switch {
		case got.failure == "":
			w.owed.Insert(name)
		case !w.owed.Has(name), got.wakes && w.isIdle:
		case w.hasLostToPeer(name):
			w.owed.Delete(name) // checkSharedNames follows it from here.
		case w.hasServerFor(name, got):
			w.violate("name refused: %q gets %s, although a Pod serves it", name, got.failure)
		case !slices.Contains(m.names(), name) && (w.isRolling || w.hasFoundRoom(m)):
			w.owed.Delete(name)
		case w.dropped.Has(name) && m.lacksWeights():
			// An edit reaches no Pod before its weights are there, so the rollout that ends the name goes on.
			w.owed.Delete(name)
		case !w.isStarting && !w.isScaled:
			w.violate("name lost: %q gets %s", name, got.failure)
		}
	}
}

// hasFoundRoom reports whether a Deployment that had stalled in a full cluster serves its new name, because it has shrunk.
func (w *world) hasFoundRoom(m manifest) bool {
	return m.v != nil && w.isFull && w.ask(m.names()[0]).failure == ""
}

// hasServerFor reports whether a Pod that the manager has selected for requests could answer a name that fails.
func (w *world) hasServerFor(name string, got outcome) bool {
	return len(got.pods) > 0 || slices.ContainsFunc(w.pods(), func(p *corev1.Pod) bool {
		isSelected := p.Labels[names.LabelServing] == names.EntryValue || p.Labels[names.LabelVLLMService] != ""
		e := engineOf(&p.Spec)
		return isSelected && isReady(p) && p.DeletionTimestamp == nil && e.checksNames && slices.Contains(e.names, name)
	})
}

// checkReady has promise 1: each name that a Ready model lists is answered, or wakes it. It is for the moment at which the
// manager has seen all objects as they are.
func (w *world) checkReady() {
	ready := meta.FindStatusCondition(w.conditions(), workloadv1alpha1.ConditionReady)
	if ready == nil || ready.ObservedGeneration != w.model().GetGeneration() {
		return
	}
	if ready.Reason == workloadv1alpha1.ReasonNameNotServed && !strings.HasPrefix(ready.Message, "no available Pod") {
		w.alarm = ready.Message
	}
	if ready.Status != "True" || **editable(w.model()).replicas == 0 {
		return
	}
	for _, name := range sets.List(w.listed()) {
		if got := w.ask(name); got.failure != "" && !got.wakes {
			w.violate("Ready in vain: %q gets %s", name, got.failure)
		}
	}
}

// checkAtRest ends the excuses of promise 2.
func (w *world) checkAtRest() {
	if w.alarm != "" && w.autoscaler == nil && meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionReady) {
		w.violate("false alarm: the model has become Ready by itself after it said %s", w.alarm)
	}
	if w.isHealthy() {
		for _, name := range sets.List(w.owed) {
			// A user who scales, or who holds a rollout back, may leave a name without Pods. The model then says so.
			got := w.ask(name)
			saysSo := !meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionReady) || **editable(w.model()).replicas == 0
			if got.failure != "" && !got.wakes && (w.isScaled || w.isRolling && saysSo) {
				w.owed.Delete(name)
			}
		}
		w.isScaled, w.isStarting, w.mayFail, w.restedAt = false, false, nil, w.version
	}
	w.isRolling = false
	clear(w.dropped)
	clear(w.deleted)
	clear(w.wereLeaving)
	w.checkNames()
}

// checkCause has promise 3: a Pod is replaced only for a cause that the user would name. stored is the object before the action.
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
			if why := w.whyNeedless(ms, old, a.Reason); why != "" {
				w.violate("needless deletion: %s, but %s", describeAction(a), why)
			}
		}
	}
}

// whyNeedless returns "" if the user has given a reason to delete a Pod.
func (w *world) whyNeedless(ms *workloadv1alpha1.ModelServing, pod *corev1.Pod, reason string) string {
	switch reason {
	case "Rollout":
		w.replaced.Insert(pod.UID)
		return w.whyNoRollout(ms, pod)
	case "ScaleDown":
		if w.isScaled || w.isRolling || w.isIdle || w.isStarting || w.autoscaler != nil {
			return ""
		}
		return "nobody has asked for fewer replicas"
	default:
		if w.mayFail[pod.UID] || !w.isHealthy() || w.isStarting {
			return ""
		}
		return "no Pod has failed"
	}
}

// whyNoRollout compares what the user has written for a Pod, or for its ServingGroup, with the spec.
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
	if !reflect.DeepEqual(had.Weights, wants.Weights) || len(had.Roles) != len(wants.Roles) || w.wereLeaving.Has(pod.Labels[names.LabelGroup]) {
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
		// A port that is written out changes the template, even if it is the default.
		was, is := &written[i].EntryTemplate.Spec.Containers[0], &ms.Spec.Template.Roles[i].EntryTemplate.Spec.Containers[0]
		if before != after || !slices.Equal(was.Args, is.Args) || len(was.Ports) != len(is.Ports) {
			return ""
		}
	}
	isInPlace := ms.Spec.RolloutStrategy != nil && ms.Spec.RolloutStrategy.UpdateMethod == workloadv1alpha1.UpdateInPlace
	switch {
	case !onlyImages:
		return "nothing that the user has written for it has changed"
	case isInPlace && w.isHealthy():
		return "only images have changed, which are to be updated in place"
	}
	return ""
}

// aspects are the parts of a Pod that the steps change. What a plugin adds by itself is not among them.
type aspects struct {
	image, engine, weights, restartedAt string
}

func aspectsOf(pod *corev1.PodSpec, annotations map[string]string) aspects {
	a := aspects{image: pod.Containers[0].Image, engine: fmt.Sprint(engineOf(pod)), restartedAt: annotations["kubectl.kubernetes.io/restartedAt"]}
	for _, v := range pod.Containers[0].Env {
		if v.Name == "MODEL_PATH" {
			a.weights = v.Value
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

// forecast returns the deletions that kubectl gangway plan foretells for an edit that was just applied to a ServingGroup at
// rest. It is nil if an assumption of that command does not hold.
func (w *world) forecast() map[string]string {
	ms := w.modelServing()
	isOnlyEdit := ms != nil && w.version == w.restedAt+1 && w.translated == w.restedAt && ms.Generation > ms.Status.ObservedGeneration
	if !isOnlyEdit || !w.isHealthy() || w.autoscaler != nil || len(w.load) > 0 || w.isIdle {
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

// checkForecast has the rest of promise 3: plan foretells what an edit replaces, with its cause.
func (w *world) checkForecast(foretold map[string]string) {
	if foretold != nil && w.isHealthy() && !maps.Equal(foretold, w.deleted) {
		w.violate("wrong forecast: plan has foretold the deletions %v, and they were %v", foretold, w.deleted)
	}
}

// roundTrip has promise 4: a round trip restores names, revisions and replicas. Any other argument than sleep, give-way, zero
// and pause is an edit that never starts.
func (w *world) roundTrip(kind string) {
	w.wake()
	w.play("rest")
	m := editable(w.model())
	// Some recorded models wait for the eviction of Pods whose stand-ins run already.
	isDrained := m.ms != nil && len(m.ms.Status.StandIns) > 0
	if !w.isHealthy() || **m.replicas == 0 || isDrained {
		return
	}
	answered, before, keepsFlags := w.owed.Clone(), w.census(), true
	switch kind {
	case "sleep":
		load := maps.Clone(w.load)
		w.idle()
		w.play("rest")
		w.tell("# The requests come back.")
		w.load = load
		w.wake()
	case "give-way":
		w.takeTurns()
	case "zero":
		w.play("scale 0")
		isWarned := slices.ContainsFunc(w.warnings, func(warning validating.Warning) bool { return warning.Rule == "zero-replicas-loses-revisions" })
		w.play("rest", fmt.Sprint("scale ", **m.replicas))
		if isWarned {
			return
		}
	case "pause":
		if m.ms == nil || m.ms.Spec.RolloutStrategy != nil && m.ms.Spec.RolloutStrategy.Paused {
			return
		}
		w.play("gangway pause", "rest", "gangway resume")
	default:
		if slices.ContainsFunc(list(m.models), w.peer.lists) {
			return // A rename gives that name to the peer, and undo then refuses.
		}
		// Without a Pod to spare, undo leaves the gatewayRef alone if it can, and a plugin derives the flags from that.
		keepsFlags = w.tryAndUndo(m, kind) > 0 || m.v != nil
		if !m.isVLLM() {
			// Such an engine answers any name, so a rename drops the old one at once, and undo leaves the gatewayRef alone.
			answered = answered.Intersection(w.listed())
		}
	}
	w.play("rest")
	for _, name := range sets.List(answered) {
		if got := w.ask(name); got.failure != "" {
			w.violate("round trip loses a name: %q gets %s", name, got.failure)
		}
	}
	if after := w.census(); w.autoscaler == nil && !maps.Equal(before.count(keepsFlags), after.count(keepsFlags)) {
		w.violate("round trip changes Pods: they were %v, and are %v", before, after)
	}
}

// tryAndUndo applies an edit that never starts, and takes it back. The Pods that still work then must stay; it
// returns their number.
func (w *world) tryAndUndo(original manifest, edit string) int {
	w.play("edit "+edit, "rest")
	working := slices.DeleteFunc(w.pods(), func(p *corev1.Pod) bool { return !isReady(p) })
	if original.v != nil {
		w.apply(func(m manifest) {
			replicas := m.v.Spec.Replicas
			original.v.Spec.DeepCopyInto(&m.v.Spec)
			m.v.Spec.Replicas = replicas
		})
	} else if editable(w.model()).neverStarts() && !w.run("undo", w.argument()) {
		w.violate("undo refuses: the edit has never started")
	}
	w.play("rest")
	if slices.ContainsFunc(working, func(p *corev1.Pod) bool { return w.replaced.Has(p.UID) }) {
		w.violate("undo replaces Pods: they ran the earlier revision")
	}
	return len(working)
}

// census has the role of each Pod, and what the Pod runs.
type census []member

type member struct {
	role string
	aspects
}

func (w *world) census() (all census) {
	for _, p := range w.pods() {
		all = append(all, member{p.Labels[names.LabelRole], aspectsOf(&p.Spec, p.Annotations)})
	}
	return all
}

func (c census) count(withFlags bool) map[member]int {
	count := map[member]int{}
	for _, m := range c {
		if !withFlags {
			m.engine = ""
		}
		count[m]++
	}
	return count
}

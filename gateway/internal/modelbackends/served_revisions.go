package modelbackends

import (
	"cmp"
	"net"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/vllmspec"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/route"
)

// ServedRevisions describes how the ports and model names of a backend's Pods differ from the model's spec, as they can
// during a rollout or with a partition. It is zero if they do not differ.
type ServedRevisions struct {
	// Ports maps each Pod's name to its port. It is nil unless some Pod's port differs from the backend's.
	Ports map[string]int32
	// Names lists the model names that each server accepts. It is set only if it matters which server gets a request
	// for a given name.
	Names *balancing.Names
}

// Port is the port of a model's backend.
type Port struct {
	Number int32
	// IsOfRoute is true if the Port stands for whichever port each Pod accepts requests on. If it is false, a user has
	// asked for exactly the port in Number.
	IsOfRoute bool
}

// ServedRevisionsOfModelServing returns how a ModelServing's Pods differ from its spec. pods must be all of the model's
// Pods.
func ServedRevisionsOfModelServing(ms *workloadv1alpha1.ModelServing, revisions []*appsv1.ControllerRevision, pods []*corev1.Pod, port Port) ServedRevisions {
	if isFullyRolledOut(ms, pods) {
		return ServedRevisions{}
	}
	origins, ofRoute := NewPodRevisions(ms, revisions), route.ForModelServing(ms).Backend.Port
	var members []servingPod
	for _, pod := range Newest(pods) {
		role := origins.servingRole(pod)
		if role == "" || HasEnded(pod) {
			continue
		}
		own, newest := origins.server(pod), origins.newest(role)
		m := servingPod{pod: pod, port: port.Number}
		portOfNewest := port.Number
		if port.IsOfRoute {
			m.port, portOfNewest = origins.Port(pod, ofRoute), newest.RequestPort(ofRoute, nil)
		}
		m.names, m.namesOfSpec = namesOf(own, m.port), namesOf(newest, portOfNewest)
		members = append(members, m)
	}
	var models, routed []string
	if ref, host := ms.Spec.GatewayRef, ms.Status.Host; ref != nil && host != nil {
		models, routed = ptr.Deref(ref.Models, nil), host.Models
	}
	return servedRevisionsOf(members, port.Number, models, routed)
}

// isFullyRolledOut reports whether all Pods are known to have the spec's revision, in which case the revisions do not
// have to be decoded.
func isFullyRolledOut(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) bool {
	isStatusCurrent := ms.Status.UpdateRevision != "" && ms.Status.ObservedGeneration == ms.Generation
	return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return !isStatusCurrent || pod.Labels[names.LabelRevision] != ms.Status.UpdateRevision
	})
}

// ServedRevisionsOfVLLMService returns how a VLLMService's Pods differ from its spec. pods must be all of the model's
// Pods. port is a plain number, because a VLLMService has only one port.
func ServedRevisionsOfVLLMService(v *aiinfrav1alpha1.VLLMService, pods []*corev1.Pod, port int32) ServedRevisions {
	if len(pods) == 0 {
		return ServedRevisions{}
	}
	namesOfSpec := namesOfVLLMService(v)
	byTemplate := map[Template]servingPod{}
	var members []servingPod
	for _, pod := range Newest(pods) {
		if HasEnded(pod) {
			continue
		}
		template := TemplateOf(pod)
		m, isKnown := byTemplate[template]
		if !isKnown {
			own := engine.Read(&pod.Spec)
			m = servingPod{port: declaredPort(own, port), namesOfSpec: namesOfSpec}
			m.names = namesOf(own, m.port)
			byTemplate[template] = m
		}
		m.pod = pod
		members = append(members, m)
	}
	var models, routed []string
	if ref, host := v.Spec.GatewayRef, v.Status.Host; ref != nil && host != nil {
		models, routed = ptr.Deref(ref.Models, nil), host.Models
	}
	return servedRevisionsOf(members, port, models, routed)
}

// inferNames fills in what the revisions' engine flags do not reveal: the base model's name if it is hidden, and the
// adapter that replaces the model's first name on an old revision. models and routed are as in servedRevisionsOf.
func inferNames(revisions []balancing.Revision, models, routed []string) {
	isDropped := func(name string) bool { return slices.Contains(routed, name) && !slices.Contains(models, name) }
	var staying []string
	for _, r := range revisions {
		staying = slices.DeleteFunc(append(staying, r.Models...), isDropped)
	}
	for i := range revisions {
		r := &revisions[i]
		isBase := func(name string) bool { return slices.Contains(r.Models, name) }
		dropped := slices.IndexFunc(routed, func(name string) bool { return slices.Contains(r.Adapters, name) && isDropped(name) })
		switch {
		case len(r.Models) == 0 && r.Others == balancing.MayHaveOthers:
			// The flags do not show this revision's model name, so assume that it serves the names that remain.
			// Otherwise, if an edit only moved the name into a config file, the last old Pod would get all requests.
			r.Models = staying
		case dropped >= 0 && len(models) > 0 && !slices.ContainsFunc(routed, isBase):
			// The aliases referred to this dropped adapter. That is not certain if clients could also request the base
			// model, because either name might have been listed first.
			r.StandIns = map[string]string{models[0]: routed[dropped]}
		case hasOnlySecondAdapter(r, revisions, models) && !slices.ContainsFunc(routed, isBase):
			r.StandIns = map[string]string{models[0]: models[1]}
		}
	}
}

// hasOnlySecondAdapter detects an edit that has inserted a new adapter before what was the only routed name. It reports
// whether, after such an edit, revision r serves just the second of the two names in models. On r, the aliases referred
// to that second name.
func hasOnlySecondAdapter(r *balancing.Revision, revisions []balancing.Revision, models []string) bool {
	hasFirst := func(other balancing.Revision) bool { return slices.Contains(other.Adapters, models[0]) }
	return len(models) == 2 && slices.Contains(r.Adapters, models[1]) && !hasFirst(*r) && slices.ContainsFunc(revisions, hasFirst)
}

// namesOfVLLMService returns the model names that a newly created Pod of a VLLMService would serve. The names depend
// only on the fields that ForNames keeps.
func namesOfVLLMService(v *aiinfrav1alpha1.VLLMService) balancing.Revision {
	return namesOf(vllmspec.ServerForNames(&v.Spec), v.Spec.Port)
}

// ForNames returns a copy of a VLLMService spec with only the fields that determine which model names its servers
// accept.
func ForNames(s *aiinfrav1alpha1.VLLMServiceSpec) aiinfrav1alpha1.VLLMServiceSpec {
	return aiinfrav1alpha1.VLLMServiceSpec{
		Image: s.Image, Command: s.Command, ModelPath: s.ModelPath, ModelName: s.ModelName, ExtraArgs: s.ExtraArgs, Env: s.Env, EnvFrom: s.EnvFrom,
	}
}

// declaredPort returns the port that spec.port has given to a VLLMService's Pod. If the Pod does not declare that port,
// the result is the value of the "otherwise" argument.
func declaredPort(s *engine.Server, otherwise int32) int32 {
	for _, p := range s.Container().Ports {
		if p.Name == names.PortHTTP {
			return p.ContainerPort
		}
	}
	return otherwise
}

// Template identifies a Pod's template. Entry Pods of one model with equal Templates have the same flags.
type Template struct{ revision, role string }

// TemplateOf returns the Template of a ModelServing's entry Pod or a VLLMService's Pod.
func TemplateOf(pod *corev1.Pod) Template {
	return Template{cmp.Or(pod.Labels[names.LabelRevision], pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey], pod.Name), pod.Labels[names.LabelRole]}
}

// HasEnded reports whether a Pod is in a terminal phase, Failed or Succeeded.
func HasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// servingPod is a Pod that gets requests, or will get them once it is ready.
type servingPod struct {
	pod  *corev1.Pod
	port int32
	// names holds the model names that the Pod serves, and namesOfSpec holds the names that its replacement would
	// serve. The Servers field is not set in either value.
	names, namesOfSpec balancing.Revision
}

func namesOf(s *engine.Server, port int32) balancing.Revision {
	known := s.NamesAt(port)
	r := balancing.Revision{Models: known.Base, Adapters: known.Adapters}
	switch {
	case known.Others == engine.OthersRefused:
		r.Others = balancing.RefusesOthers
	case known.Others != engine.OthersAccepted:
		r.Others = balancing.MayHaveOthers
	}
	return r
}

func compareNames(a, b balancing.Revision) int {
	return cmp.Or(slices.Compare(a.Models, b.Models), slices.Compare(a.Adapters, b.Adapters), cmp.Compare(a.Others, b.Others))
}

// servedRevisionsOf computes ServedRevisions for either kind of model. models is gatewayRef.models. routed contains the
// names in status.host, where the planner keeps an old name for as long as Pods serve it.
func servedRevisionsOf(members []servingPod, port int32, models, routed []string) (l ServedRevisions) {
	if slices.ContainsFunc(members, func(m servingPod) bool { return m.port != port }) {
		l.Ports = make(map[string]int32, len(members))
		for _, m := range members {
			l.Ports[m.pod.Name] = m.port
		}
	}
	differs := func(m servingPod) bool { return compareNames(m.names, m.namesOfSpec) != 0 }
	canRefuse := func(m servingPod) bool { return m.names.Others != balancing.AcceptsOthers }
	showsNames := func(m servingPod) bool { return len(m.names.Models)+len(m.names.Adapters) > 0 }
	if slices.ContainsFunc(members, differs) && slices.ContainsFunc(members, canRefuse) && slices.ContainsFunc(members, showsNames) {
		l.Names = &balancing.Names{Revisions: revisionsOf(members)}
		inferNames(l.Names.Revisions, models, routed)
	}
	return l
}

// revisionsOf returns each distinct set of model names that the Pods or the spec have, with the addresses of the
// servers that serve it.
func revisionsOf(members []servingPod) (all []balancing.Revision) {
	add := func(r balancing.Revision) *balancing.Revision {
		i, found := slices.BinarySearchFunc(all, r, compareNames)
		if !found {
			all = slices.Insert(all, i, r)
		}
		return &all[i]
	}
	// With host networking, a terminating Pod can have the same address as its replacement. Sorting gives the address
	// to the Pod that is more likely to serve it.
	slices.SortFunc(members, func(a, b servingPod) int {
		return cmp.Or(cmp.Compare(Precedence(a.pod), Precedence(b.pod)), cmp.Compare(a.pod.Name, b.pod.Name))
	})
	isTaken := map[string]bool{}
	for _, m := range members {
		add(m.namesOfSpec)
		r := add(m.names)
		for _, ip := range m.pod.Status.PodIPs {
			if address := net.JoinHostPort(ip.IP, strconv.Itoa(int(m.port))); !isTaken[address] {
				r.Servers, isTaken[address] = append(r.Servers, address), true
			}
		}
	}
	for i := range all {
		slices.Sort(all[i].Servers)
	}
	return all
}

// Precedence ranks Pods that have the same IP address. It is lower for the Pod that is more likely to receive the
// requests to that address.
func Precedence(pod *corev1.Pod) int {
	switch isLeaving := pod.DeletionTimestamp != nil || pod.Annotations[names.AnnotationServedUntil] != ""; {
	case !podstate.IsReady(pod):
		return 3
	case isLeaving:
		return 2
	case pod.Labels[names.LabelServing] == "":
		return 1
	}
	return 0
}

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

// ServedRevisions says how the Pods behind a backend differ from the spec of their model, as they do during a rollout or under a partition.
// It is zero if they do not.
type ServedRevisions struct {
	// Ports has the port of each Pod by its name, if any of them is not that of the backend.
	Ports map[string]int32
	// Names is set if it matters which server gets a request for a name.
	Names *balancing.Names
}

// Port is that of a backend of a model.
type Port struct {
	Number int32
	// IsOfRoute says that it stands for the port on which each Pod takes requests. Otherwise a user has asked for this number.
	IsOfRoute bool
}

// ServedRevisionsOfModelServing gets all Pods of the model.
func ServedRevisionsOfModelServing(ms *workloadv1alpha1.ModelServing, revisions []*appsv1.ControllerRevision, pods []*corev1.Pod, port Port) ServedRevisions {
	if isAtRest(ms, pods) {
		return ServedRevisions{}
	}
	origins, ofRoute := NewPodRevisions(ms, revisions), route.ForModelServing(ms).Backend.Port
	var members []servingPod
	for _, pod := range Newest(pods) {
		role := origins.placeOf(pod)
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

// isAtRest reports whether all Pods are known to have the revision of the spec. It saves the decoding of the revisions.
func isAtRest(ms *workloadv1alpha1.ModelServing, pods []*corev1.Pod) bool {
	isStatusCurrent := ms.Status.UpdateRevision != "" && ms.Status.ObservedGeneration == ms.Generation
	return !slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return !isStatusCurrent || pod.Labels[names.LabelRevision] != ms.Status.UpdateRevision
	})
}

// ServedRevisionsOfVLLMService gets all Pods of the model. It has only one port.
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

// inferNames adds what the flags of the revisions do not say.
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
			// The model's name is hidden. If an edit only moves it into a file, the last old Pod must not get all requests.
			r.Models = staying
		case dropped >= 0 && len(models) > 0 && !slices.ContainsFunc(routed, isBase):
			// The aliases stood for this adapter. If clients could also ask for the model itself, either might have been the first.
			r.StandIns = map[string]string{models[0]: routed[dropped]}
		case hasOnlySecondAdapter(r, revisions, models) && !slices.ContainsFunc(routed, isBase):
			r.StandIns = map[string]string{models[0]: models[1]}
		}
	}
}

// hasOnlySecondAdapter reports whether an edit has put a new adapter before the only name of a revision. The aliases stood for
// that name.
func hasOnlySecondAdapter(r *balancing.Revision, revisions []balancing.Revision, models []string) bool {
	hasFirst := func(other balancing.Revision) bool { return slices.Contains(other.Adapters, models[0]) }
	return len(models) == 2 && slices.Contains(r.Adapters, models[1]) && !hasFirst(*r) && slices.ContainsFunc(revisions, hasFirst)
}

// namesOfVLLMService returns those that the next Pod of a VLLMService gets. It reads only the fields of ForNames.
func namesOfVLLMService(v *aiinfrav1alpha1.VLLMService) balancing.Revision {
	return namesOf(vllmspec.ServerForNames(&v.Spec), v.Spec.Port)
}

// ForNames returns the fields of a spec that decide the names of its servers.
func ForNames(s *aiinfrav1alpha1.VLLMServiceSpec) aiinfrav1alpha1.VLLMServiceSpec {
	return aiinfrav1alpha1.VLLMServiceSpec{
		Image: s.Image, Command: s.Command, ModelPath: s.ModelPath, ModelName: s.ModelName, ExtraArgs: s.ExtraArgs, Env: s.Env, EnvFrom: s.EnvFrom,
	}
}

// declaredPort returns the port that spec.port has given to a Pod of a VLLMService.
func declaredPort(s *engine.Server, otherwise int32) int32 {
	for _, p := range s.Container().Ports {
		if p.Name == names.PortHTTP {
			return p.ContainerPort
		}
	}
	return otherwise
}

// Template is equal for the entry Pods of a model that have the same flags.
type Template struct{ revision, role string }

// TemplateOf returns that of an entry Pod, or of a Pod of a VLLMService.
func TemplateOf(pod *corev1.Pod) Template {
	return Template{cmp.Or(pod.Labels[names.LabelRevision], pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey], pod.Name), pod.Labels[names.LabelRole]}
}

// HasEnded reports whether a Pod is in a phase that it never leaves.
func HasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// servingPod is a Pod that gets requests, or will get them once it is ready.
type servingPod struct {
	pod  *corev1.Pod
	port int32
	// namesOfSpec are those that its successor would have. Neither has Servers.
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

// servedRevisionsOf is for both kinds of model. models is gatewayRef.models, and routed has the names of status.host, where the planner
// keeps an old name while Pods serve it.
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

// revisionsOf returns the names of the members and of the spec, each with its servers.
func revisionsOf(members []servingPod) (all []balancing.Revision) {
	add := func(r balancing.Revision) *balancing.Revision {
		i, found := slices.BinarySearchFunc(all, r, compareNames)
		if !found {
			all = slices.Insert(all, i, r)
		}
		return &all[i]
	}
	// With the network of the host, a Pod that terminates can have the address of its successor.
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

// Precedence is lower for a Pod that is more likely to be the one that gets the requests to its IP address.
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

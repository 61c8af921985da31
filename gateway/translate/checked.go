package translate

import (
	"net"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/internal/models"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/spec/readiness"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/plan/names"
)

// An engine that hangs can fail a probe, its own or that of a worker, and so leave the endpoints long before
// healthCheck.replaceAfter. This file lists the servers that healthCheck.generate must follow all the same.

// modelPort is a port of the servers of a ModelServing or VLLMService.
type modelPort struct {
	model policyTarget
	// port is 0 for that of the model's own route.
	port int32
	// disaggregated is as in backend.
	disaggregated bool
}

func isModelKind(kind string) bool {
	return kind == workloadv1alpha1.ModelServingKind || kind == aiinfrav1alpha1.VLLMServiceKind
}

// has reports whether a Pod belongs to the model.
func (of modelPort) has(pod *corev1.Pod) bool {
	pods := of.pods()
	return pods.selects(pod)
}

func (of modelPort) pods() podPorts {
	label := names.LabelVLLMService
	if of.model.kind == workloadv1alpha1.ModelServingKind {
		label = names.LabelModelServing
	}
	return podPorts{namespace: of.model.name.Namespace, selector: label + "=" + of.model.name.Name}
}

// checked returns the servers of a model that have served and still run, or nil if there are none.
func (b *builder) checked(of modelPort) *balancing.Checked {
	var all []balancing.Server
	for _, s := range b.serversAmong(b.podsThatHaveServed(of), of) {
		all = append(all, s.Server)
	}
	if len(all) == 0 {
		return nil
	}
	return &balancing.Checked{Servers: onePerAddress(all)}
}

// podServer is a server with its Pod.
type podServer struct {
	balancing.Server
	pod *corev1.Pod
}

// serversAmong returns the servers among some Pods of a model: the entry Pods of the roles that get requests.
func (b *builder) serversAmong(pods []*corev1.Pod, of modelPort) (all []podServer) {
	name := of.model.name
	model := b.model(object{kind: of.model.kind, namespace: name.Namespace, name: name.Name})
	if model == nil {
		return nil
	}
	if of.port == 0 {
		of.port = model.Backend.Port
	}
	if of.disaggregated {
		return b.serversOfBothRoles(name, pods, of.port)
	}
	for _, pod := range pods {
		if isEntryOf(pod, model.Backend.Selector[names.LabelRole]) {
			all = append(all, podServer{balancing.Server{Address: addressOf(pod, of.port)}, pod})
		}
	}
	return all
}

// podsThatHaveServed leaves out the Pods that load, and those that are Ready but still wait for the rest of their group.
func (b *builder) podsThatHaveServed(of modelPort) (pods []*corev1.Pod) {
	for _, pod := range models.Newest(b.podsOf(of.pods())) {
		wasSelected := pod.Labels[names.LabelServing] != "" || pod.Annotations[names.AnnotationServedUntil] != ""
		needsNoLabel := of.model.kind != workloadv1alpha1.ModelServingKind
		isReady := podReady(pod) && pod.DeletionTimestamp == nil
		hasServed := readiness.IsLost(pod) || isReady && (wasSelected || needsNoLabel)
		if hasServed && podAddress(pod) != "" {
			pods = append(pods, pod)
		}
	}
	return pods
}

// isEntryOf reports whether a Pod is an entry Pod of a role. Those of a VLLMService have no role.
func isEntryOf(pod *corev1.Pod, role string) bool {
	return role == "" || pod.Labels[names.LabelRole] == role && pod.Labels[names.LabelEntry] == names.EntryValue
}

func (b *builder) serversOfBothRoles(name types.NamespacedName, pods []*corev1.Pod, port int32) (all []podServer) {
	ms := b.modelServing(name)
	settings, origins := prefilldecode.Of(ms), models.NewOrigins(ms, b.revisions(name))
	for _, pod := range pods {
		for role, named := range map[string]string{balancing.Prefill: settings.PrefillRole, balancing.Decode: settings.DecodeRole} {
			if isEntryOf(pod, named) {
				address := addressOf(pod, engine.Read(&origins.Template(pod).Spec).RequestPort(port, nil))
				all = append(all, podServer{balancing.Server{Address: address, Role: role}, pod})
			}
		}
	}
	return all
}

func addressOf(pod *corev1.Pod, port int32) string {
	return net.JoinHostPort(podAddress(pod), strconv.Itoa(int(port)))
}

// withChecked returns a copy of the settings of a backend with the servers to check, if it needs them.
func (x *translation) withChecked(settings *balancing.Settings, of modelPort) *balancing.Settings {
	if settings == nil || !settings.HealthCheck.Generate || of == (modelPort{}) {
		return settings
	}
	own := *settings
	own.Checked = x.checked.get(x.index, of, func(b *builder) *balancing.Checked { return b.checked(of) })
	return &own
}

package modellist

import (
	"context"
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modeldetails"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/evidence"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
	"github.com/gangway-serving/gangway/plan/state"
)

// maxEvents limits the Events that are shown for a model to a number that fits on one screen.
const maxEvents = 10

// Inspection holds what the status and why commands report about a model after reading all of its objects.
type Inspection struct {
	// Phase is the phase that the model had when it was inspected.
	Phase  Phase
	Status modelstatus.Model
	Why    diagnosis.Result
	// Events are the latest Events about the model and its components, newest first.
	Events []explain.Entry
	// Weights is the model's WeightsReady condition, or nil if it has none.
	Weights *metav1.Condition
	// Pods holds further details about the model's Pods, keyed by Pod name.
	Pods map[string]Pod
	// PodsWithLogs are the model's Pods and the Pods of its download Jobs. They are shared with the watch cache and
	// must not be modified.
	PodsWithLogs []*corev1.Pod
	Description  modeldetails.Model
}

// Pod holds the details of a Pod that Inspection.Status does not include.
type Pod struct {
	IP string
	// IsEarlier is true if the Pod was created from an earlier revision than the one that is being rolled out.
	IsEarlier bool
}

// NewInspector returns a cache that inspects models on demand. now returns the time at which the source's objects were
// last known to be current.
func NewInspector(ctx context.Context, source observe.Source, logs diagnosis.Logs, now func() time.Time) *ttlcache.Cache[modelinfo.ID, Inspection] {
	knownLogs := ttlcache.New(ctx, logs)
	return ttlcache.New(ctx, func(ctx context.Context, id modelinfo.ID) (Inspection, error) {
		obj := newObject(id)
		if err := source.Get(ctx, client.ObjectKey{Namespace: id.Namespace, Name: id.Name}, obj); err != nil {
			return Inspection{}, err
		}
		observer, err := observe.New(source)
		if err != nil {
			return Inspection{}, err
		}
		observed, err := evidence.Read(ctx, observer, source, obj, now)
		if err != nil {
			return Inspection{}, err
		}
		completeExits(ctx, knownLogs, &observed)
		return Inspect(ctx, source, observed)
	})
}

// Inspect builds an Inspection by analyzing the objects that were observed for a model. The only additional objects
// that it reads are policies, autoscalers and ReplicaSets.
func Inspect(ctx context.Context, from client.Reader, observed evidence.Model) (Inspection, error) {
	why, err := diagnosis.Of(ctx, from, observed)
	out := Inspection{Status: modelstatus.Of(observed), Why: why, Pods: map[string]Pod{}}
	var obj client.Object
	var conditions []metav1.Condition
	var isEarlier func(*corev1.Pod) bool
	if s := observed.ModelServing; s != nil {
		obj, conditions = s.ModelServing, s.ModelServing.Status.Conditions
		out.Description, out.PodsWithLogs = modeldetails.OfModelServing(s), withDownloads(s.Pods, s.Weights)
		update := updateRevision(s)
		isEarlier = func(pod *corev1.Pod) bool {
			return out.Status.Rollout != "" &&
				!update.Matches(pod.Labels[names.LabelRole], pod.Labels[names.LabelRevision], pod.Labels[names.LabelRoleTemplateHash])
		}
	} else {
		obj, conditions = observed.VLLMService.VLLMService, observed.VLLMService.VLLMService.Status.Conditions
		out.Description = modeldetails.OfVLLMService(observed.VLLMService)
		out.PodsWithLogs = withDownloads(observed.VLLMService.Pods, observed.VLLMService.Weights)
		current := currentTemplate(ctx, from, obj)
		isEarlier = func(pod *corev1.Pod) bool {
			return current != "" && pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey] != current
		}
	}
	for _, pod := range evidence.Pods(&observed) {
		out.Pods[pod.Name] = Pod{IP: pod.Status.PodIP, IsEarlier: isEarlier(pod)}
	}
	out.Phase = NewModel(obj).Phase
	out.Weights = meta.FindStatusCondition(conditions, workloadv1alpha1.ConditionWeightsReady)
	out.Events = eventsOf(&out.Status, observed.Events)
	return out, err
}

func withDownloads(pods []*corev1.Pod, download weightsjob.Observed) []*corev1.Pod {
	pods = slices.Clone(pods)
	for _, job := range append([]weightsjob.Observed{download}, download.NodeJobs...) {
		if job.JobPod != nil {
			pods = append(pods, job.JobPod)
		}
	}
	return pods
}

// updateRevision returns the revision that is being rolled out. Its template is set only for a RoleRollingUpdate, which
// keeps the Pods of unchanged roles. Without a template, Pods match by their revision label only.
func updateRevision(s *state.Snapshot) *state.Revision {
	ms := s.ModelServing
	update := &state.Revision{Hash: names.RevisionHash(ms.Name, ms.Status.UpdateRevision)}
	for _, r := range s.Revisions {
		if r.Name == names.RevisionName(ms.Name, ms.Status.UpdateRevision) && rollout.IsRoleRollingUpdate(&ms.Spec) {
			update.Template, _ = revision.Decode(r)
		}
	}
	return update
}

// currentTemplate returns the pod-template-hash of the newest ReplicaSet of a VLLMService's Deployment, or "" if it
// cannot be read.
func currentTemplate(ctx context.Context, from client.Reader, service client.Object) (hash string) {
	var sets appsv1.ReplicaSetList
	if from.List(ctx, &sets, client.InNamespace(service.GetNamespace()), client.MatchingLabels{names.LabelVLLMService: service.GetName()}) != nil {
		return ""
	}
	highest := 0
	for _, set := range sets.Items {
		if revision, _ := strconv.Atoi(set.Annotations["deployment.kubernetes.io/revision"]); revision > highest {
			highest, hash = revision, set.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
		}
	}
	return hash
}

func eventsOf(m *modelstatus.Model, all []corev1.Event) []explain.Entry {
	objects := map[[2]string]bool{{m.Kind, m.Name}: true}
	var add func([]modelstatus.Part)
	add = func(parts []modelstatus.Part) {
		for _, p := range parts {
			// The Events of a healthy PodGroup are hidden, because Volcano emits a warning for every PodGroup before
			// scheduling it.
			objects[[2]string{p.Kind, p.Name}] = p.Kind != "PodGroup" || !p.Healthy
			add(p.Parts)
		}
	}
	add(m.Parts)
	events := explain.History(all, func(e *corev1.Event) bool { return objects[[2]string{e.InvolvedObject.Kind, e.InvolvedObject.Name}] })
	slices.Reverse(events)
	return slices.Clone(events[:min(len(events), maxEvents)])
}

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
)

// maxEvents fit on a screen.
const maxEvents = 10

// Inspection is what the commands say of a model after they have read all of its objects.
type Inspection struct {
	// Phase is the phase that the model had when it was inspected.
	Phase  Phase
	Status modelstatus.Model
	Why    diagnosis.Result
	// Events are the latest Events about the model and its parts, the newest first.
	Events []explain.Entry
	// Weights is the condition WeightsReady, or nil.
	Weights *metav1.Condition
	// Pods are by their name.
	Pods map[string]Pod
	// PodsWithLogs are the Pods of the model and of its downloads. They belong to a watch, and must not be changed.
	PodsWithLogs []*corev1.Pod
	Description  modeldetails.Model
}

// Pod is what Status does not say of a Pod.
type Pod struct {
	IP string
	// IsEarlier says that a rollout has yet to replace it.
	IsEarlier bool
}

// NewInspector returns the inspections of models. now is the time that the objects of the source are from.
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

// Inspect judges the evidence. It reads only policies, autoscalers and ReplicaSets.
func Inspect(ctx context.Context, from client.Reader, observed evidence.Model) (Inspection, error) {
	why, err := diagnosis.Of(ctx, from, observed)
	out := Inspection{Status: modelstatus.Of(observed), Why: why, Pods: map[string]Pod{}}
	var obj client.Object
	var conditions []metav1.Condition
	var isEarlier func(*corev1.Pod) bool
	if s := observed.ModelServing; s != nil {
		obj, conditions = s.ModelServing, s.ModelServing.Status.Conditions
		out.Description, out.PodsWithLogs = modeldetails.OfModelServing(s), withDownloads(s.Pods, s.Weights)
		isEarlier = func(pod *corev1.Pod) bool {
			return out.Status.Rollout != "" && names.Revision(obj.GetName(), pod.Labels[names.LabelRevision]) != s.ModelServing.Status.UpdateRevision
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
	for _, job := range append([]weightsjob.Observed{download}, download.NodeJobs()...) {
		if job.JobPod != nil {
			pods = append(pods, job.JobPod)
		}
	}
	return pods
}

// currentTemplate returns the hash on the Pods that the Deployment of a VLLMService rolls out, or "" if that cannot be read.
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
			// Volcano warns of each PodGroup before it schedules it.
			objects[[2]string{p.Kind, p.Name}] = p.Kind != "PodGroup" || !p.Healthy
			add(p.Parts)
		}
	}
	add(m.Parts)
	events := explain.History(all, func(e *corev1.Event) bool { return objects[[2]string{e.InvolvedObject.Kind, e.InvolvedObject.Name}] })
	slices.Reverse(events)
	return slices.Clone(events[:min(len(events), maxEvents)])
}

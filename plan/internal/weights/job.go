package weights

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/download"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsfetch"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/plan/names"
)

// Annotations of the Job.
const (
	// annotationSource has the SourceHash of what the Job downloads.
	annotationSource = "gangway.dev/weights-source"
	// annotationSettings has the hash of its Pod spec without the script, which an upgrade of Gangway may change.
	annotationSettings = "gangway.dev/weights-settings"
	// annotationFailures has the number of Jobs that failed before it, so that a repeated plan counts no failure twice.
	annotationFailures = "gangway.dev/weights-failures"
)

func newJob(in *Input, record *workloadv1alpha1.WeightsStatus) *batchv1.Job {
	pod := jobPod(in)
	settings := hash(pod)
	revision := cmp.Or(record.Commit, record.PendingCommit, commitInAnyPlace(in.Records, in.Spec), record.Revision)
	request := filesOf(record, in.Owner.GetNamespace(), revision).Request()
	if in.onlyResolves() {
		request.Task = download.Resolve
	}
	pod.Containers[0].Command = download.Command(weightsmount.ClaimPath, request)
	return &batchv1.Job{
		TypeMeta: metav1.TypeMeta{APIVersion: batchv1.SchemeGroupVersion.String(), Kind: "Job"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: in.Owner.GetNamespace(), Name: in.jobName(),
			OwnerReferences: []metav1.OwnerReference{in.OwnerRef},
			Labels:          map[string]string{weightsjob.Label: in.Owner.GetName(), names.LabelManagedBy: names.ManagedByGangway},
			Annotations: map[string]string{
				annotationSource:   SourceHash(in.Spec),
				annotationSettings: settings,
				annotationFailures: strconv.Itoa(int(record.Failures)),
			},
		},
		Spec: batchv1.JobSpec{
			// Gangway retries by itself: the Job controller would give up, and knows nothing of the hub's Retry-After.
			BackoffLimit: new(int32(0)),
			// A deleted Job runs again, so it must not get the default lifetime that policies of some clusters add.
			TTLSecondsAfterFinished: new(int32(math.MaxInt32)),
			Template: corev1.PodTemplateSpec{
				// The Pod gets none of the engine's labels, by which Services and budgets select servers. It gets no
				// sidecar of a mesh either, which would never end.
				ObjectMeta: metav1.ObjectMeta{
					Labels:      map[string]string{weightsjob.Label: in.Owner.GetName(), "sidecar.istio.io/inject": "false"},
					Annotations: map[string]string{"linkerd.io/inject": "disabled"},
				},
				Spec: pod,
			},
		},
	}
}

// jobPod returns a Pod without a command. It runs where the engine can run, and as the same user, so that the volume is
// bound in the right zone and the engine can read the files.
func jobPod(in *Input) corev1.PodSpec {
	from := in.Pod.Spec.DeepCopy()
	server := engine.Read(from).Container()
	c := corev1.Container{
		Name:            weightsjob.Container,
		Image:           cmp.Or(in.Spec.Image, server.Image),
		Resources:       jobResources(server),
		SecurityContext: server.SecurityContext,
		VolumeMounts:    []corev1.VolumeMount{{Name: weightsmount.ClaimVolume, MountPath: weightsmount.ClaimPath}},
	}
	if c.Image == server.Image {
		c.ImagePullPolicy = server.ImagePullPolicy
	}
	c.Env, c.EnvFrom = weightsfetch.Env(server, in.Spec.SecretName)
	pod := corev1.PodSpec{
		Containers:                   []corev1.Container{c},
		RestartPolicy:                corev1.RestartPolicyNever,
		AutomountServiceAccountToken: new(false),
		EnableServiceLinks:           new(false),
		NodeName:                     from.NodeName,
		NodeSelector:                 from.NodeSelector,
		Tolerations:                  from.Tolerations,
		RuntimeClassName:             from.RuntimeClassName,
		ImagePullSecrets:             from.ImagePullSecrets,
		ServiceAccountName:           cmp.Or(from.ServiceAccountName, from.DeprecatedServiceAccount),
		SecurityContext:              from.SecurityContext,
		HostUsers:                    from.HostUsers,
		HostAliases:                  from.HostAliases,
		DNSPolicy:                    from.DNSPolicy,
		DNSConfig:                    from.DNSConfig,
	}
	pod.Affinity = &corev1.Affinity{PodAffinity: nearServers(&in.OwnerRef)}
	if from.Affinity != nil {
		pod.Affinity.NodeAffinity = from.Affinity.NodeAffinity
	}
	// Many clusters taint their GPU nodes, and add this toleration only to Pods that request a GPU.
	for _, device := range engine.Devices(server) {
		pod.Tolerations = append(pod.Tolerations, corev1.Toleration{
			Key: string(device), Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule,
		})
	}
	addJobVolume(in, &pod)
	for _, mount := range weightsfetch.CertificateMounts(from, server) {
		i := slices.IndexFunc(from.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
		weightsmount.AddVolume(&pod, from.Volumes[i])
		weightsmount.AddMounts(&pod.Containers[0], mount)
	}
	if in.node.name != "" {
		pinToNode(&pod, in.node.name)
	}
	return pod
}

// onlyResolves reports whether the Job leaves the download to Pods and nodes.
func (in *Input) onlyResolves() bool { return in.Spec.ClaimName == "" && in.node.name == "" }

func addJobVolume(in *Input, pod *corev1.PodSpec) {
	spec := *in.Spec
	if in.onlyResolves() {
		spec.HostPath = "" // It would leave a folder on a node that may never run the model.
	}
	weightsmount.Files{Spec: &spec, Namespace: in.Owner.GetNamespace()}.AddVolume(pod)
}

// nearServers prefers a node on which the model runs. That node has the engine's image, and is the only one that can
// mount a ReadWriteOnce volume. The affinity is not required, because the model may have no Pods.
func nearServers(model *metav1.OwnerReference) *corev1.PodAffinity {
	label := names.LabelModelServing
	if model.Kind == "VLLMService" {
		label = names.LabelVLLMService
	}
	term := corev1.PodAffinityTerm{
		TopologyKey:   corev1.LabelHostname,
		LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{label: model.Name}},
	}
	return &corev1.PodAffinity{
		PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{Weight: 100, PodAffinityTerm: term}},
	}
}

// jobResources sets a limit only where the engine has one, because a ResourceQuota may then require it. No value is
// above the engine's limit, which a LimitRange is known to allow.
func jobResources(server *corev1.Container) corev1.ResourceRequirements {
	r := corev1.ResourceRequirements{Requests: corev1.ResourceList{}, Limits: corev1.ResourceList{}}
	set := func(name corev1.ResourceName, request, limit string) {
		r.Requests[name] = resource.MustParse(request)
		if ofEngine, isLimited := server.Resources.Limits[name]; isLimited {
			r.Requests[name] = smaller(r.Requests[name], ofEngine)
			r.Limits[name] = smaller(resource.MustParse(limit), ofEngine)
		}
	}
	set(corev1.ResourceCPU, "250m", "4")
	set(corev1.ResourceMemory, "512Mi", "16Gi")
	return r
}

func smaller(a, b resource.Quantity) resource.Quantity {
	if a.Cmp(b) < 0 {
		return a
	}
	return b
}

package weights

import (
	"cmp"
	"maps"
	"math"
	"strconv"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/names"
)

// These annotations are set on the download Job.
const (
	// annotationSource stores the SourceHash of the weights that the Job downloads.
	annotationSource = "gangway.dev/weights-source"
	// annotationSettings stores the settingsHash of the user's settings for the Job. The hash does not cover the
	// download script.
	annotationSettings = "gangway.dev/weights-settings"
	// annotationFailures stores the number of Jobs that failed before this Job, so that a repeated plan does not count
	// a failure twice.
	annotationFailures = "gangway.dev/weights-failures"
	// annotationBinds marks a Job that was set up to bind its PersistentVolumeClaim where the engine can run.
	annotationBinds = "gangway.dev/weights-binds-claim"
)

func newJob(in *Input, record *workloadv1alpha1.WeightsStatus) *batchv1.Job {
	forms := jobTemplates(in, mayNeedLabelsForHub(in, record.Failures))
	revision := cmp.Or(record.Commit, record.PendingCommit, in.KnownCommit, commitInAnyLocation(in.Records, in.Spec), record.Revision)
	files := filesOf(record, in.Owner.GetNamespace(), revision)
	files.Additional = requestedAdditional(in, record)
	request := files.Request()
	if in.onlyResolves() {
		request.Task = download.Resolve
	}
	forms[0].Spec.Containers[0].Command = download.Command(weightsmount.ClaimPath, request)
	job := &batchv1.Job{
		APIVersion: batchv1.SchemeGroupVersion.String(), Kind: "Job",
		Namespace: in.Owner.GetNamespace(), Name: in.jobName(),
		OwnerReferences: []metav1.OwnerReference{in.OwnerRef},
		Labels:          map[string]string{},
		Annotations: map[string]string{
			annotationSource:   SourceHash(in.Spec),
			annotationSettings: settingsHash(in),
			annotationFormat:   record.EngineFormat,
			annotationCheck:    in.Owner.GetAnnotations()[annotationCheck],
			annotationFailures: strconv.Itoa(int(record.Failures)),
		},
		Spec: batchv1.JobSpec{
			// Gangway handles retries itself, because the Job controller would eventually give up, and does not know
			// the Hugging Face Hub's Retry-After.
			BackoffLimit: new(int32(0)),
			// Some clusters' policies add a default TTL to Jobs. Set the largest TTL to prevent that, because the Job
			// would run again if it were deleted.
			TTLSecondsAfterFinished: new(int32(math.MaxInt32)),
			Template:                forms[0],
		},
	}
	if own := in.Spec.JobPod; own != nil {
		maps.Copy(job.Labels, own.Labels)
	}
	job.Labels[weightsjob.Label], job.Labels[names.LabelManagedBy] = in.Owner.GetName(), names.ManagedByGangway
	maps.DeleteFunc(job.Annotations, func(_, value string) bool { return value == "" })
	if weightsjob.BindsToANode(in.Claim) {
		job.Annotations[annotationBinds] = "true"
	}
	if len(smallHosts(in)) > 0 {
		job.Annotations[annotationAvoidsDisks] = "true"
	}
	weightsjob.SetOtherForms(job, forms[1:])
	return job
}

// settingsHash returns a hash of everything that the user has configured for the download Job. It covers nothing that
// depends on the state of the cluster.
func settingsHash(in *Input) string {
	settings := *in
	settings.Claim, settings.NodeJobs, settings.Nodes, settings.DRA = nil, nil, nil, nil
	return hash(jobTemplate(&settings, form{size: ofEngine, asEngine: true}))
}

// jobTemplate returns the download Job's Pod template in the variant that f describes, without a command.
func jobTemplate(in *Input, f form) corev1.PodTemplateSpec {
	server := engine.Read(&in.Pod.Spec).Container().DeepCopy()
	template := corev1.PodTemplateSpec{
		// Disable service mesh sidecars, which would never terminate.
		Labels:      map[string]string{"sidecar.istio.io/inject": "false"},
		Annotations: map[string]string{"linkerd.io/inject": "disabled"},
		Spec:        jobPod(in),
	}
	pod := &template.Spec
	pod.Containers[0].Resources = f.size.resources(server)
	f.devices.setLimits(pod.Containers[0].Resources.Limits, server)
	if f.offGPUs {
		leaveGPUNodes(pod, server)
	}
	if own := in.Spec.JobPod; own != nil {
		mergeJobPod(&template, own.DeepCopy(), in.Pod.Spec.DeepCopy())
	}
	template.Labels[weightsjob.Label] = in.Owner.GetName()
	if f.asEngine {
		copyEngineMetadata(&template, in.Pod)
	}
	if weightsjob.BindsToANode(in.Claim) {
		bindForEngine(pod, in, !f.offGPUs)
	}
	avoidSmallDisks(pod, in, !f.offGPUs)
	if in.node.name != "" {
		pinToNode(pod, in.node.name)
	}
	return template
}

// jobPod returns the Pod spec that all variants of the download Job share, derived from the engine's Pod. The Job runs
// on the engine's nodes, which have the image and can mount the volume. It reaches the Hugging Face Hub in the same way
// as the engine, and runs as the same user so that the engine can read the files.
func jobPod(in *Input) corev1.PodSpec {
	from := in.Pod.Spec.DeepCopy()
	server := engine.Read(from).Container()
	c := initcontainer.NewDownload(weightsjob.Container, from, in.Spec.SecretName)
	c.TerminationMessagePolicy = "" // Any other termination message policy would change the settingsHash of existing Jobs.
	if image := jobImage(in); image != c.Image {
		c.Image, c.ImagePullPolicy = image, ""
	}
	initcontainer.AddHubAccess(&c, from, in.Spec.SecretName)
	pod := corev1.PodSpec{
		Containers:                   []corev1.Container{c},
		RestartPolicy:                corev1.RestartPolicyNever,
		AutomountServiceAccountToken: new(false),
		EnableServiceLinks:           new(false),
		NodeName:                     from.NodeName,
		NodeSelector:                 from.NodeSelector,
		Tolerations:                  append(from.Tolerations, deviceTolerations(server)...),
		RuntimeClassName:             from.RuntimeClassName,
		ImagePullSecrets:             from.ImagePullSecrets,
		ServiceAccountName:           cmp.Or(from.ServiceAccountName, from.DeprecatedServiceAccount),
		SecurityContext:              from.SecurityContext,
		PriorityClassName:            from.PriorityClassName,
		HostNetwork:                  from.HostNetwork,
		HostUsers:                    from.HostUsers,
		HostAliases:                  from.HostAliases,
		DNSPolicy:                    from.DNSPolicy,
		DNSConfig:                    from.DNSConfig,
	}
	pod.Affinity = &corev1.Affinity{PodAffinity: nearServers(&in.OwnerRef), NodeAffinity: nodeAffinityOf(from)}
	addJobVolume(in, &pod)
	for i := 1; i < len(c.VolumeMounts); i++ { // Skip the first mount, which is the weights volume.
		shareVolume(&pod, &pod.Containers[0].VolumeMounts[i], from)
	}
	return pod
}

func jobImage(in *Input) string {
	return cmp.Or(in.Spec.Image, engine.Read(&in.Pod.Spec).Container().Image)
}

func nodeAffinityOf(pod *corev1.PodSpec) *corev1.NodeAffinity {
	if pod.Affinity == nil {
		return nil
	}
	return pod.Affinity.NodeAffinity
}

// onlyResolves reports whether the Job only resolves the commit, and leaves the download to the engine's Pods and the
// per-node Jobs.
func (in *Input) onlyResolves() bool { return in.Spec.ClaimName == "" && in.node.name == "" }

func addJobVolume(in *Input, pod *corev1.PodSpec) {
	spec := *in.Spec
	if in.onlyResolves() {
		spec.HostPath = "" // Mounting the hostPath would leave a folder on a node that may never run the model.
	}
	weightsmount.Files{Spec: &spec, Namespace: in.Owner.GetNamespace()}.AddVolume(pod)
}

// nearServers returns an affinity that prefers a node on which the model runs. That node has the engine's image, and is
// the only node that can mount a ReadWriteOnce volume. The affinity is not required, because the model may have no
// Pods.
func nearServers(model *metav1.OwnerReference) *corev1.PodAffinity {
	label := modelinfo.NewID(model.Kind, "", model.Name).PodLabel()
	term := corev1.PodAffinityTerm{
		TopologyKey:   corev1.LabelHostname,
		LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{label: model.Name}},
	}
	return &corev1.PodAffinity{
		PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{Weight: 100, PodAffinityTerm: term}},
	}
}

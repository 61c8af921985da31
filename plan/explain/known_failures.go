package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/pod/exitlog"
	"github.com/gangway-serving/gangway/internal/pod/podstate"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/names"
)

// knownFailure is a node or network problem that Gangway recognizes by the error messages of other programs.
type knownFailure struct {
	message       *regexp.Regexp
	cause, advice string
}

func anyOf(patterns ...string) *regexp.Regexp { return regexp.MustCompile(strings.Join(patterns, "|")) }

// knownFailures lists the recognized problems, and the first match wins. An outdated driver comes first, because it
// also makes an engine report that it has no GPU.
var knownFailures = []knownFailure{
	{
		message: anyOf(
			`unsatisfied condition: cuda ?>=`,                                                       // Reported by NVIDIA's container toolkit.
			`NVIDIA driver on your system is too old`,                                               // Reported by PyTorch.
			`CUDA driver version is insufficient`, `PTX was compiled with an unsupported toolchain`, // Reported by CUDA.
			`forward compatibility was attempted on non supported HW`, `unsupported display driver / cuda driver combination`,
		),
		cause: "the NVIDIA driver on the node is too old for the image, or is incompatible with the image's CUDA version",
		advice: fmt.Sprintf("upgrade the driver, or select nodes with a newer one (CUDA 13 requires %d or later); "+
			"or use an image for an earlier CUDA version, such as %s, which requires driver %d or later; "+
			"on a GeForce GPU, the NVIDIA Container Toolkit before 1.18 requires driver %d for %s and %d for the earlier image, unless you set the variable %s=1",
			images.VLLM.Driver, images.VLLMForCUDA12.Name, images.VLLMForCUDA12.Driver,
			images.VLLM.GeForceDriver, images.VLLM.Name, images.VLLMForCUDA12.GeForceDriver, images.SkipCheckVariable),
	},
	{
		message: anyOf(
			`nvidia-container-cli: initialization error`, // Reported by NVIDIA's container toolkit in its legacy mode.
			// Since version 1.18, the toolkit generates a CDI specification for each container. Up to 1.18.1, it only
			// logs a failure to do so, and then reports that it cannot find the device.
			`failed to generate CDI spec`, `failed to create the automatic CDI modifier`, `unresolvable CDI devices runtime\.nvidia\.com/`,
		),
		cause:  "the NVIDIA driver on the node is not working",
		advice: "install or repair the driver so that nvidia-smi works on the node; after a driver upgrade, restart the node",
	},
	{
		message: anyOf(`unresolvable CDI devices \S*nvidia\.com/`), // Reported by the CDI library in containerd, CRI-O and NVIDIA's container toolkit.
		cause:   "the node's CDI specification for its GPUs is missing or out of date",
		advice:  "check that nvidia-smi works on the node; then restart the NVIDIA device plugin, DRA driver or container toolkit on that node",
	},
	{
		message: anyOf(`is not allowed to use ResourceClaim`), // Reported by the kubelet.
		cause:   "the Pod got a node although its ResourceClaim is not reserved for it, which happens if its scheduler ignores claims",
		advice: "for Volcano before version 1.15, set predicate.DynamicResourceAllocationEnable: true in its predicates plugin and delete the Pod; " +
			"or set schedulerName: default-scheduler",
	},
	{
		message: anyOf(`Failed to prepare dynamic resources`), // Reported by the kubelet.
		cause:   "the DRA driver on the node cannot prepare the Pod's devices",
		advice:  "check that the DRA driver's Pod is running on the node, and read its logs; to find the node, run kubectl get pods -o wide",
	},
	{
		message: anyOf(`no runtime for "[^"]*" is configured`), // Reported by containerd.
		cause:   "the container runtime for the Pod's RuntimeClass is not configured on the node",
		advice:  "install that runtime on the node, for example with the NVIDIA Container Toolkit, and restart containerd or k3s; or correct runtimeClassName",
	},
	{
		message: anyOf(
			`Failed to infer device type`,                          // Reported by vLLM.
			`No accelerator \(CUDA`,                                // Reported by SGLang.
			`Found no NVIDIA driver`, `No CUDA GPUs are available`, // Reported by PyTorch.
			`lib(cuda|nvidia-ml)\.so\.1: cannot open shared object file`, `NVML Shared Library Not Found`, // Reported by the dynamic linker and pynvml.
		),
		cause: "the container has no GPU or no GPU driver",
		advice: "request a GPU in resources.limits, and check the node's driver; if the NVIDIA runtime is not the default, as on k3s and Talos, " +
			"set runtimeClassName: nvidia, or pass --runtime-class=nvidia to serve",
	},
	{
		message: anyOf(`(?i)(pull|unpack|extract).*no space left on device`), // Reported by containerd, and quoted in the kubelet's message.
		cause:   "the node does not have enough disk space for the image",
		advice:  fmt.Sprintf("use nodes with a larger disk, or free up disk space: a GPU engine image can take %d GB", images.VLLM.DiskBytes/1e9),
	},
	{
		message: anyOf(`low on resource: ephemeral-storage`, `node had condition: \[[^\]]*DiskPressure`), // Reported by the kubelet.
		cause:   "the node ran out of disk space, so the kubelet evicted the Pod",
		advice:  "use nodes with enough disk space for both the image and the weights, or store the weights on a volume with weights.claimName",
	},
	{
		message: anyOf(`exceeded its local ephemeral storage limit`, `ephemeral local storage usage exceeds`, `Usage of EmptyDir volume .* exceeds`), // Reported by the kubelet.
		cause:   "the Pod exceeded its own limit for ephemeral storage or for an emptyDir",
		advice:  "raise the ephemeral-storage limit or the emptyDir's sizeLimit, or store the weights on a volume with weights.claimName",
	},
	{
		message: anyOf(`mkdir /[^:]*: read-only file system`), // Reported by the kubelet and containerd.
		cause:   "a hostPath directory is on a read-only file system of the node, such as /mnt on GKE and Talos",
		advice:  "use a hostPath under /var, such as /var/lib/models, or store the weights on a volume with weights.claimName",
	},
	{
		message: anyOf(`OSError: \[Errno 30\] Read-only file system`), // Reported by Python.
		cause:   "the container tried to write to a read-only path",
		advice:  "mount a writable volume, such as an emptyDir, at that path, or configure the application to use another path",
	},
	{
		message: anyOf(weightsmount.CachesPath + `/\S+: failed to map segment from shared object`), // Reported by the dynamic linker.
		cause:   "the engine cannot load the compiled code that it cached alongside the weights, probably because that disk is mounted with noexec, like /var on GKE",
		advice:  "set VLLM_CACHE_ROOT, TRITON_CACHE_DIR and TORCHINDUCTOR_CACHE_DIR to directories under /tmp, or store the weights on another volume",
	},
	{
		message: anyOf(`EOFError: marshal data too short`, `ValueError: bad marshal data`), // Reported by Python.
		cause:   "a Python bytecode file is damaged, probably because the node's disk was full when the engine cached it",
		advice:  "free up disk space, and delete NAMESPACE/caches/*/bytecode under weights.hostPath on that node",
	},
	{
		message: anyOf( // Reported by OpenSSL with X509_V_FLAG_X509_STRICT.
			`CA cert does not include key usage extension`, `Basic Constraints of CA cert not marked critical`, `Missing (Authority|Subject) Key Identifier`,
		),
		cause: "a certificate fails the strict validation in Python 3.13 and later, although curl may accept it",
		advice: "download the model with spec.weights, and point SSL_CERT_FILE to the CA certificate, as serve --ca-bundle does; " +
			"or have the certificates reissued with keyUsage, critical basicConstraints and key identifiers",
	},
}

// addKnownFailures adds the recognized errors and the warning Events of unready Pods to the findings about those Pods
// and their ServingGroups.
func (x *explanation) addKnownFailures(findings []Finding, pods []*corev1.Pod) {
	type subject struct{ kind, name string }
	unready := map[subject][]*corev1.Pod{}
	for _, pod := range sorted(pods) {
		if !podstate.IsReady(pod) {
			for _, s := range []subject{{"Pod", pod.Name}, {"ServingGroup", pod.Labels[names.LabelGroup]}} {
				unready[s] = append(unready[s], pod)
			}
		}
	}
	events := podstate.EventsByPod(x.Events)
	for i, f := range findings {
		if f.Subject != "Pod" && f.Subject != "ServingGroup" {
			continue
		}
		var own []*corev1.Pod
		for _, name := range f.Names {
			own = append(own, unready[subject{f.Subject, name}]...)
		}
		x.addPodErrors(&findings[i], own, events)
	}
}

// addPodErrors extends a finding with the errors in its Pods' statuses and Events.
func (x *explanation) addPodErrors(f *Finding, pods []*corev1.Pod, events map[string][]*corev1.Event) {
	var messages []string
	past := slices.Clone(f.Why)
	for _, pod := range pods {
		messages = append(messages, failuresOf(pod)...)
		for _, e := range events[pod.Name] {
			if e.Reason == "Evicted" && x.Now.Sub(podstate.LastSeen(e)) < replaceTime {
				past = append(past, e.Message)
			}
		}
	}
	warnings := startupWarnings(pods, events)
	for _, e := range warnings {
		if !e.IsOutdated {
			messages = append(messages, e.Message)
		}
	}
	if len(messages) == 0 { // The new Pod has not failed yet, so the only evidence is how its predecessor ended.
		messages = past
	}
	addKnownCause(f, messages)
	x.quoteWarnings(f, warnings)
}

// addKnownCause looks for a known failure in messages. If it finds one, it adds that failure's cause to the finding,
// and replaces the finding's advice with the advice for that failure.
func addKnownCause(f *Finding, messages []string) {
	for _, known := range knownFailures {
		i := slices.IndexFunc(messages, known.message.MatchString)
		if i < 0 {
			continue
		}
		cause := known.cause
		if !slices.ContainsFunc(f.Why, known.message.MatchString) {
			cause += ": " + words.Printable(messages[i])
		}
		f.Why, f.Advice = append(slices.Clip(f.Why), cause), known.advice
		return
	}
}

// failuresOf returns the failure messages in a Pod's status.
func failuresOf(pod *corev1.Pod) (messages []string) {
	if pod.Status.Message != "" {
		messages = append(messages, pod.Status.Message)
	}
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if waiting := c.State.Waiting; waiting != nil && waiting.Message != "" {
			messages = append(messages, waiting.Reason+": "+waiting.Message)
		}
		if exit := exitlog.Last(&c); exit != nil && !c.Ready {
			messages = append(messages, exitlog.Describe(exit))
			messages = append(messages, hiddenCause.FindAllString(exit.Message, -1)...)
		}
	}
	return messages
}

// hiddenCause matches log lines that give the cause of an exit although they are not its last error. PyTorch only warns
// about an old driver, the container runtime quotes NVIDIA's hook below its own error, and the Hugging Face Hub client
// reports a rejected certificate as a lost connection. Other log lines are ignored, because engines print many harmless
// warnings.
var hiddenCause = regexp.MustCompile(`(CUDA initialization|nvidia-container-cli|certificate verify failed): .{1,400}|` +
	`(failed to generate CDI spec|unresolvable CDI devices).{1,400}`)

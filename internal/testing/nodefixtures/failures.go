package nodefixtures

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Failure is an error message about a Pod. Cause and Remedy are phrases that Gangway's diagnosis of the message must
// contain.
type Failure struct {
	// Reason is the kubelet's reason, which determines where in the Pod's status or Events the Message appears.
	Reason, Message string
	Cause, Remedy   string
}

// Failures holds sample failures. Each key begins with the program that prints the message.
var Failures = map[string]Failure{
	"toolkit-old-driver": {
		"StartError", "failed to create containerd task: OCI runtime create failed: error running hook: exit status 1, stdout: , stderr: Auto-detected mode as 'legacy'\n" +
			"nvidia-container-cli: requirement error: unsatisfied condition: cuda>=13.2, please update your driver to a newer version, or use an earlier cuda container: unknown",
		"too old for the image", "v0.32.0-cu129",
	},
	"toolkit-geforce": {
		"StartError", "nvidia-container-cli: requirement error: unsatisfied condition: cuda>=12.9, please update your driver to a newer version, or use an earlier cuda container",
		"too old for the image", "575 for the earlier image, unless you set the variable NVIDIA_DISABLE_REQUIRE=1",
	},
	"toolkit-1.19-no-driver": {
		"StartError", "failed to create containerd task: failed to create shim task: OCI runtime create failed: could not apply required modification to OCI specification: " +
			`error modifying OCI spec: failed to create the automatic CDI modifier: failed to generate CDI spec for mode "auto": ` +
			"failed to construct device spec generators: failed to initialize NVML: Driver Not Loaded: unknown",
		"on the node is not working", "nvidia-smi",
	},
	"toolkit-1.18-no-driver": {
		"StartError", "failed to create containerd task: failed to create shim task: OCI runtime create failed: could not apply required modification to OCI specification: " +
			"error modifying OCI spec: failed to inject CDI devices: unresolvable CDI devices runtime.nvidia.com/gpu=all: unknown",
		"on the node is not working", "nvidia-smi",
	},
	"containerd-stale-cdi": {
		"CreateContainerError", "CDI device injection failed: unresolvable CDI devices k8s.device-plugin.nvidia.com/gpu=GPU-0",
		"missing or out of date", "restart the NVIDIA device plugin",
	},
	"torch-old-driver": {
		"Error", "(EngineCore pid=7) RuntimeError: The NVIDIA driver on your system is too old (found version 12040).\n" +
			"(APIServer pid=1) RuntimeError: Engine core initialization failed. See root cause above.\n",
		"too old for the image", "requires 580 or later",
	},
	"torch-warning": {
		"Error", "UserWarning: CUDA initialization: The NVIDIA driver on your system is too old (found version 12040).\nRuntimeError: No CUDA GPUs are available\n",
		"too old for the image", "upgrade the driver",
	},
	"toolkit-no-driver": {
		"RunContainerError", "nvidia-container-cli: initialization error: load library failed: libnvidia-ml.so.1: cannot open shared object file",
		"on the node is not working", "nvidia-smi",
	},
	"vllm-no-gpu": {
		"Error", "RuntimeError: Failed to infer device type, please set the environment variable `VLLM_LOGGING_LEVEL=DEBUG`\n",
		"has no GPU or no GPU driver", "runtimeClassName: nvidia",
	},
	"linker-noexec": {
		"Error", "ImportError: /gangway/caches/Qwen--Qwen3-8B/triton/A/cuda_utils.so: failed to map segment from shared object\n",
		"that disk is mounted with noexec", "TRITON_CACHE_DIR",
	},
	"python-truncated-bytecode": {
		"Error", "  File \"<frozen importlib._bootstrap_external>\", line 729, in _compile_bytecode\nEOFError: marshal data too short\n",
		"bytecode file is damaged", "caches/*/bytecode",
	},
	"containerd-no-runtime": {
		"FailedCreatePodSandBox", `Failed to create pod sandbox: rpc error: code = Unknown desc = no runtime for "nvidia" is configured`,
		"RuntimeClass is not configured", "install that runtime",
	},
	"containerd-full-disk": {
		"ErrImagePull", `failed to pull and unpack image "vllm/vllm-openai:v0.36.0": write /var/lib/containerd/data: no space left on device`,
		"enough disk space for the image", "a larger disk",
	},
	"kubelet-full-disk": {
		"Evicted", "The node was low on resource: ephemeral-storage. Threshold quantity: 2139512454, available: 1864Mi. ",
		"ran out of disk space", "weights.claimName",
	},
	"kubelet-limit": {
		"Evicted", "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi. ",
		"its own limit", "raise the ephemeral-storage limit",
	},
	"kubelet-read-only": {
		"FailedMount", `MountVolume.SetUp failed for volume "models" : mkdir /mnt/models: read-only file system`,
		"read-only file system of the node", "/var/lib/models",
	},
	"containerd-read-only": {
		"CreateContainerError", `failed to generate spec: failed to mkdir "/mnt/models/team": mkdir /mnt/models: read-only file system`,
		"read-only file system of the node", "/var/lib/models",
	},
	"python-read-only": {
		"Error", "OSError: [Errno 30] Read-only file system: '/root/.cache'\n",
		"tried to write to a read-only path", "a writable volume",
	},
	"python-strict": {
		"Error", "httpx.ConnectError: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: CA cert does not include key usage extension (_ssl.c:1032)\n" +
			"OSError: We couldn't connect to the hub to load the files\n",
		"the strict validation in", "keyUsage",
	},
}

// Inject gives pod the status that the failure causes. It returns the kubelet's Event with the message, or nil if the
// message appears only in the status.
func (f Failure) Inject(pod *corev1.Pod) *corev1.Event {
	pod.Status = corev1.PodStatus{Phase: corev1.PodPending, ContainerStatuses: []corev1.ContainerStatus{{Name: pod.Spec.Containers[0].Name}}}
	c := &pod.Status.ContainerStatuses[0]
	switch f.Reason {
	case "Evicted":
		pod.Status = corev1.PodStatus{Phase: corev1.PodFailed, Reason: f.Reason, Message: f.Message}
		return f.event(pod)
	case "Error", "StartError":
		pod.Status.Phase, c.RestartCount = corev1.PodRunning, 1
		c.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
		c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, Reason: f.Reason, Message: f.Message, FinishedAt: metav1.Now()}
	case "FailedMount", "FailedCreatePodSandBox":
		c.State.Waiting = &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
		return f.event(pod)
	default:
		c.State.Waiting = &corev1.ContainerStateWaiting{Reason: f.Reason, Message: f.Message}
	}
	return nil
}

func (f Failure) event(pod *corev1.Pod) *corev1.Event {
	return &corev1.Event{
		Namespace: pod.Namespace, Name: pod.Name,
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: pod.Namespace, Name: pod.Name},
		Type:           corev1.EventTypeWarning, Reason: f.Reason, Message: f.Message, LastTimestamp: metav1.Now(),
	}
}

package gateway

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The tests of weights rely on package node to run Jobs as strictly as a kubelet.
func TestVLLMImageRunsJobs(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	requiresVLLM(t)
	ns := namespace(t, nil)
	create(t, &corev1.Secret{Namespace: ns, Name: "keys", StringData: map[string]string{"A": "a"}})
	for name, tc := range map[string]struct{ pod, want, wantLog string }{
		"the client of Hugging Face": {
			pod:  `containers: [{command: [python3, -c, 'from huggingface_hub import constants; print(constants.HF_HUB_OFFLINE)']}]`,
			want: "Complete Succeeded Completed", wantLog: "False\n",
		},
		"its own name": {
			pod:  `containers: [{command: [sh, -c, 'hostname --ip-address >/dev/null']}]`,
			want: "Complete Succeeded Completed",
		},
		"a failure": {
			pod:  `containers: [{command: [sh, -c, 'echo log; printf why >/dev/termination-log; exit 3']}]`,
			want: "Failed Failed Error why", wantLog: "log\n",
		},
		"a restart after a failure": {
			pod: `
restartPolicy: OnFailure
volumes: [{name: v}]
containers: [{command: [sh, -c, 'echo run; ! mkdir /v/once 2>&-'], volumeMounts: [{name: v, mountPath: /v}]}]`,
			want: "Complete Succeeded Completed", wantLog: "run\nrun\n",
		},
		"an optional key": {
			pod: `
containers:
- command: [echo, $(A), $(B), $$(A)]
  env:
  - {name: A, valueFrom: {secretKeyRef: {name: keys, key: A}}}
  - {name: B, valueFrom: {secretKeyRef: {name: keys, key: B, optional: true}}}`,
			want: "Complete Succeeded Completed", wantLog: "a $(B) $(A)\n",
		},
		"a missing key": {
			pod:  `containers: [{command: [echo], env: [{name: B, valueFrom: {secretKeyRef: {name: keys, key: B}}}]}]`,
			want: "Pending CreateContainerConfigError couldn't find key B in Secret " + ns + "/keys",
		},
		"a missing Secret": {
			pod:  `containers: [{command: [echo], envFrom: [{secretRef: {name: absent}}]}]`,
			want: `Pending CreateContainerConfigError secret "absent" not found`,
		},
		"runAsNonRoot without a user": {
			pod:  `containers: [{command: [echo], securityContext: {runAsNonRoot: true}}]`,
			want: "Pending CreateContainerConfigError container has runAsNonRoot and image will run as root",
		},
		"a read-only root directory": {
			pod:  `containers: [{command: [sh, -c, 'touch /tmp/a 2>/dev/termination-log'], securityContext: {readOnlyRootFilesystem: true}}]`,
			want: "Failed Failed Error touch: cannot touch '/tmp/a': Read-only file system",
		},
		"an image without the command": {
			pod: `containers: [{image: '` + llamaCppImage + `', command: [python3]}]`,
			want: `Failed Failed StartError exec: "python3": executable file not found in $PATH; the local cluster runs Jobs in the images ` +
				realengine.VLLM.Image + " and " + realengine.SGLang.Image,
		},
		"init containers share only volumes": {
			pod: `
volumes: [{name: v}]
initContainers:
- {command: [sh, -c, 'echo one; touch /v/one /tmp/own'], volumeMounts: &v [{name: v, mountPath: /v}]}
- {command: [mv, /v/one, /v/two], volumeMounts: *v}
containers: [{command: [find, /v, /tmp, -type, f], volumeMounts: *v}]`,
			want: "Complete Succeeded Completed Completed Completed", wantLog: "one\n/v/two\n",
		},
		"an init container that fails": {
			pod:  `{initContainers: [{command: ["false"]}], containers: [{command: [echo, started]}]}`,
			want: "Failed Failed Error PodInitializing",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if log := runJob(t, ns, tc.pod, tc.want); log != tc.wantLog {
				t.Errorf("the log is %q, want %q", log, tc.wantLog)
			}
		})
	}
}

func TestVLLMImageInitializesAServer(t *testing.T) {
	t.Parallel()
	requiresVLLM(t)
	p := &corev1.Pod{Namespace: namespace(t, nil), Name: "llm", Spec: podSpec(t, `
volumes: [{name: v}]
initContainers: [{command: [sh, -c, '! mkdir /v/once'], volumeMounts: [{name: v, mountPath: /v}]}]`)}
	p.Spec.Containers = []corev1.Container{vllm("llm")}
	gangwaytesting.Eventually(t, "the namespace admits Pods", func(ctx context.Context) error { return k8s.Create(ctx, p) })
	gangwaytesting.Eventually(t, "the Pod is Ready after a restart of its init container", func(ctx context.Context) error {
		if err := k8s.Get(ctx, client.ObjectKeyFromObject(p), p); err != nil {
			return err
		}
		for _, c := range p.Status.Conditions {
			if c.Status != corev1.ConditionTrue {
				return fmt.Errorf("%s is %s", c.Type, c.Status)
			}
		}
		if !isReady(*p) {
			return errors.New("it has not started")
		}
		return gangwaytesting.Equal(int32(1), p.Status.InitContainerStatuses[0].RestartCount)
	})
}

func TestVLLMImageSharesAClaim(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	requiresVLLM(t)
	claim := sharedClaim(namespace(t, nil), "1Mi")
	create(t, claim)
	for _, step := range []struct{ security, mount, script, want string }{
		{"", "subPath: a/b", "echo kept | tee /v/file", "kept"},
		{"", "", "cat /v/a/b/file", "kept"},
		{"", "readOnly: true", "touch /v/new", "Read-only file system"},
		{"runAsUser: 1000", "", "touch /v/new", "Permission denied"},
		{"runAsUser: 1000, fsGroup: 2000", "", "touch /v/a/new; stat -c %u:%g /v/a/new", "1000:2000"},
		{"", "", "head -c 1M /dev/zero >/v/large", "No space left on device"},
	} {
		if log := runOnClaim(t, claim, step.security, step.mount, step.script+" || true"); !strings.Contains(log, step.want) {
			t.Errorf("%+v: the log is %q", step, log)
		}
	}

	dir := directoryOfClaim(t, claim)
	kubectl(t, "delete", "jobs,pvc", "--all", "--namespace="+claim.Namespace)
	gangwaytesting.Eventually(t, "the volume goes with its claim", func(ctx context.Context) error {
		if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%s exists", dir)
		}
		err := k8s.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, &corev1.PersistentVolume{})
		return gangwaytesting.Equal(true, apierrors.IsNotFound(err))
	})
}

// sharedClaim returns a claim of the default StorageClass that all nodes can write.
func sharedClaim(namespace, size string) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{
		Namespace: namespace, Name: "models",
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}},
		},
	}
}

// directoryOfClaim returns the place of a bound claim's files on this machine.
func directoryOfClaim(t *testing.T, claim *corev1.PersistentVolumeClaim) string {
	t.Helper()
	if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(claim), claim); err != nil {
		t.Fatal(err)
	}
	var volume corev1.PersistentVolume
	if err := k8s.Get(t.Context(), client.ObjectKey{Name: claim.Spec.VolumeName}, &volume); err != nil {
		t.Fatal(err)
	}
	return volume.Spec.HostPath.Path
}

// runOnClaim runs a script with the claim at /v. security and mount are fields of the Pod's securityContext and volumeMount.
func runOnClaim(t *testing.T, claim *corev1.PersistentVolumeClaim, security, mount, script string) (log string) {
	t.Helper()
	return runJob(t, claim.Namespace, fmt.Sprintf(`
securityContext: {%s}
volumes: [{name: v, persistentVolumeClaim: {claimName: %s}}]
containers: [{command: [sh, -c, %q], volumeMounts: [{name: v, mountPath: /v, %s}]}]`, security, claim.Name, script, mount),
		"Complete Succeeded Completed")
}

// podSpec parses the spec of a Pod. It names the containers, and gives them the image of vLLM by default.
func podSpec(t *testing.T, manifest string) (spec corev1.PodSpec) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte(manifest), &spec); err != nil {
		t.Fatal(err)
	}
	for prefix, containers := range map[string][]corev1.Container{"init": spec.InitContainers, "main": spec.Containers} {
		for i := range containers {
			containers[i].Name = fmt.Sprint(prefix, i)
			if containers[i].Image == "" {
				containers[i].Image = realengine.VLLM.Image
			}
		}
	}
	return spec
}

// runJob creates a Job with one Pod, and waits until stateOfJob is want. It returns the logs of all containers.
func runJob(t *testing.T, namespace, pod, want string) (log string) {
	t.Helper()
	job := &batchv1.Job{Namespace: namespace, GenerateName: "job-"}
	job.Spec.Template.Spec = podSpec(t, pod)
	if job.Spec.Template.Spec.RestartPolicy == "" {
		job.Spec.Template.Spec.RestartPolicy, job.Spec.BackoffLimit = corev1.RestartPolicyNever, new(int32(0))
	}
	create(t, job)
	gangwaytesting.Eventually(t, "the state of the Job", func(ctx context.Context) error {
		var pods corev1.PodList
		return errors.Join(
			k8s.Get(ctx, client.ObjectKeyFromObject(job), job),
			k8s.List(ctx, &pods, client.InNamespace(namespace), client.MatchingLabels{batchv1.JobNameLabel: job.Name}),
			gangwaytesting.Equal(want, stateOfJob(job, &pods)),
		)
	})
	for _, c := range append(job.Spec.Template.Spec.InitContainers, job.Spec.Template.Spec.Containers...) {
		log += kubectl(t, "logs", "--namespace="+namespace, "job/"+job.Name, "--container="+c.Name)
	}
	return log
}

// stateOfJob lists the result of a Job if it has one, the phase of its Pod, and the reason and message of each container.
func stateOfJob(job *batchv1.Job, pods *corev1.PodList) string {
	var words []string
	for _, c := range job.Status.Conditions {
		if c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed {
			words = append(words, string(c.Type))
		}
	}
	for _, p := range pods.Items {
		words = append(words, string(p.Status.Phase))
		for _, s := range append(p.Status.InitContainerStatuses, p.Status.ContainerStatuses...) {
			if waiting := s.State.Waiting; waiting != nil {
				words = append(words, waiting.Reason, waiting.Message)
			}
			if end := s.State.Terminated; end != nil {
				words = append(words, end.Reason, end.Message)
			}
		}
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

package serve

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestEnv(t *testing.T) {
	w := newWorld(t)
	const odd = "a=b, c: {\"d\"} # \n"
	ms := w.serve("HuggingFaceTB/SmolLM2-135M-Instruct", "--dry-run", "--cpu", "--env=A=1", "--env", "B="+odd, "--env=A=", "--env=VLLM_CPU_KVCACHE_SPACE=2").
		succeeds().admitted()
	w.must(gangwaytesting.Equal([]corev1.EnvVar{
		{Name: "B", Value: odd}, {Name: "A"}, {Name: "VLLM_CPU_KVCACHE_SPACE", Value: "2"}, {Name: "HF_ENDPOINT", Value: w.hubURL},
	}, engineOf(ms).Env))

	for assignment, want := range map[string]string{
		"hunter2":                       "--env number 1 is invalid: use NAME=VALUE",
		"A B=hunter2":                   "use NAME=VALUE",
		"VLLM_API_KEY=hunter2":          "require API keys at the Gateway",
		"HF_TOKEN=hunter2":              "--env=HF_TOKEN=... would expose a credential",
		"AWS_SECRET_ACCESS_KEY=hunter2": "specify the Secret with --secret",
		"https_proxy=http://me:hunter2@proxy.example.com": "specify the Secret with --secret",
	} {
		c := w.serve(qwen, "--dry-run", "--env="+assignment)
		c.fails(want)
		c.lacks("hunter2")
	}
}

// The kubelet cannot restart several Pods together, so only a replica of one Pod is left to it.
func TestRecovery(t *testing.T) {
	w := newWorld(t)
	for nodes, want := range map[string]workloadv1alpha1.RecoveryPolicy{"1": workloadv1alpha1.RecoverNone, "2": workloadv1alpha1.RecoverRole} {
		w.must(gangwaytesting.Equal(want, w.serve(qwen, "--dry-run", "--nodes="+nodes).succeeds().admitted().Spec.RecoveryPolicy))
	}
}

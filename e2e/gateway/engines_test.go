package gateway

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// engine is a model server that cuts its streams at SIGTERM. Its templates have no preStop hook.
type engine struct {
	role   workloadv1alpha1.Role
	prompt string
	// streamTime is how long an answer should take.
	streamTime time.Duration
}

// eachEngine runs a test with llama.cpp, and with the stand-in for vLLM, which also needs its worker.
func eachEngine(t *testing.T, test func(*testing.T, engine)) {
	t.Run("llama.cpp", func(t *testing.T) {
		t.Parallel()
		test(t, llamaCpp(t))
	})
	t.Run("with workers", func(t *testing.T) {
		gangwaytesting.Variant(t) // TestKeepServingWhileWorkersWaitForTheirEntry has workers.
		t.Parallel()
		test(t, withWorker(time.Second))
	})
}

func requiresLlamaCpp(t *testing.T) {
	t.Helper()
	if _, err := os.Stat(filepath.Join(root, "bin/llama-server")); err != nil {
		skipUnlessCI(t, fmt.Errorf("llama.cpp is missing; `make llama-server` installs it or says how to: %w", err))
	}
}

// skipUnlessCI ends a test whose engine is missing. Continuous integration must have all engines.
func skipUnlessCI(t testing.TB, missing error) {
	t.Helper()
	if missing == nil {
		return
	}
	if os.Getenv("CI") != "" {
		t.Fatal(missing)
	}
	t.Skip(missing)
}

const llamaCppImage = "ghcr.io/ggml-org/llama.cpp:server"

func llamaCpp(t *testing.T) engine {
	requiresLlamaCpp(t)
	return engine{prompt: "hello", streamTime: time.Second, role: workloadv1alpha1.Role{Name: "serve", EntryTemplate: template(corev1.Container{
		Name:  "server",
		Image: llamaCppImage,
		// llama.cpp accepts any model name in a request, and answers with the alias.
		Args: []string{"--alias", "$(POD_NAME)", "--threads", "1", "--parallel", "8", "--ctx-size", "4096", "--threads-http", "32", "--no-jinja"},
		Env: []corev1.EnvVar{{Name: "POD_NAME", ValueFrom: &corev1.EnvVarSource{
			FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.name"},
		}}},
		Ports:          []corev1.ContainerPort{{Name: "http", ContainerPort: 8080}},
		ReadinessProbe: healthProbe(),
		// Without a limit, the servers would use all cores to write thousands of tokens a second.
		Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("40m")}},
	})}}
}

func withWorker(streamTime time.Duration, args ...string) engine {
	entry, worker := vllm("llm"), vllm("llm")
	entry.Args = append(entry.Args, args...)
	entry.Env = []corev1.EnvVar{{Name: modelserver.EnvTokenInterval, Value: (streamTime / firstTokens).String()}}
	worker.Args, worker.ReadinessProbe = append(worker.Args, "--headless"), nil
	return engine{
		prompt: strings.Repeat("word ", maxTokens), streamTime: streamTime,
		role: workloadv1alpha1.Role{Name: "serve", EntryTemplate: template(entry), WorkerReplicas: 1, WorkerTemplate: new(template(worker))},
	}
}

func template(c corev1.Container) workloadv1alpha1.PodTemplateSpec {
	return workloadv1alpha1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{c}}}
}

func healthProbe() *corev1.Probe {
	return &corev1.Probe{
		HTTPGet:       &corev1.HTTPGetAction{Path: "/health", Port: intstr.FromString("http")},
		PeriodSeconds: 1, TimeoutSeconds: 10, FailureThreshold: 2,
	}
}

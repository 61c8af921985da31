package why_test

import (
	"net/http"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/testing/nodefixtures"
)

// says checks the answers for both models of createWithPods, and for their Pods.
func (s shell) says(texts ...string) {
	s.Helper()
	for _, args := range [][]string{{"vllm/qwen"}, {"vllm/qwen", "qwen-a"}, {"ms/sample"}, {"ms/sample", "sample-0-prefill-0-0"}} {
		out, errOut, _ := s.run(args...)
		for _, text := range texts {
			if !strings.Contains(out, text) {
				s.Errorf("%v lacks %q:\n%s%s", args, text, out, errOut)
			}
		}
	}
}

func TestFaultsOfRealNodes(t *testing.T) {
	for name, fault := range nodefixtures.Failures {
		t.Run(name, func(t *testing.T) {
			namespace := createWithPods(t, func(pod *corev1.Pod) {
				event := fault.Inject(pod)
				if event != nil {
					create(t, pod.Namespace, event)
				}
			})
			shell{t, withLogs(t, http.StatusOK, ""), namespace}.says(fault.Cause, fault.Remedy)
		})
	}
}

func TestFaultThatOnlyTheLogHas(t *testing.T) {
	fault := nodefixtures.Failures["torch-old-driver"]
	namespace := createExited(t, corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error"})
	shell{t, withLogs(t, http.StatusOK, fault.Message), namespace}.says(fault.Cause, fault.Remedy)
}

func TestWarningsAndMendedFaultsExplainNoCrash(t *testing.T) {
	crash := nodefixtures.Failure{Reason: "Error", Message: "WARNING: libcuda.so.1: cannot open shared object file\nValueError: no such parser\n"}
	namespace := createWithPods(t, func(pod *corev1.Pod) {
		create(t, pod.Namespace, nodefixtures.Failures["kubelet-read-only"].Inject(pod))
		crash.Inject(pod)
	})
	shell{t, withLogs(t, http.StatusOK, ""), namespace}.says("read its logs")
}

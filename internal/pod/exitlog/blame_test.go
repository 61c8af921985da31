package exitlog_test

import (
	"os"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pod/exitlog"
)

func TestErrorsThatAreUnrelatedToTheNode(t *testing.T) {
	for text, want := range map[string]bool{
		"huggingface_hub.errors.HfHubHTTPError: 503 Server Error: Service Unavailable for url":       true,
		"OSError: We couldn't connect to 'https://huggingface.co' to load the files":                 true,
		"OSError: You are trying to access a gated repo.":                                            true,
		"requests.exceptions.HTTPError: 502 Server Error: Bad Gateway for url: https://mirror/model": true,
		"botocore.exceptions.NoCredentialsError: Unable to locate credentials":                       true,
		"Exception: Could not receive runai_response from libstreamer due to: b'File access error'":  true,
		"OSError: could not read s3://models/chat/config.json":                                       true,
		"google.api_core.exceptions.ServiceUnavailable: 503":                                         true,
		`CreateContainerConfigError: secret "hf-token" not found`:                                    true,

		"torch.AcceleratorError: CUDA error: uncorrectable ECC error encountered":            false,
		"RuntimeError: NCCL error: remote process exited or there was a network error":       false,
		"OSError: [Errno 28] No space left on device: '/root/.cache/huggingface/hub'":        false,
		"OSError: [Errno 5] Input/output error: '/root/.cache/huggingface/hub'":              false,
		"ValueError: Free memory on device (2.1/79.2 GiB) on startup is less than desired":   false,
		"torch.OutOfMemoryError: CUDA out of memory while capturing the bucket of 8 entries": false,
		"exit code 139": false,
		"":              false,
	} {
		if got := exitlog.IsUnrelatedToNode(text); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

func TestRecordedErrorsThatAreUnrelatedToTheNode(t *testing.T) {
	for name, want := range map[string]bool{
		"vllm-flag": true, "vllm-context": true, "llama-cpp-value": true, "vllm-engine-killed": false,
		// These models were expected in a directory, which can be missing on one node.
		"vllm-missing-model": false, "llama-cpp-missing-model": false,
	} {
		log, err := os.ReadFile("testdata/" + name + ".log")
		if err != nil {
			t.Fatal(err)
		}
		text := exitlog.Describe(&corev1.ContainerStateTerminated{ExitCode: 1, Message: string(log)})
		if got := exitlog.IsUnrelatedToNode(text); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	}
}

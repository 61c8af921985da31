package validating

import (
	"strings"
	"testing"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

func TestGPUsOfAVLLMService(t *testing.T) {
	for args, want := range map[string]int{
		"":                                   2,
		"-pp 2 --data_parallel_size=3":       12,
		"--prefill-context-parallel-size 2":  4,
		"-dp $(SIZE)":                        2,
		"--distributed-executor-backend mp":  2,
		"--distributed-executor-backend ray": 1,
		"-dp 8 --data-parallel-size-local 1": 1,
	} {
		s := &aiinfrav1alpha1.VLLMServiceSpec{ExtraArgs: strings.Fields(args), EngineArgs: aiinfrav1alpha1.EngineArgs{TensorParallelSize: new(int32(2))}}
		server := vllmServer(s)
		if got := neededGPUs(server, server.Layout()); got != want {
			t.Errorf("%q: got %d, want %d", args, got, want)
		}
	}
}

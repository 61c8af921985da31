package gpus

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func output(t *testing.T, c *gpustest.Cluster, format string) string {
	t.Helper()
	var out bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{Out: &out, ErrOut: &out})
	o.Clock = clocktesting.NewFakePassiveClock(gpustest.Now)
	if err := write(o, format, allocation.Of(c.Input())); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestOutput(t *testing.T) {
	mixed := gpustest.Small()
	mixed.Node("sliced", "nvidia.com/mig-1g.10gb", 7, "nvidia.com/gpu.product=NVIDIA-H100-80GB-HBM3")
	mixed.Node("amd", "amd.com/gpu", 8, "amd.com/gpu.product-name=AMD_Instinct_MI300X")
	mixed.Pod("chat/vllm/rerank", "sliced", "nvidia.com/mig-1g.10gb", 1)
	mixed.Pod("chat/ms/gemma", "amd", "amd.com/gpu", 2)
	for file, got := range map[string]string{
		"small.json": output(t, gpustest.Small(), "json"), "mixed-wide.txt": output(t, mixed, "wide"),
	} {
		gangwaytesting.Golden(t, "testdata/"+file, []byte(got))
	}
}

func TestTheManualHasTheOutput(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/gpus.md")
	if got := output(t, gpustest.Small(), ""); err != nil || !strings.Contains(string(page), "$ kubectl gangway gpus\n"+got+"```") {
		t.Errorf("docs/gpus.md (error: %v) lacks:\n%s", err, got)
	}
}

func TestOnlyWideListsEverythingOfALargeCluster(t *testing.T) {
	c := gpustest.Large(1000)
	if got := output(t, c, ""); strings.Count(got, "\n") > 70 || strings.Count(got, " more (-o wide)") != 2 {
		t.Errorf("the output is long, or does not say what it leaves out:\n%s", got)
	}
	if got := output(t, c, "wide"); strings.Contains(got, " more") || strings.Count(got, ".compute.internal") != 1000 {
		t.Errorf("the wide output leaves something out:\n%s", got)
	}
}

func TestAClusterWithoutGPUs(t *testing.T) {
	c := &gpustest.Cluster{}
	c.Node("plain", gpustest.NVIDIA, 0)
	c.Pod("chat/ms/llama", "", gpustest.NVIDIA, 1)
	got := output(t, c, "")
	for _, want := range []string{"No nodes report GPUs. GPU nodes need the vendor's device plugin, such as the one that the NVIDIA GPU Operator installs, or its DRA driver with Kubernetes 1.34 or later. To run a small model without a GPU", "device plugin", "--cpu", "ms/llama", "1 Pod with 1 nvidia.com/gpu"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in:\n%s", want, got)
		}
	}
	if got := output(t, &gpustest.Cluster{}, "json"); strings.Join(strings.Fields(got), "") != `{"types":[],"waiting":[]}` {
		t.Errorf("the lists are not empty: %s", got)
	}
}

package page

import (
	"errors"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/gpustest"
)

func gpuScene() *scene {
	s := &scene{frame: Frame{Context: "prod-eu", Kubectl: kubectl, Now: gpustest.Now}}
	s.frame.Models = []modellist.Model{modellist.NewModel(single("llama-70b", 1).Namespace("chat").Obj())}
	return s
}

func TestGPUsOfFourNodes(t *testing.T) {
	s, v := gpuScene(), GPUs{Allocation: allocation.Of(gpustest.Small().Input())}
	s.wantText(t, v.View(s.frame), "5 of 32 GPUs free NVIDIA-H100-80GB-HBM3 nvidia.com/gpu on 4 nodes Total 32 Held 20 Unavailable 7 Free 5 Largest Pod that fits 4 ",
		"A ms/llama-70b chat 12 B job/finetune research 4 C ms/qwen3-coder chat idle 2 D vllm/embeddings chat 2 ",
		"gpu-0 A llama-70b gpu-1 A llama-70b C qwen3-coder D embeddings 1 free gpu-2 B finetune 4 free gpu-3 cordoned D embeddings 7 unavailable Waiting",
		"job/sweep research not scheduled · 120m 1 Pod with 6 ", "ms/mistral chat waiting to be swapped in · 20s", "ms/deepseek chat not scheduled · 5m 3 Pods with 8 nvidia.com/gpu each")
	html := s.html(t, v.View(s.frame))
	if strings.Count(html, `href="/models/`) != 1 || !strings.Contains(html, `href="/models/chat/ms/llama-70b"`) {
		t.Errorf("only the model that the console covers should have a link:\n%s", html)
	}
	if want := `<foreignObject x="50.00%" width="25.00%"`; !strings.Contains(html, want) {
		t.Errorf("the fifth and sixth GPU of gpu-1 have no block:\n%s", html)
	}

	v.Holder = "chat/vllm/embeddings"
	s.wantText(t, v.View(s.frame), "Showing only the nodes that chat/vllm/embeddings uses.* chat 2 gpu-1 .* 1 free gpu-3 ")
	v.Holder = "<b>nobody"
	s.wantText(t, v.View(s.frame), "Showing only the nodes that &lt;b&gt;nobody uses.* chat 2 Waiting")
}

func TestGPUsOfAThousandNodes(t *testing.T) {
	s, v := gpuScene(), GPUs{Allocation: allocation.Of(gpustest.Large(1000).Input())}
	s.wantText(t, v.View(s.frame), "of 7,600 GPUs free", "on 900 nodes .* small holders .* more holders .* and \\d+ more 8 free .* Not shown: \\d+ nodes with \\d+ free", "on 100 nodes")
	if rows := strings.Count(s.html(t, v.View(s.frame)), `role="img"`); rows != 2*maxNodeRows {
		t.Errorf("the two types have %d rows", rows)
	}
	v.ShowsAll = true
	if rows := strings.Count(s.html(t, v.View(s.frame)), `role="img"`); rows != 1000 {
		t.Errorf("all nodes have %d rows", rows)
	}
}

func TestGPUsThatAreNotKnown(t *testing.T) {
	s, in := gpuScene(), gpustest.Small().Input()
	in.AllPods, in.Namespace = false, "chat"
	s.wantText(t, GPUs{Allocation: allocation.Of(in)}.View(s.frame), "GPUs The number of free GPUs is unknown.* Only namespace chat is counted",
		"Total 32 Held, at least 20 Free unknown Largest Pod that fits unknown", "D embeddings 1 unknown gpu-2")
	in.Cluster = nil
	s.wantText(t, GPUs{Allocation: allocation.Of(in)}.View(s.frame), "Total unknown", "D embeddings gpu-2")

	s.wantText(t, GPUs{Allocation: allocation.Of((&gpustest.Cluster{}).Input())}.View(s.frame), "No nodes report GPUs.* No workloads are waiting for GPUs")
	s.wantText(t, GPUs{Err: ttlcache.ErrPending}.View(s.frame), "Counting the GPUs")
	s.wantText(t, GPUs{Err: errors.New("list nodes: timeout")}.View(s.frame), "Cannot count the GPUs List nodes: timeout")
}

package preview_test

import (
	"strings"
	"testing"
)

const limits = `
apiVersion: scheduling.volcano.sh/v1beta1
kind: Queue
metadata: {name: NAMESPACE}
spec: {capability: {nvidia.com/gpu: 2}}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: Queue
metadata: {name: NAMESPACE-child}
spec: {parent: NAMESPACE}
---
apiVersion: scheduling.volcano.sh/v1beta1
kind: PodGroup
metadata: {name: train}
spec: {queue: NAMESPACE-child, minMember: 1}
---
apiVersion: v1
kind: Pod
metadata: {name: train, annotations: {scheduling.k8s.io/group-name: train}}
spec: {schedulerName: volcano, nodeName: node, containers: [{name: main, image: train, resources: {limits: {nvidia.com/gpu: 2}}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: gpus}
spec: {hard: {requests.nvidia.com/gpu: 2}}
`

const modelWithAGPU = `
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: model}
spec:
  schedulerName: volcano
  template:
    roles:
    - name: server
      entryTemplate: {spec: {containers: [{name: server, image: llm, resources: {limits: {nvidia.com/gpu: 1}}}]}}
`

func TestFullQuotaAndQueue(t *testing.T) {
	c := sharedCluster(t)
	namespace := c.namespace(t)
	c.kubectl(t, namespace, "create", "-f", writeFile(t, strings.ReplaceAll(limits, "NAMESPACE", namespace)))
	c.kubectl(t, namespace, "patch", "queue", namespace+"-child", "--subresource=status", "--type=merge", "-p", `{"status": {"state": "Open"}}`)
	c.kubectl(t, namespace, "annotate", "namespace", namespace, "scheduling.volcano.sh/queue-name="+namespace+"-child")
	got := c.plan(t, namespace, "-f", writeFile(t, modelWithAGPU))
	for _, want := range []string{
		"currently insufficient for 1 Pod with 1 nvidia.com/gpu",
		"quota gpus has 0 of requests.nvidia.com/gpu left",
		"queue " + namespace + " has 0 of nvidia.com/gpu left, but 1 is needed; the limit is 2, of which pod/train is using 2",
		"raise the quota and raise the queue's capability",
	} {
		if !strings.Contains(got.stdout, want) {
			t.Errorf("%q is missing:\n%v", want, got)
		}
	}
	raised := object("v1", "ResourceQuota", namespace, "gpus", "hard: {requests.nvidia.com/gpu: 3}") +
		"---\n{apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: " + namespace + "}, spec: {capability: {nvidia.com/gpu: 3}}}\n"
	if got := c.plan(t, namespace, "-f", writeFile(t, modelWithAGPU+raised)); got.code != 2 || strings.Contains(got.stdout, "left") {
		t.Errorf("with higher limits in the same input:\n%v", got)
	}
}

package webhooks_test

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestANumberAboveTheSizeOfTheEngineGetsAWarning(t *testing.T) {
	const own = "gangway.dev/v1alpha1"
	var (
		queue  = manifests(own, "BackendLBPolicy", "queue: {%s}, targetRefs: [{group: workload.serving.volcano.sh, kind: ModelServing, name: chat}]")
		scaler = manifests(own, "ModelAutoscaler",
			"maxReplicas: 2, targetRequests: %s, scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: chat}")
		roleScaler = manifests(own, "ModelAutoscaler",
			"maxReplicas: 2, targetRequests: %s, scaleTargetRef: {apiVersion: "+own+", kind: RoleScalingAdapter, name: server}")
		adapter = manifests(own, "RoleScalingAdapter", "modelServing: chat, role: %s")("server", "server")
	)
	c := sharedCluster(t)
	user, warnings := c.recordingClient(t, "")
	for name, tc := range map[string]struct {
		objects []string
		want    string
	}{
		"no number":          {[]string{queue("a", "")}, ""},
		"as many slots":      {[]string{queue("a", "requestsPerServer: 8")}, ""},
		"more slots":         {[]string{queue("a", "requestsPerServer: 32")}, `8 slots, from --max-num-seqs, but BackendLBPolicy "a" has requestsPerServer 32`},
		"a full group":       {[]string{scaler("a", "16")}, ""},
		"more than a group":  {[]string{scaler("a", "200")}, `16 slots, from --max-num-seqs, but ModelAutoscaler "a" has targetRequests 200`},
		"more than a server": {[]string{adapter, roleScaler("a", "12")}, "a replica has 8 slots"},
		"more than a queue":  {[]string{queue("a", "requestsPerServer: 2"), scaler("a", "12")}, "4 slots, from requestsPerServer"},
	} {
		t.Run(name, func(t *testing.T) {
			ms := in(c.Namespace(t, nil), valid("chat"))
			ms.Spec.Template.Roles = ms.Spec.Template.Roles[:1]
			role := &ms.Spec.Template.Roles[0]
			role.Name, role.Replicas = "server", new(int32(2))
			setSize(ms, "8")
			warnings.expect(t, user.Create(t.Context(), ms), "")
			last := len(tc.objects) - 1
			for _, text := range tc.objects[:last] {
				warnings.expect(t, user.Create(t.Context(), manifestOf(t, ms.Namespace, text)), "")
			}
			warnings.expect(t, user.Create(t.Context(), manifestOf(t, ms.Namespace, tc.objects[last])), tc.want)

			// The model gets the warning too, but only when its size changes.
			if err := c.Client.Update(t.Context(), setSize(ms, "256")); err != nil {
				t.Fatal(err)
			}
			warnings.expect(t, user.Update(t.Context(), setSize(ms, "8")), tc.want)
			warnings.expect(t, user.Update(t.Context(), ms), "")
		})
	}
}

// scaledModel creates a model with four servers of 8 slots, and the ModelAutoscalers "a", "b" and so on for it.
func scaledModel(t *testing.T, c *testCluster, targetRequests ...string) *workloadv1alpha1.ModelServing {
	t.Helper()
	ms := setSize(oneRole(c.Namespace(t, nil)), "8")
	ms.Spec.Template.Roles[0].Replicas = new(int32(4))
	objects := []client.Object{ms}
	scaler := manifests("gangway.dev/v1alpha1", "ModelAutoscaler",
		"maxReplicas: 2, targetRequests: %s, scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: sample}")
	for i, target := range targetRequests {
		objects = append(objects, manifestOf(t, ms.Namespace, scaler(string(rune('a'+i)), target)))
	}
	for _, object := range objects {
		if err := c.Client.Create(t.Context(), object); err != nil {
			t.Fatal(err)
		}
	}
	return ms
}

func TestFewerServersInAGroupGetASizeWarning(t *testing.T) {
	c := sharedCluster(t)
	user, warnings := c.recordingClient(t, "")
	ms := scaledModel(t, c, "30")
	ms.Spec.Template.Roles[0].Replicas = new(int32(2))
	warnings.expect(t, user.Update(t.Context(), ms), `16 slots, from --max-num-seqs, but ModelAutoscaler "a" has targetRequests 30`)
}

func TestSizeIsComparedWithTheOldestAutoscaler(t *testing.T) {
	c := sharedCluster(t)
	user, warnings := c.recordingClient(t, "")
	ms := scaledModel(t, c, "30", "20")
	warnings.expect(t, user.Update(t.Context(), setSize(ms, "4")), `ModelAutoscaler "a" has targetRequests 30`)
}

func setSize(ms *workloadv1alpha1.ModelServing, slots string) *workloadv1alpha1.ModelServing {
	ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Args = []string{"--max-num-seqs", slots}
	return ms
}

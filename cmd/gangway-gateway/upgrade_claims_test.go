package main

// This file covers ResourceClaimTemplates, whose owner references store whether a model has used them. The model "claiming" has
// a template in each state:
//
//	earlier   Only an earlier revision uses it.
//	current   The model's Pod uses it, and so does the model "copy".
//	upcoming  No model has used it yet.

import (
	"context"
	"testing"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity/dra"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

const claimTemplatesFile = "claim-templates.yaml"

func TestUpgradeKeepsClaimTemplates(t *testing.T) {
	kubetest.NeedsKubernetes(t, server.Config, "1.34")
	manager := buildProgram(t, "gangway")

	gangwaytesting.ForEachRelease(t, claimTemplatesFile, func(t *testing.T, recorded []byte) {
		c := upgradeCluster(t, manager, recorded)
		c.expectRecordedPods(t)
		c.expectSamePodAfterLoss(t, podOf("copy").Name)
		c.expectRecorded(t, "ResourceClaimTemplate", &resourcev1.ResourceClaimTemplateList{})

		// Neither "earlier" nor "upcoming" is in use after this edit. Only the recorded owners show which of them is obsolete.
		c.patchModel(t, "claiming", `[{"op": "add", "path": "/spec/revisionHistoryLimit", "value": 0}]`)
		c.awaitTemplateOwners(t, map[string][]string{"current": {"claiming (controller)", "copy"}, "upcoming": {"claiming"}})
	})
}

func TestRecordClaimTemplates(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	c.storeNode(t, "node", "0")
	for _, name := range []string{"earlier", "current", "upcoming"} {
		template := nvidia.Template("default", name, nvidia.ClaimSpec(dra.ClassGPU, 1))
		template.Labels = map[string]string{podmeta.LabelClaimTemplateFor: "claiming"}
		noError(t, c.Client.Create(t.Context(), template))
	}
	add := func(model, template, address string) {
		ms := newModel(t, model, "node", "maxDrainSeconds: 0")
		pod := &ms.Spec.Template.Roles[0].EntryTemplate.Spec
		pod.ResourceClaims = []corev1.PodResourceClaim{{Name: "gpus", ResourceClaimTemplateName: &template}}
		pod.Containers[0].Resources = corev1.ResourceRequirements{Claims: []corev1.ResourceClaim{{Name: "gpus"}}}
		noError(t, c.Client.Create(t.Context(), ms))
		c.runPod(t, model, address)
	}
	add("claiming", "earlier", serviceAddresses[0])
	add("copy", "current", serviceAddresses[1])

	c.patchModel(t, "claiming",
		`[{"op": "replace", "path": "/spec/template/roles/0/entryTemplate/spec/resourceClaims/0/resourceClaimTemplateName", "value": "current"}]`)
	c.awaitTermination(t, "claiming")
	c.endPod(t, "claiming")
	c.runPod(t, "claiming", serviceAddresses[0])
	c.awaitModel(t, "claiming", "has rolled out", func(ms *workloadv1alpha1.ModelServing) bool {
		return ms.Status.CurrentRevision == ms.Status.UpdateRevision
	})
	c.awaitTemplateOwners(t, map[string][]string{
		"earlier": {"claiming (controller)"}, "current": {"claiming (controller)", "copy"}, "upcoming": {"claiming"},
	})
	c.recordObjects(t, claimTemplatesFile, c.list(t, &resourcev1.ResourceClaimTemplateList{})...)
}

// awaitTemplateOwners waits until exactly these ResourceClaimTemplates exist, with these owners.
func (c modelCluster) awaitTemplateOwners(t *testing.T, want map[string][]string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the owners of the ResourceClaimTemplates", func(context.Context) error {
		got := map[string][]string{}
		for _, template := range c.list(t, &resourcev1.ResourceClaimTemplateList{}) {
			var owners []string
			for _, owner := range template.GetOwnerReferences() {
				if ptr.Deref(owner.Controller, false) {
					owner.Name += " (controller)"
				}
				owners = append(owners, owner.Name)
			}
			got[template.GetName()] = owners
		}
		return gangwaytesting.Equal(want, got)
	})
}

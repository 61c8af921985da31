package main

// This file covers the settings that are not part of a Pod template: request parameters, and what undo restores from a revision.
//
//	tuned         It serves, and has request parameters for its alias.
//	unpublished   Its last edit changed the image and the scheduler, and removed the gatewayRef and the Volcano queue.
//	published     Its last edit changed the image, and added a gatewayRef.
//	routed-later  Its image was changed first, and it got a gatewayRef in a separate edit.

import (
	"context"
	"errors"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	settingsFile = "settings.yaml"

	withParameters = `aliases: [no-thinking], requestParameters: [
		{names: [no-thinking], defaults: {temperature: 0.7, top_k: 20}, overrides: {chat_template_kwargs: {enable_thinking: false}}}]`
	earlierRouting = "aliases: [earlier], requestParameters: [{defaults: {temperature: 0.2}}]"
	earlierQueue   = "research"
)

func TestUpgradeKeepsRequestParametersAndSettingsOfRevisions(t *testing.T) {
	manager, dataPlane, plugin := buildProgram(t, "gangway"), buildDataPlane(t), buildProgram(t, "kubectl-gangway")
	startServers(t)

	gangwaytesting.ForEachRelease(t, settingsFile, func(t *testing.T, recorded []byte) {
		c := upgradeCluster(t, manager, recorded)
		c.startTodaysDataPlane(t, dataPlane)
		noError(t, checkRequestParameters(t.Context()))
		c.expectRecordedPods(t)
		c.expectRecorded(t, "ControllerRevision", &appsv1.ControllerRevisionList{})

		undo := func(model string) *workloadv1alpha1.ModelServing {
			outputOf(t, plugin, "undo", model, "--to-revision=1", "--namespace=default", "--kubeconfig="+write(t, c.Environment.KubeConfig), "--cache-dir="+t.TempDir())
			ms := &workloadv1alpha1.ModelServing{ObjectMeta: inDefault(model)}
			noError(t, c.Client.Get(t.Context(), client.ObjectKeyFromObject(ms), ms))
			noError(t, gangwaytesting.Equal("llm:1", ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image))
			return ms
		}
		restored, original := undo("unpublished"), newModel(t, "original", "any", earlierRouting).Spec.GatewayRef
		if restored.Spec.GatewayRef == nil {
			t.Fatal("undo has not restored the gatewayRef")
		}
		noError(t, errors.Join(
			gangwaytesting.Equal(original.Aliases, restored.Spec.GatewayRef.Aliases),
			gangwaytesting.Equal(original.RequestParameters, restored.Spec.GatewayRef.RequestParameters),
			gangwaytesting.Equal(earlierQueue, restored.Annotations[podmeta.AnnotationQueue])))
		if undo("published").Spec.GatewayRef != nil {
			t.Error("undo has kept a gatewayRef that came with the reverted edit")
		}
		if undo("routed-later").Spec.GatewayRef == nil {
			t.Error("undo has removed a gatewayRef that was added separately")
		}
	})
}

func TestRecordSettings(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	c := startReleasedCluster(t)
	c.addModel(t, "tuned", "node", withParameters)
	c.runPod(t, "tuned", modelAddress)
	gangwaytesting.Eventually(t, "the request parameters apply", checkRequestParameters)

	awaitManager := func(model string) {
		c.awaitModel(t, model, "has seen the edit", func(ms *workloadv1alpha1.ModelServing) bool { return ms.Status.ObservedGeneration == ms.Generation })
	}
	create := func(ms *workloadv1alpha1.ModelServing, edits ...string) {
		ms.Spec.Replicas = new(int32(0)) // Without Pods, each rollout ends immediately.
		noError(t, c.Client.Create(t.Context(), ms))
		awaitManager(ms.Name)
		for _, operations := range edits {
			c.patchModel(t, ms.Name, "["+operations+"]")
			awaitManager(ms.Name)
		}
	}
	const (
		newImage = `{"op": "replace", "path": "/spec/template/roles/0/entryTemplate/spec/containers/0/image", "value": "llm:2"}`
		addRoute = `{"op": "add", "path": "/spec/gatewayRef", "value": {"name": "llm", "sectionName": "http", "host": "%s.example.com"}}`
	)
	unpublished := newModel(t, "unpublished", "node", earlierRouting)
	unpublished.Spec.SchedulerName, unpublished.Annotations = podmeta.SchedulerVolcano, map[string]string{podmeta.AnnotationQueue: earlierQueue}
	create(unpublished, newImage+`, {"op": "remove", "path": "/spec/gatewayRef"}, {"op": "remove", "path": "/metadata/annotations"},
		{"op": "replace", "path": "/spec/schedulerName", "value": "default-scheduler"}`)
	published, routedLater := newModel(t, "published", "node", ""), newModel(t, "routed-later", "node", "")
	published.Spec.GatewayRef, routedLater.Spec.GatewayRef = nil, nil
	create(published, newImage+","+fmt.Sprintf(addRoute, published.Name))
	create(routedLater, newImage, fmt.Sprintf(addRoute, routedLater.Name))
	for _, model := range []string{published.Name, routedLater.Name} {
		c.awaitCondition(t, model, workloadv1alpha1.ConditionRouteReady, "")
	}
	c.recordObjects(t, settingsFile)
}

// checkRequestParameters compares what the server of the model "tuned" receives for each of the model's names.
func checkRequestParameters(ctx context.Context) (all error) {
	const body = `{"model": %q, "messages": [], "temperature": 1, "chat_template_kwargs": {"enable_thinking": true}}`
	for name, want := range map[string]string{
		"tuned":       `{"temperature":1,"enable_thinking":true}`,
		"no-thinking": `{"temperature":1,"top_k":20,"enable_thinking":false}`,
	} {
		r, err := send(ctx, modelsURL+"/v1/chat/completions", fmt.Sprintf(body, name), withKey(""))
		all = errors.Join(all, err, gangwaytesting.Equal(want, r.header.Get("Parameters")))
	}
	return all
}

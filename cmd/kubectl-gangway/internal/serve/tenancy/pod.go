package tenancy

import (
	"context"
	"fmt"
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

// countedPod returns a Pod of the model with the resources that a quota counts: those of the template, the room for the weights,
// and what the LimitRanges make of both.
func countedPod(ctx context.Context, config *rest.Config, c client.Client, ms *workloadv1alpha1.ModelServing) (corev1.Pod, error) {
	pod := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: ms.Namespace, GenerateName: "serve-"}, Spec: *podOf(ms).DeepCopy()}
	if ms.Spec.Weights != nil {
		weightsfetch.Give(&pod.Spec, weightsmount.Files{Spec: ms.Spec.Weights, Namespace: ms.Namespace}, "")
		weightsfetch.RequestExpectedRoom(&pod.Spec, ms)
	}
	var ranges corev1.LimitRangeList
	err := c.List(ctx, &ranges, client.InNamespace(ms.Namespace))
	switch {
	case err == nil && len(ranges.Items) == 0:
		return pod, nil
	case err != nil && !apierrors.IsForbidden(err):
		return pod, fmt.Errorf("read the LimitRanges: %w", err)
	}
	if weightsfetch.Of(&pod.Spec) != nil {
		dryRun, err := newDryRunClient(config, c, rest.NoWarnings{})
		if err != nil {
			return pod, err
		}
		concede(ctx, dryRun, &pod)
	}
	// A dry run would add the defaults too, but returns no Pod while the model's old Pods fill the quota.
	for _, limitRange := range ranges.Items {
		for _, item := range limitRange.Spec.Limits {
			addDefaults(pod.Spec.InitContainers, item)
			addDefaults(pod.Spec.Containers, item)
		}
	}
	return pod, nil
}

// concede gives the download the resources with which the manager would get the Pod past the LimitRanges. The API server looks
// at quotas last. After any other error, as for a user who may not create Pods, the room for the weights is unknown and left out.
func concede(ctx context.Context, dryRun client.Client, pod *corev1.Pod) {
	err := weightsfetch.UntilAdmitted(pod, func(pod *corev1.Pod) error { return dryRun.Create(ctx, pod.DeepCopy()) })
	if err != nil && !strings.Contains(err.Error(), exceededQuota) {
		weightsfetch.RemoveConcessions(&pod.Spec)
	}
}

// addDefaults leaves out Gangway's own init containers, which decline a default that a quota has no room for.
func addDefaults(containers []corev1.Container, item corev1.LimitRangeItem) {
	for i := range containers {
		if own := &containers[i].Resources; item.Type == corev1.LimitTypeContainer && !weightsfetch.IsAdded(containers[i]) {
			// A container's own limit is the first default of its request.
			own.Requests = overlay(item.DefaultRequest, own.Limits, own.Requests)
			own.Limits = overlay(item.Default, own.Limits)
		}
	}
}

// overlay returns the resources of all lists, each with its amount in the last list that has it.
func overlay(lists ...corev1.ResourceList) corev1.ResourceList {
	all := corev1.ResourceList{}
	for _, list := range lists {
		maps.Copy(all, list)
	}
	return all
}

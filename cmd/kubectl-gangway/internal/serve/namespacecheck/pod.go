package namespacecheck

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// countedPod returns one of the model's Pods with the resources that a quota would count: the template's resources,
// plus as much disk space for the weights as the LimitRanges allow.
func countedPod(ctx context.Context, config *rest.Config, c client.Client, ms *workloadv1alpha1.ModelServing) (corev1.Pod, error) {
	pod := corev1.Pod{Namespace: ms.Namespace, GenerateName: "serve-", Spec: *podOf(ms).DeepCopy()}
	if ms.Spec.Weights != nil {
		initcontainer.AddWeights(&pod.Spec, weightsmount.Files{Spec: ms.Spec.Weights, Namespace: ms.Namespace}, "")
		initcontainer.RequestExpectedDiskSpace(&pod.Spec, ms)
	}
	var ranges corev1.LimitRangeList
	err := c.List(ctx, &ranges, client.InNamespace(ms.Namespace))
	switch {
	case err == nil && len(ranges.Items) == 0:
		return pod, nil
	case err != nil && !apierrors.IsForbidden(err):
		return pod, fmt.Errorf("read the LimitRanges: %w", err)
	}
	if initcontainer.Of(&pod.Spec) != nil {
		dryRun, err := newDryRunClient(config, c, rest.NoWarnings{})
		if err != nil {
			return pod, err
		}
		adjustForLimitRanges(ctx, dryRun, &pod)
	}
	return pod, nil
}

// adjustForLimitRanges uses dry runs to give the download container the resources that the manager would choose to
// satisfy the LimitRanges. A quota error means that the Pod has passed the LimitRanges, because the API server checks
// quotas last. After any other error, for example if the user may not create Pods, the disk space for the weights is
// unknown and is omitted.
func adjustForLimitRanges(ctx context.Context, dryRun client.Client, pod *corev1.Pod) {
	err := initcontainer.UntilAdmitted(pod, func(pod *corev1.Pod) error { return dryRun.Create(ctx, pod.DeepCopy()) })
	if err != nil && !capacity.IsQuotaRefusal(err.Error()) {
		initcontainer.RemoveConcessions(&pod.Spec)
	}
}

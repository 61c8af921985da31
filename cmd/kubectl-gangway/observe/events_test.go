package observe_test

import (
	"context"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/discovery"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/observe"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// olderJobs makes each Job look late, because a test cannot set the creation time in an API server.
type olderJobs struct{ client.Client }

func (c olderJobs) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	err := c.Client.Get(ctx, key, into, opts...)
	if job, isJob := into.(*batchv1.Job); isJob {
		job.CreationTimestamp = metav1.NewTime(time.Now().Add(-time.Hour))
	}
	return err
}

// The controllers select these Events by fields that the API server evaluates, and that no cache has an index for.
func TestWarningOfALateDownloadIsRead(t *testing.T) {
	ms := gangwaytesting.Sample().Namespace(shared.Namespace(t, nil)).Obj()
	ms.Spec.SchedulerName, ms.Spec.Weights = corev1.DefaultSchedulerName, &workloadv1alpha1.WeightsSpec{Model: "org/m", ClaimName: "models"}
	job := &batchv1.Job{
		Namespace: ms.Namespace, Name: weightsjob.Name(ms), OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
	}
	job.Spec.Template.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "download", Image: "tools"}}}
	create(t, job)
	event := func(name, eventType string) *corev1.Event {
		return &corev1.Event{
			Namespace: ms.Namespace, Name: name, Type: eventType, Message: name,
			InvolvedObject: corev1.ObjectReference{Kind: "Job", Namespace: ms.Namespace, Name: job.Name, UID: job.UID},
		}
	}
	create(t, event("created", corev1.EventTypeNormal), event("exceeded-quota", corev1.EventTypeWarning))

	o, err := observe.New(observe.Cluster(olderJobs{shared.Client}, discovery.NewDiscoveryClientForConfigOrDie(shared.Config)))
	if err != nil {
		t.Fatal(err)
	}
	s, err := o.ModelServing(t.Context(), ms)
	if err != nil || s.Weights.Warning != "exceeded-quota" {
		t.Errorf("the warning is %q, and the error is %v", s.Weights.Warning, err)
	}
}

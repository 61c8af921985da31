package validating_test

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

func sizeMessages() messageCase {
	chat := metav1.ObjectMeta{Name: "chat"}
	queue := &gangwayv1alpha1.BackendLBPolicy{ObjectMeta: chat}
	queue.Spec.Queue = &gangwayv1alpha1.BackendQueue{RequestsPerServer: 32}
	scaler := &gangwayv1alpha1.ModelAutoscaler{ObjectMeta: chat, Spec: gangwayv1alpha1.ModelAutoscalerSpec{TargetRequests: 24}}
	return messageCase{"a VLLMService that is smaller than its queue and its autoscaler say", func() (field.ErrorList, []validating.Warning) {
		return nil, validating.ModelSize(&aiinfrav1alpha1.VLLMService{ObjectMeta: chat}, queue, map[string]*gangwayv1alpha1.ModelAutoscaler{"": scaler})
	}}
}

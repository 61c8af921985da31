package webhooks

import (
	"context"
	"encoding/json"

	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// pathAIService is the path of warnAboutAIService.
const pathAIService = "/validate-gangway-dev-v1alpha1-aiservice"

// warnAboutAIService allows every request. It exists because the rules of a CRD can reject an object, but cannot warn.
func warnAboutAIService(_ context.Context, req admission.Request) admission.Response {
	response := admission.Allowed("")
	service := &gangwayv1alpha1.AIService{}
	if err := json.Unmarshal(req.Object.Raw, service); err != nil {
		return response.WithWarnings("the AIService was not checked: " + err.Error())
	}
	for _, warning := range validating.AIService(service) {
		response = response.WithWarnings(warning.String())
	}
	return response
}

// Package modelbackends tells the control plane which backends are model servers, which of a model's Pods receive
// requests, and on which ports and under which model names they serve.
package modelbackends

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// AnnotationModelServer, when set to "true" on a Service, marks its endpoints as model servers although Gangway does
// not run them.
const AnnotationModelServer = "gangway.dev/model-server"

// IsModelService reports whether the endpoints of a Service are model servers.
func IsModelService(service *corev1.Service) bool {
	return modelinfo.ControllerOf(service).IsModel() || service.Annotations[AnnotationModelServer] == "true"
}

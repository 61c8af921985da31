// Package modelbackends decides which backends are model servers, and which Pods of a ModelServing get requests.
package modelbackends

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// AnnotationModelServer is "true" on a Service of model servers that Gangway does not run.
const AnnotationModelServer = "gangway.dev/model-server"

// IsModelService reports whether the endpoints of a Service are model servers.
func IsModelService(service *corev1.Service) bool {
	return modelinfo.ControllerOf(service).IsModel() || service.Annotations[AnnotationModelServer] == "true"
}

package validating

import (
	"fmt"
	"strings"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

// fieldPair is a field of the Pod template and that of a VLLMService. One that ends with "." keeps the rest of its path.
type fieldPair struct{ template, vllmService string }

// vllmServiceFields omits the fields of the Pod spec that have the same name in both.
var vllmServiceFields = []fieldPair{
	{"labels", "spec.labels"},
	{"annotations", "spec.podAnnotations"},
	{"spec.securityContext.", "spec.podSecurityContext."},
	{"spec.containers[0].ports[0]", "spec.port"},
	{"spec.containers[0].args", "spec.extraArgs"},
	{"spec.containers[0].startupProbe.httpGet.", "spec.startupProbe."},
	{"spec.containers[0].livenessProbe.httpGet.", "spec.livenessProbe."},
	{"spec.containers[0].readinessProbe.httpGet.", "spec.readinessProbe."},
	{"spec.containers[0].", "spec."},
}

// volumeFields returns the fields of the volumes and mounts that Gangway adds after those of the user.
func volumeFields(s *aiinfrav1alpha1.VLLMServiceSpec) []fieldPair {
	var fields []fieldPair
	volume, mount := len(s.Volumes), len(s.VolumeMounts)
	add := func(volumeField, mountField string) {
		fields = append(fields,
			fieldPair{fmt.Sprintf("spec.volumes[%d]", volume), volumeField},
			fieldPair{fmt.Sprintf("spec.containers[0].volumeMounts[%d]", mount), mountField})
		volume, mount = volume+1, mount+1
	}
	if s.Storage.PVCName != "" {
		add("spec.storage.pvcName", "spec.storage.mountPath")
	}
	if s.ShmSize != nil {
		add("spec.shmSize", "spec.shmSize")
	}
	if s.Storage.SubPath != "" { // The API server reports it without an index.
		fields = append(fields, fieldPair{"spec.containers[0].volumeMounts.subPath", "spec.storage.subPath"})
	}
	return fields
}

// inVLLMService returns the fieldMapper for a VLLMService.
func inVLLMService(s *aiinfrav1alpha1.VLLMServiceSpec) fieldMapper {
	fields := append(volumeFields(s), vllmServiceFields...)
	return func(_, field string) string {
		for _, f := range fields {
			if rest, ok := strings.CutPrefix(field, f.template); ok {
				if strings.HasSuffix(f.template, ".") {
					return f.vllmService + rest
				}
				return f.vllmService
			}
		}
		return field
	}
}

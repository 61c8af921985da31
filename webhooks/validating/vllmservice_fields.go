package validating

import (
	"fmt"
	"strings"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
)

// fieldPair maps a path prefix in the Pod template to the corresponding VLLMService field. If the prefix ends with ".",
// the remainder of the path is kept.
type fieldPair struct{ template, vllmService string }

// vllmServiceFields maps Pod template paths to VLLMService fields. It omits the Pod spec fields that have the same path
// in both.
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

// volumeFields maps the volumes and mounts that Gangway appends after the user's own to the VLLMService fields that
// they come from.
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
	if s.Storage.SubPath != "" { // The API server reports a subPath error without the mount's index.
		fields = append(fields, fieldPair{"spec.containers[0].volumeMounts.subPath", "spec.storage.subPath"})
	}
	return fields
}

// inVLLMService returns a fieldMapper that translates Pod template paths into the VLLMService fields that they come
// from.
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

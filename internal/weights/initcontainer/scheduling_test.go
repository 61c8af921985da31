package initcontainer

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

func TestRemovePreferenceKeepsTheUsersNodes(t *testing.T) {
	type terms = []corev1.PreferredSchedulingTerm
	onNode := corev1.VolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: "/mnt/models"}}
	for name, c := range map[string]struct {
		own          terms
		isInTemplate bool
		volume       corev1.VolumeSource
		withFiles    []string
	}{
		"no preference of the user":        {volume: onNode, withFiles: []string{"a", "b"}},
		"a node beside those with files":   {own: terms{preferenceFor("mine", 100)}, volume: onNode, withFiles: []string{"a", "mine"}},
		"a node, and none with files":      {own: terms{preferenceFor("mine", 80)}, volume: onNode},
		"a term that looks like Gangway's": {own: terms{preferenceFor("mine", 100)}, isInTemplate: true, volume: onNode},
		"the lowest weight":                {own: terms{preferenceFor("mine", 1), preferenceFor("too", 1)}, isInTemplate: true, volume: onNode, withFiles: []string{"a"}},
		"weights in each Pod":              {own: terms{preferenceFor("mine", 100)}},
	} {
		want := &corev1.PodSpec{
			InitContainers: []corev1.Container{{Name: Container}},
			Volumes:        []corev1.Volume{{Name: weightsmount.ClaimVolume, VolumeSource: c.volume}},
		}
		if c.own != nil {
			want.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: c.own}}
		}
		pod, template := want.DeepCopy(), &corev1.PodSpec{}
		if c.isInTemplate {
			template = want
		}
		PreferNodes(pod, c.withFiles)
		RemovePreference(pod, template)
		if diff := cmp.Diff(want, pod); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

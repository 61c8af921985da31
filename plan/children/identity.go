package children

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/names"
)

// Identity holds the values of the labels and annotations that Gangway sets on a Pod. Services, subgroups
// and autoscalers select Pods by the labels, and the annotations assign a Pod to its PodGroup.
type Identity struct {
	ModelServing, Group, Role, RoleID string
	// Entry is true for the entry Pod of a role replica.
	Entry bool
	// Gang is true for a Pod that Volcano schedules. Other Pods need no annotations.
	Gang bool
	// Revision is the hash of the revision that the Pod was created from, and RoleHash is the hash of the role in that
	// revision. They are "" if unknown.
	Revision, RoleHash string
}

func (id *Identity) labels() [7]value {
	entry := ""
	if id.Entry {
		entry = names.EntryValue
	}
	return [...]value{
		{names.LabelModelServing, id.ModelServing, true},
		{names.LabelGroup, id.Group, true},
		{names.LabelRole, id.Role, true},
		{names.LabelRoleID, id.RoleID, true},
		{names.LabelRevision, id.Revision, id.Revision != ""},
		{names.LabelRoleTemplateHash, id.RoleHash, id.RoleHash != ""},
		{names.LabelEntry, entry, true},
	}
}

// annotations returns the annotations that assign the Pod to its PodGroup.
func (id *Identity) annotations() [2]value {
	marks := volcano.Membership(id.Group, id.Role)
	return [...]value{{marks[0].Key, marks[0].Value, id.Gang}, {marks[1].Key, marks[1].Value, id.Gang}}
}

// value is the desired value of a label or annotation. A Pod must not have the key if the value is "".
type value struct {
	key, value string
	// known is false if the desired value is unknown, in which case the key is ignored.
	known bool
}

func (v *value) matches(current map[string]string) bool {
	if !v.known {
		return true
	}
	got, exists := current[v.key]
	if v.value == "" {
		return !exists
	}
	return got == v.value
}

func (v *value) set(in *map[string]string) {
	switch {
	case !v.known:
	case v.value == "":
		delete(*in, v.key)
	default:
		if *in == nil {
			*in = map[string]string{}
		}
		(*in)[v.key] = v.value
	}
}

// Matches reports whether a Pod has the identity's labels and annotations.
func (id *Identity) Matches(pod *corev1.Pod) bool {
	for _, l := range id.labels() {
		if !l.matches(pod.Labels) {
			return false
		}
	}
	for _, a := range id.annotations() {
		if !a.matches(pod.Annotations) {
			return false
		}
	}
	return true
}

// Restore returns a copy of pod with the identity's labels and annotations. Everything else is unchanged.
func (id *Identity) Restore(pod *corev1.Pod) *corev1.Pod {
	pod = pod.DeepCopy()
	id.set(pod)
	return pod
}

func (id *Identity) set(pod *corev1.Pod) {
	for _, l := range id.labels() {
		l.set(&pod.Labels)
	}
	for _, a := range id.annotations() {
		a.set(&pod.Annotations)
	}
}

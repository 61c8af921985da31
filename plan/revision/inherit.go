package revision

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/plugins"
)

// annotationInherited holds the values that are missing from a revision's immutable data because an earlier manager did
// not store them. On new revisions, its value is nothingInherited.
const (
	annotationInherited = "gangway.dev/inherited"
	nothingInherited    = "{}"
)

type inherited struct {
	SchedulerName string                        `json:"schedulerName,omitempty"`
	Plugins       []workloadv1alpha1.PluginSpec `json:"plugins,omitempty"`
}

// Inherit completes the revisions that Kthena or an earlier Gangway release created, so that they do not differ from
// the spec merely because of values that were never stored: the plugins and, for Kthena before v1.1, the scheduler. It
// returns owned with those revisions replaced by annotated copies. The caller stores the copies, and sets
// status.pluginsRecorded once none are left.
func Inherit(ms *workloadv1alpha1.ModelServing, owned []*appsv1.ControllerRevision) []*appsv1.ControllerRevision {
	if ms.Status.PluginsRecorded {
		return owned
	}
	effective, onlyKthena := plugins.Effective(ms.Spec.Plugins), true
	for _, r := range owned {
		var d struct{ Plugins, Roles []json.RawMessage }
		if err := json.Unmarshal(r.Data.Raw, &d); err == nil && len(d.Plugins) > 0 {
			return owned // Only the status was lost, as in a restore from a backup.
		}
		onlyKthena = onlyKthena && len(d.Roles) == 0
	}
	all := slices.Clone(owned)
	for i, r := range all {
		in := inherited{Plugins: effective}
		// Kthena does not allow the scheduler to change, so its revisions used the spec's scheduler. Gangway allows the
		// change, but then a Gangway revision exists too.
		if onlyKthena && decodeKthena(r.Data.Raw).SchedulerName != ms.Spec.SchedulerName {
			in.SchedulerName = ms.Spec.SchedulerName
		}
		raw, err := json.Marshal(in)
		inheritsSomething := err == nil && string(raw) != nothingInherited
		if inheritsSomething && r.Annotations[annotationInherited] == "" {
			all[i] = r.DeepCopy()
			metav1.SetMetaDataAnnotation(&all[i].ObjectMeta, annotationInherited, string(raw))
		}
	}
	return all
}

// addInherited completes the data with the values that Inherit recorded on the revision. It ignores a malformed
// annotation.
func (d *data) addInherited(rev *appsv1.ControllerRevision) {
	raw := rev.Annotations[annotationInherited]
	if raw == "" || raw == nothingInherited {
		return
	}
	var in inherited
	if err := json.Unmarshal([]byte(raw), &in); err == nil {
		d.SchedulerName, d.Plugins = cmp.Or(in.SchedulerName, d.SchedulerName), in.Plugins
	}
}

func sameBytes(a, b *appsv1.ControllerRevision) bool {
	return bytes.Equal(a.Data.Raw, b.Data.Raw) &&
		cmp.Or(a.Annotations[annotationInherited], nothingInherited) == cmp.Or(b.Annotations[annotationInherited], nothingInherited)
}

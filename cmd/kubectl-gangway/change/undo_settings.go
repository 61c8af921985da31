package change

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/prefilldecode"
	"github.com/gangway-serving/gangway/internal/spec/undosettings"
	"github.com/gangway-serving/gangway/plan/revision"
	"github.com/gangway-serving/gangway/plan/rollout"
)

// dependentFields lists the spec fields that are not stored in a revision's template but refer to it. A rollback
// restores such a field if isStale reports that the current value belongs to the newer template. Otherwise, it keeps
// the user's latest value.
//
// TestUndoDecidesOnEveryField fails until a new API field is either listed here or declared independent of the
// template.
var dependentFields = []struct {
	path    string
	isStale func(c *comparison, path string) bool
}{
	{"gatewayRef", func(c *comparison, _ string) bool { return c.now.Spec.GatewayRef == nil || c.lastEditAddedGatewayRef }},
	{"gatewayRef.role", (*comparison).hasOtherRequestRoles},
	{"gatewayRef.prefillDecode", (*comparison).hasOtherRequestRoles},
	{"gatewayRef.port", func(c *comparison, _ string) bool { return c.hadGatewayRef() }},
	// The gang policy depends on the roles, because a gang does not require the roles that the policy omits. It also
	// depends on the scheduler, because the default scheduler forms gangs only if gangPolicy is set.
	{"template.gangPolicy", func(c *comparison, _ string) bool { return c.changedRoles.Len() > 0 || c.hasOtherScheduler() }},
	{"template.networkTopology", func(c *comparison, _ string) bool {
		return c.changedRoles.Len() > 0 || c.hasOtherScheduler() || c.hasOtherWorkers()
	}},
	{"rolloutStrategy.roleCoordination", (*comparison).namesChangedRole},
	{"rolloutStrategy.evictionStrategy", (*comparison).namesChangedRole},
	{"weights.secretName", (*comparison).wasRemovedWithWeights},
	{"weights.image", (*comparison).wasRemovedWithWeights},
	{"weights.jobPod", func(c *comparison, path string) bool { return c.wasRemovedWithWeights(path) || c.jobLosesVolume() }},
}

// roleLimits lists the rollout limits of a role. They are reset to the target revision's effective values if the
// rollback adds the role back or scales it up from zero.
var roleLimits = []string{"maxUnavailable", "maxSurge", "partition"}

// accessFields lists the gatewayRef fields that determine who can reach the model. Clients and access policies depend
// on them, so a rollback does not change them. Instead, it warns if the target revision ran with different values.
var accessFields = []string{"name", "namespace", "sectionName", "host", "allowedNamespaces", "paths", "transferParams", "cors"}

// comparison holds the model before a rollback and the settings that the target revision recorded, to decide which
// settings the rollback must restore.
type comparison struct {
	// now is the model before the rollback, and restored is the same model with the target revision's template.
	now, restored *workloadv1alpha1.ModelServing
	// earlier holds the settings that the target revision recorded. nowValues and earlierValues are the current spec
	// and the recorded spec as JSON values.
	earlier                  *workloadv1alpha1.ModelServing
	nowValues, earlierValues map[string]any
	// changedRoles are the roles that the rollback adds or removes.
	changedRoles sets.Set[string]
	// lastEditAddedGatewayRef is true if the edit that is being undone also added the gatewayRef, in which case the
	// rollback removes the gatewayRef.
	lastEditAddedGatewayRef bool
}

// restoreSettings restores the dependentFields in obj, which already contains the target revision's template. It
// returns warnings about the values that it kept or guessed.
func (r rollback) restoreSettings(obj *unstructured.Unstructured) (warnings []string, err error) {
	restored, err := decodeModelServing(obj)
	if err != nil {
		return nil, err
	}
	record := undosettings.Read(r.target)
	if record == nil {
		return r.inferSettings(obj, restored)
	}
	c, err := r.compare(obj, restored, record)
	if err != nil {
		return nil, err
	}
	for _, field := range dependentFields {
		if !field.isStale(c, field.path) {
			continue
		}
		if err := setSpecField(obj, field.path, valueAt(c.earlierValues, field.path)); err != nil {
			return nil, err
		}
	}
	if err := c.restoreRoles(obj, revision.RecordedReplicas(r.target)); err != nil {
		return nil, err
	}
	switch {
	case r.ms.Spec.GatewayRef == nil || c.lastEditAddedGatewayRef:
		return nil, nil
	case c.hadGatewayRef():
		return c.describeAccess(r.target.Revision), nil
	}
	warnings, err = r.guessRequestRoles(obj, restored)
	return append(warnings, fmt.Sprintf("revision %d had no spec.gatewayRef, but its Pods now receive requests for %s; "+
		"to prevent this, remove spec.gatewayRef", r.target.Revision, r.ms.Spec.GatewayRef.Host)), err
}

func (r rollback) compare(obj *unstructured.Unstructured, restored *workloadv1alpha1.ModelServing, record *undosettings.Record) (*comparison, error) {
	// The record is also decoded as untyped JSON, because a newer manager may have stored fields that this program's Go
	// types lack.
	var untyped struct {
		Spec map[string]any `json:"spec"`
	}
	if err := utiljson.Unmarshal([]byte(r.target.Annotations[undosettings.Annotation]), &untyped); err != nil {
		return nil, fmt.Errorf("read the settings of ControllerRevision %q: %w", r.target.Name, err)
	}
	nowValues, _, err := unstructured.NestedMap(obj.Object, "spec")
	return &comparison{
		now: r.ms, restored: restored, earlier: &workloadv1alpha1.ModelServing{Spec: record.Spec},
		nowValues: nowValues, earlierValues: untyped.Spec,
		changedRoles:            roleSet(r.ms).SymmetricDifference(roleSet(restored)),
		lastEditAddedGatewayRef: record.Spec.GatewayRef == nil && r.undoesEditWithGatewayRef(),
	}, err
}

// undoesEditWithGatewayRef reports whether the rollback reverts exactly one template edit, and that edit came with a
// gatewayRef. If the user added the gatewayRef in a separate edit, removing it would cause an unintended outage.
func (r rollback) undoesEditWithGatewayRef() bool {
	update, isNew, _, err := revision.Resolve(r.ms, r.revisions)
	isBetween := func(rev *appsv1.ControllerRevision) bool {
		return rev.Revision > r.target.Revision && rev.Name != update.Name
	}
	if err != nil || slices.ContainsFunc(r.revisions, isBetween) {
		return false
	}
	record := undosettings.Read(update)
	return isNew || record != nil && record.Spec.GatewayRef != nil && !record.GatewayRefAddedLater
}

func (c *comparison) hadGatewayRef() bool { return c.earlier.Spec.GatewayRef != nil }

// hasOtherRequestRoles reports whether the target revision sent requests to different roles than the current spec, or
// used a different protocol between prefill and decode. It ignores minPromptBytes, which only tunes the same pair of
// roles.
func (c *comparison) hasOtherRequestRoles(string) bool {
	now, earlier := engine.RouteOf(c.now), engine.RouteOf(c.earlier)
	now.Models, now.Port = earlier.Models, earlier.Port
	return c.hadGatewayRef() && !equality.Semantic.DeepEqual(now, earlier)
}

func (c *comparison) hasOtherScheduler() bool {
	return c.now.Spec.SchedulerName != c.restored.Spec.SchedulerName
}

func (c *comparison) hasOtherWorkers() bool {
	return slices.ContainsFunc(c.now.Spec.Template.Roles, func(now workloadv1alpha1.Role) bool {
		return slices.ContainsFunc(c.restored.Spec.Template.Roles, func(restored workloadv1alpha1.Role) bool {
			return restored.Name == now.Name && restored.WorkerReplicas != now.WorkerReplicas
		})
	})
}

func (c *comparison) namesChangedRole(path string) bool {
	return namesAny(valueAt(c.nowValues, path), c.changedRoles) || namesAny(valueAt(c.earlierValues, path), c.changedRoles)
}

// namesAny reports whether a JSON value contains one of the names, as a key or as a string.
func namesAny(value any, names sets.Set[string]) bool {
	text := asJSON(value)
	return slices.ContainsFunc(names.UnsortedList(), func(name string) bool { return strings.Contains(text, asJSON(name)) })
}

// wasRemovedWithWeights reports whether the edit that replaced the weights also removed the download setting at path. A
// setting that has a newer value is kept, because the earlier Secret or image might no longer exist.
func (c *comparison) wasRemovedWithWeights(path string) bool {
	now, restored := revision.TemplateOf(c.now).Weights, revision.TemplateOf(c.restored).Weights
	return restored != nil && !equality.Semantic.DeepEqual(now, restored) && valueAt(c.nowValues, path) == nil
}

// jobLosesVolume reports whether an init container of the download Job mounts a volume that exists only in the newer
// template.
func (c *comparison) jobLosesVolume() bool {
	weights := c.restored.Spec.Weights
	if weights == nil || weights.JobPod == nil {
		return false
	}
	lost := volumeSet(c.now).Difference(volumeSet(c.restored))
	return slices.ContainsFunc(weights.JobPod.InitContainers, func(container corev1.Container) bool {
		return slices.ContainsFunc(container.VolumeMounts, func(mount corev1.VolumeMount) bool { return lost.Has(mount.Name) })
	})
}

// restoreRoles restores the per-role fields that are not part of the role's template. These are the rollout limits and,
// if an edit has replaced the role by scaling it to zero, its replica count.
func (c *comparison) restoreRoles(obj *unstructured.Unstructured, replicas map[string]int32) error {
	roles, err := rolesOf(obj)
	if err != nil {
		return err
	}
	earlierRoles, err := rolesOf(&unstructured.Unstructured{Object: map[string]any{"spec": c.earlierValues}})
	if err != nil {
		return err
	}
	isReorganized := c.changedRoles.Len() > 0 || c.hadGatewayRef() && requestRoles(c.now) != requestRoles(c.earlier)
	for i, role := range roles {
		name := c.restored.Spec.Template.Roles[i].Name
		count := ptr.Deref(c.restored.Spec.Template.Roles[i].Replicas, 1)
		// An edit can replace a role by scaling it to zero. The earlier revision cannot serve without that role.
		isScaledUp := isReorganized && count == 0 && replicas[name] > 0
		if isScaledUp {
			count = replicas[name]
			role["replicas"] = int64(count)
		}
		// The earlier limits are restored only if the target used RoleRollingUpdate. Otherwise they had no effect, and
		// admission did not validate them.
		j := slices.IndexFunc(earlierRoles, func(earlier map[string]any) bool { return earlier["name"] == name })
		if (c.changedRoles.Has(name) || isScaledUp) && j >= 0 {
			for _, field := range roleLimits {
				delete(role, field)
				if value := earlierRoles[j][field]; value != nil && rollout.IsRoleRollingUpdate(&c.earlier.Spec) {
					role[field] = value
				}
			}
		}
		// The gang's minimum is capped, because the role may have been scaled down since the restored gang policy was
		// in use.
		required, _ := valueAt(obj.Object, "spec.template.gangPolicy.minRoleReplicas").(map[string]any)
		if minimum, _ := required[name].(int64); minimum > int64(count) {
			required[name] = int64(count)
		}
	}
	// Remove a role's maxUnavailable if admission would reject it. Admission accepts maxUnavailable: 0 without maxSurge
	// only while a role has no replicas.
	restored, err := decodeModelServing(obj)
	for i, role := range roles {
		if err == nil && isRejected(restored, fmt.Sprintf("spec.template.roles[%d].maxUnavailable", i)) {
			delete(role, "maxUnavailable")
		}
	}
	return err
}

// describeAccess returns a warning if the current gatewayRef, which the rollback keeps, exposes the target revision's
// Pods differently than when that revision last ran.
func (c *comparison) describeAccess(number int64) []string {
	earlier := map[string]any{}
	for _, field := range accessFields {
		if was := valueAt(c.earlierValues, "gatewayRef."+field); !fields.Equal(was, valueAt(c.nowValues, "gatewayRef."+field)) {
			earlier[field] = was
		}
	}
	if len(earlier) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("undo does not change who can reach the model, but revision %d ran with other values in spec.gatewayRef: %s", number, asJSON(earlier))}
}

// describeSettings returns a warning for each field that a rollback has changed although it is not part of the
// revision's template.
func describeSettings(before, after *unstructured.Unstructured, number int64) (warnings []string) {
	lastDescribed := "" // The warning about a field also covers the fields below it.
	for _, field := range dependentFields {
		path := "spec." + field.path
		was, is := valueAt(before.Object, path), valueAt(after.Object, path)
		switch {
		case fields.Equal(was, is), strings.HasPrefix(path, lastDescribed+"."):
		case path == "spec.gatewayRef" && was != nil && is != nil: // The gatewayRef's fields have their own entries.
		case strings.HasPrefix(path, "spec.weights.") && valueAt(after.Object, "spec.weights") == nil:
		default:
			lastDescribed = path
			warnings = append(warnings, describeRestored(path, was, is, number))
		}
	}
	// Errors are ignored because both objects were decoded as ModelServings, so they have roles.
	rolesBefore, _ := rolesOf(before)
	rolesAfter, _ := rolesOf(after)
	for _, is := range rolesAfter {
		i := slices.IndexFunc(rolesBefore, func(was map[string]any) bool { return was["name"] == is["name"] })
		if i >= 0 && !fields.Equal(rolesBefore[i]["replicas"], is["replicas"]) {
			warnings = append(warnings, fmt.Sprintf("for revision %d, undo scales role %s from 0 to %v", number, is["name"], is["replicas"]))
		}
	}
	return warnings
}

// describeRestored returns the warning that a rollback has changed or removed the field at path. A nil value means that
// the field is not set.
func describeRestored(path string, was, is any, number int64) string {
	if is == nil {
		return fmt.Sprintf("for revision %d, undo removes %s, which was %s", number, path, asJSON(was))
	}
	return fmt.Sprintf("for revision %d, undo sets %s to %s", number, path, asJSON(is))
}

// requestRoles returns the role that receives requests, and the prefill role if there is one.
func requestRoles(ms *workloadv1alpha1.ModelServing) [2]string {
	return [2]string{engine.RequestRole(ms), prefilldecode.Of(ms).PrefillRole}
}

func roleSet(ms *workloadv1alpha1.ModelServing) sets.Set[string] {
	return sets.New(roleNames(ms.Spec.Template.Roles)...)
}

func volumeSet(ms *workloadv1alpha1.ModelServing) sets.Set[string] {
	all := sets.New[string]()
	for i := range ms.Spec.Template.Roles {
		for _, volume := range ms.Spec.Template.Roles[i].EntryTemplate.Spec.Volumes {
			all.Insert(volume.Name)
		}
	}
	return all
}

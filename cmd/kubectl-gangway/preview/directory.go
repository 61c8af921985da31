package preview

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	"github.com/gangway-serving/gangway/plan/route"
)

// manifestUID is the prefix of the placeholder UID for an object that comes from a previously applied manifest instead
// of from a cluster.
const manifestUID = "manifest"

// manifestAge is how long ago the manifests under --from-dir are assumed to have been applied. It is long enough for
// all deadlines to have passed.
const manifestAge = 24 * time.Hour

func isManifest(obj metav1.Object) bool { return strings.HasPrefix(string(obj.GetUID()), manifestUID) }

// directory returns a simulated cluster in the state that results from applying the manifests under --from-dir. Objects
// that were exported from a cluster keep their recorded state.
func (o *options) directory(ctx context.Context, namespace string, schemas admission.Schemas, input []*unstructured.Unstructured) (*simulator, error) {
	all, err := o.readStored(ctx, namespace, schemas)
	if err != nil {
		return nil, err
	}
	routes := routesOf(slices.Concat(all, input))
	applied := o.Clock.Now().Add(-manifestAge)
	manifests := slices.DeleteFunc(slices.Clone(all), func(obj *unstructured.Unstructured) bool { return !isManifest(obj) })
	sortByLikelyAge(manifests)
	for i, obj := range manifests {
		obj.SetCreationTimestamp(metav1.NewTime(applied.Add(time.Duration(i-len(manifests)) * time.Second)))
		obj.SetUID(uidOf(manifestUID, obj, routes))
	}
	store := memoryclient.New(nil)
	for _, obj := range all {
		if err := store.Put(obj); err != nil {
			return nil, err
		}
	}
	if err := assumePlatform(ctx, store, slices.Concat(all, input)); err != nil {
		return nil, err
	}
	if err := scaleManifests(ctx, store, manifests, o.Clock.Now()); err != nil {
		return nil, err
	}
	cluster, err := newSimulator(store)
	if err != nil {
		return nil, err
	}
	models := slices.DeleteFunc(manifests, func(obj *unstructured.Unstructured) bool { return !isModel(obj) })
	if err := cluster.settle(ctx, models, applied); err != nil {
		return nil, err
	}
	return cluster, nil
}

// readStored returns the objects under --from-dir as the API server would have stored them.
func (o *options) readStored(ctx context.Context, namespace string, schemas admission.Schemas) (all []*unstructured.Unstructured, _ error) {
	existing, err := o.readDir()
	if err != nil {
		return nil, err
	}
	seen := map[objectID]*unstructured.Unstructured{}
	for _, obj := range slices.Backward(existing) {
		obj.SetNamespace(cmp.Or(obj.GetNamespace(), namespace))
		invalid, err := markStored(ctx, obj, schemas)
		if err != nil {
			return nil, fmt.Errorf("read %s %q under %s: %w", obj.GetKind(), obj.GetName(), o.fromDir, err)
		}
		switch later := seen[idOf(obj)]; {
		case len(invalid) > 0 && !o.fromKthena:
			// An invalid manifest is not an error, because the input may correct it. With --from-kthena it is kept,
			// because Kthena's CRD has different rules.
			o.note(fmt.Sprintf("%s %q under %s cannot have been applied, so the plan ignores it: %v", obj.GetKind(), obj.GetName(), o.fromDir, invalid[0]))
		case later == nil:
			all, seen[idOf(obj)] = append(all, obj), obj
		case len(changes(obj, later)) > 0:
			o.note(fmt.Sprintf("%s %q has different definitions under %s, and the plan uses the last one, as kubectl apply does", obj.GetKind(), obj.GetName(), o.fromDir))
		}
	}
	slices.Reverse(all)
	return all, nil
}

// markStored modifies an object to look as if a cluster had stored it. If the object is a manifest instead of an export
// from a cluster, markStored also returns its CRD validation errors.
func markStored(ctx context.Context, obj *unstructured.Unstructured, schemas admission.Schemas) (field.ErrorList, error) {
	if obj.GetUID() != "" {
		return nil, addDefaults(obj, schemas)
	}
	manifest, err := obj.MarshalJSON()
	if err != nil {
		return nil, err
	}
	obj.SetAnnotations(withEntry(obj.GetAnnotations(), corev1.LastAppliedConfigAnnotation, string(manifest)))
	obj.SetUID(manifestUID)
	obj.SetGeneration(1)
	if err := addDefaults(obj, schemas); err != nil {
		return nil, err
	}
	if isPlanned(obj) {
		delete(obj.Object, "status") // An autoscaler's default status would suggest that it is not working yet.
	}
	return schemas.Validate(ctx, obj, nil), nil
}

// addDefaults adds the defaults and other values that a cluster sets on a new object right away, limited to what
// Gangway reads.
func addDefaults(obj *unstructured.Unstructured, schemas admission.Schemas) error {
	switch kind := obj.GroupVersionKind(); {
	case kind == namespaceKind:
		obj.SetLabels(withEntry(obj.GetLabels(), corev1.LabelMetadataName, obj.GetName()))
	case kind.Group == volcano.API.GangKind().Group && kind.Kind == "Queue" && obj.Object["status"] == nil:
		obj.Object["status"] = map[string]any{"state": "Open"}
	case isClaim(obj):
		convertClaim(obj)
	}
	_, err := schemas.Default(obj)
	return err
}

func withEntry(m map[string]string, key, value string) map[string]string {
	if m == nil {
		m = map[string]string{}
	}
	m[key] = value
	return m
}

// uidOf returns a UID for an object that no API server has stored. A model with a gatewayRef gets a unique UID, because
// the planner distinguishes the models on a hostname by UID. Any other object gets only the prefix. The UID is never
// random, because the name of a download Job contains a hash of the UID.
func uidOf(prefix string, obj *unstructured.Unstructured, routes []route.Input) types.UID {
	if !slices.ContainsFunc(routes, func(in route.Input) bool { return isOwner(in.Owner, obj) }) {
		return types.UID(prefix)
	}
	return types.UID(strings.Join([]string{prefix, obj.GetKind(), obj.GetNamespace(), obj.GetName()}, "."))
}

func isOwner(owner route.Owner, obj *unstructured.Unstructured) bool {
	return owner.Kind == obj.GetKind() && owner.Namespace == obj.GetNamespace() && owner.Name == obj.GetName()
}

// sortByLikelyAge sorts manifests from oldest to newest. It keeps the order in which kubectl applies the files, except
// that a model that allows other namespaces to use its hostname comes before their models. The oldest model decides who
// may use a hostname, and the files presumably describe a working cluster.
func sortByLikelyAge(manifests []*unstructured.Unstructured) {
	routes := routesOf(manifests)
	refused := map[*unstructured.Unstructured]int{}
	for _, obj := range manifests {
		i := slices.IndexFunc(routes, func(in route.Input) bool { return isOwner(in.Owner, obj) })
		if i < 0 {
			continue
		}
		claim, namespaces := routes[i].Claim(), sets.New[string]()
		for _, other := range routes {
			if shareAHost(routes[i], other) && !claim.Allows(other.Owner.Namespace) {
				namespaces.Insert(other.Owner.Namespace)
			}
		}
		refused[obj] = len(namespaces)
	}
	slices.SortStableFunc(manifests, func(a, b *unstructured.Unstructured) int { return cmp.Compare(refused[a], refused[b]) })
}

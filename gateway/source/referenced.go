package source

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/input"
)

// referenced provides the Secrets or ConfigMaps that other objects refer to. The informer watches only metadata, so the
// contents of unreferenced objects are never read.
type referenced[T client.Object] struct {
	*kind[*metav1.PartialObjectMetadata]
	empty T
	// sameData reports whether two versions of an object have the same content.
	sameData func(a, b T) bool
	read     map[types.NamespacedName]versioned[T]
}

// versioned is a cached object, with the latest resourceVersion for which its content is known to be current.
type versioned[T client.Object] struct {
	object  T
	version string
}

func newReferenced[T client.Object](s *Source, name string, empty T, sameData func(a, b T) bool) *referenced[T] {
	metadata := &metav1.PartialObjectMetadata{}
	metadata.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(name))
	k := newKind(s, metadata, "", func(before, now *metav1.PartialObjectMetadata) bool {
		return before.ResourceVersion != now.ResourceVersion
	})
	k.name = name
	keyOf := func(o client.Object) string { return reference{name, client.ObjectKeyFromObject(o)}.key() }
	hasKeysOfIssuer := func(o client.Object) bool {
		_, isRecord := s.issuers.IDOf(o)
		return name == "ConfigMap" && isRecord
	}
	// Metadata does not show whether a change to a policy's Secret has revoked a key, so every such change is urgent.
	k.withdrawn = func(_, now *metav1.PartialObjectMetadata) bool {
		return now == nil || name == "Secret" && s.usedByPolicy(keyOf(now)) || hasKeysOfIssuer(now)
	}
	k.used = func(o *metav1.PartialObjectMetadata) bool {
		key := keyOf(o)
		return len(s.gateways.byIndex(byReference, key))+len(s.listenerSets.byIndex(byReference, key))+len(s.gatewayClasses.byIndex(byReference, key)) > 0 ||
			s.usedByPolicy(key) || s.usedByProxy(key) || s.usedByAuditLog(key) || key == s.cacheKey.reference().key() || hasKeysOfIssuer(o)
	}
	return &referenced[T]{kind: k, empty: empty, sameData: sameData}
}

func (s *Source) usedByPolicy(key string) bool {
	return slices.ContainsFunc(s.policyKinds, func(k *kind[client.Object]) bool { return len(k.byIndex(byReference, key)) > 0 })
}

// sameSecret reports whether two Secrets have the same data and labels. The labels matter because some policies may use
// a Secret only if it has a certain label.
func sameSecret(a, b *corev1.Secret) bool {
	return equality.Semantic.DeepEqual(a.Data, b.Data) && maps.Equal(a.Labels, b.Labels)
}

func sameConfigMap(a, b *corev1.ConfigMap) bool {
	return equality.Semantic.DeepEqual(a.Data, b.Data) && equality.Semantic.DeepEqual(a.BinaryData, b.BinaryData)
}

// references returns the Secrets and ConfigMaps that are referenced by this controller's GatewayClasses, by their
// Gateways and ListenerSets, and by policies.
func (s *Source) references(r *input.Resources) sets.Set[reference] {
	ourClasses, ours := sets.New[gatewayv1.ObjectName](), sets.New[types.NamespacedName]()
	references := sets.New[reference]()
	for _, class := range r.GatewayClasses {
		if class.Spec.ControllerName == s.options.Translate.ControllerName {
			ourClasses.Insert(gatewayv1.ObjectName(class.Name))
			references.Insert(referencesOf(class)...)
		}
	}
	for _, g := range r.Gateways {
		if ourClasses.Has(g.Spec.GatewayClassName) {
			ours.Insert(client.ObjectKeyFromObject(g))
			references.Insert(referencesOf(g)...)
		}
	}
	for _, l := range r.ListenerSets {
		parent := l.Spec.ParentRef
		if ours.Has(types.NamespacedName{Namespace: string(ptr.Deref(parent.Namespace, gatewayv1.Namespace(l.Namespace))), Name: string(parent.Name)}) {
			references.Insert(referencesOf(l)...)
		}
	}
	if len(ours) > 0 {
		for _, p := range r.BackendTLSPolicies {
			references.Insert(referencesOf(p)...)
		}
	}
	for _, p := range r.Policies {
		references.Insert(referencesOf(p.(client.Object))...)
	}
	return references
}

// objects returns the referenced objects of this kind that exist. It reads an object from the API server only if the
// object is new or has changed.
func (r *referenced[T]) objects(ctx context.Context, references sets.Set[reference]) ([]T, error) {
	read := map[types.NamespacedName]versioned[T]{}
	var objects []T
	for ref := range references {
		if ref.kind != r.name {
			continue
		}
		metadata := r.get(ref.NamespacedName)
		if metadata == nil {
			continue
		}
		o, exists, err := r.object(ctx, ref.NamespacedName, metadata.ResourceVersion)
		if err != nil {
			return nil, err
		}
		if exists {
			read[ref.NamespacedName] = o
			objects = append(objects, o.object)
		}
	}
	r.read = read
	r.metrics.objects.WithLabelValues(r.name).Set(float64(len(objects)))
	return objects, nil
}

// object returns the named object, and reads it from the API server unless the given version is cached. If the read
// fails and a later attempt may succeed, it returns an error instead of treating the object as missing. A translation
// without a certificate would remove the certificate's listener from the data plane.
func (r *referenced[T]) object(ctx context.Context, name types.NamespacedName, version string) (_ versioned[T], exists bool, _ error) {
	last, known := r.read[name]
	if known && last.version == version {
		return last, true, nil
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	now := r.empty.DeepCopyObject().(T)
	switch err := r.live.Get(ctx, name, now); {
	case apierrors.IsNotFound(err):
		return versioned[T]{}, false, nil
	case apierrors.IsForbidden(err):
		ctrl.LoggerFrom(ctx).Error(err, "Cannot read a referenced object", "kind", r.name, "object", name)
		return versioned[T]{}, false, nil
	case err != nil:
		return versioned[T]{}, false, fmt.Errorf("read %s %s: %w", r.name, name, err)
	case known && last.object.GetUID() == now.GetUID() && r.sameData(last.object, now):
		return versioned[T]{last.object, version}, true, nil
	default:
		return versioned[T]{now, version}, true, nil
	}
}

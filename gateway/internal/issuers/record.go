package issuers

import (
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

const (
	namePrefix = "gangway-issuer-"
	label      = "gangway.dev/issuer-keys"

	// These are the keys in a record's data. The issuer entry is only there for human readers.
	entryIssuer, entryKeys, entryProblem = "issuer", "jwks.json", "problem"
	// These annotations record when a token last triggered a fetch, and that this fetch is still running.
	annotationAskedAt, annotationFetching = "gangway.dev/asked-at", "gangway.dev/fetching"
)

// record is the ConfigMap that stores an issuer's keys. It does not store the time of a regular fetch, so such a fetch
// updates the ConfigMap only when the result changes.
type record struct{ *corev1.ConfigMap }

// Read returns the keys and the last fetch problem that are stored in an issuer's ConfigMap.
func Read(c *corev1.ConfigMap) policies.KeySet {
	known := policies.KeySet{Problem: c.Data[entryProblem]}
	// Validate the keys, because the ConfigMap may have been edited by hand.
	if keys, err := jwks.Parse([]byte(c.Data[entryKeys])); err == nil {
		known.Keys = keys.String()
	}
	return known
}

// setResult stores the result of a fetch, and reports whether the record has changed. After a failure, it keeps the
// previous keys.
func (r record) setResult(keys jwks.Set, failure error) (changed bool) {
	before := policies.KeySet{Keys: r.Data[entryKeys], Problem: r.Data[entryProblem]}
	if failure != nil {
		r.Data[entryProblem] = failure.Error()
	} else {
		r.Data[entryKeys] = keys.String()
		delete(r.Data, entryProblem)
	}
	return before != policies.KeySet{Keys: r.Data[entryKeys], Problem: r.Data[entryProblem]}
}

func (r record) keyIDs() []string {
	keys, _ := jwks.Parse([]byte(r.Data[entryKeys])) // The record may not contain any keys yet.
	return keys.IDs()
}

func (r record) askedAt() time.Time {
	at, _ := time.Parse(time.RFC3339Nano, r.Annotations[annotationAskedAt]) // A missing annotation yields the zero time, which means never.
	return at
}

func (r record) beginFetch(now time.Time) {
	metav1.SetMetaDataAnnotation(&r.ObjectMeta, annotationAskedAt, now.UTC().Format(time.RFC3339Nano))
	metav1.SetMetaDataAnnotation(&r.ObjectMeta, annotationFetching, "true")
}

func (r record) isBeingFetched() bool { return r.Annotations[annotationFetching] != "" }

func (r record) endFetch() { delete(r.Annotations, annotationFetching) }

// +kubebuilder:rbac:groups="",namespace=gangway-system,resources=configmaps,verbs=create;update;delete

// records reads and writes the ConfigMaps with the issuers' keys. They are in the control plane's namespace, where no
// team can write.
type records struct {
	namespace string
	reader    client.Reader
	writer    client.Writer
}

// NameOf returns the name of the ConfigMap that stores the key set with the given ID.
func (all records) NameOf(id string) types.NamespacedName {
	return types.NamespacedName{Namespace: all.namespace, Name: namePrefix + id}
}

// IDOf returns the key set ID of a ConfigMap, and whether the ConfigMap stores an issuer's keys at all. It is the
// inverse of NameOf.
func (all records) IDOf(configMap metav1.Object) (id string, isRecord bool) {
	id, isRecord = strings.CutPrefix(configMap.GetName(), namePrefix)
	return id, isRecord && id != "" && configMap.GetNamespace() == all.namespace
}

// get reads an issuer's record. If the ConfigMap does not exist, it returns a new record without keys.
func (all records) get(ctx context.Context, issuer policies.Issuer) (record, error) {
	name, r := all.NameOf(issuer.KeySetID), record{&corev1.ConfigMap{}}
	err := all.reader.Get(ctx, name, r.ConfigMap)
	r.Namespace, r.Name = name.Namespace, name.Name
	metav1.SetMetaDataLabel(&r.ObjectMeta, label, "true")
	if r.Data == nil {
		r.Data = map[string]string{entryIssuer: issuer.URL}
	}
	return r, client.IgnoreNotFound(err)
}

// save creates or updates a record. It fails if the ConfigMap has been written since get read it.
func (all records) save(ctx context.Context, r record) error {
	if r.ResourceVersion == "" {
		return all.writer.Create(ctx, r.ConfigMap)
	}
	return all.writer.Update(ctx, r.ConfigMap)
}

func (all records) deleteExcept(ctx context.Context, ids sets.Set[string]) error {
	var list corev1.ConfigMapList
	if err := all.reader.List(ctx, &list, client.InNamespace(all.namespace), client.HasLabels{label}); err != nil {
		return err
	}
	for i := range list.Items {
		if id, isRecord := all.IDOf(&list.Items[i]); isRecord && !ids.Has(id) {
			if err := all.writer.Delete(ctx, &list.Items[i]); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
	}
	return nil
}

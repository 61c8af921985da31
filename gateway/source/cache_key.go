package source

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// cacheKeyRetry is the delay before retrying after the cache key's Secret could not be created or read.
const cacheKeyRetry = 10 * time.Second

// cacheKey provides the key from which cache salts are derived. The seeds of response IDs and session tokens are not suitable,
// because they are UIDs, which everyone who can view a Gateway can read.
type cacheKey struct {
	name   types.NamespacedName
	live   client.Reader
	writer client.Writer
	// retry is a timer that triggers another translation after a failure.
	retry *time.Timer
	// last is the most recently read key. It stays in use if the Secret was deleted and cannot be recreated.
	last []byte
}

func (k *cacheKey) reference() reference { return reference{"Secret", k.name} }

// addTo sets r.CacheKey if any policy isolates caches. It must be called after the Secrets were read. It does not
// return an error, because other changes, such as a revoked API key, must not wait for this Secret. Without a key, only
// the routes that need the key fail closed.
func (k *cacheKey) addTo(ctx context.Context, r *input.Resources) {
	if !slices.ContainsFunc(r.Policies, isolatesCaches) {
		return
	}
	if secret, err := k.findOrCreate(ctx, r.Secrets); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Cannot get the key for cache isolation")
		k.retry.Reset(cacheKeyRetry)
	} else {
		k.last = secret.Data[policies.CacheKeyEntry]
	}
	r.CacheKey = k.last
}

func isolatesCaches(o metav1.Object) bool {
	p, isTokenPolicy := o.(*gangwayv1alpha1.TokenPolicy)
	return isTokenPolicy && policies.IsolatesCaches(&p.Spec)
}

// findOrCreate returns the Secret with the cache key, and creates it if necessary. It runs on all replicas, so that a
// policy takes effect without a leader. Only one creation succeeds, and the other replicas read its result.
func (k *cacheKey) findOrCreate(ctx context.Context, known []*corev1.Secret) (*corev1.Secret, error) {
	if i := slices.IndexFunc(known, func(s *corev1.Secret) bool { return client.ObjectKeyFromObject(s) == k.name }); i >= 0 {
		return known[i], nil
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	secret := &corev1.Secret{
		Namespace: k.name.Namespace, Name: k.name.Name,
		Data: map[string][]byte{policies.CacheKeyEntry: []byte(rand.Text() + rand.Text())},
	}
	err := k.writer.Create(ctx, secret)
	if apierrors.IsAlreadyExists(err) {
		secret = &corev1.Secret{}
		err = k.live.Get(ctx, k.name, secret)
	}
	if err != nil {
		return nil, fmt.Errorf("create or read Secret %s: %w", k.name, err)
	}
	return secret, nil
}

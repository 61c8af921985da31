// Package accessreview asks the API server which user a token belongs to, and what a user is allowed to do.
//
// The authorizers of k8s.io/apiserver do the same, but they link gRPC and text/template. That makes the manager's
// binary much larger, and the binary accounts for much of its memory.
package accessreview

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/cache"
	authenticationclient "k8s.io/client-go/kubernetes/typed/authentication/v1"
	authorizationclient "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"
)

// TTL sets how long results are cached: for token reviews, for allowed requests and for denied requests.
type TTL struct{ Token, Allowed, Denied time.Duration }

// maxCachedResults is the size of each cache. It limits the memory that unauthenticated clients can consume.
const maxCachedResults = 4096

// Reviews sends TokenReviews and SubjectAccessReviews, and caches their results.
type Reviews struct {
	tokens           authenticationclient.TokenReviewInterface
	permissions      authorizationclient.SubjectAccessReviewInterface
	ttl              TTL
	users, decisions *cache.LRUExpireCache
}

// NewReviews returns a Reviews that uses the given API server and caches results for the durations in ttl.
func NewReviews(config *rest.Config, httpClient *http.Client, ttl TTL) (*Reviews, error) {
	authentication, err := authenticationclient.NewForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("create a client for TokenReviews: %w", err)
	}
	authorization, err := authorizationclient.NewForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("create a client for SubjectAccessReviews: %w", err)
	}
	return &Reviews{
		tokens: authentication.TokenReviews(), permissions: authorization.SubjectAccessReviews(), ttl: ttl,
		users: cache.NewLRUExpireCache(maxCachedResults), decisions: cache.NewLRUExpireCache(maxCachedResults),
	}, nil
}

func (r *Reviews) authenticate(ctx context.Context, token string) (authenticationv1.TokenReviewStatus, error) {
	key := sha256.Sum256([]byte(token))
	if status, ok := r.users.Get(key); ok {
		return status.(authenticationv1.TokenReviewStatus), nil
	}
	result, err := createWithRetry(ctx, r.tokens.Create, &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token}})
	if err != nil {
		return authenticationv1.TokenReviewStatus{}, fmt.Errorf("ask the API server for the user of a token: %w", err)
	}
	r.users.Add(key, result.Status, r.ttl.Token)
	return result.Status, nil
}

// About returns a SubjectAccessReview for a user. The caller adds the attributes to check.
func About(user *authenticationv1.UserInfo) *authorizationv1.SubjectAccessReview {
	extra := make(map[string]authorizationv1.ExtraValue, len(user.Extra))
	for key, values := range user.Extra {
		extra[key] = authorizationv1.ExtraValue(values)
	}
	return &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: user.Username, UID: user.UID, Groups: user.Groups, Extra: extra,
	}}
}

// Allowed reports whether the API server allows the access that a review describes. The result may come from the cache.
func (r *Reviews) Allowed(ctx context.Context, review *authorizationv1.SubjectAccessReview) (bool, error) {
	question, err := json.Marshal(review.Spec)
	if err != nil {
		return false, fmt.Errorf("encode a SubjectAccessReview: %w", err)
	}
	key := sha256.Sum256(question)
	if allowed, ok := r.decisions.Get(key); ok {
		return allowed.(bool), nil
	}
	result, err := createWithRetry(ctx, r.permissions.Create, review)
	if err != nil {
		return false, fmt.Errorf("ask the API server for the permissions of %q: %w", review.Spec.User, err)
	}
	ttl := r.ttl.Denied
	if result.Status.Allowed {
		ttl = r.ttl.Allowed
	}
	r.decisions.Add(key, result.Status.Allowed, ttl)
	return result.Status.Allowed, nil
}

// createWithRetry creates a review and retries once on error, because client-go does not retry a POST after a broken
// connection.
func createWithRetry[T any](ctx context.Context, create func(context.Context, T, metav1.CreateOptions) (T, error), review T) (T, error) {
	if result, err := create(ctx, review, metav1.CreateOptions{}); err == nil {
		return result, nil
	}
	return create(ctx, review, metav1.CreateOptions{})
}

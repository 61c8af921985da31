package admin

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/gangway-serving/gangway/internal/kube/accessreview"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// Access configures who may use the admin API. The zero value allows everyone.
type Access struct {
	// The token files are read for each request, so that a token can be revoked without a restart.
	ReadOnlyTokenFile, FullTokenFile string
	// Reviews is the client that checks all other tokens with the API server. If it is nil, they are rejected.
	Reviews client.Writer
}

var errUnknownToken = fail(http.StatusUnauthorized, "the token is not valid, or has expired; use a new one")

// check authenticates and authorizes a request for path, and returns an error if it is rejected. owner names a
// Kubernetes user who is allowed without an RBAC permission, or is empty.
func (a Access) check(r *http.Request, path, owner string) error {
	if a == (Access{}) {
		return nil
	}
	token := r.Header.Get(adminapi.TokenHeader)
	if scheme, value, _ := strings.Cut(r.Header.Get("Authorization"), " "); token == "" && strings.EqualFold(scheme, "Bearer") {
		token = strings.TrimSpace(value)
	}
	switch ctx := r.Context(); {
	case token == "":
		return fail(http.StatusUnauthorized, "the request has no token; add the header Authorization: Bearer TOKEN")
	case hasToken(ctx, a.FullTokenFile, token):
		return nil
	case hasToken(ctx, a.ReadOnlyTokenFile, token):
		if path == snapshotPath || path == adminapi.UsagePath {
			return fail(http.StatusForbidden, "a read-only token cannot access %s; use a token from admin.fullTokenFile", path)
		}
		return nil
	case a.Reviews == nil:
		return errUnknownToken
	default:
		return a.review(ctx, token, path, owner)
	}
}

func hasToken(ctx context.Context, file, token string) bool {
	if file == "" {
		return false
	}
	tokens, err := adminapi.ReadTokens(file)
	if err != nil {
		log.FromContext(ctx).Error(err, "The admin API refuses all tokens of a file")
	}
	// Compare hashes, so that the comparison's timing reveals nothing about a token.
	hash := sha256.Sum256([]byte(token))
	return slices.ContainsFunc(tokens, func(t string) bool { return sha256.Sum256([]byte(t)) == hash })
}

// +kubebuilder:rbac:groups=authentication.k8s.io,resources=tokenreviews,verbs=create
// +kubebuilder:rbac:groups=authorization.k8s.io,resources=subjectaccessreviews,verbs=create

func (a Access) review(ctx context.Context, token, path, owner string) error {
	user, err := a.authenticate(ctx, token)
	if err != nil {
		return err
	}
	if owner != "" && user.Username == owner {
		return nil
	}
	review := accessreview.About(user)
	review.Spec.NonResourceAttributes = &authorizationv1.NonResourceAttributes{Verb: "get", Path: path}
	if err := a.Reviews.Create(ctx, review); err != nil {
		return fmt.Errorf("check the token's permissions with the API server: %w", err)
	}
	if review.Status.Allowed {
		return nil
	}
	if path == adminapi.UsagePath {
		return fail(http.StatusForbidden, "user %q is not allowed to get this usage; check that the Gateway exists, and use a token for its proxy Pods' ServiceAccount", user.Username)
	}
	role := "gangway-gateway-api-read-only"
	if path == snapshotPath {
		role = "gangway-gateway-api-full"
	}
	return fail(http.StatusForbidden, "user %q is not allowed to get %s; create a ClusterRoleBinding to the ClusterRole %s", user.Username, path, role)
}

// authenticate returns the user of a token. It accepts tokens whose audience is the admin API, and tokens for the API
// server itself.
func (a Access) authenticate(ctx context.Context, token string) (*authenticationv1.UserInfo, error) {
	for _, audiences := range [][]string{{adminapi.Audience}, nil} {
		review := &authenticationv1.TokenReview{Spec: authenticationv1.TokenReviewSpec{Token: token, Audiences: audiences}}
		if err := a.Reviews.Create(ctx, review); err != nil {
			return nil, fmt.Errorf("authenticate the token with the API server: %w", err)
		}
		if review.Status.Authenticated {
			return &review.Status.User, nil
		}
	}
	return nil, errUnknownToken
}

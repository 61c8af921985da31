package accessreview

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/client-go/rest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// reviewTimeout limits how long a metrics scrape waits for the API server.
const reviewTimeout = 30 * time.Second

// MetricsFilter returns a filter for the metrics server. It admits a request only if its bearer token belongs to a user
// who is authorized for the path.
func MetricsFilter(config *rest.Config, httpClient *http.Client) (metricsserver.Filter, error) {
	reviews, err := NewReviews(config, httpClient, TTL{Token: time.Minute, Allowed: 5 * time.Minute, Denied: 30 * time.Second})
	if err != nil {
		return nil, err
	}
	return func(log logr.Logger, next http.Handler) (http.Handler, error) {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			switch status, message, err := reviews.check(r); {
			case err != nil:
				log.Error(err, "A request for metrics is refused")
				http.Error(w, "the API server did not review the token; try again", http.StatusInternalServerError)
			case status != http.StatusOK:
				http.Error(w, message, status)
			default:
				next.ServeHTTP(w, r)
			}
		}), nil
	}, nil
}

func (r *Reviews) check(req *http.Request) (status int, message string, err error) {
	header := strings.Fields(req.Header.Get("Authorization"))
	if len(header) != 2 || !strings.EqualFold(header[0], "Bearer") {
		return http.StatusUnauthorized, "Unauthorized: the request has no token; add the header Authorization: Bearer TOKEN", nil
	}
	ctx, cancel := context.WithTimeout(req.Context(), reviewTimeout)
	defer cancel()
	token, err := r.authenticate(ctx, header[1])
	if !token.Authenticated {
		return http.StatusUnauthorized, "Unauthorized: the token is not valid, or has expired; use a new one", err
	}
	review := About(&token.User)
	review.Spec.NonResourceAttributes = &authorizationv1.NonResourceAttributes{Verb: strings.ToLower(req.Method), Path: req.URL.Path}
	if allowed, err := r.Allowed(ctx, review); !allowed {
		return http.StatusForbidden, fmt.Sprintf("Authorization denied for user %s; bind a ClusterRole with %q in nonResourceURLs", token.User.Username, req.URL.Path), err
	}
	return http.StatusOK, "", nil
}

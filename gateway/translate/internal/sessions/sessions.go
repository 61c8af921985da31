// Package sessions translates the sessionPersistence field, which appears in both route rules and BackendLBPolicies.
package sessions

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// OnEnvoy is the status note for sessionPersistence on a Gateway that runs Envoy, which supports sessions only
// partially.
const OnEnvoy = "The Gateway runs Envoy, whose session tokens reveal the server's address, are valid only within one backend, " +
	"and expire only as Permanent cookies"

// notForSessions lists the headers that cannot carry a session token, because the token would break the request or its
// response.
var notForSessions = []string{
	"authorization", "connection", "content-encoding", "content-length", "content-type", "cookie", "host", "keep-alive", "set-cookie", "te",
	"trailer", "transfer-encoding", "upgrade",
}

// Read translates a sessionPersistence field. owner is the UID of the route or policy that contains the field. By
// default, each scope gets its own cookie name. An error message starts with the name of the invalid field.
func Read(spec *gatewayv1.SessionPersistence, owner types.UID, scope string) (balancing.Session, error) {
	// The UID is a suitable seed, because it is random and all replicas know it.
	s := balancing.Session{Name: ptr.Deref(spec.SessionName, ""), Seed: string(owner)}
	switch kind := ptr.Deref(spec.Type, gatewayv1.CookieBasedSessionPersistence); kind {
	case gatewayv1.CookieBasedSessionPersistence:
		s.Name = cmp.Or(s.Name, fmt.Sprintf("gangway-session-%.4x", sha256.Sum256([]byte(scope))))
		s.Permanent = spec.CookieConfig != nil && ptr.Deref(spec.CookieConfig.LifetimeType, "") == gatewayv1.PermanentCookieLifetimeType
	case gatewayv1.HeaderBasedSessionPersistence:
		s.Name, s.Header = cmp.Or(strings.ToLower(s.Name), "x-gangway-session"), true
	default:
		return s, fmt.Errorf("type: %q is not supported; use Cookie or Header", kind)
	}
	if !httpguts.ValidHeaderFieldName(s.Name) || s.Header && slices.Contains(notForSessions, s.Name) {
		return s, fmt.Errorf("sessionName: %q is not a valid name, or has another meaning in HTTP; use one such as x-session", s.Name)
	}
	if t := spec.AbsoluteTimeout; t != nil {
		lifetime, err := time.ParseDuration(string(*t))
		if err != nil || lifetime < 0 {
			return s, fmt.Errorf("absoluteTimeout: %q is not a duration; use a value such as 1h30m", *t)
		}
		s.Lifetime = lifetime
	}
	return s, nil
}

// Package sessions translates the sessionPersistence field, which appears in both route rules and BackendLBPolicies.
package sessions

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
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

// OfRoute translates the sessionPersistence of a route rule. owner is the route's UID. By default, each scope gets its
// own cookie name. An error message starts with the name of the invalid field.
func OfRoute(spec *gatewayv1.SessionPersistence, owner types.UID, scope string) (balancing.Session, error) {
	cookie := ptr.Deref(spec.Cookie, gatewayv1.CookieConfig{})
	f := fields{
		kind: spec.Type, timeout: spec.AbsoluteTimeout, lifetime: cookie.LifetimeType, path: ptr.Deref(cookie.Path, ""),
		name: string(ptr.Deref(cookie.Name, "")), nameField: "cookie.name (sessionName before Gateway API 1.7)",
	}
	if spec.Header != nil {
		f.name, f.nameField = string(spec.Header.Name), "header.name (sessionName before Gateway API 1.7)"
	}
	return f.read(owner, scope)
}

// OfPolicy is like OfRoute, for the sessionPersistence of a BackendLBPolicy.
func OfPolicy(spec *gangwayv1alpha1.SessionPersistence, owner types.UID, scope string) (balancing.Session, error) {
	f := fields{kind: spec.Type, timeout: spec.AbsoluteTimeout, name: ptr.Deref(spec.SessionName, ""), nameField: "sessionName"}
	if spec.CookieConfig != nil {
		f.lifetime = spec.CookieConfig.LifetimeType
	}
	return f.read(owner, scope)
}

// fields are the session settings, which routes and policies spell differently.
type fields struct {
	kind     *gatewayv1.SessionPersistenceType
	timeout  *gatewayv1.Duration
	lifetime *gatewayv1.CookieLifetimeType
	path     string
	// name is the name of the cookie or header, and nameField is the field that sets it.
	name, nameField string
}

func (f fields) read(owner types.UID, scope string) (balancing.Session, error) {
	// The UID is a suitable seed, because it is random and all replicas know it.
	s := balancing.Session{Name: f.name, Seed: string(owner)}
	switch kind := ptr.Deref(f.kind, gatewayv1.CookieBasedSessionPersistence); kind {
	case gatewayv1.CookieBasedSessionPersistence:
		s.Name = cmp.Or(s.Name, fmt.Sprintf("gangway-session-%.4x", sha256.Sum256([]byte(scope))))
		s.Permanent = ptr.Deref(f.lifetime, "") == gatewayv1.PermanentCookieLifetimeType
		if f.path != "/" {
			s.Path = f.path
		}
	case gatewayv1.HeaderBasedSessionPersistence:
		s.Name, s.Header = cmp.Or(strings.ToLower(s.Name), "x-gangway-session"), true
	default:
		return s, fmt.Errorf("type: %q is not supported; use Cookie or Header", kind)
	}
	if !httpguts.ValidHeaderFieldName(s.Name) || s.Header && slices.Contains(notForSessions, s.Name) {
		return s, fmt.Errorf("%s: %q is not a valid name, or has another meaning in HTTP; use one such as x-session", f.nameField, s.Name)
	}
	if s.Path != "" && (s.Path[0] != '/' || (&http.Cookie{Name: s.Name, Path: s.Path}).Valid() != nil) {
		return s, fmt.Errorf("cookie.path: %.100q must start with a slash, and contain only printable ASCII other than semicolons; use a path such as /chat", s.Path)
	}
	if f.timeout != nil {
		lifetime, err := time.ParseDuration(string(*f.timeout))
		if err != nil || lifetime < 0 {
			return s, fmt.Errorf("absoluteTimeout: %q is not a duration; use a value such as 1h30m", *f.timeout)
		}
		s.Lifetime = lifetime
	}
	return s, nil
}

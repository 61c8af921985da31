package admin

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/internal/redact"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

func (*Server) snapshot(q *query) (rows []row, _ error) {
	for _, g := range q.gateways {
		add := func(kind, name string, content any) {
			rows = append(rows, row{gateway: g, name: kind + "/" + name, item: adminapi.Resource{
				Gateway: g.name, Version: g.version, Type: kind, Name: name, Content: redacted{content},
			}})
		}
		for _, l := range g.snapshot.Listeners {
			name := fmt.Sprint(l.Port)
			if l.UDP {
				name += "/UDP"
			}
			add("Listener", name, l)
		}
		for _, t := range g.snapshot.Tables {
			for _, h := range t.Hosts {
				for i, r := range h.Routes {
					add("Route", fmt.Sprintf("%s/%s/%06d/%s", t.Name, h.Domain, i, r.Name), r)
				}
			}
		}
		for _, b := range g.snapshot.Backends {
			add("Backend", b.Name, b)
		}
		for _, e := range g.snapshot.Endpoints {
			add("Endpoints", e.Backend, e)
		}
		for _, f := range g.snapshot.Filters {
			add("Filter", f.ID(), f)
		}
		for _, s := range g.snapshot.Secrets {
			add("Secret", s.Name, s)
		}
	}
	return rows, nil
}

// public lists the fields of package gateway/ir whose text may appear in a response. All other text is hidden, so that
// a newly added field cannot reveal a credential.
var public = sets.New(strings.Fields(`
	Chain.ServerNames Chain.Secrets Chain.Table ClientValidation.Authorities
	Route.Name Match.Method Value.Kind Value.Value NamedValue.Name Header.Name HeaderChanges.Remove
	CORS.AllowOrigins CORS.AllowMethods CORS.AllowHeaders CORS.ExposeHeaders
	PathChange.Full PathChange.Prefix Redirect.Scheme Redirect.Host Rewrite.Host
	WeightedBackend.Backend Picker.Backend Mirror.Backend
	Backend.Name Backend.Protocol BackendTLS.ServerName BackendTLS.Authorities SubjectAltName.Hostname SubjectAltName.URI
	Endpoints.Backend Endpoint.Address Secret.Name
	Filter.Name Filter.Policy FilterRef.Name FilterRef.Policy Route.Closed Backend.Filter
	Settings.Type Settings.HashKey Settings.HashHeader Session.Name Settings.Model
	PrefillDecode.Protocol Server.Address Server.Role Server.Group Server.Revision
	Revision.Models Revision.Adapters Revision.Others Revision.Servers
`)...)

// credential matches the names of headers and query parameters whose value in a route match is likely to be a
// credential.
var credential = regexp.MustCompile(`(?i)auth|key|token|secret|cookie|pass|credential|sig|session|jwt`)

// shown returns a header or query parameter match as it may appear in a response: the value is hidden if the name
// suggests a credential.
func shown(v ir.NamedValue) ir.NamedValue {
	if credential.MatchString(v.Name) {
		v.Value.Value = redact.Hidden
	}
	return v
}

// redacted wraps a value from package gateway/ir, so that it is encoded as JSON without credentials.
type redacted struct{ value any }

func (r redacted) MarshalJSON() ([]byte, error) {
	return json.Marshal(publicPart(reflect.ValueOf(r.value), false))
}

func publicPart(v reflect.Value, isPublic bool) any {
	if v = reflect.Indirect(v); !v.IsValid() {
		return nil
	}
	switch value := v.Interface().(type) {
	case time.Duration:
		return value.String()
	case ir.NamedValue:
		v = reflect.ValueOf(shown(value))
	}
	switch kind := v.Kind(); {
	case kind == reflect.Struct:
		fields := map[string]any{}
		for f, value := range v.Fields() {
			if name, _, _ := strings.Cut(f.Tag.Get("json"), ","); f.IsExported() && name != "-" && !value.IsZero() {
				fields[cmp.Or(name, strings.ToLower(f.Name))] = publicPart(value, public.Has(v.Type().Name()+"."+f.Name))
			}
		}
		return fields
	case kind == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
		items := make([]any, v.Len())
		for i := range items {
			items[i] = publicPart(v.Index(i), isPublic)
		}
		return items
	case kind == reflect.Bool, v.CanInt(), v.CanUint(), v.CanFloat(), kind == reflect.String && isPublic:
		return v.Interface()
	default:
		return redact.Hidden
	}
}

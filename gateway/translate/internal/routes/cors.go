package routes

import (
	"net/http"
	"slices"
	"time"

	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
)

func cors(f *gatewayv1.HTTPCORSFilter) *ir.CORS {
	result := &ir.CORS{
		AllowOrigins:     stringsOf(f.AllowOrigins),
		AllowMethods:     stringsOf(f.AllowMethods),
		AllowHeaders:     stringsOf(f.AllowHeaders),
		ExposeHeaders:    stringsOf(f.ExposeHeaders),
		AllowCredentials: ptr.Deref(f.AllowCredentials, false),
		MaxAge:           time.Duration(f.MaxAge) * time.Second,
	}
	if result.AllowCredentials {
		// With credentials, browsers treat "*" as a literal header name.
		result.ExposeHeaders = slices.DeleteFunc(result.ExposeHeaders, func(name string) bool { return name == "*" })
	}
	return result
}

func stringsOf[T ~string](list []T) []string {
	result := make([]string, len(list))
	for i := range list {
		result[i] = string(list[i])
	}
	return result
}

// addPreflights adds a Rule for CORS preflight requests for each Rule in r.rules[first:] that matches a specific
// method. Browsers send a preflight request with the method OPTIONS, and name the actual method in a header.
func (r *reader) addPreflights(first int) {
	for _, x := range r.rules[first:] {
		method := x.Match.Method
		if method == "" || method == http.MethodOptions {
			continue
		}
		preflight := *x.Route
		preflight.Match.Method = http.MethodOptions
		preflight.Match.Headers = append(slices.Clip(x.Match.Headers), ir.NamedValue{
			Name: "access-control-request-method", Value: ir.Value{Kind: ir.Exact, Value: method},
		})
		x.Route, x.Index = &preflight, len(r.rules)
		r.rules = append(r.rules, x)
	}
}

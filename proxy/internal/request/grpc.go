package request

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"google.golang.org/grpc/codes"
)

// GRPCStatusHeader is the name of the header or trailer that carries the result of a gRPC call.
const GRPCStatusHeader = "Grpc-Status"

// isGRPC reports whether a request's content type is application/grpc or application/grpc+FORMAT. It is false for
// gRPC-Web, which has a different content type.
func isGRPC(r *http.Request) bool {
	rest, ok := strings.CutPrefix(r.Header.Get("Content-Type"), "application/grpc")
	return ok && (rest == "" || rest[0] == '+')
}

// grpcCodes maps HTTP statuses to gRPC codes, as Envoy does. All other statuses map to Unknown.
var grpcCodes = map[int]codes.Code{
	http.StatusBadRequest:         codes.Internal,
	http.StatusUnauthorized:       codes.Unauthenticated,
	http.StatusForbidden:          codes.PermissionDenied,
	http.StatusNotFound:           codes.Unimplemented,
	http.StatusTooManyRequests:    codes.Unavailable,
	http.StatusBadGateway:         codes.Unavailable,
	http.StatusServiceUnavailable: codes.Unavailable,
	http.StatusGatewayTimeout:     codes.Unavailable,
}

// setGRPCStatus sets the gRPC response headers that correspond to an HTTP status and body.
func setGRPCStatus(h http.Header, status int, body string) {
	code, ok := grpcCodes[status]
	if !ok {
		code = codes.Unknown
	}
	h.Set("Content-Type", "application/grpc")
	h.Set(GRPCStatusHeader, strconv.Itoa(int(code)))
	if body != "" {
		h.Set("Grpc-Message", url.PathEscape(body))
	}
}

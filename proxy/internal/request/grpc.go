package request

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"google.golang.org/grpc/codes"
)

// GRPCStatusHeader is the header or trailer with the result of a call.
const GRPCStatusHeader = "Grpc-Status"

// isGRPC reports whether a request has the type application/grpc or application/grpc+FORMAT. gRPC-Web is another one.
func isGRPC(r *http.Request) bool {
	rest, ok := strings.CutPrefix(r.Header.Get("Content-Type"), "application/grpc")
	return ok && (rest == "" || rest[0] == '+')
}

// grpcCodes are the codes of gRPC for a status of HTTP, as in Envoy. All others are Unknown.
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

// setGRPCStatus sets the headers that stand for a status of HTTP.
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

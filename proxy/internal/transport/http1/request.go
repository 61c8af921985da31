package http1

import (
	"bytes"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

// writeUsual is a fast path that writes the same bytes as r.Write. It handles the form that nearly all requests to a
// model have: a POST with its body in memory, and nothing that net/http would sanitize or reject. On success, it closes
// the body. Otherwise it returns false, and has changed only the out buffer.
func writeUsual(out *bytes.Buffer, r *http.Request) (isUsual bool) {
	content, target, agent := body.Of(r), r.URL.RequestURI(), r.Header["User-Agent"]
	_, hasAgent := r.Header["User-Agent"] // Without this map entry, net/http sends its default User-Agent.
	hasLength := content != nil && r.ContentLength > 0 && r.TransferEncoding == nil && r.Trailer == nil
	if r.Method != http.MethodPost || !hasLength || r.Close || !hasAgent || !isPlainHost(r.Host) || !isPlain(target) {
		return false
	}
	write(out, "POST ", target, " HTTP/1.1\r\nHost: ", r.Host, "\r\n")
	if len(agent) > 0 && agent[0] != "" && !writeHeader(out, "User-Agent", agent[:1]) {
		return false
	}
	out.WriteString("Content-Length: ")
	out.Write(strconv.AppendInt(out.AvailableBuffer(), r.ContentLength, 10))
	out.WriteString("\r\n")
	if !writeOtherHeaders(out, r.Header) {
		return false
	}
	out.WriteString("\r\n")
	data, isInMemory := content.Borrow()
	if !isInMemory || int64(len(data)) != r.ContentLength {
		return false
	}
	out.Write(data)
	_ = content.Close() // Closing a Body never fails.
	return true
}

func writeOtherHeaders(out *bytes.Buffer, h http.Header) (isUsual bool) {
	names := make([]string, 0, 32)
	for name := range h {
		switch name {
		case "Host", "User-Agent", "Content-Length", "Transfer-Encoding", "Trailer":
		default:
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		if !httpguts.ValidHeaderFieldName(name) || !writeHeader(out, name, h[name]) {
			return false
		}
	}
	return true
}

func writeHeader(out *bytes.Buffer, name string, values []string) (isUsual bool) {
	for _, value := range values {
		if !isPlain(value) || strings.HasPrefix(value, " ") || strings.HasSuffix(value, " ") {
			return false
		}
		write(out, name, ": ", value, "\r\n")
	}
	return true
}

func write(out *bytes.Buffer, texts ...string) {
	for _, text := range texts {
		out.WriteString(text)
	}
}

// isPlain reports whether text consists only of printable ASCII characters.
func isPlain(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return false
		}
	}
	return true
}

// isPlainHost reports whether host can be sent unchanged as the Host header. An IPv6 address with a zone cannot,
// because net/http removes the zone.
func isPlainHost(host string) bool {
	return host != "" && httpguts.ValidHostHeader(host) && !strings.Contains(host, "%")
}

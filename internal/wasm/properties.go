package wasm

import (
	"crypto/tls"
	"encoding/binary"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const maxPropertiesSize = 64 << 10

// properties holds the properties that a plugin has set in a request's context or in the root context.
type properties struct {
	values map[string]string
	size   int
}

// propertyName converts a NUL-separated property path to a dotted name.
func propertyName(path []byte) string {
	return strings.ReplaceAll(strings.TrimSuffix(string(path), "\x00"), "\x00", ".")
}

func (in *instance) setProperty(a []uint64) status {
	path, value, ok := in.views(a)
	if !ok {
		return statusInvalidMemory
	}
	p, name := &in.properties, propertyName(path)
	if in.stream != nil {
		p = &in.stream.properties
	}
	old, exists := p.values[name]
	size := p.size + len(value) - len(old)
	if !exists {
		size += len(name) + entryOverhead
	}
	switch {
	case size > maxPropertiesSize:
		return statusInternalFailure
	case p.values == nil:
		p.values = map[string]string{}
	}
	p.values[name], p.size = string(value), size
	return statusOK
}

func (in *instance) getProperty(a []uint64) status {
	path, ok := in.view(a[0], a[1])
	if !ok {
		return statusInvalidMemory
	}
	value, ok := in.property(propertyName(path))
	if !ok {
		return statusNotFound
	}
	return give(in, value, a[2], a[3])
}

func (in *instance) property(name string) (value string, ok bool) {
	switch name {
	case "plugin_name", "plugin_vm_id":
		return in.plugin.config.Name, true
	case "plugin_root_id":
		return in.plugin.config.RootID, true
	}
	if in.stream != nil {
		value, ok = in.stream.property(name)
	}
	if !ok {
		value, ok = in.properties.values[name]
	}
	return value, ok
}

var headerProperties = map[string]string{
	"request.path": ":path", "request.host": ":authority", "request.method": ":method", "request.scheme": ":scheme",
	"request.referer": "Referer", "request.useragent": "User-Agent",
}

// property returns a request attribute, using Envoy's attribute names and encodings.
func (s *Stream) property(name string) (string, bool) {
	if header, ok := headerProperties[name]; ok {
		return s.request.headers.get(header)
	}
	if header, ok := strings.CutPrefix(name, "request.headers."); ok {
		return s.request.headers.get(canonical([]byte(header)))
	}
	if header, ok := strings.CutPrefix(name, "response.headers."); ok {
		return s.response.headers.get(canonical([]byte(header)))
	}
	target, _ := s.request.headers.get(":path")
	path, query, _ := strings.Cut(target, "?")
	switch name {
	case "request.url_path":
		return path, true
	case "request.query":
		return query, true
	case "request.id":
		return s.ID, true
	case "request.protocol":
		return strings.Replace(s.protocol, "2.0", "2", 1), true
	case "request.time":
		return integer(s.Start.UnixNano()), true
	case "request.duration":
		return integer(int64(time.Since(s.Start))), true
	case "response.code":
		code, _ := s.response.headers.get(":status")
		return parseInteger(code)
	case "route_name", "xds.route_name":
		return s.Route, true
	case "cluster_name", "xds.cluster_name":
		return s.Cluster, true
	}
	if value, ok := s.connectionProperty(name); ok {
		return value, true
	}
	value, ok := s.properties.values[name]
	return value, ok
}

func (s *Stream) connectionProperty(name string) (string, bool) {
	address := s.source
	if local, ok := s.ctx.Value(http.LocalAddrContextKey).(net.Addr); ok && strings.HasPrefix(name, "destination.") {
		address = local.String()
	}
	verified := s.tls != nil && len(s.tls.VerifiedChains) > 0
	switch {
	case name == "source.address", name == "destination.address":
		return address, true
	case name == "source.port", name == "destination.port":
		return parseInteger(address[strings.LastIndexByte(address, ':')+1:])
	case name == "connection.mtls":
		return integer(int64(flag(verified)))[:1], true
	case name == "connection.requested_server_name" && s.tls != nil:
		return s.tls.ServerName, true
	case name == "connection.tls_version" && s.tls != nil:
		return strings.Replace(tls.VersionName(s.tls.Version), " ", "v", 1), true
	case name == "connection.subject_peer_certificate" && verified:
		return s.tls.PeerCertificates[0].Subject.String(), true
	}
	return "", false
}

func integer(v int64) string { return string(binary.LittleEndian.AppendUint64(nil, uint64(v))) }

func parseInteger(text string) (string, bool) {
	v, err := strconv.ParseInt(text, 10, 64)
	return integer(v), err == nil
}

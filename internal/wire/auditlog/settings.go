// Package auditlog defines the audit log settings that the control plane passes to proxy Pods, and the state that they report back.
package auditlog

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
)

const (
	// EndpointParameter is the Gateway parameter that enables the audit log.
	EndpointParameter = "auditLogEndpoint"
	// SecretParameter names the Secret with the request headers for the endpoint.
	SecretParameter = "auditLogSecret" //nolint:gosec // This is the name of a parameter, not a credential.
	// OnFailureParameter is the Gateway parameter that selects what happens to a request that cannot be recorded.
	OnFailureParameter = "auditLogOnFailure"
	// ExcludeModelsParameter is the Gateway parameter that lists the models whose requests are not recorded.
	ExcludeModelsParameter = "auditLogExcludeModels"
	// ExcludeClientsParameter is the Gateway parameter that lists the clients whose requests are not recorded.
	ExcludeClientsParameter = "auditLogExcludeClients"
	// ProxyParameter is the Gateway parameter that sends exports through the organization's HTTP proxy.
	ProxyParameter = "auditLogUseProxy"
)

// ReducedSizeAnnotation is set on proxy Pods whose audit buffer or record size is smaller than the parameters specify.
// Its value is a sentence for the Gateway's status.
const ReducedSizeAnnotation = "gangway.dev/audit-log-size"

const (
	// DefaultMaxRecordSize lets several records fit in the 4 MiB that a collector accepts over gRPC by default.
	DefaultMaxRecordSize = 1 << 20
	// MinRecordSize is the lower limit for Settings.MaxRecordSize. It leaves space for some content in addition to a
	// record's other attributes.
	MinRecordSize = 32 << 10
	// MaxRecordSize is the upper limit for Settings.MaxRecordSize. It is below the 20 MiB that a collector accepts over
	// HTTP by default.
	MaxRecordSize = 16 << 20

	// DefaultBufferSize is the default for Settings.BufferSize, unless an eighth of the Pod's memory limit is smaller.
	DefaultBufferSize = 128 << 20
	// MinBufferSize is the lower limit for Settings.BufferSize.
	MinBufferSize = 1 << 20
	// MaxBufferSize is the upper limit for Settings.BufferSize.
	MaxBufferSize = 64 << 30
	// RecordsPerBuffer is the minimum number of maximum-size records that must fit in the buffer.
	RecordsPerBuffer = 4
)

// Settings configure the audit log of one proxy Pod.
type Settings struct {
	Endpoint otlpsettings.Endpoint
	// HeadersDir is the directory of a mounted Secret, in which each file is a header for the export requests.
	// HeadersDir can be empty.
	HeadersDir string
	// ConfirmedFile is the path at which the Secret key ConfirmedKey is mounted. The path can be empty, and the file
	// need not exist.
	ConfirmedFile string
	OnFailure     OnFailure
	// MaxRecordSize limits the encoded size of one record, in bytes.
	MaxRecordSize int64
	// BufferSize limits the memory for the records of open requests and for unsent records together, in bytes.
	BufferSize int64

	ExcludedModels, ExcludedClients Names
	// Resource contains the OpenTelemetry attributes that identify the Pod.
	Resource map[string]string
}

// WithDefaults fills in the values that are not set. It lowers MaxRecordSize if the buffer is too small for it.
func (s Settings) WithDefaults() Settings {
	s.OnFailure = cmp.Or(s.OnFailure, Drop)
	s.BufferSize = max(cmp.Or(s.BufferSize, DefaultBufferSize), MinBufferSize)
	s.MaxRecordSize = min(cmp.Or(s.MaxRecordSize, DefaultMaxRecordSize), s.BufferSize/RecordsPerBuffer)
	return s
}

// RulesID returns a hash of the settings that decide which requests can be served without an audit record. Changing
// these settings requires a new Pod.
func (s *Settings) RulesID() string {
	// The hash is stable because package fmt prints a map in key order.
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, cmp.Or(s.OnFailure, Drop), s.ExcludedModels, s.ExcludedClients)))
}

// OnFailure says what happens to a request that cannot be recorded.
type OnFailure string

const (
	// Drop serves the request, and counts its record as dropped. It is the default.
	Drop OnFailure = "Drop"
	// Reject responds with status 503 to a request that cannot be recorded.
	Reject OnFailure = "Reject"
)

// ParseOnFailure parses the value of OnFailureParameter. Its error states the rule that the text violates.
func ParseOnFailure(text string) (OnFailure, error) {
	if action := OnFailure(text); action == Drop || action == Reject {
		return action, nil
	}
	return "", errors.New("must be Drop, to serve requests that cannot be recorded, or Reject, to respond to them with status 503")
}

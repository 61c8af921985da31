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
	// OnFailureParameter sets the OnFailure.
	OnFailureParameter = "auditLogOnFailure"
	// ExcludeModelsParameter lists the models that are not recorded.
	ExcludeModelsParameter = "auditLogExcludeModels"
	// ExcludeClientsParameter lists the clients that are not recorded.
	ExcludeClientsParameter = "auditLogExcludeClients"
	// ProxyParameter sends exports through the company's HTTP proxy.
	ProxyParameter = "auditLogUseProxy"
)

// ReducedSizeAnnotation is on proxy Pods whose buffer or records are smaller than the parameters ask for. Its value is a sentence
// for the Gateway's status.
const ReducedSizeAnnotation = "gangway.dev/audit-log-size"

const (
	// DefaultMaxRecordSize leaves room for several records in the 4 MiB that a collector accepts over gRPC by default.
	DefaultMaxRecordSize = 1 << 20
	// MinRecordSize leaves space for some content beside a record's other attributes.
	MinRecordSize = 32 << 10
	// MaxRecordSize is below the 20 MiB that a collector accepts over HTTP by default.
	MaxRecordSize = 16 << 20

	// DefaultBufferSize applies unless an eighth of the Pod's memory limit is smaller.
	DefaultBufferSize = 128 << 20
	// MinBufferSize is the lower limit for Settings.BufferSize.
	MinBufferSize = 1 << 20
	// MaxBufferSize is the upper limit for Settings.BufferSize.
	MaxBufferSize = 64 << 30
	// RecordsPerBuffer is the least number of full records that a buffer must hold.
	RecordsPerBuffer = 4
)

// Settings configure the audit log of one proxy Pod.
type Settings struct {
	Endpoint otlpsettings.Endpoint
	// HeadersDir is a mounted Secret. Each file in it is a header of the export requests. It can be empty.
	HeadersDir string
	// ConfirmedFile is the path of the mounted ConfirmedKey. It can be empty, and the file need not exist.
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

// RulesID identifies the settings that decide which requests can be served without a record. Only a new Pod can change them.
func (s *Settings) RulesID() string {
	// Package fmt prints a map in the order of its keys.
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, cmp.Or(s.OnFailure, Drop), s.ExcludedModels, s.ExcludedClients)))
}

// OnFailure says what happens to a request that cannot be recorded.
type OnFailure string

const (
	// Drop serves the request, and counts its record as dropped. It is the default.
	Drop OnFailure = "Drop"
	// Reject responds with status 503.
	Reject OnFailure = "Reject"
)

// ParseOnFailure returns an OnFailure, or the rule that the text breaks.
func ParseOnFailure(text string) (OnFailure, error) {
	if action := OnFailure(text); action == Drop || action == Reject {
		return action, nil
	}
	return "", errors.New("must be Drop, to serve requests that cannot be recorded, or Reject, to respond to them with status 503")
}

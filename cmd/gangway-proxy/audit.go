package main

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation/field"
	cliflag "k8s.io/component-base/cli/flag"

	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

// auditFlags contains the values of the flags for the audit log.
type auditFlags struct {
	endpoint, headersDir, onFailure string
	maxRecordSize, bufferSize       string
	excludeModels, excludeClients   string
}

func (a *auditFlags) addFlags(sets *cliflag.NamedFlagSets) {
	fs := sets.FlagSet("audit log")
	fs.StringVar(&a.endpoint, "audit-log-endpoint", "",
		"The `URL` of an OTLP endpoint that receives every prompt and response, with the scheme http, https, grpc or grpcs. Default: the audit log is disabled.")
	fs.StringVar(&a.headersDir, "audit-log-headers", "",
		"A `directory` in which each file is a header for --audit-log-endpoint. Changed files take effect without a restart, once the endpoint accepts them. Default: none.")
	fs.StringVar(&a.onFailure, "audit-log-on-failure", string(auditlog.Drop),
		"The `action` for a request that cannot be recorded: Drop serves it without a record, and Reject responds with status 503.")
	fs.StringVar(&a.maxRecordSize, "audit-log-max-record-size", quantity(auditlog.DefaultMaxRecordSize),
		"Maximum `size` of an audit record, and of an export request. Larger records are truncated.")
	fs.StringVar(&a.bufferSize, "audit-log-buffer-size", "",
		"Maximum total `size` of the audit records in memory. Default: "+quantity(auditlog.DefaultBufferSize)+", or an eighth of the memory limit if that is less.")
	fs.StringVar(&a.excludeModels, "audit-log-exclude-models", "",
		"The `models` whose requests are not recorded, as NAMESPACE/NAME or NAMESPACE/*, separated by commas. Default: none.")
	fs.StringVar(&a.excludeClients, "audit-log-exclude-clients", "",
		"The `clients` whose requests are not recorded, as NAMESPACE/NAME or NAMESPACE/* with the namespace of their TokenPolicy. Default: none.")
}

// parse returns the audit log settings and all errors in the flags. The settings are nil if the audit log is disabled.
func (a *auditFlags) parse() (*auditlog.Settings, field.ErrorList) {
	var errs field.ErrorList
	check := func(flag, value string, err error) {
		if err != nil && value != "" {
			errs = append(errs, command.Invalid(flag, value, err.Error()))
		}
	}
	size := func(flag, value string, least, most int64) int64 {
		q, err := resource.ParseQuantity(value)
		if err != nil || q.CmpInt64(least) < 0 || q.CmpInt64(most) > 0 {
			check(flag, value, fmt.Errorf("must be a number of bytes from %s to %s", quantity(least), quantity(most)))
			return 0
		}
		return q.Value()
	}
	s := &auditlog.Settings{HeadersDir: a.headersDir}
	var err error
	s.Endpoint, err = otlpsettings.ParseEndpoint(a.endpoint)
	check("audit-log-endpoint", valkeyurl.Redact(a.endpoint), err)
	s.OnFailure, err = auditlog.ParseOnFailure(a.onFailure)
	check("audit-log-on-failure", a.onFailure, err)
	s.ExcludedModels, err = auditlog.ParseNames(a.excludeModels)
	check("audit-log-exclude-models", a.excludeModels, err)
	s.ExcludedClients, err = auditlog.ParseNames(a.excludeClients)
	check("audit-log-exclude-clients", a.excludeClients, err)
	s.MaxRecordSize = size("audit-log-max-record-size", a.maxRecordSize, auditlog.MinRecordSize, auditlog.MaxRecordSize)
	s.BufferSize = size("audit-log-buffer-size", a.bufferSize, max(auditlog.MinBufferSize, auditlog.RecordsPerBuffer*s.MaxRecordSize), auditlog.MaxBufferSize)
	if a.endpoint != "" {
		return s, errs
	}
	if s.OnFailure == auditlog.Reject {
		errs = append(errs, command.Invalid("audit-log-on-failure", a.onFailure, "requires --audit-log-endpoint; without it, no request is recorded"))
	}
	return nil, errs
}

// resourceOf returns the OpenTelemetry resource attributes that identify this Pod in audit records. They are the same
// as in its traces.
func resourceOf(node string) map[string]string {
	attributes := map[string]string{}
	for _, a := range otelResource(node).Attributes() {
		attributes[string(a.Key)] = a.Value.AsString()
	}
	return attributes
}

package infra

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
)

const (
	keyAuditEndpoint   = auditlog.EndpointParameter
	keyAuditSecret     = auditlog.SecretParameter
	keyAuditRecordSize = "auditLogMaxRecordSize"
	keyAuditBufferSize = "auditLogBufferSize"
)

// auditSettings are the audit log parameters. They are separate from the other settings because, by default, only a
// GatewayClass can set them.
var auditSettings = map[string]setting{
	keyAuditEndpoint:                 {"audit-log-endpoint", auditEndpoint},
	keyAuditSecret:                   {"audit-log-headers", auditSecret},
	auditlog.ProxyParameter:          {"", boolean}, // This parameter has no flag, because the HTTP proxy's address is also sent over xDS.
	auditlog.OnFailureParameter:      {"audit-log-on-failure", checked(auditlog.ParseOnFailure)},
	keyAuditRecordSize:               {"audit-log-max-record-size", size(quantity(auditlog.MinRecordSize), quantity(auditlog.MaxRecordSize))},
	keyAuditBufferSize:               {"audit-log-buffer-size", size(quantity(auditlog.MinBufferSize), quantity(auditlog.MaxBufferSize))},
	auditlog.ExcludeModelsParameter:  {"audit-log-exclude-models", auditNames},
	auditlog.ExcludeClientsParameter: {"audit-log-exclude-clients", auditNames},
}

func auditEndpoint(text string) (value, rule string) {
	_, err := otlpsettings.ParseEndpoint(text)
	switch {
	case errors.Is(err, otlpsettings.ErrCredentials):
		return "", "must not contain a user, query or fragment; put credentials into a Secret, with one key for each request header, and set " + keyAuditSecret
	case err != nil:
		return "", err.Error()
	}
	return text, ""
}

func auditSecret(text string) (value, rule string) {
	if len(validation.IsDNS1123Subdomain(text)) > 0 {
		return "", "must be the name of a Secret in the Gateway's namespace, with one key for each request header"
	}
	return text, ""
}

// redactHeader hides the credential if someone has pasted a header, such as "Bearer TOKEN", in place of the Secret's name.
func redactHeader(text string) string {
	text = strings.TrimSpace(text)
	if end := strings.IndexAny(text, " :="); end >= 0 {
		return text[:end+1] + "***"
	}
	return text
}

func auditNames(text string) (value, rule string) {
	if _, err := auditlog.ParseNames(text); err != nil {
		return "", err.Error()
	}
	return strings.Join(split(text), ","), ""
}

func quantity(bytes int64) string { return resource.NewQuantity(bytes, resource.BinarySI).String() }

func (p *Parameters) hasAuditLog() bool { return p.Settings[keyAuditEndpoint] != "" }

// auditKeys returns the audit log parameters that are set, in alphabetical order.
func (p *Parameters) auditKeys() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(auditSettings)), func(key string) bool { return p.Settings[key] == "" })
}

// inheritAuditLog returns the GatewayClass's parameters without the audit log settings that a Gateway must not inherit.
// data is the content of the Gateway's ConfigMap.
func inheritAuditLog(class Parameters, data map[string]string) Parameters {
	endpoint := class.Settings[keyAuditEndpoint]
	if own, isSet := data[keyAuditEndpoint]; isSet && class.OfGateways.Has(keyAuditEndpoint) {
		endpoint = strings.TrimSpace(own)
	}
	inherited := class
	if endpoint != class.Settings[keyAuditEndpoint] {
		inherited.set(keyAuditSecret, "") // The GatewayClass's credentials must not be sent to a different endpoint.
	}
	if endpoint == "" {
		for _, key := range class.auditKeys() {
			inherited.set(key, "")
		}
	}
	return inherited
}

// validateClassAuditLog checks that a GatewayClass's audit log parameters are consistent with each other.
func validateClassAuditLog(p *Parameters, data map[string]string) field.ErrorList {
	switch {
	case !p.hasAuditLog() && !p.OfGateways.Has(keyAuditEndpoint):
		return requireAuditEndpoint(p, data)
	case !p.hasAuditLog() && p.Settings[keyAuditSecret] != "":
		return field.ErrorList{invalidValue(keyAuditSecret, data[keyAuditSecret], fmt.Sprintf(
			"is never sent to an endpoint that a Gateway names; set %s in the GatewayClass, or remove this parameter and list it in %s", keyAuditEndpoint, keyOfGateways))}
	}
	return validateAuditSizes(p, data)
}

// validateGatewayAuditLog checks that a Gateway's audit log parameters are consistent. p includes the parameters that
// inheritAuditLog took from the GatewayClass.
func validateGatewayAuditLog(p, class *Parameters, data map[string]string) field.ErrorList {
	if !p.hasAuditLog() {
		return requireAuditEndpoint(p, data)
	}
	secret, hasOwnEndpoint := p.Settings[keyAuditSecret], p.Settings[keyAuditEndpoint] != class.Settings[keyAuditEndpoint]
	if hasOwnEndpoint && secret != "" && secret == class.Settings[keyAuditSecret] {
		return field.ErrorList{invalidValue(keyAuditSecret, secret,
			"contains the credentials for the GatewayClass's "+keyAuditEndpoint+"; create another Secret for the Gateway's own endpoint")}
	}
	return nil // fitAuditSizes resolves conflicts between sizes.
}

// requireAuditEndpoint returns an error for each audit log parameter that is set although there is no endpoint.
// Otherwise a ConfigMap could appear to enable the audit log when it does not.
func requireAuditEndpoint(p *Parameters, data map[string]string) (errs field.ErrorList) {
	for _, key := range p.auditKeys() {
		errs = append(errs, invalidValue(key, data[key], "has no effect, because no request is recorded without "+keyAuditEndpoint+"; set the endpoint, or remove this parameter"))
	}
	return errs
}

// validateAuditSizes checks that a GatewayClass's audit record size, buffer size and memory limit fit together.
func validateAuditSizes(p *Parameters, data map[string]string) field.ErrorList {
	invalid := func(key, rule string) field.ErrorList { return field.ErrorList{invalidValue(key, data[key], rule)} }
	record, hasRecordSize := p.bytes(keyAuditRecordSize, auditlog.DefaultMaxRecordSize)
	buffer, hasBufferSize := p.bytes(keyAuditBufferSize, auditlog.DefaultBufferSize)
	leastBuffer, limit := auditlog.RecordsPerBuffer*record, p.Resources.Limits.Memory()
	switch {
	case buffer < leastBuffer:
		return invalid(keyAuditBufferSize, fmt.Sprintf("%s (%s) must be at least %d times %s (%s); raise the buffer size to %s, or lower the record size",
			keyAuditBufferSize, quantity(buffer), auditlog.RecordsPerBuffer, keyAuditRecordSize, quantity(record), quantity(leastBuffer)))
	case hasBufferSize && p.isMemoryLimitBelow(2*buffer):
		return invalid(keyAuditBufferSize, fmt.Sprintf("%s (%s) must be at most half of the memory limit (%s); raise the limit to %s, or lower the buffer size",
			keyAuditBufferSize, quantity(buffer), limit, quantity(2*buffer)))
	case hasRecordSize && !hasBufferSize && p.isMemoryLimitBelow(8*leastBuffer):
		return invalid(keyAuditRecordSize, fmt.Sprintf(
			"%s (%s) needs a buffer of %s, but the default buffer is an eighth of the memory limit (%s); raise the limit to %s, or set %s",
			keyAuditRecordSize, quantity(record), quantity(leastBuffer), limit, quantity(8*leastBuffer), keyAuditBufferSize))
	}
	return nil
}

func (p *Parameters) isMemoryLimitBelow(bytes int64) bool {
	// Compare approximately, because an exact comparison with a quantity such as 1e999999999 takes minutes.
	limit := p.Resources.Limits.Memory()
	return !limit.IsZero() && limit.AsApproximateFloat64() < float64(bytes)
}

// bytes returns the value of a size setting in bytes, or byDefault if it is not set.
func (p *Parameters) bytes(key string, byDefault int64) (_ int64, isSet bool) {
	n, err := strconv.ParseInt(p.Settings[key], 10, 64)
	if err != nil {
		return byDefault, false
	}
	return n, true
}

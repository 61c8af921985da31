package infra

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/otlp"
)

const (
	keyAuditEndpoint   = auditlog.EndpointParameter
	keyAuditSecret     = "auditLogSecret"
	keyAuditRecordSize = "auditLogMaxRecordSize"
	keyAuditBufferSize = "auditLogBufferSize"

	auditHeaders = "/etc/gangway/audit-log"
	// auditFlushSeconds is the time after the drain in which a Pod exports its remaining records.
	auditFlushSeconds = 10
)

// auditSettings are separate from the other settings because, by default, only a GatewayClass can set them.
var auditSettings = map[string]setting{
	keyAuditEndpoint:         {"audit-log-endpoint", auditEndpoint},
	keyAuditSecret:           {"audit-log-headers", auditSecret},
	"auditLogOnFailure":      {"audit-log-on-failure", checked(auditlog.ParseOnFailure)},
	keyAuditRecordSize:       {"audit-log-max-record-size", size(quantity(auditlog.MinRecordSize), quantity(auditlog.MaxRecordSize))},
	keyAuditBufferSize:       {"audit-log-buffer-size", size(quantity(auditlog.MinBufferSize), quantity(auditlog.MaxBufferSize))},
	"auditLogExcludeModels":  {"audit-log-exclude-models", auditNames},
	"auditLogExcludeClients": {"audit-log-exclude-clients", auditNames},
}

func auditEndpoint(text string) (value, rule string) {
	_, err := otlp.ParseEndpoint(text)
	switch {
	case errors.Is(err, otlp.ErrCredentials):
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

// inheritAuditLog returns a class's parameters without the audit log settings that do not apply to a Gateway with this data.
func inheritAuditLog(class Parameters, data map[string]string) Parameters {
	endpoint := class.Settings[keyAuditEndpoint]
	if own, isSet := data[keyAuditEndpoint]; isSet && class.OfGateways.Has(keyAuditEndpoint) {
		endpoint = strings.TrimSpace(own)
	}
	inherited := class
	if endpoint != class.Settings[keyAuditEndpoint] {
		inherited.set(keyAuditSecret, "") // Another endpoint must not get the class's credentials.
	}
	if endpoint == "" {
		for _, key := range class.auditKeys() {
			inherited.set(key, "")
		}
	}
	return inherited
}

// validateClassAuditLog checks how the audit log parameters of a GatewayClass fit together.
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

// validateGatewayAuditLog does the same for a Gateway, whose parameters p include those from inheritAuditLog.
func validateGatewayAuditLog(p, class *Parameters, data map[string]string) field.ErrorList {
	if !p.hasAuditLog() {
		return requireAuditEndpoint(p, data)
	}
	secret, hasOwnEndpoint := p.Settings[keyAuditSecret], p.Settings[keyAuditEndpoint] != class.Settings[keyAuditEndpoint]
	if hasOwnEndpoint && secret != "" && secret == class.Settings[keyAuditSecret] {
		return field.ErrorList{invalidValue(keyAuditSecret, secret,
			"contains the credentials for the GatewayClass's "+keyAuditEndpoint+"; create another Secret for the Gateway's own endpoint")}
	}
	return validateAuditSizes(p, data)
}

// requireAuditEndpoint keeps a ConfigMap from looking as if it enabled the audit log when it does not.
func requireAuditEndpoint(p *Parameters, data map[string]string) (errs field.ErrorList) {
	for _, key := range p.auditKeys() {
		errs = append(errs, invalidValue(key, data[key], "has no effect, because no request is recorded without "+keyAuditEndpoint+"; set the endpoint, or remove this parameter"))
	}
	return errs
}

// validateAuditSizes compares the record size, the buffer size and the memory limit. The class and the Gateway can each set some
// of them, so an error is attached to one that is in data, which is the ConfigMap being checked.
func validateAuditSizes(p *Parameters, data map[string]string) field.ErrorList {
	invalid := func(rule string, keys ...string) field.ErrorList {
		key := keys[max(0, slices.IndexFunc(keys, func(key string) bool { _, isSet := data[key]; return isSet }))]
		return field.ErrorList{invalidValue(key, data[key], rule)}
	}
	record, hasRecordSize := p.bytes(keyAuditRecordSize, auditlog.DefaultMaxRecordSize)
	buffer, hasBufferSize := p.bytes(keyAuditBufferSize, auditlog.DefaultBufferSize)
	leastBuffer, limit := auditlog.RecordsPerBuffer*record, p.Resources.Limits.Memory()
	// An exact comparison with a quantity such as 1e999999999 takes minutes.
	isLimitBelow := func(bytes int64) bool { return !limit.IsZero() && limit.AsApproximateFloat64() < float64(bytes) }
	switch {
	case buffer < leastBuffer:
		return invalid(fmt.Sprintf("%s (%s) must be at least %d times %s (%s); raise the buffer size to %s, or lower the record size",
			keyAuditBufferSize, quantity(buffer), auditlog.RecordsPerBuffer, keyAuditRecordSize, quantity(record), quantity(leastBuffer)),
			keyAuditBufferSize, keyAuditRecordSize)
	case hasBufferSize && isLimitBelow(2*buffer):
		return invalid(fmt.Sprintf("%s (%s) must be at most half of the memory limit (%s); raise the limit to %s, or lower the buffer size",
			keyAuditBufferSize, quantity(buffer), limit, quantity(2*buffer)),
			keyAuditBufferSize, "resources")
	case hasRecordSize && !hasBufferSize && isLimitBelow(8*leastBuffer):
		// The proxy would silently lower the record size to fit its default buffer.
		return invalid(fmt.Sprintf("%s (%s) needs a buffer of %s, but the default buffer is an eighth of the memory limit (%s); raise the limit to %s, or set %s",
			keyAuditRecordSize, quantity(record), quantity(leastBuffer), limit, quantity(8*leastBuffer), keyAuditBufferSize),
			keyAuditRecordSize, "resources", keyAuditBufferSize)
	}
	return nil
}

// bytes returns the value of a setting that is a size, or its default.
func (p *Parameters) bytes(key string, byDefault int64) (_ int64, isSet bool) {
	n, err := strconv.ParseInt(p.Settings[key], 10, 64)
	if err != nil {
		return byDefault, false
	}
	return n, true
}

// addAuditLog enables the audit log in a proxy Pod. Without an endpoint, the other settings are only a class's defaults.
func (p *Parameters) addAuditLog(pod *corev1.PodSpec) {
	if !p.hasAuditLog() {
		return
	}
	*pod.TerminationGracePeriodSeconds += auditFlushSeconds
	c := &pod.Containers[0]
	for _, key := range p.auditKeys() {
		value := p.Settings[key]
		if key == keyAuditSecret {
			value = auditHeaders
		}
		c.Args = append(c.Args, "--"+auditSettings[key].flag+"="+value)
	}
	if secret := p.Settings[keyAuditSecret]; secret != "" {
		mountOptionalSecret(pod, "audit-log", secret, auditHeaders)
	}
}

package infra

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

const (
	auditVolume, auditHeaders = "audit-log", "/etc/gangway/audit-log"
	// auditFlushSeconds is the extra time that a proxy Pod gets after draining, to export its remaining audit records.
	auditFlushSeconds = 10
)

// addAuditLog enables the audit log in a proxy Pod's template. It does nothing without an endpoint, because the other
// audit settings are then only a GatewayClass's defaults.
func (d dataPlane) addAuditLog(template *corev1.PodTemplateSpec) {
	p := d.parameters
	if !p.hasAuditLog() {
		return
	}
	if note := p.fitAuditSizes(); note != "" {
		metav1.SetMetaDataAnnotation(&template.ObjectMeta, auditlog.ReducedSizeAnnotation, note)
	}
	pod, c := &template.Spec, &template.Spec.Containers[0]
	*pod.TerminationGracePeriodSeconds += auditFlushSeconds
	for _, key := range p.auditKeys() {
		flag, value := auditSettings[key].flag, p.Settings[key]
		if key == keyAuditSecret {
			value = auditHeaders
		}
		if flag != "" {
			c.Args = append(c.Args, "--"+flag+"="+value)
		}
	}
	if secret := p.Settings[keyAuditSecret]; secret != "" {
		mountOptionalSecret(pod, auditVolume, secret, auditHeaders)
	}
}

// removeAuditLog undoes addAuditLog.
func removeAuditLog(template *corev1.PodTemplateSpec) {
	pod, c := &template.Spec, &template.Spec.Containers[0]
	if auditTargetOf(pod).Endpoint == "" {
		return
	}
	delete(template.Annotations, auditlog.ReducedSizeAnnotation)
	*pod.TerminationGracePeriodSeconds -= auditFlushSeconds
	c.Args = slices.DeleteFunc(c.Args, func(arg string) bool { return strings.HasPrefix(arg, "--audit-log-") })
	c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.Name == auditVolume })
	pod.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == auditVolume })
}

// auditTargetOf returns the audit log endpoint and Secret that addAuditLog has put into a Pod spec.
func auditTargetOf(pod *corev1.PodSpec) (target auditlog.Target) {
	for i := range pod.Containers {
		for _, arg := range pod.Containers[i].Args {
			if endpoint, found := strings.CutPrefix(arg, "--"+auditSettings[keyAuditEndpoint].flag+"="); found {
				target.Endpoint = endpoint
			}
		}
	}
	for i := range pod.Volumes {
		if v := &pod.Volumes[i]; v.Name == auditVolume && v.Secret != nil {
			target.Secret = v.Secret.SecretName
		}
	}
	return target
}

// fitAuditSizes lowers the buffer size to fit the memory limit, and the record size to fit the buffer. The GatewayClass
// and the Gateway can each set some of these values, and a conflict between them must not leave the Gateway without an
// audit log. It returns a note about what it has changed, or "".
func (p *Parameters) fitAuditSizes() (note string) {
	record, hasRecordSize := p.bytes(keyAuditRecordSize, auditlog.DefaultMaxRecordSize)
	buffer, hasBufferSize := p.bytes(keyAuditBufferSize, auditlog.DefaultBufferSize)
	limit := p.Resources.Limits.Memory()
	switch {
	case hasBufferSize && p.isMemoryLimitBelow(2*buffer):
		wanted := buffer
		buffer = max(limit.Value()/2, auditlog.MinBufferSize)
		p.set(keyAuditBufferSize, strconv.FormatInt(buffer, 10))
		note = fmt.Sprintf("The buffer is %s instead of %s (%s), because it may take only half of the memory limit; raise the limit to %s. ",
			quantity(buffer), quantity(wanted), keyAuditBufferSize, quantity(2*wanted))
	case !hasBufferSize && p.isMemoryLimitBelow(8*buffer):
		buffer = max(limit.Value()/8, auditlog.MinBufferSize) // This is the proxy's default.
	}
	if most := buffer / auditlog.RecordsPerBuffer; record > most && (hasRecordSize || hasBufferSize) {
		p.set(keyAuditRecordSize, strconv.FormatInt(most, 10))
		note += fmt.Sprintf("Records are truncated at %s instead of %s (%s), because the buffer must hold %d of them; raise the buffer to %s.",
			quantity(most), quantity(record), keyAuditRecordSize, auditlog.RecordsPerBuffer, quantity(auditlog.RecordsPerBuffer*record))
	}
	return strings.TrimSpace(note)
}

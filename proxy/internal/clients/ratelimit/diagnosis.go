package ratelimit

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"strings"
	"sync"

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

// confirmations is how many consecutive probes must fail for a different reason before the reported reason changes. One
// failure can have several symptoms, such as a TLS alert or a connection reset, and each change rewrites the status of
// policies.
const confirmations = 5

// diagnosis turns the results of Valkey probes into the failure reason that the proxy Pod reports, and keeps that
// reason from flapping.
type diagnosis struct {
	mu             sync.Mutex
	reported, last valkeyerror.Reason
	// repeats counts how many consecutive Valkey probes have had the result that is stored in the last field.
	repeats int
}

func (d *diagnosis) reason() valkeyerror.Reason {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.reported
}

// update records the result of a probe, and reports whether the reported reason has changed.
func (d *diagnosis) update(result valkeyerror.Reason) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if result != d.last {
		d.last, d.repeats = result, 0
	}
	d.repeats++
	outageGoesOn := d.reported != "" && result != ""
	if outageGoesOn && d.repeats < confirmations {
		return false
	}
	changed := d.reported != result
	d.reported = result
	return changed
}

// knownReplies maps substrings of Valkey's error replies to reasons. It uses substrings because before Redis 7, the
// error code is in the middle of a script's error.
var knownReplies = []struct {
	reason valkeyerror.Reason
	texts  []string
}{
	{valkeyerror.AccessDenied, []string{"NOAUTH", "WRONGPASS", "NOPERM", "DENIED", "ERR AUTH", "ACL failure", "user executing the script", "unauthenticated"}},
	{valkeyerror.InvalidDatabase, []string{"SELECT is not allowed", "DB index"}},
	{valkeyerror.ReadOnly, []string{"READONLY", "MASTERDOWN"}},
	{valkeyerror.OutOfMemory, []string{"OOM "}},
	{valkeyerror.ClusterDown, []string{"CLUSTERDOWN"}},
}

func reasonOf(err error) valkeyerror.Reason {
	switch {
	case err == nil:
		return ""
	case mustResend(err):
		return valkeyerror.ClusterDown // No server accepted the redirected command within the timeout.
	case isTLSError(err):
		return valkeyerror.TLSFailed
	case errors.As(err, new(net.Error)), errors.Is(err, io.EOF):
		return valkeyerror.Unreachable
	}
	reply, _ := errors.AsType[redis.Error](err)
	for _, known := range knownReplies {
		for _, text := range known.texts {
			if strings.Contains(string(reply), text) {
				return known.reason
			}
		}
	}
	return valkeyerror.Other
}

func isTLSError(err error) bool {
	operation, ok := errors.AsType[*net.OpError](err)
	isAlert := ok && operation.Op == "remote error"
	hasInvalidFiles := errors.Is(err, errInvalidAuthority) || errors.Is(err, errInvalidKeyPair)
	isServerRefused := errors.As(err, new(*tls.CertificateVerificationError)) || errors.As(err, new(tls.RecordHeaderError))
	return isAlert || hasInvalidFiles || isServerRefused
}

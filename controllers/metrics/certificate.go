package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
	crmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
)

var certificateExpiry = prometheus.NewGauge(prometheus.GaugeOpts{
	Name: prefix + "webhook_certificate_expiry_timestamp_seconds",
	Help: "Unix time at which the webhook server's certificate expires, or 0 if there is no certificate.",
})

func init() { crmetrics.Registry.MustRegister(certificateExpiry) }

// SetCertificateExpiry records the expiry of the certificate that the webhook server presents.
func SetCertificateExpiry(notAfter time.Time) { certificateExpiry.Set(float64(notAfter.Unix())) }

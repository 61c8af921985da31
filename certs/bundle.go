package certs

import (
	"context"
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	certutil "k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/gangway-serving/gangway/config"
)

// injectedByCertManager is the annotation on webhook configurations whose caBundle is written by cert-manager's
// cainjector.
const injectedByCertManager = "cert-manager.io/inject-ca-from"

// configurations returns the webhook configurations with only their names set.
func configurations() []client.Object {
	validating := &admissionregistrationv1.ValidatingWebhookConfiguration{}
	validating.Name = ValidatingConfiguration
	mutating := &admissionregistrationv1.MutatingWebhookConfiguration{}
	mutating.Name = MutatingConfiguration
	return []client.Object{validating, mutating}
}

// readConfigurations returns the webhook configurations that exist.
func readConfigurations(ctx context.Context, reader client.Reader) ([]client.Object, error) {
	var existing []client.Object
	for _, configuration := range configurations() {
		err := reader.Get(ctx, client.ObjectKeyFromObject(configuration), configuration)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("read webhook configuration %q: %w", configuration.GetName(), err)
		}
		existing = append(existing, configuration)
	}
	return existing, nil
}

// clientConfigs returns pointers to the client configurations of Gangway's webhooks in a configuration.
func clientConfigs(configuration client.Object) []*admissionregistrationv1.WebhookClientConfig {
	var out []*admissionregistrationv1.WebhookClientConfig
	switch c := configuration.(type) {
	case *admissionregistrationv1.ValidatingWebhookConfiguration:
		for i := range c.Webhooks {
			if strings.HasSuffix(c.Webhooks[i].Name, config.WebhookSuffix) {
				out = append(out, &c.Webhooks[i].ClientConfig)
			}
		}
	case *admissionregistrationv1.MutatingWebhookConfiguration:
		for i := range c.Webhooks {
			if strings.HasSuffix(c.Webhooks[i].Name, config.WebhookSuffix) {
				out = append(out, &c.Webhooks[i].ClientConfig)
			}
		}
	}
	return out
}

// ofInstallation keeps only the webhook configurations of the Gangway installation in namespace. A configuration that
// calls a Service in another namespace belongs to another installation, which writes its caBundle.
func ofInstallation(existing []client.Object, namespace string) []client.Object {
	return slices.DeleteFunc(existing, func(configuration client.Object) bool {
		return config.OtherNamespace(configuration, namespace) != ""
	})
}

// bundles returns the CAs in each Gangway webhook's caBundle. An invalid caBundle yields an empty list.
func bundles(existing []client.Object) [][]*x509.Certificate {
	var out [][]*x509.Certificate
	for _, configuration := range existing {
		for _, c := range clientConfigs(configuration) {
			out = append(out, parseBundle(c.CABundle))
		}
	}
	return out
}

func parseBundle(pem []byte) []*x509.Certificate {
	cas, err := certutil.ParseCertsPEM(pem)
	if err != nil {
		return nil
	}
	return cas
}

func contains(cas []*x509.Certificate, ca *x509.Certificate) bool {
	return slices.ContainsFunc(cas, ca.Equal)
}

// allTrust reports whether every Gangway webhook in the existing configurations has all of cas in its caBundle.
func allTrust(existing []client.Object, cas []*x509.Certificate) bool {
	for _, bundle := range bundles(existing) {
		if slices.ContainsFunc(cas, func(ca *x509.Certificate) bool { return !contains(bundle, ca) }) {
			return false
		}
	}
	return true
}

// mergeBundle returns the CAs that a webhook's caBundle should contain: the wanted CAs first, followed by the current
// CAs for which unused returns false. The boolean result is true if that set differs from current.
func mergeBundle(current, wanted []*x509.Certificate, unused func(*x509.Certificate) bool) ([]*x509.Certificate, bool) {
	merged := slices.Clone(wanted)
	for _, ca := range current {
		if !contains(merged, ca) && !unused(ca) {
			merged = append(merged, ca)
		}
	}
	missing := slices.ContainsFunc(merged, func(ca *x509.Certificate) bool { return !contains(current, ca) })
	return merged, missing || len(merged) != len(current)
}

// inject adds the wanted CAs to all webhooks and removes the unused ones. An error for one configuration
// does not stop the others. Configurations that cainjector writes are not changed.
func inject(ctx context.Context, writer client.Writer, existing []client.Object, wanted []*x509.Certificate, unused func(*x509.Certificate) bool) error {
	var errs []error
	for _, configuration := range existing {
		if configuration.GetAnnotations()[injectedByCertManager] != "" {
			continue // cert-manager writes this CA bundle, and two writers would overwrite each other indefinitely.
		}
		if err := injectOne(ctx, writer, configuration, wanted, unused); err != nil {
			errs = append(errs, err)
		}
	}
	return utilerrors.NewAggregate(errs)
}

func injectOne(ctx context.Context, writer client.Writer, configuration client.Object, wanted []*x509.Certificate, unused func(*x509.Certificate) bool) error {
	// The strategic merge patch identifies webhooks by name. The optimistic lock rejects the patch if the
	// configuration has changed since it was read.
	after := configuration.DeepCopyObject().(client.Object)
	webhooks := 0
	for _, c := range clientConfigs(after) {
		merged, changed := mergeBundle(parseBundle(c.CABundle), wanted, unused)
		if !changed {
			continue
		}
		webhooks++
		var err error
		if c.CABundle, err = certutil.EncodeCertificates(merged...); err != nil {
			return fmt.Errorf("encode the bundle: %w", err)
		}
	}
	if webhooks == 0 {
		return nil
	}
	patch := client.StrategicMergeFrom(configuration, client.MergeFromWithOptimisticLock{})
	if err := writer.Patch(ctx, after, patch); err != nil {
		return fmt.Errorf("write caBundle of webhook configuration %q: %w", configuration.GetName(), err)
	}
	log.FromContext(ctx).Info("Updated caBundle", "configuration", configuration.GetName(), "webhooks", webhooks)
	return nil
}

// checkTrust returns an error if an API server would reject the certificate because a caBundle lacks its CA. The error
// names the first webhook configuration that is affected.
func checkTrust(existing []client.Object, c *certificate, now time.Time) error {
	for _, configuration := range existing {
		for _, bundle := range bundles([]client.Object{configuration}) {
			if len(bundle) == 0 && len(c.cas) == 0 {
				continue // The API server uses its operating system's CAs.
			}
			if c.trustedBy(bundle, now) {
				continue
			}
			err := fmt.Errorf("caBundle of webhook configuration %q does not include the certificate's CA", configuration.GetName())
			if from := configuration.GetAnnotations()[injectedByCertManager]; from != "" {
				err = fmt.Errorf("%w; cert-manager's cainjector manages it because of the annotation %s=%s: "+
					"remove the annotation to let Gangway manage it", err, injectedByCertManager, from)
			}
			return err
		}
	}
	return nil
}

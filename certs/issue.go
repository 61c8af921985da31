package certs

import (
	"crypto/x509"
	"fmt"
	"maps"
	"time"

	certutil "k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"

	"github.com/gangway-serving/gangway/internal/pki"
)

const (
	caCommonName   = "gangway-webhook-ca"
	leafCommonName = "gangway-webhook"
)

// applyStep performs a rotation step and returns the Secret's new data. Unrelated keys are preserved.
func applyStep(step Step, in Input, now time.Time) (map[string][]byte, error) {
	data := maps.Clone(in.Data)
	if data == nil {
		data = map[string][]byte{}
	}
	m := parse(in.Data)
	var err error
	switch step {
	case Keep:
	case Recreate:
		m = material{}
		if err = addCA(data, &m, in.Policy, now); err == nil {
			err = issueLeaf(data, m, in, now)
		}
	case AddCA:
		err = addCA(data, &m, in.Policy, now)
	case IssueLeaf:
		err = issueLeaf(data, m, in, now)
	case DropExpired:
		data[caCertKey], err = certutil.EncodeCertificates(valid(m.cas, now)...)
	default:
		err = fmt.Errorf("unknown step %q", step)
	}
	if err != nil {
		return nil, fmt.Errorf("perform step %s: %w", step, err)
	}
	return data, nil
}

// addCA generates a new CA and stores it in data and m, ahead of the existing CAs that are still valid.
func addCA(data map[string][]byte, m *material, policy Policy, now time.Time) error {
	ca, err := pki.NewCA(caCommonName, pki.Validity{From: now.Add(-policy.Backdate), Until: now.Add(policy.CALifetime)})
	if err != nil {
		return err
	}
	m.cas = append([]*x509.Certificate{ca.Certificate}, valid(m.cas, now)...)
	m.caKey, m.caErr = ca.Key, nil
	if data[caCertKey], err = certutil.EncodeCertificates(m.cas...); err != nil {
		return fmt.Errorf("encode the bundle: %w", err)
	}
	if data[caKeyKey], err = keyutil.MarshalPrivateKeyToPEM(ca.Key); err != nil {
		return fmt.Errorf("encode the key of the CA: %w", err)
	}
	return nil
}

// issueLeaf issues a serving certificate for in.Hosts, signed by the newest CA, and stores it in data.
func issueLeaf(data map[string][]byte, m material, in Input, now time.Time) error {
	if m.caErr != nil {
		return m.caErr
	}
	var err error
	data[leafCertKey], data[leafKeyKey], err = pki.CA{Certificate: m.cas[0], Key: m.caKey}.Issue(pki.Leaf{
		CommonName: leafCommonName,
		Usage:      x509.ExtKeyUsageServerAuth,
		Hosts:      in.Hosts,
		Validity:   pki.Validity{From: now.Add(-in.Policy.Backdate), Until: now.Add(in.Policy.LeafLifetime)},
	})
	return err
}

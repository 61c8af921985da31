package certificates

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/pki"
)

func TestFilesFromWindows(t *testing.T) {
	ca, err := pki.NewCA("company", pki.Validity{})
	if err != nil {
		t.Fatal(err)
	}
	key, err := x509.MarshalPKCS8PrivateKey(ca.Key)
	if err != nil {
		t.Fatal(err)
	}
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Certificate.Raw})
	for _, e := range []encoding.Encoding{unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)} {
		saved := func(text []byte) []byte {
			file, _ := e.NewEncoder().Bytes(bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")))
			return file
		}
		joined := &corev1.ConfigMap{BinaryData: map[string][]byte{AuthoritiesKey: bytes.Repeat(saved(certificate), 2)}}
		if got, err := ReadAuthorities(AuthoritiesIn(joined), false); err != nil || !bytes.Equal(got, bytes.Repeat(certificate, 2)) {
			t.Errorf("%s: got %q, want the certificate twice: %v", e, got, err)
		}
		secret := &corev1.Secret{Data: map[string][]byte{
			corev1.TLSCertKey: saved(certificate), corev1.TLSPrivateKeyKey: saved(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})),
		}}
		if pair := ReadKeyPair(secret, ForListener, false); pair.Problem != "" || !bytes.HasPrefix(pair.Chain, []byte("-----BEGIN")) {
			t.Errorf("%s: got the chain %q and the problem %q", e, pair.Chain, pair.Problem)
		}
	}
}

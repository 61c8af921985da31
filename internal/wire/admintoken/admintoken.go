// Package admintoken lets a proxy Pod verify that a request to its admin port, which any Pod can reach, comes from the
// control plane.
//
// The token, also called a permit, is a JSON Web Token that a control plane replica signs with the key of its serving
// certificate. Proxy Pods already trust that certificate, so there is no additional secret to distribute or renew.
package admintoken

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// Header is the request header that carries the admin token.
const Header = "X-Gangway-Permit"

// lifetime is how long a token is valid. It is long enough to tolerate clock skew between two nodes.
const lifetime = 5 * time.Minute

// Sign returns an admin token that is valid only for the proxy Pods of one Gateway, so that those Pods cannot use it to
// query another Gateway's Pods.
func Sign(certificate *tls.Certificate, gateway string, now time.Time) (string, error) {
	options := new(jose.SignerOptions).WithHeader("x5c", []string{base64.StdEncoding.EncodeToString(certificate.Certificate[0])})
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: certificate.PrivateKey}, options)
	if err != nil {
		return "", fmt.Errorf("sign a permit: %w", err)
	}
	return jwt.Signed(signer).Claims(jwt.Claims{Audience: jwt.Audience{gateway}, Expiry: jwt.NewNumericDate(now.Add(lifetime))}).Serialize()
}

// Verify returns nil if the token is valid for the given Gateway, and was signed with a certificate that would pass a
// TLS handshake as a server for host. The certificates of proxy Pods come from the same CA, but they are neither server
// certificates nor valid for that host.
func Verify(permit string, roots *x509.CertPool, host, gateway string, now time.Time) error {
	token, err := jwt.ParseSigned(permit, []jose.SignatureAlgorithm{jose.ES256})
	if err != nil {
		return errors.New("the request has no permit from the control plane")
	}
	chains, err := token.Headers[0].Certificates(x509.VerifyOptions{
		Roots: roots, DNSName: host, CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	})
	var claims jwt.Claims
	if err == nil {
		err = token.Claims(chains[0][0].PublicKey, &claims)
	}
	if err == nil {
		err = claims.Validate(jwt.Expected{AnyAudience: jwt.Audience{gateway}, Time: now})
	}
	if err != nil {
		return fmt.Errorf("the request's permit is not valid: %w", err)
	}
	return nil
}

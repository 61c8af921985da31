// Package admintoken lets a data plane know that a request to its admin port, which any Pod can reach, comes from the control plane.
//
// A permit is a JSON Web Token that a replica signs with the key of its serving certificate. Data planes trust that certificate
// already, so there is no further secret to hand out or to renew.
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

// Header is the header of a request that has its permit.
const Header = "X-Gangway-Permit"

// lifetime allows for the clocks of two nodes.
const lifetime = 5 * time.Minute

// Sign returns a permit for the data planes of one Gateway, so that they cannot use it to ask those of another.
func Sign(certificate *tls.Certificate, gateway string, now time.Time) (string, error) {
	options := new(jose.SignerOptions).WithHeader("x5c", []string{base64.StdEncoding.EncodeToString(certificate.Certificate[0])})
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: certificate.PrivateKey}, options)
	if err != nil {
		return "", fmt.Errorf("sign a permit: %w", err)
	}
	return jwt.Signed(signer).Claims(jwt.Claims{Audience: jwt.Audience{gateway}, Expiry: jwt.NewNumericDate(now.Add(lifetime))}).Serialize()
}

// Verify returns nil if a permit is for this Gateway, and comes from a server that would pass a TLS handshake as host. The
// certificates of data planes have the same CA, but are neither for a server nor for that host.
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

// Package certs manages the webhook server's certificate and the CAs in the webhook configurations.
//
// The webhook servers present the certificate and the API servers verify it with the CA, and no single write can update
// both. Each replica therefore first adds a new certificate's CA to caBundle, next to the existing CAs, and serves the
// certificate only once the API servers have received the CA (serving_controller.go). Until then, the replica uses its
// previous certificate, or is not ready. Unused CAs are removed an hour later. The same procedure handles renewals, a
// deleted Secret, and a switch between the two modes, during which replicas of both modes run.
//
// In cert-manager mode, the certificate is read from files that the kubelet updates. In self-managed mode, Gangway runs
// its own CA, and stores its state in one Secret:
//
//	ca.crt   the trusted CAs, newest first
//	ca.key   the key of the newest CA
//	tls.crt  the serving certificate
//	tls.key  the key of the serving certificate
//
// The leader renews these certificates (authority_controller.go). It calls the pure function Decide (rotation.go) to
// get the next step for the Secret, and performs that step. A CA is renewed in two steps. It is first added to the
// Secret, and it signs the serving certificate once Policy.Overlap has passed and all webhook configurations include
// it. A replica that starts during the renewal therefore gets a certificate that the API servers already trust.
//
// The objects are watched by name, so no other Secret in the cluster is read or cached.
//
// Existing rotators (open-policy-agent/cert-controller, the authority in cert-manager) replace the CA and the serving
// certificate in one step, without an overlap, and so does cert-manager's cainjector. That is why this package
// implements its own rotation logic. Keys, certificates and their encodings come from crypto/x509 and client-go.
package certs

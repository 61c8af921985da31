package outagetest

import (
	"net/url"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// Access connects one client to a test API server through its own Network and with its own cluster-admin token, so that
// a test can disconnect just that client.
type Access struct {
	*Network
	KubeConfig []byte

	t       testing.TB
	server  *kubetest.APIServer
	account *corev1.ServiceAccount
}

// NewAccess creates a ServiceAccount, a token and a Network for server, and returns an Access whose KubeConfig is ready
// to use.
func NewAccess(t testing.TB, server *kubetest.APIServer) *Access {
	t.Helper()
	namespace := server.Namespace(t, nil)
	a := &Access{t: t, server: server, account: &corev1.ServiceAccount{Namespace: namespace, Name: "replica"}}
	a.must(server.Client.Create(t.Context(), a.account))
	a.must(server.Client.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		Name:     namespace,
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: a.account.Name}},
	}))
	server.AwaitPermission(t, "system:serviceaccount:"+namespace+":"+a.account.Name, namespace, "pods")
	token := &authenticationv1.TokenRequest{}
	a.must(server.Client.SubResource("token").Create(t.Context(), a.account, token))

	address, err := url.Parse(server.Config.Host)
	a.must(err)
	a.Network = StartNetwork(t, address.Host)
	a.KubeConfig, err = clientcmd.Write(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"test": {
			Server: "https://" + a.Address, TLSServerName: address.Hostname(), CertificateAuthorityData: server.Config.CAData,
		}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"test": {Token: token.Status.Token}},
		Contexts:       map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test"}},
		CurrentContext: "test",
	})
	a.must(err)
	return a
}

// RevokeToken permanently invalidates the token by deleting its ServiceAccount. The API server keeps accepting the
// token from its cache for ten more seconds, and does not close open watches.
func (a *Access) RevokeToken() {
	a.t.Helper()
	a.must(a.server.Client.Delete(a.t.Context(), a.account))
}

func (a *Access) must(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

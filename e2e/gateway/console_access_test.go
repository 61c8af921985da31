package gateway

import (
	"context"
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"k8s.io/client-go/tools/clientcmd"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// cable passes connections to the API server, unless it is pulled. Other tests need the API server itself meanwhile.
type cable struct {
	address string
	mu      sync.Mutex
	open    []net.Conn
	isOut   bool
}

func newCable(t *testing.T) *cable {
	config, err := local.RESTConfig()
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	c := &cable{address: l.Addr().String()}
	go func() {
		for in, err := l.AcceptTCP(); err == nil; in, err = l.AcceptTCP() {
			c.connect(in, strings.TrimPrefix(config.Host, "https://"))
		}
	}()
	return c
}

func (c *cable) connect(in *net.TCPConn, server string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isOut {
		in.Close()
		return
	}
	out, err := net.Dial("tcp", server)
	if err != nil {
		in.Close()
		return
	}
	c.open = append(c.open, in, out)
	go cluster.Copy(in, out.(*net.TCPConn))
}

func (c *cable) setOut(isOut bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, conn := range c.open {
		conn.Close()
	}
	c.open, c.isOut = nil, isOut
}

func TestConsoleSaysSinceWhenItsFiguresAreOld(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	ns, c := namespace(t, nil), newCable(t)
	ms := simulated(ns, "llm", func(*workloadv1alpha1.PodTemplateSpec) {})
	create(t, ms)
	p := openConsole(t, "--namespace="+ns, "--server=https://"+c.address)
	p.follow(t, "/models/"+ns+"/ms/llm")
	p.await(t, ".legend", "^1 ready$")

	c.setOut(true)
	p.await(t, ".alerts", `^Last updated at \d\d:\d\d:\d\d\. The API server is not responding`)
	edit(t, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = new(int32(2)) })
	p.audit(t, "outage")
	p.await(t, ".legend", "^1 ready$")

	c.setOut(false)
	p.await(t, ".alerts", "^$")
	p.await(t, ".legend", "^2 ready$")
}

// viewerOf returns the kubeconfig of the new ServiceAccount viewer, which has the ClusterRole view in one namespace.
func viewerOf(t *testing.T, ns string) string {
	t.Helper()
	kubectl(t, "create", "serviceaccount", "--namespace="+ns, "viewer")
	kubectl(t, "create", "rolebinding", "--namespace="+ns, "viewer", "--clusterrole=view", "--serviceaccount="+ns+":viewer")
	config, err := clientcmd.LoadFromFile(local.Kubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	current := config.Contexts[config.CurrentContext]
	user := config.AuthInfos[current.AuthInfo]
	user.ClientCertificate, user.ClientKey, user.ClientCertificateData, user.ClientKeyData = "", "", nil, nil
	current.Namespace, user.Token = ns, strings.TrimSpace(kubectl(t, "create", "token", "--namespace="+ns, "viewer"))
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(*config, kubeconfig); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the RoleBinding counts", func(ctx context.Context) error {
		return exec.CommandContext(ctx, filepath.Join(root, "bin/kubectl-gangway"), "status", "--kubeconfig="+kubeconfig).Run()
	})
	return kubeconfig
}

func TestConsoleWithRightsForOneNamespace(t *testing.T) {
	t.Parallel()
	m := newEcho(t, 0)
	ns := m.Namespace
	m.deploy(t)
	p := openConsole(t, "--kubeconfig="+viewerOf(t, ns))

	p.await(t, ".models tbody", "^llm "+ns+" · ModelServing Ready 1/1[ –]*$")
	p.await(t, ".gaps", "^Only namespace "+ns+" is shown.* Traffic is not shown: .* --role=gangway-gateway-viewer")
	p.audit(t, "one-namespace")
	p.follow(t, "/models/"+ns+"/ms/llm")
	p.await(t, ".legend", "^1 ready$")
	p.await(t, ".gaps", "^This page may be incomplete because you do not have permission to read ")
	p.follow(t, "/usage")
	p.await(t, ".gaps", "^Usage is not shown: .* --resource=serviceaccounts/token")
	p.follow(t, "/chat")
	p.ask(t, "hello")
	p.await(t, lastAnswer, `create pods/portforward in namespace \S+\. The ClusterRole "edit" grants these permissions`)

	// To the API server, the token is now as invalid as one that has expired.
	kubectl(t, "delete", "serviceaccount", "--namespace="+ns, "viewer")
	p.await(t, ".alerts", "no longer accepts your credentials")
}

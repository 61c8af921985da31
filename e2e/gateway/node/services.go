package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	corelisters "k8s.io/client-go/listers/core/v1"
	discoverylisters "k8s.io/client-go/listers/discovery/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/e2e/cluster"
)

// hostsFile is in the state directory of the cluster.
const hostsFile = "hosts"

// services does what kube-proxy, the cluster's DNS and a cloud's load balancer do: connections to the address of a
// Service go to its endpoints, hosts has the names of all Services, and those of type LoadBalancer can be reached at
// their cluster IP, or at the address in LoadBalancerCIDR that they request.
type services struct {
	k8s       kubernetes.Interface
	network   cluster.Network
	apiServer string
	hosts     string
	out       io.Writer
	cancel    context.CancelFunc
	shutdown  func()
	services  corelisters.ServiceLister
	slices    discoverylisters.EndpointSliceLister

	mu        sync.Mutex
	listeners map[types.UID]listeners
}

// listeners are those of a Service, by their address and port.
type listeners map[string]io.Closer

// serveServices returns when all existing Services have listeners. hosts is a file in the format of /etc/hosts.
func serveServices(ctx context.Context, k8s kubernetes.Interface, addresses cluster.Network, apiServer, hosts string, out io.Writer) (*services, error) {
	u, err := url.Parse(apiServer)
	if err != nil {
		return nil, fmt.Errorf("parse the address of the API server: %w", err)
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	factory := informers.NewSharedInformerFactory(k8s, 0)
	s := &services{
		k8s: k8s, network: addresses, apiServer: u.Host, hosts: hosts, out: out, cancel: cancel, shutdown: factory.Shutdown,
		services: factory.Core().V1().Services().Lister(), slices: factory.Discovery().V1().EndpointSlices().Lister(),
		listeners: map[types.UID]listeners{},
	}
	handler, err := factory.Core().V1().Services().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { s.observe(ctx, o.(*corev1.Service)) },
		UpdateFunc: func(_, o any) { s.observe(ctx, o.(*corev1.Service)) },
		DeleteFunc: func(o any) { s.stop(deleted[*corev1.Service](o).UID) },
	})
	if err != nil {
		cancel()
		return nil, fmt.Errorf("watch Services: %w", err)
	}
	factory.Start(ctx.Done())
	if err := waitForSync(ctx, handler.HasSynced, factory.Discovery().V1().EndpointSlices().Informer().HasSynced); err != nil {
		cancel()
		return nil, fmt.Errorf("watch Services: %w", err)
	}
	return s, nil
}

// deleted returns the object of a DeleteFunc.
func deleted[T any](o any) T {
	if unknown, ok := o.(cache.DeletedFinalStateUnknown); ok {
		o = unknown.Obj
	}
	return o.(T)
}

func waitForSync(ctx context.Context, synced ...cache.InformerSynced) error {
	ctx, done := context.WithTimeout(ctx, time.Minute)
	defer done()
	if !cache.WaitForCacheSync(ctx.Done(), synced...) {
		return errors.New("timeout after one minute")
	}
	return nil
}

func (s *services) close() {
	s.cancel()
	s.shutdown()
	for uid := range s.listeners {
		s.stop(uid)
	}
}

func (s *services) stop(uid types.UID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range s.listeners[uid] {
		_ = l.Close() // Nobody uses it any more.
	}
	delete(s.listeners, uid)
}

// observe handles a change of a Service. The informer calls it sequentially.
func (s *services) observe(ctx context.Context, service *corev1.Service) {
	if service.Spec.ClusterIP == "" || service.Spec.ClusterIP == corev1.ClusterIPNone {
		return
	}
	ingress := ingressOf(service, s.network.LoadBalancerCIDR)
	s.listen(ctx, service, ingress)
	if err := s.writeHosts(); err != nil {
		s.log("%v", err)
	}
	if service.Spec.Type == corev1.ServiceTypeLoadBalancer && !equality.Semantic.DeepEqual(service.Status.LoadBalancer.Ingress, ingress) {
		service = service.DeepCopy()
		service.Status.LoadBalancer.Ingress = ingress
		if _, err := s.k8s.CoreV1().Services(service.Namespace).UpdateStatus(ctx, service, metav1.UpdateOptions{}); err != nil {
			s.log("Service %s/%s has no address: %v", service.Namespace, service.Name, err)
		}
	}
}

// ingressOf returns the external address of a Service. There is none if the requested one is not available.
func ingressOf(service *corev1.Service, availableCIDR string) []corev1.LoadBalancerIngress {
	if service.Spec.Type != corev1.ServiceTypeLoadBalancer {
		return nil
	}
	requested := service.Spec.LoadBalancerIP
	if requested == "" {
		return []corev1.LoadBalancerIngress{{IP: service.Spec.ClusterIP}}
	}
	if ip, err := netip.ParseAddr(requested); err != nil || !netip.MustParsePrefix(availableCIDR).Contains(ip) {
		return nil
	}
	return []corev1.LoadBalancerIngress{{IP: requested}}
}

// listen opens listeners at all addresses of a Service. As with kube-proxy, a change of one port does not disturb the others.
func (s *services) listen(ctx context.Context, service *corev1.Service, ingress []corev1.LoadBalancerIngress) {
	addresses := []string{service.Spec.ClusterIP}
	for _, i := range ingress {
		if i.IP != service.Spec.ClusterIP {
			addresses = append(addresses, i.IP)
		}
	}
	wanted := map[string]func() (io.Closer, error){}
	for _, address := range addresses {
		for _, port := range service.Spec.Ports {
			wanted[address+port.String()] = func() (io.Closer, error) { return s.open(ctx, service, address, port) }
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	current := listeners{}
	for socket, l := range s.listeners[service.UID] {
		if wanted[socket] == nil {
			_ = l.Close() // Nobody uses it any more.
			continue
		}
		current[socket] = l
		delete(wanted, socket)
	}
	for socket, open := range wanted {
		if l, err := open(); err != nil {
			s.log("Service %s/%s: %v", service.Namespace, service.Name, err)
		} else {
			current[socket] = l
		}
	}
	s.listeners[service.UID] = current
}

// open forwards an address and port of a Service to its endpoints.
func (s *services) open(ctx context.Context, service *corev1.Service, address string, port corev1.ServicePort) (io.Closer, error) {
	address = net.JoinHostPort(address, strconv.Itoa(int(port.Port)))
	if port.Protocol == corev1.ProtocolUDP {
		l, err := net.ListenPacket("udp", address)
		if err != nil {
			return nil, err
		}
		go s.forwardUDP(ctx, l.(*net.UDPConn), service, port)
		return l, nil
	}
	l, err := net.Listen("tcp", address)
	if err != nil {
		return nil, err
	}
	go s.accept(ctx, l, service, port)
	return l, nil
}

// writeHosts writes the names of all Services. Containers have hard links to this file, so it is not replaced.
func (s *services) writeHosts() error {
	all, err := s.services.List(labels.Everything())
	if err != nil {
		return err
	}
	lines := []string{"127.0.0.1 localhost\n"}
	for _, o := range all {
		if address := o.Spec.ClusterIP; address != "" && address != corev1.ClusterIPNone {
			lines = append(lines, fmt.Sprintf("%s %[2]s.%[3]s.svc %[2]s.%[3]s.svc.cluster.local\n", address, o.Name, o.Namespace))
		}
	}
	slices.Sort(lines)
	b := []byte(strings.Join(lines, ""))
	if old, err := os.ReadFile(s.hosts); err == nil && bytes.Equal(old, b) {
		return nil
	}
	return os.WriteFile(s.hosts, b, 0o644) //nolint:gosec // Containers run as other users.
}

func (s *services) accept(ctx context.Context, l net.Listener, service *corev1.Service, port corev1.ServicePort) {
	for next := 0; ; next++ {
		client, err := l.Accept()
		if err != nil {
			return // The listener is closed.
		}
		go func() {
			defer client.Close() //nolint:errcheck // Both directions have ended.
			server, err := s.connect(ctx, service, port, next)
			if err != nil {
				// The client receives a reset, as from a Service without endpoints.
				_ = client.(*net.TCPConn).SetLinger(0)
				return
			}
			defer server.Close() //nolint:errcheck // As above.
			cluster.Copy(client.(*net.TCPConn), server.(*net.TCPConn))
		}()
	}
}

// connect returns a connection to an endpoint, beginning with number next.
func (s *services) connect(ctx context.Context, service *corev1.Service, port corev1.ServicePort, next int) (net.Conn, error) {
	addresses := []string{s.apiServer}
	if service.Namespace != corev1.NamespaceDefault || service.Name != "kubernetes" {
		var err error
		if addresses, err = s.endpoints(service, port); err != nil {
			return nil, err
		}
	}
	errs := []error{errors.New("no endpoint accepts connections")}
	// The short timeout skips an endpoint that has vanished. On a busy machine it can also expire for a healthy endpoint, whose
	// connections kube-proxy would never reset.
	for _, timeout := range []time.Duration{time.Second, 10 * time.Second} {
		for i := range addresses {
			conn, err := (&net.Dialer{Timeout: timeout}).DialContext(ctx, strings.ToLower(string(port.Protocol)), addresses[(next+i)%len(addresses)])
			if err == nil {
				return conn, nil
			}
			errs = append(errs, err)
		}
	}
	return nil, errors.Join(errs...)
}

// endpoints returns the ready endpoints of a port.
func (s *services) endpoints(service *corev1.Service, port corev1.ServicePort) ([]string, error) {
	list, err := s.slices.EndpointSlices(service.Namespace).List(labels.SelectorFromSet(labels.Set{discoveryv1.LabelServiceName: service.Name}))
	if err != nil {
		return nil, err
	}
	var addresses []string
	for _, slice := range list {
		for _, p := range slice.Ports {
			if ptr.Deref(p.Name, "") != port.Name || p.Port == nil {
				continue
			}
			for _, e := range slice.Endpoints {
				if ptr.Deref(e.Conditions.Ready, true) {
					addresses = append(addresses, net.JoinHostPort(e.Addresses[0], strconv.Itoa(int(*p.Port))))
				}
			}
		}
	}
	slices.Sort(addresses)
	return addresses, nil
}

func (s *services) log(format string, args ...any) {
	_, _ = fmt.Fprintf(s.out, "services: "+format+"\n", args...)
}

package node

import (
	"fmt"
	"io"
	"net"
	"strings"

	"github.com/miekg/dns"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
)

const clusterDomain = "cluster.local"

// resolvConf is what a kubelet gives to a Pod with the default dnsPolicy.
func resolvConf(namespace, nameserver string) string {
	return fmt.Sprintf("search %s.svc.%[2]s svc.%[2]s %[2]s\nnameserver %s\noptions ndots:5\n", namespace, clusterDomain, nameserver)
}

// serveDNS answers for the names of Services until the result is closed. It knows no names outside the cluster.
func (s *services) serveDNS() (io.Closer, error) {
	conn, err := net.ListenPacket("udp", net.JoinHostPort(s.network.MachineIP, "53"))
	if err != nil {
		return nil, err
	}
	go func() { _ = dns.ActivateAndServe(nil, conn, dns.HandlerFunc(s.answer)) }() // It fails only when conn is closed.
	return conn, nil
}

func (s *services) answer(w dns.ResponseWriter, request *dns.Msg) {
	question := request.Question[0] // The server refuses other numbers of questions.
	answer := new(dns.Msg).SetReply(request)
	answer.Authoritative, answer.RecursionAvailable = true, true
	addresses := s.resolve(question.Name)
	if len(addresses) == 0 {
		answer.Rcode = dns.RcodeNameError
	}
	if question.Qtype == dns.TypeA {
		for _, address := range addresses {
			header := dns.RR_Header{Name: question.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}
			answer.Answer = append(answer.Answer, &dns.A{Hdr: header, A: net.ParseIP(address)})
		}
	}
	_ = w.WriteMsg(answer) // The client sends its request again.
}

// resolve returns the addresses of SERVICE.NAMESPACE.svc.cluster.local. Those of a headless Service are its ready endpoints.
func (s *services) resolve(fullName string) []string {
	qualified, inCluster := strings.CutSuffix(strings.ToLower(fullName), ".svc."+clusterDomain+".")
	name, namespace, _ := strings.Cut(qualified, ".")
	service, err := s.services.Services(namespace).Get(name)
	if !inCluster || err != nil || service.Spec.ClusterIP == "" {
		return nil
	}
	if service.Spec.ClusterIP != corev1.ClusterIPNone {
		return []string{service.Spec.ClusterIP}
	}
	list, err := s.slices.EndpointSlices(namespace).List(labels.SelectorFromSet(labels.Set{discoveryv1.LabelServiceName: name}))
	if err != nil {
		return nil
	}
	var addresses []string
	for _, slice := range list {
		for _, e := range slice.Endpoints {
			if ptr.Deref(e.Conditions.Ready, true) {
				addresses = append(addresses, e.Addresses[0])
			}
		}
	}
	return addresses
}

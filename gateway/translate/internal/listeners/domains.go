package listeners

import (
	"cmp"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// AllDomains is the domain of the ir.Host for all host names. A listener or route has the empty host name for that.
const AllDomains = "*"

func domainOf(hostname string) string { return cmp.Or(hostname, AllDomains) }

// HostnameOf returns the host name of a domain.
func HostnameOf(domain string) string {
	if domain == AllDomains {
		return ""
	}
	return domain
}

// ServerNames returns those of the Chain for a domain.
func ServerNames(domain string) []string {
	if domain == AllDomains {
		return nil
	}
	return []string{domain}
}

// DomainsCovering returns the domains that match a host name: itself, *, *.example.com and *.com.
func DomainsCovering(host string) []string {
	return append([]string{host, AllDomains}, hostpattern.Wildcards(host)...)
}

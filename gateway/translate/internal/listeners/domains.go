package listeners

import (
	"cmp"

	"github.com/gangway-serving/gangway/internal/gateway/hostpattern"
)

// AllDomains is the ir.Host domain that matches every hostname. Listeners and routes express the same with an empty
// hostname.
const AllDomains = "*"

func domainOf(hostname string) string { return cmp.Or(hostname, AllDomains) }

// HostnameOf converts an ir.Host domain to a Gateway API hostname, which is empty for AllDomains.
func HostnameOf(domain string) string {
	if domain == AllDomains {
		return ""
	}
	return domain
}

// ServerNames returns the value of ir.Chain.ServerNames for a domain, which is nil for AllDomains.
func ServerNames(domain string) []string {
	if domain == AllDomains {
		return nil
	}
	return []string{domain}
}

// DomainsCovering returns all domains that match a hostname. For a.example.com, they are a.example.com, *,
// *.example.com and *.com.
func DomainsCovering(host string) []string {
	return append([]string{host, AllDomains}, hostpattern.Wildcards(host)...)
}

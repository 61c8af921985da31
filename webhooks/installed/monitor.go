package installed

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/config"
)

// Monitor logs when the installed webhook configurations start or stop differing from the manifests. Its methods are
// safe for concurrent use.
type Monitor struct {
	namespace string
	logger    logr.Logger
	onChange  func(configuration string, differs bool)
	expected  []client.Object

	mu sync.Mutex
	// found maps each configuration's name to a description of its differences, or to "" if it matches. The map is
	// empty until the first call to Observe.
	found map[string]string
}

// NewMonitor returns a Monitor for an installation in the given namespace. The Monitor calls onChange after it first
// compares a configuration, and whenever the result changes.
func NewMonitor(namespace string, logger logr.Logger, onChange func(configuration string, differs bool)) (*Monitor, error) {
	expected, err := config.WebhookConfigurations(namespace)
	if err != nil {
		return nil, err
	}
	return &Monitor{namespace: namespace, logger: logger, onChange: onChange, expected: expected, found: map[string]string{}}, nil
}

// Observe compares the configurations that exist in the cluster with the manifests.
func (m *Monitor) Observe(existing []client.Object) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, want := range m.expected {
		name, found := want.GetName(), "it does not exist"
		message := "API servers do not call all webhooks as intended, so invalid objects may be accepted"
		action := "reinstall this version the same way as before; Gangway does not change the configuration"
		if i := slices.IndexFunc(existing, func(o client.Object) bool { return o.GetName() == name }); i >= 0 {
			found = strings.Join(differences(want, existing[i]), "; ")
			if other := config.OtherNamespace(existing[i], m.namespace); other != "" {
				found = fmt.Sprintf("it calls the Gangway installation in namespace %s instead of %s", other, m.namespace)
				message = "API servers call another installation of Gangway"
				action = "delete one of the two installations; a cluster can have only one"
			}
		}
		before, known := m.found[name]
		if known && before == found {
			continue
		}
		m.found[name] = found
		m.onChange(name, found != "")
		switch {
		case found != "":
			m.logger.Error(nil, message, "configuration", name, "differences", found, "action", action)
		case known:
			m.logger.Info("The webhook configuration matches the manifests again", "configuration", name)
		}
	}
}

// Check is a health check that reports the differences without making the Pod unready. Without ready Pods, API servers
// would reject every request that they still send to the webhooks. Check therefore fails only if it is requested
// individually or with verbose output, which kubelets do not do.
func (m *Monitor) Check(req *http.Request) error {
	alone := strings.Trim(req.URL.Path, "/") != ""
	if !alone && !req.URL.Query().Has("verbose") {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	var errs []error
	for _, want := range m.expected {
		if found := m.found[want.GetName()]; found != "" {
			errs = append(errs, fmt.Errorf("webhook configuration %s: %s", want.GetName(), found))
		}
	}
	return errors.Join(errs...)
}

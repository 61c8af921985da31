package ads

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/protobuf/proto"

	"github.com/gangway-serving/gangway/internal/egress"
)

// load applies the resources saved in File, if that file exists.
func (c *Client) load() {
	if c.File == "" {
		return
	}
	saved, err := read(c.File)
	if err == nil {
		err = c.Apply(saved.resources())
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		c.Log.Error(err, "Cannot use the saved configuration; the data plane waits for the control plane", "file", c.File)
	default:
		c.current = saved
		c.setConfigured()
		c.Log.Info("Uses the saved configuration until the control plane responds", "file", c.File)
	}
}

// read loads the saved state from a file, which contains one DeltaDiscoveryResponse with the resources of all types.
func read(file string) (state, error) {
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var all discoveryv3.DeltaDiscoveryResponse
	if err := proto.Unmarshal(b, &all); err != nil {
		return nil, fmt.Errorf("decode %s: %w", file, err)
	}
	byType := map[string]*discoveryv3.DeltaDiscoveryResponse{}
	for _, r := range all.GetResources() {
		t := r.GetResource().GetTypeUrl()
		if byType[t] == nil {
			byType[t] = &discoveryv3.DeltaDiscoveryResponse{TypeUrl: t}
		}
		byType[t].Resources = append(byType[t].Resources, r)
	}
	var s state
	for _, r := range byType {
		s, err = s.change(r)
		if err != nil {
			return nil, err
		}
	}
	return s, nil
}

// save writes the current resources to File. It never replaces a complete file with an incomplete configuration or a
// partly written file.
func (c *Client) save() {
	if c.File == "" || !c.Configured() {
		return
	}
	all := &discoveryv3.DeltaDiscoveryResponse{}
	for _, items := range c.current {
		for _, i := range items {
			// Do not save the HTTP proxy's password, which belongs to the organization and not to the Gateway's team.
			// The control plane sends it again after a restart.
			if !strings.HasPrefix(i.GetName(), egress.LoginFilter+"/") {
				all.Resources = append(all.Resources, i.Resource)
			}
		}
	}
	b, err := proto.Marshal(all)
	if err == nil {
		// Only the owner may read the file, because it contains private keys.
		if err = os.WriteFile(c.File+".new", b, 0o600); err == nil {
			err = os.Rename(c.File+".new", c.File)
		}
	}
	if err != nil {
		c.Log.Error(err, "Cannot save the configuration; a restart without the control plane would have none", "file", c.File)
	}
}

package hub

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Name identifies a revision of a model on the Hugging Face Hub.
type Name struct {
	// Model is the repository name, such as Qwen/Qwen3-8B.
	Model string
	// Revision is a branch, tag or commit. If it is empty, the main branch is used.
	Revision string
}

var (
	publicHosts = []string{"huggingface.co", "www.huggingface.co", "hf.co"}
	tokenForm   = regexp.MustCompile(`\bhf_[A-Za-z0-9]{30,}`)
)

// ParseName parses OWNER/NAME, OWNER/NAME@REVISION, or the URL of a model's page on huggingface.co or on h's endpoint.
func (h *Hub) ParseName(text string) (Name, error) {
	text = strings.TrimSpace(text)
	if tokenForm.MatchString(text) {
		return Name{}, errors.New("the model name contains a token: put the token in HF_TOKEN, and use a name such as Qwen/Qwen3-8B")
	}
	text = strings.TrimPrefix(strings.TrimPrefix(text, "hf://models/"), "hf://")
	if host, _, _ := strings.Cut(text, "/"); slices.Contains(publicHosts, host) {
		text = "https://" + text
	}
	var name Name
	name.Model, name.Revision, _ = strings.Cut(text, "@")
	if strings.Contains(text, "://") {
		var err error
		name, err = h.parseURL(text)
		if err != nil {
			return Name{}, err
		}
	}
	if !download.IsHubName(name.Model) {
		return Name{}, fmt.Errorf("%+.100q is not a valid model name: use OWNER/NAME as on Hugging Face, such as Qwen/Qwen3-8B", name.Model)
	}
	return name, nil
}

// parseURL parses the URL of a model's page. Errors do not quote the URL, because it can contain a password.
func (h *Hub) parseURL(text string) (Name, error) {
	page, err := url.Parse(text)
	if err != nil || page.Host != h.endpoint.Host && !slices.Contains(publicHosts, page.Host) {
		return Name{}, fmt.Errorf("the URL is not a page on %s: use a name such as Qwen/Qwen3-8B, and set HF_ENDPOINT if you use a mirror; "+
			"for a bucket, use s3://, gs:// or az://", h.Endpoint())
	}
	path := page.EscapedPath()
	if page.Host == h.endpoint.Host {
		path = strings.TrimPrefix(path, h.endpoint.EscapedPath())
	}
	parts := strings.Split(strings.Trim(path, "/"), "/")
	if slices.Contains([]string{"datasets", "spaces", "collections"}, parts[0]) {
		return Name{}, fmt.Errorf("the URL points to the Hub's %s: use the URL of a model, or a name such as Qwen/Qwen3-8B", parts[0])
	}
	name := Name{Model: strings.TrimSuffix(strings.Join(parts[:min(2, len(parts))], "/"), ".git")}
	if len(parts) >= 4 && slices.Contains([]string{"tree", "blob", "resolve", "commit"}, parts[2]) {
		name.Revision, _ = url.PathUnescape(parts[3]) // This cannot fail, because url.Parse has validated the escapes.
	}
	return name, nil
}

func (n Name) revision() string { return cmp.Or(n.Revision, "main") }

package hub

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/textfile"
)

// Repository holds the metadata of one commit of a model's repository.
type Repository struct {
	Name
	Commit string
	// Info is the Hub API's summary of the model, which includes the tags from the model card.
	Info gjson.Result
	// Files maps each file's path to its size in bytes. A size is 0 if the Hub does not report it.
	Files map[string]int64
	// Config is the content of config.json, of Mistral's params.json, or of an adapter's adapter_config.json.
	Config gjson.Result
	// ChatTemplate is the concatenated text of all of the model's chat templates.
	ChatTemplate string
	// NeedsToken is true if the model is gated or private.
	NeedsToken bool
	// IsLocked is true if only Info and Files could be read, because the user has no token.
	IsLocked bool
	// IsFolder is true if the metadata comes from a local directory. Commit and Info are then empty, and any file
	// except the configuration may be missing.
	IsFolder bool
}

// Has reports whether the repository contains a file with the given path.
func (r *Repository) Has(file string) bool {
	_, has := r.Files[file]
	return has
}

const adapterFile = "adapter_config.json"

// configFiles returns the names of the files that can provide Config, in order of preference.
func (r *Repository) configFiles() []string {
	if r.IsAdapter() {
		return []string{adapterFile}
	}
	return []string{"config.json", "params.json"}
}

// TemplateFile is the name of the file that holds a model's or an adapter's chat template.
const TemplateFile = "chat_template.jinja"

// fileError is an error from reading a specific file of a repository.
type fileError struct {
	file string
	error
}

func (e fileError) Unwrap() error { return e.error }

func inFile(file string, err error) error {
	if err == nil {
		return nil
	}
	return fileError{file, err}
}

// maxPages limits the pages of a file listing that are read, in case the listing never ends. The Hub returns 1,000
// files per page.
const maxPages = 100

var (
	commitForm = regexp.MustCompile(`^[0-9a-f]{40}$`)

	// filesWithTemplate are the JSON files that can contain the chat template. Only the first one that the repository
	// has is read.
	filesWithTemplate = []string{"chat_template.json", "tokenizer_config.json"}

	errNotJSON = errors.New("a response is not JSON")
	errNotAHub = errors.New("its response does not match the Hugging Face API")
)

// Read fetches a model's metadata: the summary, the configuration and, unless the summary includes it, the chat
// template. If a mirror's summary has no file sizes, Read also fetches the file listing.
func (h *Hub) Read(ctx context.Context, name Name) (*Repository, error) {
	ctx, cancel := context.WithTimeout(ctx, h.Timeout)
	defer cancel()
	r := &Repository{Name: name, Files: map[string]int64{}}
	for _, read := range []func(context.Context, *Repository) error{h.readInfo, h.readSizes, h.readConfig, h.readTemplate} {
		err := read(ctx, r)
		rejection, _ := errors.AsType[statusError](err)
		if rejection.isDenial() && r.Commit != "" && h.Credentials() == nil {
			r.NeedsToken, r.IsLocked = true, true
		} else if err != nil {
			return nil, h.explain(r, err)
		}
	}
	return r, nil
}

func (h *Hub) readInfo(ctx context.Context, r *Repository) (err error) {
	r.Info, _, err = h.getJSON(ctx, "/api/models/"+r.Model+"/revision/"+url.PathEscape(r.revision()), "blobs=true")
	if err != nil {
		return err
	}
	r.Commit = r.Info.Get("sha").Str
	if !commitForm.MatchString(r.Commit) {
		return errNotAHub
	}
	gated := r.Info.Get("gated") // The value is false, "auto" or "manual".
	r.NeedsToken = gated.Str != "" || gated.Bool() || r.Info.Get("private").Bool()
	for _, file := range r.Info.Get("siblings").Array() {
		r.Files[file.Get("rfilename").Str] = file.Get("size").Int()
	}
	r.ChatTemplate = r.Info.Get("config.chat_template_jinja").Str + templates(r.Info.Get("config.tokenizer_config.chat_template"))
	return nil
}

func (h *Hub) readSizes(ctx context.Context, r *Repository) error {
	if r.Info.Get("siblings.0.size").Exists() {
		return nil
	}
	query := ""
	for range maxPages {
		page, next, err := h.getJSON(ctx, "/api/models/"+r.Model+"/tree/"+r.Commit, query)
		if rejection, _ := errors.AsType[statusError](err); rejection.status == http.StatusNotFound && len(r.Files) > 0 {
			return nil // The sizes are optional, because the summary also has the parameter count.
		}
		if err != nil {
			return err
		}
		for _, file := range page.Array() {
			r.Files[file.Get("path").Str] = file.Get("size").Int()
		}
		if next == "" {
			return nil
		}
		query = next
	}
	return errNotAHub
}

func (h *Hub) readConfig(ctx context.Context, r *Repository) (err error) {
	for _, file := range r.configFiles() {
		if !r.Has(file) {
			continue
		}
		if h.token != "" && h.user == nil && !r.Info.Get("gated").Exists() {
			// This mirror's summary does not say whether the model is gated, so try without the token to find out
			// whether the download needs it.
			anonymous := &Hub{Timeout: h.Timeout, Transport: h.Transport, endpoint: h.endpoint}
			r.Config, _, err = anonymous.getJSON(ctx, r.pathOf(file), "")
			if rejection, _ := errors.AsType[statusError](err); !rejection.isDenial() {
				return inFile(file, err)
			}
			r.NeedsToken = true
		}
		r.Config, _, err = h.getJSON(ctx, r.pathOf(file), "")
		return inFile(file, err)
	}
	return nil
}

func (h *Hub) readTemplate(ctx context.Context, r *Repository) error {
	if r.ChatTemplate != "" || r.IsLocked || r.IsAdapter() {
		return nil
	}
	if r.Has(TemplateFile) {
		text, _, err := h.get(ctx, r.pathOf(TemplateFile), "")
		r.ChatTemplate = string(textfile.Decode(text))
		return inFile(TemplateFile, err)
	}
	for _, file := range filesWithTemplate {
		if r.Has(file) {
			config, _, err := h.getJSON(ctx, r.pathOf(file), "")
			r.ChatTemplate = templates(config.Get("chat_template"))
			return inFile(file, err)
		}
	}
	return nil
}

// templates returns the text of a chat_template value, which is either a single template or a list of named templates.
// A list is concatenated.
func templates(value gjson.Result) string {
	var text strings.Builder
	text.WriteString(value.Str)
	for _, named := range value.Get("#.template").Array() {
		text.WriteString(named.Str)
	}
	return text.String()
}

func (r *Repository) pathOf(file string) string {
	return "/" + r.Model + "/resolve/" + r.Commit + "/" + file
}

func (h *Hub) getJSON(ctx context.Context, path, query string) (_ gjson.Result, nextQuery string, err error) {
	body, nextQuery, err := h.get(ctx, path, query)
	if err != nil {
		return gjson.Result{}, "", err
	}
	value, err := parseJSON(body)
	if err != nil {
		return gjson.Result{}, "", errNotJSON
	}
	return value, nextQuery, nil
}

// ErrNoModel means that the Hub has no repository with the requested name, or hides the repository from the user.
var ErrNoModel = errors.New("no model")

// explain turns an error from reading r into a message for the user that suggests a fix.
func (h *Hub) explain(r *Repository, err error) error {
	rejection, _ := errors.AsType[statusError](err)
	isFound, what := r.Commit != "", r.Model
	failed, isOfFile := errors.AsType[fileError](err)
	if isOfFile {
		what = failed.file + " of " + r.Model
	}
	switch {
	case rejection.code == "RevisionNotFound":
		return fmt.Errorf("%s has no branch, tag or commit %+.100q: correct the revision, or omit it", r.Model, r.revision())
	case rejection.isDenial() && isFound:
		return fmt.Errorf("your token does not have access to %s: accept the model's terms at %s/%s, and set HF_TOKEN to a token for that account",
			what, h.Endpoint(), r.Model)
	case rejection.status == http.StatusUnauthorized && h.Credentials() != nil:
		return fmt.Errorf("%s does not accept your credentials: correct HF_TOKEN or the password in HF_ENDPOINT, or remove them", h.Endpoint())
	case rejection.isDenial(), rejection.status == http.StatusNotFound && !isFound:
		return fmt.Errorf("%s has %w %s that you can access: correct the name, or set HF_TOKEN if the model is private", h.Endpoint(), ErrNoModel, r.Model)
	case rejection.status == http.StatusTooManyRequests:
		return fmt.Errorf("%s is rate limiting your requests: try again in a few minutes, or set HF_TOKEN", h.Endpoint())
	case isOfFile && errors.Is(err, errNotJSON):
		return fmt.Errorf("%s is not valid JSON at %s: use another revision, or ask the model's authors to correct the file", what, h.Endpoint())
	}
	return fmt.Errorf("cannot read %s from %s: %w; try again, or set HF_ENDPOINT to a mirror", what, h.Endpoint(), err)
}

package hub

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"

	"github.com/tidwall/gjson"
)

// Repository is what the hub says about one commit of a model.
type Repository struct {
	Name
	Commit string
	// Info is the hub's summary, with the tags of the model's card.
	Info gjson.Result
	// Files has the sizes of the files by their paths. A size is 0 if the hub does not state it.
	Files map[string]int64
	// Config is config.json, Mistral's params.json, or an adapter's adapter_config.json.
	Config gjson.Result
	// ChatTemplate has the text of all chat templates.
	ChatTemplate string
	// NeedsToken says that the model is gated or private.
	NeedsToken bool
	// IsLocked says that only Info and Files could be read, because the user has no token.
	IsLocked bool
	// IsFolder says that the files are those of a local folder, which has no Commit and no Info, and may lack any but the Config.
	IsFolder bool
}

// Has reports whether the repository has a file.
func (r *Repository) Has(file string) bool {
	_, has := r.Files[file]
	return has
}

const adapterFile = "adapter_config.json"

// configFiles returns the candidates for the Config. The first that the repository has is read.
func (r *Repository) configFiles() []string {
	if r.IsAdapter() {
		return []string{adapterFile}
	}
	return []string{"config.json", "params.json"}
}

// TemplateFile has the chat template of a model or an adapter.
const TemplateFile = "chat_template.jinja"

// fileError is an error with one file of a repository.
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

// maxPages ends a list of files that never ends. The hub has 1,000 files on a page.
const maxPages = 100

var (
	commitForm = regexp.MustCompile(`^[0-9a-f]{40}$`)

	// The first of these that a repository has is read.
	filesWithTemplate = []string{"chat_template.json", "tokenizer_config.json"}

	errNotJSON = errors.New("a response is not JSON")
	errNotAHub = errors.New("its response does not match the Hugging Face API")
)

// Read asks for the summary, the configuration, and the chat template unless the summary has it. A mirror whose summary
// has no sizes is also asked for its list of files.
func (h *Hub) Read(ctx context.Context, name Name) (*Repository, error) {
	ctx, cancel := context.WithTimeout(ctx, h.Timeout)
	defer cancel()
	r := &Repository{Name: name, Files: map[string]int64{}}
	for _, read := range []func(context.Context, *Repository) error{h.readInfo, h.readSizes, h.readConfig, h.readTemplate} {
		err := read(ctx, r)
		refused, _ := errors.AsType[statusError](err)
		if refused.isDenial() && r.Commit != "" && h.Credentials() == nil {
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
	gated := r.Info.Get("gated") // It is false, "auto" or "manual".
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
		if refused, _ := errors.AsType[statusError](err); refused.status == http.StatusNotFound && len(r.Files) > 0 {
			return nil // The summary also counts the parameters.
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
			// The summary of this mirror does not say whether the download needs the token, so only a try can tell.
			anonymous := &Hub{Timeout: h.Timeout, Transport: h.Transport, endpoint: h.endpoint}
			r.Config, _, err = anonymous.getJSON(ctx, r.pathOf(file), "")
			if refused, _ := errors.AsType[statusError](err); !refused.isDenial() {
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
		r.ChatTemplate = string(asUTF8(text))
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

// templates returns the text of a template, or of a list of templates with names.
func templates(value gjson.Result) string {
	text := value.Str
	for _, named := range value.Get("#.template").Array() {
		text += named.Str
	}
	return text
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

// ErrNoModel says that the hub has no repository of a name, or hides the repository from the user.
var ErrNoModel = errors.New("no model")

// explain returns an error with the way out.
func (h *Hub) explain(r *Repository, err error) error {
	refused, _ := errors.AsType[statusError](err)
	isFound, what := r.Commit != "", r.Model
	failed, isOfFile := errors.AsType[fileError](err)
	if isOfFile {
		what = failed.file + " of " + r.Model
	}
	switch {
	case refused.code == "RevisionNotFound":
		return fmt.Errorf("%s has no branch, tag or commit %+.100q: correct the revision, or omit it", r.Model, r.revision())
	case refused.isDenial() && isFound:
		return fmt.Errorf("your token does not have access to %s: accept the model's terms at %s/%s, and set HF_TOKEN to a token for that account",
			what, h.Endpoint(), r.Model)
	case refused.status == http.StatusUnauthorized && h.Credentials() != nil:
		return fmt.Errorf("%s does not accept your credentials: correct HF_TOKEN or the password in HF_ENDPOINT, or remove them", h.Endpoint())
	case refused.isDenial(), refused.status == http.StatusNotFound && !isFound:
		return fmt.Errorf("%s has %w %s that you can access: correct the name, or set HF_TOKEN if the model is private", h.Endpoint(), ErrNoModel, r.Model)
	case refused.status == http.StatusTooManyRequests:
		return fmt.Errorf("%s is rate limiting your requests: try again in a few minutes, or set HF_TOKEN", h.Endpoint())
	case isOfFile && errors.Is(err, errNotJSON):
		return fmt.Errorf("%s is not valid JSON at %s: use another revision, or ask the model's authors to correct the file", what, h.Endpoint())
	}
	return fmt.Errorf("cannot read %s from %s: %w; try again, or set HF_ENDPOINT to a mirror", what, h.Endpoint(), err)
}

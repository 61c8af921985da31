// Package weightsurl reads the URL of a user's own weights: a folder in a bucket, on a claim or in an image.
//
// People paste URLs with keys and signatures in them. So an error repeats a part of a URL only after that part is known to
// have the form of a name.
package weightsurl

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/distribution/reference"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Scheme says what holds the weights.
type Scheme string

// The schemes. The engines read the first three themselves.
const (
	S3     Scheme = "s3"
	Google Scheme = "gs"
	Azure  Scheme = "az"
	PVC    Scheme = "pvc"
	Image  Scheme = "oci"
)

// Forms lists the URLs for an error.
const Forms = "s3://BUCKET/PATH, gs://BUCKET/PATH, az://CONTAINER/PATH, pvc://CLAIM/PATH or oci://IMAGE:TAG"

// Source is where the weights are. It is zero for a model on the hub.
type Source struct {
	Scheme Scheme
	// Holder is the name of the bucket or of the claim, or the reference of the image.
	Holder string
	// Folder has no slash at either end. It is empty for the top of the Holder.
	Folder string
}

// IsOwn is false for a model on the hub.
func (s Source) IsOwn() bool { return s.Scheme != "" }

// IsBucket reports whether the engine streams the weights.
func (s Source) IsBucket() bool { return s.Scheme == S3 || s.Scheme == Google || s.Scheme == Azure }

// imageFolder separates an image from a folder in it, since the name of an image has single slashes.
const imageFolder = "//"

// String returns the URL.
func (s Source) String() string {
	top := string(s.Scheme) + "://" + s.Holder
	switch {
	case s.Folder == "":
		return top
	case s.Scheme == Image:
		return top + imageFolder + s.Folder
	default:
		return top + "/" + s.Folder
	}
}

// notInName matches what the name of a model cannot have. SGLang takes what follows a colon for an adapter.
var notInName = regexp.MustCompile(`[^-.\w@+]+`)

// Name returns the last part of the path, as the name of a model. For an image, that is its name without the tag, so a new tag is the same model.
func (s Source) Name() string {
	if s.Scheme == Image {
		name, _, _ := strings.Cut(path.Base(s.Holder), "@")
		name, _, _ = strings.Cut(name, ":")
		return name
	}
	return notInName.ReplaceAllString(path.Base(path.Join(s.Holder, s.Folder)), "-")
}

const quotes = "\"'`‘’“”„«»"

var (
	// urlStart also matches a URL in quotes, or with a slash too few or too many, to say what is wrong with it.
	urlStart = regexp.MustCompile(`^[` + quotes + `]*([a-zA-Z][-+.a-zA-Z0-9]{1,19}):(/+)`)
	// userInfo matches USER@ and KEY:SECRET@ at the start. A secret can have slashes.
	userInfo   = regexp.MustCompile(`^([^/]*|[^/:]*:.*)@`)
	digest     = regexp.MustCompile(`@sha\d+:[0-9a-fA-F]*(/|$)`)
	bucketName = regexp.MustCompile(`^[a-zA-Z0-9][-.\w]{0,254}$`)
	fileName   = regexp.MustCompile(`(?i)\.(safetensors|json|bin|gguf|pth?|tar|tgz|gz|zip)$`)

	hubSchemes = []Scheme{"hf", "http", "https"}
)

// Parse returns the zero Source for a text that can only be a name or a page of the hub.
func Parse(text string) (Source, error) {
	text = strings.TrimSpace(text)
	start := urlStart.FindStringSubmatch(text)
	if start == nil {
		return Source{}, nil
	}
	s, rest := Source{Scheme: Scheme(strings.ToLower(start[1]))}, text[len(start[0]):]
	switch {
	case strings.ContainsAny(text, quotes):
		return Source{}, errors.New("the URL contains quotes that the shell did not remove: enter it without them")
	case slices.Contains(hubSchemes, s.Scheme):
		return Source{}, nil
	case !s.IsBucket() && s.Scheme != PVC && s.Scheme != Image:
		return Source{}, fmt.Errorf("the scheme %s:// is unknown: use %s, or the name of a model on Hugging Face", s.Scheme, Forms)
	case start[2] != "//":
		return Source{}, fmt.Errorf("the URL needs two slashes after %s: use %s", start[1]+":", Forms)
	}
	if err := checkCharacters(rest); err != nil {
		return Source{}, err
	}
	separator := "/"
	if s.Scheme == Image {
		separator = imageFolder
	}
	s.Holder, s.Folder, _ = strings.Cut(strings.TrimRight(rest, "/"), separator)
	if err := s.checkHolder(); err != nil {
		return Source{}, err
	}
	return s, checkFolder(s.Folder)
}

func checkCharacters(rest string) error {
	switch {
	case strings.ContainsAny(rest, "?#") || userInfo.MatchString(digest.ReplaceAllString(rest, "/")):
		return errors.New("the URL contains a username, a key or a query, which would be visible to everyone who can read the model: " +
			"remove that part, store the key in a Secret, and specify the Secret with --secret")
	case strings.Contains(rest, "$"):
		// The kubelet would replace $(NAME) in the engine's arguments, also with a key from the Secret.
		return errors.New("the URL contains a $, which indicates a variable: replace the variable with its value")
	case strings.ContainsAny(rest, `\*`) || !utf8.ValidString(rest) || strings.ContainsFunc(rest, func(r rune) bool { return !unicode.IsPrint(r) }):
		return errors.New("the URL contains a backslash, a * or an invisible character: type it again, with / as the separator")
	}
	return nil
}

func (s Source) checkHolder() error {
	switch s.Scheme {
	case PVC:
		if len(validation.IsDNS1123Subdomain(s.Holder)) > 0 {
			return errors.New("the URL does not start with the name of a PersistentVolumeClaim: use a claim in the model's namespace, as in pvc://models/support-8b")
		}
	case Image:
		if _, err := reference.ParseNormalizedNamed(s.Holder); err != nil {
			return errors.New("the URL is not a valid image reference: use a lowercase name with a tag or digest, as in oci://registry.example/models/support-8b:3")
		}
	default:
		if !bucketName.MatchString(s.Holder) {
			return fmt.Errorf("the URL does not start with a bucket name: "+
				"use a URL such as %s://models/support-8b, and put the server's address in the Secret that --secret specifies", s.Scheme)
		}
	}
	return nil
}

func checkFolder(folder string) error {
	switch {
	case folder == "":
	case path.Clean("/"+folder) != "/"+folder:
		return errors.New("the path in the URL has a segment that is empty, . or ..: use a normalized path")
	case fileName.MatchString(folder):
		return fmt.Errorf("the URL points to a %s file: specify the directory that contains the unpacked config.json, tokenizer and weights", path.Ext(folder))
	}
	return nil
}

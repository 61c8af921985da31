// Package weightsurl parses the URL of a user's own weights: a directory in a bucket, on a PersistentVolumeClaim or in
// an OCI image.
//
// Users may paste URLs that contain keys and signatures. An error therefore quotes part of a URL only after that part
// is known to look like a name.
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

// Scheme is the URL scheme, which identifies the kind of storage that holds the weights.
type Scheme string

// These are the supported URL schemes. The engines read directly from the first three, which are object stores.
const (
	S3     Scheme = "s3"
	Google Scheme = "gs"
	Azure  Scheme = "az"
	PVC    Scheme = "pvc"
	Image  Scheme = "oci"
)

// Forms lists the supported URL formats for use in error messages.
const Forms = "s3://BUCKET/PATH, gs://BUCKET/PATH, az://CONTAINER/PATH, pvc://CLAIM/PATH or oci://IMAGE:TAG"

// Source is the location of a user's own weights. It is zero for a model on the Hugging Face Hub.
type Source struct {
	Scheme Scheme
	// Holder is the name of the bucket or PersistentVolumeClaim, or the image reference.
	Holder string
	// Folder is the directory within Holder, without a leading or trailing slash. It is empty for the root.
	Folder string
}

// IsOwn reports whether the weights are in the user's own storage instead of on the Hugging Face Hub.
func (s Source) IsOwn() bool { return s.Scheme != "" }

// IsBucket reports whether the weights are in an object store, from which the engine streams them.
func (s Source) IsBucket() bool { return s.Scheme == S3 || s.Scheme == Google || s.Scheme == Azure }

// imageFolder separates an image reference from a directory in the image. It is a double slash, because image names
// contain single slashes.
const imageFolder = "//"

// String returns the source as a URL.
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

// notInName matches characters that are not allowed in a model name. That includes the colon, because SGLang treats the
// text after it as an adapter name.
var notInName = regexp.MustCompile(`[^-.\w@+]+`)

// Name derives a model name from the last segment of the URL's path. For an image, it is the image name without the tag
// or digest, so that a new tag is still the same model.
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
	// urlStart matches the scheme at the start of a URL. It also accepts leading quotes and the wrong number of
	// slashes, so that Parse can report those mistakes.
	urlStart = regexp.MustCompile(`^[` + quotes + `]*([a-zA-Z][-+.a-zA-Z0-9]{1,19}):(/+)`)
	// userInfo matches a leading USER@ or KEY:SECRET@. A secret can contain slashes.
	userInfo   = regexp.MustCompile(`^([^/]*|[^/:]*:.*)@`)
	digest     = regexp.MustCompile(`@sha\d+:[0-9a-fA-F]*(/|$)`)
	bucketName = regexp.MustCompile(`^[a-zA-Z0-9][-.\w]{0,254}$`)
	fileName   = regexp.MustCompile(`(?i)\.(safetensors|json|bin|gguf|pth?|tar|tgz|gz|zip)$`)

	hubSchemes = []Scheme{"hf", "http", "https"}
)

// Parse parses and validates a weights URL. It returns the zero Source if text is not a URL or has the scheme hf, http
// or https, because it can then only refer to a model on the Hugging Face Hub.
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
		// The kubelet would expand $(NAME) in the engine's arguments, possibly to a key from the Secret.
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

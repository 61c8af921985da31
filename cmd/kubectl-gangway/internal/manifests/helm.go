package manifests

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"

	"github.com/gangway-serving/gangway/internal/textfile"
)

const chartFile = "Chart.yaml"

// checkNotHelm returns an error if a file is the Chart.yaml or a template of a Helm chart. Some templates are valid
// YAML, and would otherwise be read with their placeholders unexpanded.
func checkNotHelm(file string) error {
	chart, isPart := filepath.Dir(file), filepath.Base(file) == chartFile
	if !isPart {
		chart = chartOfTemplate(file)
		isPart = chart != "" && isTemplate(file)
	}
	if !isPart {
		return nil
	}
	return fmt.Errorf("%s is a Helm chart, which must be rendered first: run helm template RELEASE %[1]s --output-dir DIRECTORY "+
		"with your values, and use that directory instead", chart)
}

// chartOfTemplate returns the directory of the Helm chart whose templates directory contains the file, or "".
func chartOfTemplate(file string) string {
	absolute, _ := filepath.Abs(file) // If Abs fails, the path is empty and the loop does not run.
	for dir := filepath.Dir(absolute); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if filepath.Base(dir) != "templates" {
			continue
		}
		if _, err := os.Stat(filepath.Join(filepath.Dir(dir), chartFile)); err == nil {
			return filepath.Dir(dir)
		}
	}
	return ""
}

// isTemplate reports whether a file contains Go template actions. It returns false for a pipe, which can be read only once.
func isTemplate(file string) bool {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return false
	}
	data, _ := os.ReadFile(file) // The decoder reports an unreadable file.
	return bytes.Contains(textfile.Decode(data), []byte("{{"))
}

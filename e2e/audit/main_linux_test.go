package audit

import (
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/process"
)

func TestMain(m *testing.M) { process.MainInNamespaces(m) }

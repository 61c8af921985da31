package gangwaytesting

import (
	"os"
	"path/filepath"
	"testing"

	lua "github.com/yuin/gopher-lua"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/yaml"
)

// Health is an object's health as GitOps tools derive it from the status.
type Health struct {
	KStatus status.Status
	// ArgoCD is the result of the Argo CD health check in config/monitoring.
	ArgoCD string
}

// HealthOf returns an object's health according to kstatus and Argo CD. resource selects the Argo CD health check, and
// has the form GROUP_KIND.
func HealthOf(t *testing.T, resource string, o runtime.Object) Health {
	t.Helper()
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		t.Fatal(err)
	}
	result, err := status.Compute(&unstructured.Unstructured{Object: content})
	if err != nil {
		t.Fatal(err)
	}
	return Health{KStatus: result.Status, ArgoCD: argoCDHealth(t, resource, content)}
}

func argoCDHealth(t *testing.T, resource string, content map[string]any) string {
	t.Helper()
	root, err := Root()
	if err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(filepath.Join(root, "config/monitoring/argocd_health.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	settings := &corev1.ConfigMap{}
	if err := yaml.UnmarshalStrict(b, settings); err != nil {
		t.Fatal(err)
	}
	script, exists := settings.Data["resource.customizations.health."+resource]
	if !exists {
		t.Fatalf("there is no health check for %s", resource)
	}
	state := lua.NewState()
	defer state.Close()
	state.SetGlobal("obj", luaValue(state, content))
	if err := state.DoString(script); err != nil {
		t.Fatalf("the health check for %s: %v", resource, err)
	}
	health, isTable := state.Get(-1).(*lua.LTable)
	if !isTable {
		t.Fatalf("the health check for %s returns no table", resource)
	}
	if message := lua.LVAsString(health.RawGetString("message")); message == "" {
		t.Errorf("the health check for %s returns no message", resource)
	}
	return lua.LVAsString(health.RawGetString("status"))
}

// luaValue converts a value from an unstructured object to a Lua value.
func luaValue(state *lua.LState, value any) lua.LValue {
	switch v := value.(type) {
	case map[string]any:
		table := state.NewTable()
		for key, element := range v {
			table.RawSetString(key, luaValue(state, element))
		}
		return table
	case []any:
		table := state.NewTable()
		for _, element := range v {
			table.Append(luaValue(state, element))
		}
		return table
	case string:
		return lua.LString(v)
	case bool:
		return lua.LBool(v)
	case int64:
		return lua.LNumber(v)
	case float64:
		return lua.LNumber(v)
	default:
		return lua.LNil
	}
}

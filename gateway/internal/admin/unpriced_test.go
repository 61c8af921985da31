package admin

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// pricedGateway takes the spec of the Gateway's policy, and that of the route's.
const pricedGateway = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {namespace: demo, name: llm}
spec: {gatewayClassName: gangway, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: demo, name: all}
spec:
  parentRefs: [{name: llm}]
  rules:
  - {matches: [{headers: [{name: X-Gateway-Model-Name, value: qwen}]}], backendRefs: [{name: engine, port: 80}]}
  - {matches: [{path: {value: /v1}}], backendRefs: [{group: gangway.dev, kind: AIService, name: claude}]}
  - {matches: [{path: {value: /page}}], backendRefs: [{name: web, port: 80}]}
---
--- {apiVersion: v1, kind: Service, metadata: {namespace: demo, name: engine}, spec: {ports: [{port: 80}]}}
---
--- {apiVersion: v1, kind: Service, metadata: {namespace: demo, name: web}, spec: {ports: [{port: 80}]}}
---
--- {apiVersion: v1, kind: Secret, metadata: {namespace: demo, name: keys}}
---
--- {apiVersion: gangway.dev/v1alpha1, kind: AIService, metadata: {namespace: demo, name: claude}, spec: {model: a, endpoint: "https://api.example.com"}}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: gateway}
spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], %s}
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {namespace: demo, name: route}
spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: all}], %s}
`

func TestUsageNamesTheModelsWithoutAPrice(t *testing.T) {
	const keys, engine, claude = "apiKeys: {secret: keys}, ", "prices: [{model: engine, input: '0'}]", "prices: [{model: claude, input: '1'}]"
	for name, test := range map[string]struct{ gateway, route, want string }{
		"no prices":                {gateway: keys + "usage: {}"},
		"the name of requests":     {gateway: "prices: [{model: qwen, input: '1'}]", want: "AIService/demo/claude demo/engine"},
		"only the route has some":  {gateway: keys, route: claude, want: "demo/engine"},
		"a price below the bill":   {gateway: keys + engine, route: claude, want: "AIService/demo/claude"},
		"a price above the finder": {gateway: engine, route: keys + claude},
	} {
		file := filepath.Join(t.TempDir(), "objects.yaml")
		must(t, os.WriteFile(file, fmt.Appendf(nil, pricedGateway, test.gateway, test.route), 0o600))
		for _, stored := range []string{"", "true"} {
			s := serverWithPlanesFor(t, file, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set(adminapi.StoredHeader, stored)
				fmt.Fprint(w, `{"rows": [{"client": "alice", "requests": 1}]}`)
			})
			var usage adminapi.Usage
			must(t, json.Unmarshal(call(s, usageOfDecember).Body.Bytes(), &usage))
			if strings.Join(usage.Unpriced, " ") != test.want || len(usage.Rows) != 1 {
				t.Errorf("%s, stored %q: got %+v, want %q", name, stored, usage, test.want)
			}
		}
	}
}

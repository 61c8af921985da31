package routes

import (
	"regexp"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

func TestAnchoredServicesAndMethodsMatch(t *testing.T) {
	for _, expression := range []string{`^Chat$`, `^Chat`, `Chat\z`, `^Chat$|^Embed$`, `(?i)(^chat|embed$)`, `(?m)^Ch.*$`, `[^E]+`, `Chat\$`, `C^hat`} {
		m := &gatewayv1.GRPCMethodMatch{Type: new(gatewayv1.GRPCMethodMatchRegularExpression), Service: &expression, Method: &expression}
		joined := new(reader).grpcPath(field.NewPath("method"), m).Value
		for _, name := range []string{"Chat", "Embed", "Chat$", "MyChat"} {
			want := regexp.MustCompile("^(?:" + expression + ")$").MatchString(name)
			if got := regexp.MustCompile("^(?:" + joined + ")$").MatchString("/" + name + "/" + name); got != want {
				t.Errorf("%s became %s, whose match of %s is %t", expression, joined, name, got)
			}
		}
	}
}

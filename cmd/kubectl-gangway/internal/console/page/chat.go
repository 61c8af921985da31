package page

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/chat"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Chat holds the data for the page on which the user chats with a model. The conversation itself is managed by
// static/chat.js.
type Chat struct {
	modellist.Model
	// Target is where chat requests are sent. If the model has no target, Err explains why.
	Target chat.Target
	Err    error
	// Recipient identifies the Gateway that receives the user's API key. Service is the Service of that Gateway's proxy
	// Pods, or nil if it is unknown.
	Recipient string
	Service   *corev1.Service
}

// DefaultChatModel returns the model that is most likely to respond immediately. It returns false if there are no
// models.
func DefaultChatModel(models []modellist.Model) (_ modellist.Model, exists bool) {
	for _, suits := range []func(modellist.Model) bool{
		func(m modellist.Model) bool { return m.Address != "" && m.Available > 0 },
		func(m modellist.Model) bool { return m.Address != "" && m.Phase.IsScaledToZero },
		func(modellist.Model) bool { return true },
	} {
		if i := slices.IndexFunc(models, suits); i >= 0 {
			return models[i], true
		}
	}
	return modellist.Model{}, false
}

// View returns the chat page, with the list of models to choose from and example client code.
func (c Chat) View(frame Frame) View {
	out := struct {
		Chat
		Choices  []modelinfo.ID
		Snippets []snippet
	}{Chat: c}
	for i := range frame.Models {
		out.Choices = append(out.Choices, frame.Models[i].ID)
	}
	slices.SortFunc(out.Choices, func(a, b modelinfo.ID) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
	if t := c.Target; c.Err == nil {
		out.Snippets = clientSnippets(t.URL.String(), t.Model)
		if s := c.Service; s != nil {
			forward := frame.Kubectl(s.Namespace, "port-forward", "service/"+s.Name, fmt.Sprint(forwardedPort, ":", t.Port()))
			out.Snippets = slices.Insert(out.Snippets, 1, portForwardSnippet(t.URL.String(), t.Model, forward))
		}
	}
	return View{Tab: "chat", Title: "Chat with " + c.Name, URL: "/chat/" + c.ID.Path(), template: "chat.html", values: out}
}

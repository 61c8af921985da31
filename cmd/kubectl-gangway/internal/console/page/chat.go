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

// Chat is the view of the chat with a model. static/chat.js has the conversation.
type Chat struct {
	modellist.Model
	// Err is why there is no Target.
	Target chat.Target
	Err    error
	// Recipient is the Gateway that gets the key, and Service that of its data planes, if it is known.
	Recipient string
	Service   *corev1.Service
}

// DefaultChatModel returns the model that is the likeliest to answer at once.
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

// View arranges the values.
func (v Chat) View(frame Frame) View {
	out := struct {
		Chat
		Choices  []modelinfo.ID
		Snippets []snippet
	}{Chat: v}
	for i := range frame.Models {
		out.Choices = append(out.Choices, frame.Models[i].ID)
	}
	slices.SortFunc(out.Choices, func(a, b modelinfo.ID) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})
	if t := v.Target; v.Err == nil {
		out.Snippets = clientSnippets(t.URL.String(), t.Model)
		if s := v.Service; s != nil {
			forward := frame.Kubectl(s.Namespace, "port-forward", "service/"+s.Name, fmt.Sprint(forwardedPort, ":", t.Port()))
			out.Snippets = slices.Insert(out.Snippets, 1, portForwardSnippet(t.URL.String(), t.Model, forward))
		}
	}
	return View{Tab: "chat", Title: "Chat with " + v.Name, URL: "/chat/" + v.ID.Path(), template: "chat.html", values: out}
}

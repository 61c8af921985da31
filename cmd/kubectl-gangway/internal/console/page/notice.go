package page

import (
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// notice takes the place of a view that has nothing to show.
type notice struct {
	Title, Text string
	// Command is what would fill the gap.
	Command string
	// HasLinkToModels adds a link to the models.
	HasLinkToModels bool
	Gaps            []string
}

func (n notice) view(tab string, status int) View {
	return View{Tab: tab, Title: n.Title, status: status, template: "notice.html", values: n}
}

const (
	serveOne   = "Serve a model by its Hugging Face name, and it will appear here."
	firstModel = "kubectl gangway serve HuggingFaceTB/SmolLM2-135M-Instruct --cpu"
)

// Locked answers a request without the token. It says nothing of the cluster.
func Locked() View {
	return notice{
		Title: "This page requires an access token", Text: "Open the URL that the command printed. The console generates a new token each time it starts.",
		Command: "kubectl gangway console",
	}.view("", http.StatusUnauthorized)
}

// NoSuchPage answers an unknown path.
func NoSuchPage() View {
	return notice{Title: "Page not found", HasLinkToModels: true}.view("models", http.StatusNotFound)
}

// NoSuchModel is also what remains of a model that is deleted while it is shown.
func NoSuchModel(id modelinfo.ID) View {
	return notice{
		Title: fmt.Sprintf("There is no model %s/%s", id.Kind, id.Name), HasLinkToModels: true,
		Text: fmt.Sprintf("The model was deleted from namespace %s, or the console does not cover that namespace. If you create the model, it will appear here.",
			id.Namespace),
	}.view("models", http.StatusNotFound)
}

// NoChat is the chat without any model.
func NoChat() View {
	return notice{Title: "No models to chat with", Text: serveOne, Command: firstModel}.view("chat", http.StatusOK)
}

// Invalid answers a wrong parameter.
func Invalid(problem string) View {
	return notice{Title: "The URL is not valid", Text: problem, HasLinkToModels: true}.view("models", http.StatusBadRequest)
}

// Unreadable says why there is no list of models.
func Unreadable(err error) View {
	return notice{Title: "Cannot read the models", Text: sentence(err.Error())}.view("models", http.StatusServiceUnavailable)
}

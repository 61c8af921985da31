package page

import (
	"fmt"
	"net/http"

	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// notice is a short message that is displayed instead of a page that has nothing to show.
type notice struct {
	Title, Text string
	// Command is a command that the user can run to get something to show.
	Command string
	// HasLinkToModels is true if the notice links to the list of models.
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

// Locked returns the page for a request that lacks the access token. It reveals nothing about the cluster.
func Locked() View {
	return notice{
		Title: "This page requires an access token", Text: "Open the URL that the command printed. The console generates a new token each time it starts.",
		Command: "kubectl gangway console",
	}.view("", http.StatusUnauthorized)
}

// NoSuchPage returns the page for an unknown URL path.
func NoSuchPage() View {
	return notice{Title: "Page not found", HasLinkToModels: true}.view("models", http.StatusNotFound)
}

// NoSuchModel returns the page for a model that does not exist, including a model that is deleted while its page is
// open.
func NoSuchModel(id modelinfo.ID) View {
	return notice{
		Title: fmt.Sprintf("There is no model %s/%s", id.Kind, id.Name), HasLinkToModels: true,
		Text: fmt.Sprintf("The model was deleted from namespace %s, or the console does not cover that namespace. If you create the model, it will appear here.",
			id.Namespace),
	}.view("models", http.StatusNotFound)
}

// NoChat returns the notice that replaces the chat page when there are no models.
func NoChat() View {
	return notice{Title: "No models to chat with", Text: serveOne, Command: firstModel}.view("chat", http.StatusOK)
}

// Invalid returns the page for a URL with an invalid parameter.
func Invalid(problem string) View {
	return notice{Title: "The URL is not valid", Text: problem, HasLinkToModels: true}.view("models", http.StatusBadRequest)
}

// Unreadable returns the page that explains why the models could not be listed.
func Unreadable(err error) View {
	return notice{Title: "Cannot read the models", Text: sentence(err.Error())}.view("models", http.StatusServiceUnavailable)
}

package gangwaytesting

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/port"
)

// FreeAddress returns a loopback address with a TCP port that is currently free.
func FreeAddress(t testing.TB) string {
	t.Helper()
	number, err := port.Reserve()
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint("127.0.0.1:", number)
}

// Get sends a GET request and returns the response body. It returns an error if the status is not 200.
func Get(ctx context.Context, url string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, body)
	}
	return string(body), err
}

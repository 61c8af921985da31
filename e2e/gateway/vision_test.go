package gateway

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The real vLLM runs the real SmolVLM from the page's command.
func TestVLLMGuideToVision(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	p := newRecipeReader(t, "docs/recipes/vision.md")
	p.mustRun(t, "kubectl patch tokenpolicy clients --type=merge --patch='spec: {usage: {}}'")
	p.mustRun(t, codeUnder(t, p.text, "Serve a vision model")[0])
	blocks := codeUnder(t, p.text, "Send an image")
	ask, usage := strings.Replace(blocks[0], "curl ", "curl --write-out '%{http_code}' ", 1), blocks[1]
	gets := func(command, status, message string) error {
		answer, err := p.run(t, command)
		if err != nil || !strings.HasSuffix(answer, status) || !strings.Contains(answer, message) || !strings.Contains(p.text, message) {
			return errors.Join(err, fmt.Errorf("want %s, and %q in the answer and in the page; got %s", status, message, answer))
		}
		return nil
	}
	isAnswered := func(context.Context) error { return gets(ask, "200", "The color is red.") }

	photo := filepath.Join(p.folder, "photo.png")
	writeRedSquare(t, photo, 23.9)
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "an image just under the limit is answered", isAnswered)
	p.replay(t, usage)

	writeRedSquare(t, photo, 0.1)
	if err := errors.Join(
		gets(regexp.MustCompile(`.*"image_url".*\n`).ReplaceAllString(ask, "$0$0$0$0$0"), "400", "At most 4 image(s) may be provided in one prompt"),
		gets(regexp.MustCompile(`data:[^"]*`).ReplaceAllString(ask, "http://localhost:8000/health"), "400", "The URL must be from one of the allowed domains"),
		gets(strings.Replace(ask, "< photo.png", "<<< text", 1), "400", "Failed to load image"),
	); err != nil {
		t.Error(err)
	}

	writeRedSquare(t, photo, 24.1)
	if err := gets(ask, "413", ""); err != nil {
		t.Error(err)
	}
	p.mustRun(t, codeUnder(t, p.text, "Allow larger uploads")[0])
	writeRedSquare(t, photo, 47.9)
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "an image of twice the size is answered", isAnswered)
}

// writeRedSquare does not compress, so that the number of pixels decides the size of the file.
func writeRedSquare(t *testing.T, file string, mib float64) {
	const bytesOfPixel = 3
	side := int(math.Sqrt(mib * (1 << 20) / bytesOfPixel))
	square := image.NewRGBA(image.Rect(0, 0, side, side))
	draw.Draw(square, square.Bounds(), image.NewUniform(color.RGBA{R: 255, A: 255}), image.Point{}, draw.Src)
	var encoded bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&encoded, square); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, encoded.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
}

package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/pflag"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracegrpc"
	"go.opentelemetry.io/otel/exporters/otlp/otlptrace/otlptracehttp"
	"go.opentelemetry.io/otel/sdk/resource"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	semconv "go.opentelemetry.io/otel/semconv/v1.41.0"
	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/command"
	"github.com/gangway-serving/gangway/internal/wire/otlpsettings"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

// finalExportTimeout limits how long sending the last spans to the collector can delay the process's exit.
const finalExportTimeout = 3 * time.Second

// tracing contains the values of the tracing flags.
type tracing struct{ endpoint, ratio string }

func (t *tracing) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&t.endpoint, "tracing-endpoint", "",
		"The `URL` of an OTLP collector to send traces to, with the scheme http, https, grpc or grpcs. Default: tracing is disabled.")
	fs.StringVar(&t.ratio, "tracing-sample-ratio", "1",
		"The `fraction` of requests without a traceparent header to trace, from 0 to 1. Other requests follow the client's sampling decision.")
}

func (t *tracing) validate() (errs field.ErrorList) {
	if _, err := otlpsettings.ParseEndpoint(t.endpoint); err != nil && t.endpoint != "" {
		errs = append(errs, command.Invalid("tracing-endpoint", valkeyurl.Redact(t.endpoint), err.Error()))
	}
	if _, err := otlpsettings.ParseRatio(t.ratio); err != nil {
		errs = append(errs, command.Invalid("tracing-sample-ratio", t.ratio, err.Error()))
	}
	return errs
}

// start installs the global OpenTelemetry tracer provider if tracing is enabled. The flags must be valid. It does not
// connect to the collector yet. The returned stop function flushes the remaining spans.
func (t *tracing) start(ctx context.Context, node string, log logr.Logger) (stop func(), err error) {
	if t.endpoint == "" {
		return func() {}, nil
	}
	var exporter sdk.SpanExporter
	if endpoint, _ := otlpsettings.ParseEndpoint(t.endpoint); endpoint.GRPC {
		exporter, err = otlptracegrpc.New(ctx, otlptracegrpc.WithEndpointURL(endpoint.URL))
	} else {
		exporter, err = otlptracehttp.New(ctx, otlptracehttp.WithEndpointURL(endpoint.URL))
	}
	if err != nil {
		return nil, fmt.Errorf("use --tracing-endpoint %s: %w", t.endpoint, err)
	}
	seldom := &rate.Sometimes{Interval: time.Minute}
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) {
		seldom.Do(func() {
			log.Error(err, "Traces are lost; check the collector at tracingEndpoint", "endpoint", t.endpoint)
		})
	}))
	ratio, _ := otlpsettings.ParseRatio(t.ratio)
	// The batcher drops spans while its queue is full, so no request waits for the collector.
	provider := sdk.NewTracerProvider(
		sdk.WithBatcher(exporter), sdk.WithSampler(sdk.ParentBased(sdk.TraceIDRatioBased(ratio))), sdk.WithResource(otelResource(node)))
	otel.SetTracerProvider(provider)
	return func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), finalExportTimeout)
		defer cancel()
		if err := provider.Shutdown(ctx); err != nil {
			otel.Handle(err)
		}
	}, nil
}

// otelResource returns the OpenTelemetry resource that identifies a proxy Pod as the origin of its spans. node has the
// form NAMESPACE/GATEWAY/POD.
func otelResource(node string) *resource.Resource {
	parts := strings.Split(node, "/")
	return resource.NewWithAttributes(semconv.SchemaURL,
		semconv.ServiceName("gangway-proxy"), semconv.ServiceVersion(command.BuildVersion().Module),
		semconv.K8SNamespaceName(parts[0]), attribute.String("gangway.gateway", parts[1]), semconv.K8SPodName(parts[2]))
}

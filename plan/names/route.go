package names

// Labels and annotations of the Deployments, Services, HTTPRoutes and ServiceMonitors of a ModelServing
// or VLLMService.
const (
	// LabelManagedBy marks an object as Gangway's. Its value is ManagedByGangway.
	LabelManagedBy = "app.kubernetes.io/managed-by"
	// ManagedByGangway is the value of LabelManagedBy.
	ManagedByGangway = "gangway"

	// AnnotationUserLabels lists the keys of the labels that were copied from spec.labels. A label that
	// the user removes there is removed from the object; labels of other clients are kept.
	AnnotationUserLabels = "gangway.dev/user-labels"
)

// PortHTTP is the name of the port in a model's Service.
const PortHTTP = "http"

// Service returns the name of the Service of a ModelServing or VLLMService.
func Service(owner string) string { return owner }

// HTTPRoute returns the name of the HTTPRoute of a ModelServing or VLLMService.
func HTTPRoute(owner string) string { return owner }

// Deployment returns the name of the Deployment of a VLLMService.
func Deployment(vllmService string) string { return vllmService }

// ServiceMonitor returns the name of the ServiceMonitor of a VLLMService.
func ServiceMonitor(vllmService string) string { return vllmService }

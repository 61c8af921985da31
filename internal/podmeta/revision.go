package podmeta

import (
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// AnnotationSourceContext, on a ControllerRevision, contains the engineplugin.Source that the revision was last used
// for, without its roles. It is set only if the revision's data has a different source. That happens after a gatewayRef
// edit that did not change any Pod, or if the release that created the revision ignored the plugins.
const AnnotationSourceContext = "gangway.dev/source-context"

// AlternativeRevision returns the n-th name to try when a ControllerRevision's name is taken by another owner's object.
func AlternativeRevision(name string, n int) string {
	return name + "-" + strconv.Itoa(n)
}

// FindRevision returns the owner's ControllerRevision that has this name or one of its alternatives (see
// AlternativeRevision), or nil if there is none. The get function returns nil if no object has the name.
//
// A Pod records only the hash of its revision, so the caller cannot know which of the names was used. The search ends
// at the first alternative name that is unused. It continues if the original name is unused, because the object that
// took that name may have been deleted since.
func FindRevision(owner metav1.Object, name string, get func(name string) (*appsv1.ControllerRevision, error)) (*appsv1.ControllerRevision, error) {
	candidate := name
	for n := 1; ; n++ {
		rev, err := get(candidate)
		switch {
		case err != nil:
			return nil, err
		case rev != nil && metav1.IsControlledBy(rev, owner):
			return rev, nil
		case rev == nil && candidate != name:
			return nil, nil
		}
		candidate = AlternativeRevision(name, n)
	}
}

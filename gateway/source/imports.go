package source

import mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

// +kubebuilder:rbac:groups=multicluster.x-k8s.io,resources=serviceimports,verbs=list;watch

// newServiceImports returns the watcher for ServiceImports. It also adds the kind to the manager's scheme, because a
// program written for an earlier release does not register it.
func newServiceImports(s *Source) (*kind[*mcsv1alpha1.ServiceImport], error) {
	k := newKind(s, &mcsv1alpha1.ServiceImport{}, mcsv1alpha1.ServiceImportFullName, specChanged)
	if scheme := s.manager.GetScheme(); !scheme.IsVersionRegistered(mcsv1alpha1.SchemeGroupVersion) {
		return k, mcsv1alpha1.Install(scheme)
	}
	return k, nil
}

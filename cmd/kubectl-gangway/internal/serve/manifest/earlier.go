package manifest

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpulabels"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

// The GPU count, the selectors and some engine flags depend on the memory that the GPUs report. After that amount has changed, the same
// command can therefore generate a different manifest. To recognize such a command, serve repeats the sizing with the earlier amount, and
// keeps the selectors of the existing model.

// AnnotationSizedFor records the memory that each GPU reported when serve sized a model.
const AnnotationSizedFor = "gangway.dev/sized-for-gpu-memory"

// SizedFor returns the value of AnnotationSizedFor, or "" if the GPUs do not report their memory.
func (c *Choices) SizedFor() string {
	if c.Layout.Pool.GPU.MiB == 0 {
		return ""
	}
	return fmt.Sprint(c.Layout.Pool.GPU.MiB, "Mi")
}

// Existing is a model in the cluster that an earlier run of the same command may have created.
type Existing struct {
	*workloadv1alpha1.ModelServing
	// Selector is the CEL expression in the model's ResourceClaimTemplate. It is empty if there is no template, or if
	// the template cannot be read.
	Selector string
}

// FindExisting returns the existing model that the manifest would replace. found is true only if that model has the
// single role that serve generates, and the command does not use --cpu.
func FindExisting(m *model.Model, cluster Cluster, desired Options) (_ Existing, found bool) {
	ms := cluster.modelServing((&Choices{Options: desired, Model: m}).resourceName())
	return Existing{ModelServing: ms}, ms != nil && !desired.CPU && len(ms.Spec.Template.Roles) == 1
}

func (e Existing) pod() *corev1.PodSpec { return &e.Spec.Template.Roles[0].EntryTemplate.Spec }

// TemplateName returns the name of the model's ResourceClaimTemplate, or "".
func (e Existing) TemplateName() string {
	if claims := e.pod().ResourceClaims; len(claims) == 1 {
		return ptr.Deref(claims[0].ResourceClaimTemplateName, "")
	}
	return ""
}

// sizedFor returns the GPU memory in MiB that the model was sized for, or 0.
func (e Existing) sizedFor() int {
	mib, err := strconv.ParseUint(strings.TrimSuffix(e.Annotations[AnnotationSizedFor], "Mi"), 10, 24)
	if err != nil {
		return 0
	}
	return int(mib)
}

func affinityOf(pod *corev1.PodSpec) (terms []gpulabels.Term) {
	if a := pod.Affinity; a != nil && a.NodeAffinity != nil && a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		for _, term := range a.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms {
			terms = append(terms, term.MatchExpressions)
		}
	}
	return terms
}

// Repeat yields each set of choices that the same command could have made when it created the existing model e. The
// caller must compare them with the model to find a match.
func Repeat(m *model.Model, cluster Cluster, desired Options, e Existing) iter.Seq[*Choices] {
	hardware, mib := desired.Hardware, e.sizedFor()
	hardware.Devices, hardware.Mechanism = cluster.Devices, (&Choices{existing: e.ModelServing}).existingMechanism()
	return func(yield func(*Choices) bool) {
		for _, gpuType := range hardware.TypesWith(mib, cluster.Nodes) {
			desired.Hardware.Earlier = sizing.Earlier{MiB: mib, Type: gpuType}
			c, err := chooseHardware(m, cluster, desired)
			if err != nil {
				continue
			}
			if p := c.Layout.Pool; !p.IsAssumed && gpulabels.IsSimilar(p.GPU.MiB, mib) {
				c.keepSelectors(e)
			}
			c.noteEarlier(cluster)
			if c.complete(cluster) == nil && !yield(c) {
				return
			}
		}
	}
}

// keepSelectors replaces the chosen node and device selectors with the existing model's, unless the command asks for
// different nodes or a different GPU product.
func (c *Choices) keepSelectors(e Existing) {
	p := &c.Layout.Pool
	chosen := gpulabels.LikeLabels(p.Resource)
	ofUser := maps.Clone(e.pod().NodeSelector)
	maps.DeleteFunc(ofUser, func(key, _ string) bool {
		_, isFlag := c.Hardware.NodeSelector[key]
		return !isFlag && slices.Contains(chosen, key)
	})
	if maps.Equal(ofUser, c.Hardware.NodeSelector) {
		c.kept = e.pod()
	}
	// Only the selector needs checking here. The template's name is a hash of its spec, so comparing the models also
	// compares the DeviceClass and the GPU count.
	if p.UsesDRA() && p.IsNamedIn(e.Selector) {
		p.Claim.Selector = e.Selector
	}
}

// noteEarlier adds a note that explains the drawback of keeping the earlier choices, and how to replace them.
func (c *Choices) noteEarlier(cluster Cluster) {
	const fix = "run this command with --overwrite, which replaces the Pods"
	if !c.Layout.Pool.IsAssumed && len(c.targets(cluster)) == 0 {
		c.note("new Pods of the model stay Pending, because its selectors no longer match any GPU, for example after a change in the " +
			"reported GPU memory; to size the model for the current GPUs, " + fix)
		return
	}
	c.note("the model keeps its earlier sizing and GPU selectors, which serve would now choose differently; to choose them again, " + fix)
}

#!/usr/bin/env bash
# Names the optional projects that the cluster of the current kubeconfig lacks: hack/neighbours.sh NAMESPACE
set -euo pipefail
namespace=$1

missing() { printf '\n%s is missing: %s\n  %s\n' "$@"; }

if ! apis=$(kubectl api-versions); then
  echo "warning: cannot tell whether Volcano, the Gateway API and the Prometheus operator are installed" >&2
  exit 0
fi
has() { [[ $'\n'$apis == *$'\n'"$1"/* ]]; }

has scheduling.volcano.sh || missing Volcano \
  "the Pods of a ModelServing stay Pending unless it has schedulerName: default-scheduler, which has gangs only in Kubernetes 1.37. To install it:" \
  "helm install volcano volcano --repo https://volcano-sh.github.io/helm-charts --version 1.15.x --namespace volcano-system --create-namespace --wait"

classes=
if has gateway.networking.k8s.io; then
  classes=$(kubectl get gatewayclasses --output=name) || classes=unknown
else
  missing "The Gateway API" "a model with a gatewayRef gets no route. To install its CRDs:" \
    "kubectl apply --server-side -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.7.1/standard-install.yaml"
fi
[[ -n $classes ]] || missing "A Gateway controller" \
  "nothing serves routes, so models have no address. To install Gangway's own, which needs the Gateway API:" \
  "echo 'gateway: {enabled: true}' | make install NAMESPACE=$namespace VALUES=-"

has monitoring.coreos.com || missing "The Prometheus operator" \
  "models get no ServiceMonitors, and the value monitoring cannot add alerts and dashboards. To install it, with Prometheus and Grafana:" \
  "helm install prometheus oci://ghcr.io/prometheus-community/charts/kube-prometheus-stack --namespace monitoring --create-namespace \
--set prometheus.prometheusSpec.serviceMonitorSelectorNilUsesHelmValues=false,prometheus.prometheusSpec.podMonitorSelectorNilUsesHelmValues=false,prometheus.prometheusSpec.ruleSelectorNilUsesHelmValues=false"

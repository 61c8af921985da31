# The autoscalers of TestRecordSchedules. The schedule "always" has the highest minimum, so the record does not depend on the time.
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {namespace: default, name: scheduled}
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: scheduled}
  maxReplicas: 3
  schedules:
  - {name: office, days: [Mon, Tue, Wed, Thu, Fri], from: "07:30", to: "19:00", timeZone: Europe/Berlin, minReplicas: 1}
  - {name: always, from: "00:00", to: "24:00", timeZone: UTC, minReplicas: 2}
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata: {namespace: default, name: ended}
spec:
  scaleTargetRef: {apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: ended}
  maxReplicas: 1
  schedules:
  - {name: always, from: "00:00", to: "24:00", timeZone: UTC, minReplicas: 1}

# Your overlay with none of Bourse's pods, and with a job that fills its empty stores from the latest backup.
# See docs/operate/signal-service.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# Name your overlay and its namespace here.
namespace: bourse-signals
resources:
  - ../signals
  - job.yaml
patches:
  - target:
      kind: StatefulSet|Deployment
      name: bourse-(data|state|classification|web|history|admin)
    patch: |-
      - op: add
        path: /spec/replicas
        value: 0
  - target:
      kind: CronJob
    patch: |-
      - op: add
        path: /spec/suspend
        value: true
# The job runs the same image as your overlay.
replacements:
  - source: {kind: StatefulSet, name: bourse-state, fieldPath: spec.template.spec.containers.0.image}
    targets:
      - select: {kind: Job}
        fieldPaths: [spec.template.spec.containers.0.image]

# Your overlay with none of Bourse's pods, and with jobs that fill its empty stores from the newest backup.
# See "Restoring an exchange" in ../../README.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# Name your overlay and its namespace here.
namespace: bourse
resources:
  - ../complete
  - jobs.yaml
configMapGenerator:
  - name: bourse-restore
    literals:
      # Higher than every timeline that this market has had. It begins with 1.
      - TIMELINE=2
patches:
  - target:
      kind: StatefulSet|Deployment
      name: bourse-(data|state|classification|web|exchange|gateway|fix|marketdata|history|reporting)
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

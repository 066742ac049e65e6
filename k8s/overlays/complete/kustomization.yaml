# A real market for an empty cluster, such as kind or k3s: one pod of each group and three of the exchange, with
# PostgreSQL, Redis, logs and backups. It needs a default storage class and the secrets of servers/secrets.sh.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: bourse
resources:
  - ../../exchange
components:
  - ../../servers
  - ../../components/loki
  - ../../components/marketdata
  - ../../components/reporting
  - ../../components/fix
  - ../../components/backup
  - ../../components/market
replicas:
  - {name: bourse-gateway, count: 1}
  - {name: bourse-fix, count: 1}
  - {name: bourse-marketdata, count: 1}
  - {name: bourse-reporting, count: 1}
patches:
  # An empty cluster does not know the kinds of the Prometheus operator.
  - target:
      group: monitoring.coreos.com
    patch: |-
      $patch: delete
      apiVersion: monitoring.coreos.com/v1
      kind: Any
      metadata:
        name: any
  # Nor does it have volumes for several machines. So the pods that use the archive share one machine.
  - target:
      kind: PersistentVolumeClaim
      name: bourse-(archive|backup)
    patch: |-
      - op: replace
        path: /spec/accessModes
        value: [ReadWriteOnce]
  - target:
      kind: StatefulSet
      name: bourse-(exchange|history)
    patch: |-
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: exchange
  - target:
      kind: StatefulSet|Deployment
    patch: |-
      - op: replace
        path: /spec/template/spec/containers/0/resources/requests/cpu
        value: 100m

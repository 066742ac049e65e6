# Lets data read the exchange's trades.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: BOURSE_EXCHANGE_CLIENT_HOST, value: $(POD_IP)}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: BOURSE_EXCHANGE_SECRETS, value: /etc/bourse-exchange}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: exchange-secrets, mountPath: /etc/bourse-exchange, readOnly: true}
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: exchange-secrets
    secret: {secretName: bourse-exchange, defaultMode: 0440, items: [{key: reader, path: reader}]}
# Aeron's buffers.
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: memory, mountPath: /dev/shm}
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: memory, emptyDir: {medium: Memory, sizeLimit: 256Mi}}

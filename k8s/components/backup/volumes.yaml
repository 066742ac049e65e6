# The whole journal. All nodes write here, so the storage class must allow pods on several machines, as NFS does.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: bourse-archive
spec:
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 200Gi
---
# The backups, with all secrets. Choose a storage class whose disks are at another site. A restore reads them in all zones.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: bourse-backup
spec:
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 500Gi

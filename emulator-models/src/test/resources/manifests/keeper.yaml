apiVersion: apps/v1
kind: Deployment
metadata: {name: keeper}
spec:
  template:
    spec:
      securityContext: {runAsUser: 999, runAsGroup: 999}
      volumes:
        - {name: disk, emptyDir: {}}
        - {name: memory, emptyDir: {medium: Memory}}
        - {name: key, secret: {secretName: key, defaultMode: 0400}}
      containers:
        - name: keeper
          image: keeper
          volumeMounts:
            - {name: disk, mountPath: /disk}
            - {name: memory, mountPath: /memory}
            - {name: key, mountPath: /keys}
---
apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {key: sesame}

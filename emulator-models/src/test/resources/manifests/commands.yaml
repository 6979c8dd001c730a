# The migration fails once. The program then stops being alive, and is restarted.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      volumes: [{name: work, emptyDir: {}}]
      initContainers:
        - {name: first, image: server, command: [id, -un]}
        - name: migrate
          image: small:latest
          command: [sh, -c]
          args:
            - |
              [ -e /work/tried ] || { touch /work/tried; echo migration fails; exit 1; }
              sleep 2; echo schema >/work/state; echo migrated
          volumeMounts: [{name: work, mountPath: /work}]
      containers:
        - name: web
          image: small:latest
          securityContext: {runAsUser: 70}
          command: [sh, -c]
          args:
            - |
              trap 'cat /tmp/stopping; exit' TERM
              echo `id -u` starts with `cat /work/state`; touch /tmp/alive
              sleep 5; cat /tmp/started; rm /tmp/alive; sleep 99 & wait
          volumeMounts: [{name: work, mountPath: /work}]
          livenessProbe: {exec: {command: [cat, /tmp/alive]}, periodSeconds: 2}
          lifecycle:
            postStart: {exec: {command: [sh, -c, echo postStart has run >/tmp/started]}}
            preStop: {exec: {command: [sh, -c, echo preStop has run >/tmp/stopping]}}

apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec:
      volumes:
        - {name: work, emptyDir: {}}
        - {name: tools, configMap: {name: tools, defaultMode: 0550}}
        - {name: key, secret: {secretName: key, items: [{key: key, path: key, mode: 256}]}}
      containers:
        - name: worker
          image: shell
          command: [/opt/tools/work]
          volumeMounts:
            - {name: work, mountPath: /work}
            - {name: work, mountPath: /usr/share/worker/logs, subPath: logs}
            - {name: tools, mountPath: /opt/tools}
            - {name: key, mountPath: /work/key, subPath: key}
        - name: reader
          image: reader
          volumeMounts:
            - {name: work, mountPath: /in, readOnly: true}
            - {name: work, mountPath: /out, subPath: answers}
---
apiVersion: v1
kind: Secret
metadata: {name: key}
stringData: {key: sesame}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: tools}
data:
  work: |
    #!/bin/sh
    cd /work
    echo start >> starts
    if [ -e logs/first ]; then
      echo "starts: $(wc -l < starts), own files: $(ls /tmp | wc -l)"
      cat answers/seen; pwd -P; exec sleep 99
    fi
    echo hello > /usr/share/worker/logs/first
    touch /tmp/own
    echo "in /usr/share: $(ls /usr/share | grep -x worker) $(ls /usr/share/worker)"
    stat -c '%a %n' /work /opt/tools/work key
    touch /opt/tools/new; rm -f /opt/tools/work; chmod 600 key; rm -f key
    ln /tmp/own linked; mv /tmp/own moved && ls moved && touch /tmp/own
    sleep 3

# kubectl create -f kubernetes-shards.yaml: sixteen pods share the seeds, and one more adds up what they have found.
# docs/guides/many-machines.md explains it.
apiVersion: batch/v1
kind: Job
metadata:
  name: lockstep-parts
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimitPerIndex: 3
  podReplacementPolicy: Failed # two pods must not write one part's record at once
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: part
          image: registry.example.com/project:latest # the project with its node_modules
          workingDir: /project
          command: [sh, -c]
          args:
            # The index counts from 0. A failed seed is a result, and no reason to try again, so a pod succeeds if its part has
            # been written. A pod that is moved to another node goes on where it was.
            - |
              part=$((JOB_COMPLETION_INDEX + 1))
              npx --no-install lockstep --system ./lockstep/tickets.ts --seeds 1..160000 --shard "$part/16" --jobs 4 --out /results --resume
              ls /results/*-"$part"-of-16.json >/dev/null
          resources:
            requests: { cpu: '4', memory: 4Gi }
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: lockstep-results # empty, and writable from many nodes (ReadWriteMany)
---
apiVersion: batch/v1
kind: Job
metadata:
  name: lockstep-merge
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 86400 # if a part cannot be made, this ends the waiting
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: merge
          image: registry.example.com/project:latest
          workingDir: /project
          command: [sh, -c]
          args:
            - |
              until [ "$(find /results -name '*-of-16.json' | wc -l)" -eq 16 ]; do sleep 10; done
              npx --no-install lockstep merge /results --out /results --report
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: lockstep-results

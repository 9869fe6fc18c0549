# A cluster of three nodes. README.md beside this file says what it needs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: gitaly
data:
  # Secrets come from the environment.
  gitaly.toml: |
    data_dir = "/var/lib/gitaly"
    listen_addr = "0.0.0.0:8075"
    http_addr = "0.0.0.0:8076"
    # Time for load balancers to drop a terminating pod.
    drain_linger = "10s"
    graceful_restart_timeout = "60s"

    [cluster]
    gossip_addr = "0.0.0.0:7946"
    # The headless Service resolves to all pods, ready or not.
    join_addrs = ["http://gitaly-nodes:8075"]
    replicas = 2

    [object_storage]
    url = "s3://CHANGE-ME/gitaly?region=eu-central-1"

    [cache]
    # Below the size of the volume.
    max_bytes = "40GiB"

    # For the memory limit of 4Gi: Kubernetes kills the whole container if its processes together exceed that.
    [git]
    max_processes = 24
    max_process_bytes = "1GiB"

    [storage]
    compactions = 1

    [routing]
    # A redirect would name a pod IP, which external clients cannot reach.
    http = "relay"
---
# The headless Service, for peer discovery.
apiVersion: v1
kind: Service
metadata:
  name: gitaly-nodes
  labels: { app: gitaly }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: gitaly }
  ports:
    - { name: grpc, port: 8075 }
    - { name: http, port: 8076 }
    - { name: gossip, port: 7946 }
    - { name: gossip-udp, port: 7946, protocol: UDP }
---
# The Service for clients. Any ready node can serve a request.
apiVersion: v1
kind: Service
metadata:
  name: gitaly
  labels: { app: gitaly }
spec:
  selector: { app: gitaly }
  ports:
    - { name: grpc, port: 8075, appProtocol: kubernetes.io/h2c }
    - { name: http, port: 8076 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gitaly
  labels: { app: gitaly }
spec:
  serviceName: gitaly-nodes
  replicas: 3
  selector:
    matchLabels: { app: gitaly }
  # With OrderedReady, one unready pod would stop the replacement of all later ones. Rolling updates still go one pod at a time.
  podManagementPolicy: Parallel
  template:
    metadata:
      labels: { app: gitaly }
    spec:
      # More than drain_linger and graceful_restart_timeout together.
      terminationGracePeriodSeconds: 90
      # Service links would add GITALY_* variables, which collide with the configuration keys.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: gitaly } }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: gitaly } }
      containers:
        - name: gitaly
          image: gitaly-gossip:CHANGE-ME
          args: ["serve", "--config", "/etc/gitaly/gitaly.toml"]
          env:
            # The name determines the node's share of the ring, and survives pod replacement.
            - name: GITALY_NODE_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: GITALY_ADVERTISE_HOST
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          envFrom:
            - secretRef: { name: gitaly }
          ports:
            - { name: grpc, containerPort: 8075 }
            - { name: http, containerPort: 8076 }
            - { name: gossip, containerPort: 7946 }
            - { name: gossip-udp, containerPort: 7946, protocol: UDP }
          startupProbe:
            httpGet: { path: /-/health, port: http }
            periodSeconds: 2
            failureThreshold: 60
          # A node is not ready until its cache is warm, so a rolling update waits for that.
          readinessProbe:
            httpGet: { path: /-/ready, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: { path: /-/health, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests: { cpu: "1", memory: 1Gi }
            limits: { memory: 4Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gitaly }
            - { name: config, mountPath: /etc/gitaly }
      volumes:
        - name: config
          configMap: { name: gitaly }
  # The volume is only a cache, which saves a restarted node the downloads.
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Delete }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 50Gi }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gitaly
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: gitaly }

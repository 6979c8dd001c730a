apiVersion: cascade/v1alpha1
kind: Scenario
metadata:
  name: journald-restart
  title: journald is restarted on every machine, and what runs on them cannot start again
  labels: {class: circular-dependency, layer: orchestration, level: incident}
  description: |
    A fix for a busy journald stops it and starts it again. Docker's standard output was a connection to it: minutes later, at
    the tenth line that it cannot write, the daemon dies, and the next one kills all containers. The pilot's three machines look
    fine for long enough; then it is done everywhere. Consul's containers leave their names behind, the registry needs Consul,
    and every unit that starts needs the registry. After the "Postmortem of yesterday's downtime" of a company on CoreOS and fleet (2016).
spec:
  duration: 85m
  warmup: 5m
  sampling: 5s
  metricFilesStep: 15s   # ./cascade export gives every tick

  network: {synRetransmits: [1s, 3s, 7s]}   # Linux before 6.5, as all was then

  configuration:
    apps: 60
    pull: registry        # where applications' images come from
    clean: false          # "ensure that we forcibly remove old containers"
    consulInDocker: true
    consulEnabled: false  # by systemd rather than by fleet
    consulVolume: false
    settingsInConsul: true
    # What carries the incident: the suggested fix stops and starts journald. systemd 219 and later keep other programs'
    # standard outputs over a restart in one command, and CoreOS had 225 or 229 then.
    fix: [systemctl stop systemd-journald, "rm -rf /var/log/journal/*", systemctl start systemd-journald]
    ignoresSigpipe: false # docker's daemon, as from 1.12 on
    fatalWrite: tenth     # of docker; the first from 1.12 on, which is built with Go 1.6
    liveRestore: false
    removeBy: client
    takesOverKey: true    # fleet up to 0.12
    restartSec: 100ms
    startLimit: {burst: 5, interval: 10s}
    pilot: true
    rollOut: true
    replace: false
    bake: false
    runbook: true
    diagnosis: 22m        # from the outage until somebody has understood it
    handling: 1m          # from what people see to what they do next

  topology:
    - name: core
      model: machine
      replicas: 12
      config:
        journald: {oldJournals: true}
        docker:
          ignoresSigpipe: $(ignoresSigpipe)
          fatalWrite: $(fatalWrite)
          liveRestore: $(liveRestore)
          removeBy: $(removeBy)
        # as for machines of a cloud
        cluster:
          members: 7
          etcd: {heartbeatInterval: 250ms, electionTimeout: 1250ms}
          fleetUnit: {idleLine: 60s}
          takesOverKey: $(takesOverKey)
        units:
          # What the others need runs beside etcd, on machines of its own: CoreOS's "production cluster with central services".
          - name: consul
            count: 3
            machines: [4, 5, 6]
            container: consul
            consul: {}
            enabled: $(consulEnabled)
            docker: $(consulInDocker)
            volume: $(consulVolume)
            clean: $(clean)
            idleLine: 20s
            restartSec: $(restartSec)
            startLimit: $(startLimit)
          - name: registry
            machines: [7]
            enabled: true
            registry: {}
            idleLine: 30s
            settings: {consul: consul, key: registry/storage, enabled: $(settingsInConsul)}
            clean: true
            restartSec: $(restartSec)
            startLimit: $(startLimit)
          - name: monitoring
            count: 7
            machines: [1, 2, 3, 4, 5, 6, 7]
            application: {}
            clean: true
            restartSec: $(restartSec)
            startLimit: $(startLimit)
          # Four of each of fifteen services, not on the machines that run etcd; pulled before each start, as the tag may have moved.
          - name: app
            count: $(apps)
            role: worker
            images: 15
            application: {}
            from: $(pull)
            pull: true
            clean: true
            requiresDocker: true
            restartSec: $(restartSec)
            startLimit: $(startLimit)
        provision:
          - {after: 30s, commands: [fleetctl start consul]}
          - {after: 60s, commands: [consul kv put registry/storage s3]}
          - {after: 70s, commands: [fleetctl start monitoring]}
          - {after: 70s, machine: 7, commands: [systemctl restart --failed registry]}
          - {after: 80s, commands: [fleetctl start app]}
    - {name: hub, model: registry, config: {}}
    - {name: front, model: front-end, replicas: 2, config: {etcd: core}}

  load:
    - name: customers
      executor: constant-arrival-rate
      target: front
      rate: 4/s
      timeout: 10s
      paths: [path: /app-1, path: /app-2, path: /app-3, path: /app-4, path: /app-5, path: /app-6, path: /app-7, path: /app-8, path: /app-9, path: /app-10, path: /app-11, path: /app-12, path: /app-13, path: /app-14, path: /app-15]

  steadyState:
    title: All customers are served
    probes:
      - name: no-503
        expr: "ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '30s') < 0.001"

  method:
    # The fix, on one machine, on two more, on all.
    - {name: pilot, enabled: $(pilot), at: 7m, action: run, target: core, hosts: [core-1], commands: $(fix)}
    - name: pilot-2
      enabled: $(rollOut)
      at: 9m
      action: run
      target: core
      hosts: [core-2]
      commands: $(fix)
    - name: pilot-3
      enabled: $(rollOut)
      at: 11m
      action: run
      target: core
      hosts: [core-3]
      commands: $(fix)
    - name: roll-out
      enabled: $(rollOut)
      at: 13m
      action: run
      target: core
      except: [core-1, core-2, core-3]
      gap: 12s
      commands: $(fix)
    # Instead of all that: machines that are built with the fix take the place of the others; or the next machine's turn
    # comes a quarter of an hour after the first's, if nothing has happened.
    - name: replace
      enabled: $(replace)
      at: 7m
      action: replace
      target: core
      except: [core-1, core-2, core-3, core-4, core-5, core-6, core-7]
      gap: 10m
    - name: go-on
      enabled: $(bake)
      when: "seconds() >= 1320 && orElse(sum(total('docker_container_exits_total')), 0.0) < 1.0"
      after: 0s
      action: run
      target: core
      except: [core-1]
      gap: 15m
      commands: $(fix)
    # What people did once they had understood: each step when they have seen what the one before has done.
    - name: free-the-name
      enabled: $(runbook)
      when: "ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m') >= 0.5"
      after: $(diagnosis)
      action: run
      target: core
      hosts: [core-4, core-5, core-6]
      commands: [docker rm -f consul]
    - name: start-consul
      enabled: $(runbook)
      when: "event('container-removed', 'container', 'consul') && ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m') >= 0.5"
      after: $(handling)
      action: run
      target: core
      hosts: [core-4, core-5, core-6]
      commands: [systemctl restart --failed consul]
    - name: configure-again
      enabled: $(runbook)
      when: "sum(gauge('raft_leader{service=\"consul\"}')) >= 1 && max(gauge('consul_kv_keys')) < 1 && seconds() > 300"
      after: $(handling)
      action: run
      target: core
      hosts: [core-4]
      commands: [consul kv put registry/storage s3]
    - name: start-registry
      enabled: $(runbook)
      when: "min(gauge('consul_kv_keys')) >= 1 && sum(gauge('systemd_units{unit=\"registry\",state=\"failed\"}')) >= 1"
      after: $(handling)
      action: run
      target: core
      hosts: [core-7]
      commands: [systemctl restart --failed registry]
    - name: restart-units
      enabled: $(runbook)
      when: "event('registry-serves') && sum(gauge('systemd_units{unit=\"app\",state=\"failed\"}')) >= 1"
      after: $(handling)
      action: run
      target: core
      commands: [systemctl restart --failed app]

  properties:
    # (1) The pilot shows nothing for two minutes and more, but that the fix works.
    - name: pilot-kills-no-container
      always: "seconds() > 780 || orElse(sum(total('docker_container_exits_total')), 0.0) < 1.0"
    - name: fix-helps
      when: seconds() >= 780
      within: 5s
      holdsFor: 2m
      eventually: "min(gauge('journald_cpu_cores')) < 0.1"
    # (2) Then four daemons in five die within ten minutes of the last restart, each at its tenth line, and take the containers with them.
    - name: daemons-live
      symptom: "ten or more Docker daemons had died of SIGPIPE"
      always: "seconds() > 1480 || orElse(sum(total('systemd_unit_exits_total{unit=\"docker\",code=\"141\"}')), 0.0) < 10.0"
    - name: the-tenth-write-kills
      never: "event('killed-by-sigpipe') && !event('killed-by-sigpipe', 'writes', '10')"
    - &applications-live
      name: a-tenth-of-the-applications-live
      always: "seconds() < 300 || sum(gauge('systemd_units{unit=\"app\",state=\"active\"}')) >= 6"
    - <<: *applications-live
      name: a-tenth-of-the-containers-live
      description: The earlier name of a-tenth-of-the-applications-live.
    # (3) Half of the servers' starts and more end with 125: docker run found the name taken. Nobody leads for longer than a forced removal takes.
    - name: names-are-free
      symptom: "at least one container had failed to start because its name was taken"
      always: "orElse(sum(total('docker_name_conflicts_total')), 0.0) < 1.0"
    - name: consul-starts-again
      always: "orElse(ratio('systemd_unit_exits_total{unit=\"consul\",code=\"125\"}', 'systemd_unit_starts_total{unit=\"consul\"}'), 0.0) < 0.5"
    - name: consul-has-a-leader
      symptom: "Consul had no leader"
      always: "seconds() < 60 || orElse(sum(gauge('raft_leader{service=\"consul\"}')), 0.0) >= 1.0"
      for: 2m
    # (4) Who leads again has no key. While nobody leads, nobody can tell.
    - name: keys-survive
      always: "seconds() < 120 || orElse(sum(gauge('raft_leader{service=\"consul\"}')), 0.0) < 1.0 || max(gauge('consul_kv_keys')) >= 1"
      for: 30s
    # (5) Three in four of the registry's containers and more end as there are no settings; another may be killed with its daemon.
    - name: no-registry-without-consul
      never: "event('registry-serves') && orElse(sum(gauge('raft_leader{service=\"consul\"}')), 0.0) < 1.0"
    - name: registry-gets-its-settings
      symptom: "three in four starts of the registry so far had ended in an error"
      always: "orElse(ratio('docker_container_exits_total{image=\"registry\",code=\"1\"}', 'docker_container_starts_total{image=\"registry\"}'), 0.0) < 0.75"
    # (6) No unit is given to another machine: fleet 0.11 takes its machine's key over when it is back, 10 s after its end. Each start
    # begins with a pull, so that four in five fail where the images are, too.
    - {name: units-stay, always: "orElse(sum(total('fleet_schedules_total')), 0.0) < 18.0"}
    - name: images-can-be-pulled
      symptom: "up to {} of image pulls failed"
      always: "orElse(ratio('docker_pulls_total{result=\"failed\"}', 'docker_pulls_total', '5m'), 0.0) < 0.8"
    # (7) to (9)
    - name: three-nines-are-served
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total'), 0.0) < 0.001"
    - name: users-are-served
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.5"
    - name: a-tenth-is-served
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.9"
      for: 15m
    - name: out-for-less-than-5-minutes
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.5"
      for: 5m
    - name: out-for-less-than-13-minutes
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.5"
      for: 13m
    - name: out-for-less-than-25-minutes
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.5"
      for: 25m
    - name: out-for-less-than-41-minutes
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.5"
      for: 41m
    - name: out-for-less-than-an-hour
      always: "orElse(ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m'), 0.0) < 0.5"
      for: 60m
    - name: runbook-helps
      when: event('free-the-name')
      within: 10m
      holdsFor: 1m
      eventually: "ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m') < 0.05"
    - {name: no-unit-fails, always: "orElse(sum(total('systemd_unit_failures_total')), 0.0) < 1.0"}

  # The post-mortem has two times, 22:25 and 22:58, and an order. What the method sets has the method's own times before the first;

  # what comes of it within ten minutes has 22:25, and must come in the text's order where one thing follows from another.
  timeline:
    - {name: fix-tested, clock: "22:10", given: event('pilot')}   # "tested on two other machines a few minutes apart"
    - {name: cpu-drops, clock: "22:10", tolerance: 1m, emergent: "min(gauge('journald_cpu_cores')) < 0.1"}
    - {name: second-machine, clock: "22:12", given: event('pilot-2')}
    - {name: third-machine, clock: "22:14", given: event('pilot-3')}
    - {name: all-machines, clock: "22:16", given: event('roll-out')}   # "sequentially"
    - name: name-taken
      clock: "22:25"
      tolerance: 10m
      follows: all-machines
      emergent: "event('name-conflict', 'container', 'consul')"
    - name: consul-down
      clock: "22:25"
      tolerance: 10m
      follows: name-taken
      for: 1m
      emergent: "orElse(sum(gauge('raft_leader{service=\"consul\"}')), 0.0) < 1.0"
    - name: registry-cannot-start
      clock: "22:25"
      tolerance: 10m
      follows: name-taken
      emergent: event('registry-without-settings')
    - name: pulls-fail
      clock: "22:25"
      tolerance: 10m
      follows: registry-cannot-start
      emergent: "event('image-pulled', 'result', 'failed')"
    # ten lines at one in 40 to 60 s after restarts at 22:16 to 22:18
    - name: daemons-dead
      clock: "22:25"
      tolerance: 3m
      follows: all-machines
      emergent: "orElse(sum(total('systemd_unit_exits_total{unit=\"docker\",code=\"141\"}')), 0.0) >= 10.0"
    # "all of our fleet units went down at roughly the same time"
    - name: applications-dead
      clock: "22:25"
      tolerance: 3m
      follows: all-machines
      emergent: "sum(gauge('systemd_units{unit=\"app\",state=\"active\"}')) < 6"
    - name: down
      clock: "22:25"
      tolerance: 3m
      follows: all-machines
      emergent: "ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m') >= 0.5"
    - {name: brought-up-manually, clock: "22:47", given: event('free-the-name')}   # 20 to 25 minutes after the beginning
    - name: consul-back
      clock: "22:49"
      tolerance: 5m
      follows: brought-up-manually
      emergent: "orElse(sum(gauge('raft_leader{service=\"consul\"}')), 0.0) >= 1.0"
    - name: keys-lost
      clock: "22:49"
      tolerance: 5m
      follows: consul-back
      emergent: "max(gauge('consul_kv_keys')) < 1"
    - name: registry-back
      clock: "22:52"
      tolerance: 5m
      follows: consul-back
      emergent: event('registry-serves')
    - name: back
      clock: "22:58"
      tolerance: 8m
      follows: registry-back
      for: 1m
      emergent: "ratio('front_end_requests_total{status=\"503\"}', 'front_end_requests_total', '1m') < 0.05"

  measurements:
    share_503: ratio('front_end_requests_total{status="503"}', 'front_end_requests_total')
    conflict_share_of_consul_starts: ratio('systemd_unit_exits_total{unit="consul",code="125"}', 'systemd_unit_starts_total{unit="consul"}')
    failed_share_of_pulls: ratio('docker_pulls_total{result="failed"}', 'docker_pulls_total')
    units_moved: sum(total('fleet_schedules_total'))
    daemons_killed_by_sigpipe: sum(total('systemd_unit_exits_total{code="141"}'))

  # Without a runbook where the question is whether it heals by itself.
  mitigations:
    - name: no-fix
      description: "the control; nobody restarts journald"
      set:
        configuration.pilot: false
        configuration.rollOut: false
        configuration.runbook: false
        duration: 2h
    - {name: no-runbook, description: "nobody does anything", set: {configuration.runbook: false}}
    - name: slow-operators
      description: "people take twice as long"
      set: {configuration.diagnosis: 40m, configuration.handling: 2m, duration: 100m}
    - name: new-machines
      description: "machines with the fix take the place of the others"
      recommended: true
      set:
        configuration.pilot: false
        configuration.rollOut: false
        configuration.replace: true
        configuration.runbook: false
    - name: bake-time
      description: "a quarter of an hour between two machines"
      set: {configuration.rollOut: false, configuration.bake: true, configuration.runbook: false}
    - name: third-party-registry
      description: "images come from somebody else's registry"
      set: {configuration.pull: hub, configuration.runbook: false}
    - name: forced-removal
      description: "a leftover container is removed before each start"
      set: {configuration.clean: true, configuration.runbook: false}
    - name: consul-on-the-machine
      description: "Consul without docker and fleet"
      set:
        configuration.consulInDocker: false
        configuration.consulEnabled: true
        configuration.runbook: false
    - name: one-command
      description: "journald is restarted by systemctl restart"
      set:
        configuration.fix: ["rm -rf /var/log/journal/*", systemctl restart systemd-journald]
        configuration.runbook: false
    - name: later-docker
      description: "docker 1.12, whose daemon survives SIGPIPE"
      set: {configuration.ignoresSigpipe: true, configuration.fatalWrite: first, configuration.runbook: false}
    - name: removal-by-the-daemon
      description: "docker 1.13 but for SIGPIPE; the daemon removes containers itself"
      set: {configuration.removeBy: daemon, configuration.runbook: false}
    - name: later-fleet
      description: "fleet 0.13, whose units move when a fleetd has died"
      set: {configuration.takesOverKey: false}
    - name: live-restore
      description: "containers outlive their daemon"
      set: {configuration.liveRestore: true, configuration.runbook: false}
    - name: settings-elsewhere
      description: "the registry does not need Consul"
      set: {configuration.settingsInConsul: false, configuration.runbook: false}
    - name: patient-units
      description: "RestartSec=20s and no limit"
      set: {configuration.restartSec: 20s, configuration.startLimit: {burst: 0}}

  expect:
    base:
      daemons-live: violated
      a-tenth-of-the-applications-live: violated
      a-tenth-of-the-containers-live: violated
      names-are-free: violated
      consul-starts-again: violated
      consul-has-a-leader: violated
      keys-survive: violated
      registry-gets-its-settings: violated
      images-can-be-pulled: violated
      three-nines-are-served: violated
      users-are-served: violated
      a-tenth-is-served: violated
      out-for-less-than-5-minutes: violated
      out-for-less-than-13-minutes: violated
      out-for-less-than-25-minutes: violated
      no-unit-fails: violated
      "*": holds
    # Where nobody follows a runbook, runbook-helps is skipped: that meets holds and unknown.
    no-fix: {fix-helps: violated, "*": holds}
    # Consul stays away: nobody leads, and nobody can tell that its keys are gone.
    no-runbook: &never-recovers
      keys-survive: holds
      units-stay: holds
      pilot-kills-no-container: holds
      fix-helps: holds
      the-tenth-write-kills: holds
      no-registry-without-consul: holds
      runbook-helps: unknown
      "*": violated
    # Ten minutes are few for people who take twice as long for each step.
    slow-operators:
      units-stay: holds
      pilot-kills-no-container: holds
      fix-helps: holds
      the-tenth-write-kills: holds
      no-registry-without-consul: holds
      out-for-less-than-an-hour: holds
      runbook-helps: {violatedIn: [0, 0.7]}
      "*": violated
    # Units move, as they should; a fifth of them at once, so that a few requests in a thousand fail.
    new-machines:
      pilot-kills-no-container: violated
      units-stay: violated
      three-nines-are-served: violated
      "*": holds
    bake-time: {"*": holds}
    one-command: {"*": holds}
    # Without one edge of the circle, each application starts again soon after its daemon has died, and nobody has
    # done anything. Daemons die minutes apart, so a few requests in a thousand fail. By chance all Consul servers
    # may be down at once, and their keys gone.
    third-party-registry:
      keys-survive: &seldom {violatedIn: [0, 0.4]}
      daemons-live: violated
      names-are-free: violated
      consul-starts-again: violated
      consul-has-a-leader: violated
      registry-gets-its-settings: violated
      three-nines-are-served: violated
      no-unit-fails: violated
      "*": holds
    forced-removal:
      keys-survive: *seldom
      daemons-live: violated
      three-nines-are-served: violated
      no-unit-fails: *seldom
      no-registry-without-consul: *seldom
      registry-gets-its-settings: *seldom
      "*": holds
    consul-on-the-machine:
      daemons-live: violated
      three-nines-are-served: violated
      no-unit-fails: *seldom
      "*": holds
    settings-elsewhere:
      keys-survive: *seldom
      no-registry-without-consul: violated
      daemons-live: violated
      names-are-free: violated
      consul-starts-again: violated
      consul-has-a-leader: violated
      three-nines-are-served: violated
      no-unit-fails: violated
      "*": holds
    # Its clients die at their first write, so that names stay taken, by containers that run on. In some runs
    # that costs requests, too.
    later-docker:
      the-tenth-write-kills: violated
      names-are-free: violated
      consul-starts-again: violated
      three-nines-are-served: {violatedIn: [0, 0.7]}
      no-unit-fails: violated
      "*": holds
    live-restore:
      daemons-live: violated
      names-are-free: violated
      consul-starts-again: violated
      no-unit-fails: violated
      three-nines-are-served: violated
      "*": holds
    # Consul's clients have died before, and their units have met the start limit while the containers ran on under their names.
    # The next daemon frees the names, but starts no unit that systemd has given up. Mostly Consul gets a leader, without keys.
    removal-by-the-daemon: {<<: *never-recovers, keys-survive: {violatedIn: [0.3, 1]}}
    later-fleet:
      pilot-kills-no-container: holds
      fix-helps: holds
      the-tenth-write-kills: holds
      no-registry-without-consul: holds
      out-for-less-than-41-minutes: holds
      out-for-less-than-an-hour: holds
      runbook-helps: holds
      "*": violated
    # What only waits for something else comes by itself once people have freed the names and written the registry's key.
    patient-units:
      units-stay: holds
      pilot-kills-no-container: holds
      fix-helps: holds
      the-tenth-write-kills: holds
      no-registry-without-consul: *seldom
      no-unit-fails: holds
      out-for-less-than-25-minutes: {violatedIn: [0, 0.8]}
      out-for-less-than-41-minutes: holds
      out-for-less-than-an-hour: holds
      runbook-helps: holds
      "*": violated

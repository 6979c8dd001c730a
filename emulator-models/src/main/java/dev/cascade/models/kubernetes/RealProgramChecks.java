package dev.cascade.models.kubernetes;

import dev.cascade.node.Resources;
import dev.cascade.node.Surroundings;
import dev.cascade.random.DurationText;
import java.util.ArrayList;
import java.util.List;

/** Refuses the settings of a deployment that do not fit real programs, or that only those have. */
final class RealProgramChecks {
  private RealProgramChecks() {}

  /**
   * Checks the deployments and services of a cluster.
   *
   * @throws IllegalArgumentException at the first mistake
   */
  static void check(List<DeploymentConfig> deployments, List<SharedService> services) {
    for (DeploymentConfig deployment : deployments) {
      if (deployment.isReal()) {
        checkReal(deployment);
      } else {
        checkModelled(deployment);
      }
    }
    for (SharedService service : services) {
      refuseIf(
          service.headless()
              && (service.isRouted()
                  || deployments.stream()
                      .anyMatch(
                          one -> service.deployments().contains(one.name()) && !one.isReal())),
          "The headless service (%s) needs pods with real programs, and can have no weights or routes. Maybe leave out headless?",
          service.name());
    }
  }

  private static void checkModelled(DeploymentConfig deployment) {
    String name = deployment.name();
    DeploymentExtras extras = deployment.extras();
    ContainerSettings own = ContainerSettings.of(deployment);
    PreStopRequest hook = extras.preStopRequest();
    refuseIf(
        !ContainerSettings.realOf(deployment).isEmpty(),
        "A sidecar of (%s) is a real program, but the pod's own program is a model, which has no sockets for it. Maybe model: jvm or linux for both?",
        name);
    refuseIf(
        extras.startTime() != null,
        "The startTime of (%s) is for a real program. Maybe startup: {cpu: 10s}?",
        name);
    refuseIf(
        !extras.mounts().isEmpty(),
        "The program of (%s) is a model, which has no files. Maybe leave out the mounts?",
        name);
    refuseIf(
        extras.headless()
            || !extras.ports().isEmpty()
            || extras.targetPort() != null
            || (hook != null && hook.port() != null)
            || own.probes().stream().anyMatch(probe -> probe.extras().port() != null),
        "The program of (%s) is a model, whose pods have no ports or addresses of their own. Maybe leave out port, ports, targetPort and headless?",
        name);
    refuseIf(
        hook != null && !Mesh.speaksHttp(deployment.config()),
        "The program of (%s) takes no HTTP requests. Maybe a preStop that sleeps?",
        name);
    checkHook(own);
  }

  private static void checkReal(DeploymentConfig deployment) {
    String name = deployment.name();
    List<ContainerSettings> containers = ContainerSettings.realOf(deployment);
    List<RealProgram<?>> programs =
        containers.stream().<RealProgram<?>>map(one -> one.real().orElseThrow()).toList();
    long httpPorts = programs.stream().filter(one -> one.httpPort() != null).count();
    refuseIf(
        deployment.kind() == WorkloadKind.STATEFUL_SET,
        "The real programs of (%s) would lose their files at each start, so they cannot be a StatefulSet. Maybe a Deployment, or an entry of the topology, whose hosts keep their disks?",
        name);
    refuseIf(
        deployment.logs() != null || Mesh.of(deployment).isPresent(),
        "The real program of (%s) writes no modelled logs, and passes no modelled proxy. Maybe leave out logs and proxy?",
        name);
    refuseIf(
        httpPorts > 1,
        "Several containers of (%s) have an httpPort. Maybe keep it where the pod's requests arrive?",
        name);
    refuseIf(
        deployment.hpa() != null && programs.stream().noneMatch(RealProgram::hasCosts),
        "The hpa of (%s) scales by CPU time, but a real program uses none without costs, which only a JVM program can have. Maybe costs: [{thread: http-nio-*-exec-*, cpu: 5ms}]?",
        name);
    for (ContainerSettings container : containers) {
      checkHook(container);
      PreStopRequest hook = container.preStopRequest();
      refuseIf(
          container.probes().stream()
              .anyMatch(
                  probe ->
                      (probe.type() == ProbeConfig.Type.EXEC && probe.extras().command().isEmpty())
                          || probe.type() == ProbeConfig.Type.GRPC),
          "The real program of (%s) can be probed only by HTTP, TCP or a command. Maybe {type: tcp}, or a path?",
          container.name());
      refuseIf(
          httpPorts == 0
              && ((hook != null && hook.port() == null && hook.path() != null)
                  || container.probes().stream()
                      .anyMatch(
                          probe ->
                              probe.extras().port() == null && probe.extras().command().isEmpty())),
          "A probe or hook of (%s) has no port, and its pod has no httpPort. Maybe port: 8080?",
          container.name());
    }
  }

  private static void checkHook(ContainerSettings container) {
    refuseIf(
        container.runsCommands()
            && container.real().filter(one -> one.model().runsCommands()).isEmpty(),
        "A probe or hook of (%s) runs a command, which only a Linux program can. Maybe {type: tcp}, or a path?",
        container.name());
    refuseIf(
        container.preStopRequest() != null && !container.preStop().isZero(),
        "A container has one preStop hook, but (%s) has a preStop and a preStopRequest. Maybe leave one out?",
        container.name());
  }

  private static void refuseIf(boolean isWrong, String message, String name) {
    if (isWrong) {
      throw new IllegalArgumentException(message.replace("%s", name));
    }
  }

  /** Names the guessed start time, and the limits that have no effect. */
  static void warn(String cluster, DeploymentConfig deployment, Surroundings others) {
    for (ContainerSettings container : ContainerSettings.realOf(deployment)) {
      String name = container.name();
      Resources resources = container.resources();
      if (container.statedStartTime() == null) {
        others.warning(
            cluster,
            deployment.name(),
            "The program of (%s) is taken to need %s to start, a guess. Maybe state its startTime?"
                .formatted(name, DurationText.format(container.startTime())));
      }
      List<String> idle = new ArrayList<>();
      if (resources != null && resources.memoryLimitBytes() != Long.MAX_VALUE) {
        idle.add("its memory limit, as its memory is not counted");
      }
      if (Double.isFinite(container.cpuLimitCores())
          && !container.real().orElseThrow().hasCosts()
          && !(name.equals(deployment.name()) && deployment.startup() != null)) {
        idle.add("its CPU limit, as it has no costs");
      }
      if (!idle.isEmpty()) {
        others.warning(
            cluster,
            deployment.name(),
            "The real program of (%s) never reaches %s."
                .formatted(name, String.join(", nor ", idle)));
      }
    }
  }
}

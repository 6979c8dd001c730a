package dev.cascade.models.kubernetes;

import static java.util.Objects.requireNonNull;

import dev.cascade.models.logs.LogAgent;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.program.ContainerStart;
import dev.cascade.models.program.PodBridges;
import dev.cascade.models.program.ProgramPods;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.models.workload.Members;
import dev.cascade.models.workload.PodSite;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.models.workload.Stateful;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Container;
import dev.cascade.node.Env;
import dev.cascade.node.HostControl;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import dev.cascade.node.Site;
import dev.cascade.node.Workload;
import dev.cascade.node.WorkloadConfig;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes the processes that run in the pods of one node, each in its container. */
final class PodPrograms {
  private final Boot boot;
  private final Kubelet.Node node;
  private final Sidecars sidecars;
  private final @Nullable Address daemon;
  private final WarmNode warm;

  /**
   * Programs of a node.
   *
   * @param boot the node's boot context, used to find other topology entries
   * @param daemon the daemon that holds the containers' logs; null if there is none
   */
  PodPrograms(
      Boot boot, Kubelet.Node node, Sidecars sidecars, @Nullable Address daemon, WarmNode warm) {
    this.boot = boot;
    this.node = node;
    this.sidecars = sidecars;
    this.daemon = daemon;
    this.warm = warm;
  }

  ProcessSpec<?> init(PodSpec pod, InitContainerConfig init, Runnable whenDone) {
    return InitContainer.spec(pod.service(), init, site(pod, false), whenDone)
        .container(container(pod, init.name(), init.resources()));
  }

  ProcessSpec<?> sidecar(
      PodSpec pod, SidecarConfig sidecar, long nowNanos, boolean ranBeforeTheRun) {
    ProcessSpec<?> process =
        sidecar.extras().proxy() == null
            ? using(sidecar.memory(), sidecars.container(sidecar, boot, daemon))
            : pod.mesh()
                .orElseThrow()
                .process(pod, site(pod, ranBeforeTheRun), warm.at(nowNanos).services());
    return process.container(container(pod, sidecar.containerName(), sidecar.resources()));
  }

  private static <C> ProcessSpec<C> using(@Nullable MemoryUse memory, ProcessSpec<C> spec) {
    return memory == null ? spec : spec.preparedBy(env -> MemoryAccount.open(env, memory));
  }

  /** The startup work of a pod's program, which has the program's limits. */
  ProcessSpec<?> startup(PodSpec pod, StartupConfig startup, Runnable whenDone) {
    return Startup.spec(pod.service(), startup, whenDone).container(programContainer(pod));
  }

  /** Returns the address of a pod with real programs; null for a modelled one. */
  @Nullable String addressOf(PodSpec pod) {
    return pod.template().isReal() ? ProgramPods.addressText(cluster(), pod.name()) : null;
  }

  /** Gives a pod with real programs its address, unless it has that. */
  void openNetwork(Env<?> env, PodSpec pod) {
    ProgramPods.open(
        env,
        pod.service(),
        pod.name(),
        pod.process(),
        new PodBridges.PodPorts(
            cluster(),
            Optional.ofNullable(pod.template().extras().targetPort())
                .orElse(ContainerSettings.httpPortOf(pod.template())),
            pod.template().extras().portsByNumber()));
  }

  /**
   * One start of a container with a real program.
   *
   * @param sidecar null for the pod's own program
   */
  ProcessSpec<?> real(
      PodSpec pod,
      @Nullable SidecarConfig sidecar,
      ContainerStart.Age age,
      Consumer<Boolean> onBoot,
      Runnable onSuccess) {
    ContainerSettings settings =
        sidecar == null
            ? ContainerSettings.of(pod.template())
            : ContainerSettings.of(pod.service(), sidecar);

    ContainerStart start =
        new ContainerStart(
            Reference.name(cluster(), settings.name()),
            age,
            (int)
                Math.ceil(
                    Math.min(settings.cpuLimitCores(), node.config().cores())), // as a JVM counts
            MemoryUse.limitBytes(null, settings.resources()),
            settings.startTime(),
            pod.version() > 0,
            sidecar == null ? pod.template().extras().mounts() : sidecar.extras().mounts(),
            onBoot,
            sidecar != null && sidecar.extras().runsOnce() ? onSuccess : null);
    return settings
        .real()
        .orElseThrow()
        .container(start)
        .container(
            sidecar == null
                ? programContainer(pod)
                : container(pod, sidecar.containerName(), sidecar.resources()));
  }

  ProcessSpec<?> program(PodSpec pod, long nowNanos, boolean ranBeforeTheRun) {
    WorkloadConfig<?> workload = pod.template().workload();
    Site plain = site(pod, ranBeforeTheRun);
    ProcessSpec<?> program =
        workload != null
            ? program(
                pod, workload, pod.mesh().<Site>map(mesh -> mesh.site(pod, plain)).orElse(plain))
            : IngressController.spec(
                pod.service(),
                requireNonNull(pod.template().ingress()),
                node.apiServer(),
                node.config().proxyResync(),
                warm.at(nowNanos).services());
    return Informer.attach(program, pod.template(), node.apiServer(), ranBeforeTheRun)
        .container(programContainer(pod));
  }

  private <C> ProcessSpec<?> program(PodSpec pod, WorkloadConfig<C> workload, Site site) {
    Workload<C> model = workload.model();
    ProcessSpec<?> program;
    if (pod.template().hasMembers() && model instanceof Stateful<C> stateful) {
      Members members =
          new Members(
              cluster(), pod.service(), boot.addresses(Reference.name(cluster(), pod.service())));
      program = stateful.member(members, PodSpec.number(pod.name()), workload.config(), site);
    } else {
      program = workload.program(pod.service(), site);
    }
    return model instanceof ServiceModel // writes its log itself
        ? program
        : ProgramLog.attach(program, pod.service(), model, pod.template().programLogs());
  }

  private String cluster() {
    return KubernetesModel.entryOf(node.apiServer().host());
  }

  /** Starts the agent that ships the logs of the node's pods, if this pod needs it. */
  void startLogAgent(PodSpec pod, HostControl control) {
    LogConfig logs = pod.template().programLogs();
    if (logs != null && !control.isRunning(LogAgent.PROCESS)) {
      control.start(LogAgent.PROCESS, LogAgent.spec(boot, logs));
    }
  }

  /** Cluster services are reached through the local kube-proxy. */
  private Site site(PodSpec pod, boolean ranBeforeTheRun) {
    return new PodSite(
        boot,
        cluster(),
        pod.services(),
        service -> KubeProxy.service(boot.host().name(), service),
        ranBeforeTheRun);
  }

  private Container programContainer(PodSpec pod) {
    return pod.template()
        .podResources()
        .program(pod.service(), pod.isWeighted(), node.config().podMemoryLimitBytes());
  }

  private Container container(PodSpec pod, String name, @Nullable Resources resources) {
    return pod.template()
        .podResources()
        .container(
            pod.service() + "." + name,
            resources,
            pod.isWeighted(),
            node.config().podMemoryLimitBytes());
  }
}

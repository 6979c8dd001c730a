package dev.cascade.models.docker;

import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Vital;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Locale;

/** The metrics and events of a Docker daemon. */
public final class DockerLog {
  public static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.gauge(
                  "docker_containers", "Containers by state: created, running or exited.", "state")
              .vital(Vital.of(Vital.Way.SUM, "containers: #").part("state=running")),
          MetricInfo.counter(
              "docker_api_calls_total",
              "Calls to the daemon by status of the response.",
              "call",
              "status"),
          MetricInfo.counter(
              "docker_container_starts_total", "Containers that the daemon started.", "image"),
          MetricInfo.counter(
              "docker_container_exits_total",
              "Containers that ended, by exit status; 137 is a kill.",
              "image",
              "code"),
          MetricInfo.counter(
              "docker_name_conflicts_total",
              "Containers that the daemon could not create because another has their name, by image"
                  + " of the other.",
              "image"),
          MetricInfo.counter(
              "docker_pulls_total",
              "Pulls of images from a registry: pulled or failed.",
              "result"));

  public static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              "container-started", List.of("container"), "The daemon started a container."),
          new EventInfo("container-ended", List.of("container", "code"), "A container ended."),
          new EventInfo(
              "container-removed",
              List.of("container"),
              "The daemon removed a container, which frees its name."),
          new EventInfo(
              "name-conflict",
              List.of("container", "state"),
              "The daemon could not create a container because one in this state has its name."),
          new EventInfo(
              "image-pulled",
              List.of("image", "result"),
              "A pull of an image ended: pulled or failed."));

  private final Env<WireMessage> env;

  DockerLog(Env<WireMessage> env) {
    this.env = env;
  }

  /** Returns a call's name in metrics and logs. */
  static String kind(DockerCall call) {
    return call.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  void called(String kind, int status) {
    env.metrics()
        .counter(
            "docker_api_calls_total",
            "call",
            kind,
            "status",
            String.format(Locale.ROOT, "%d", status))
        .increment();
  }

  void count(Containers containers) {
    for (Container.State state : Container.State.values()) {
      env.metrics()
          .gauge("docker_containers", "state", state.name().toLowerCase(Locale.ROOT))
          .set(containers.count(state));
    }
  }

  void started(Container container) {
    env.metrics().counter("docker_container_starts_total", "image", container.image()).increment();
    env.event("container-started", "container", container.name());
  }

  void exited(Container container) {
    String code = String.format(Locale.ROOT, "%d", container.code());
    env.metrics()
        .counter("docker_container_exits_total", "image", container.image(), "code", code)
        .increment();
    env.event("container-ended", "container", container.name(), "code", code);
  }

  void conflict(Container taken) {
    env.metrics().counter("docker_name_conflicts_total", "image", taken.image()).increment();
    env.event(
        "name-conflict",
        "container",
        taken.name(),
        "state",
        taken.state().name().toLowerCase(Locale.ROOT));
  }

  void pulled(String image, boolean got) {
    String result = got ? "pulled" : "failed";
    env.metrics().counter("docker_pulls_total", "result", result).increment();
    env.event("image-pulled", "image", image, "result", result);
  }
}

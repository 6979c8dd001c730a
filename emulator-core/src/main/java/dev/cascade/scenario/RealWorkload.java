package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The pods in a real cluster that a part of the topology stands for. */
public record RealWorkload(
    @JsonPropertyDescription("Kind and name as kubectl takes them, such as deployment/web.")
        String object,
    @JsonPropertyDescription("Namespace of the pods; omit it to leave the choice to kubectl.")
        @Nullable String namespace,
    @JsonPropertyDescription(
            "Labels that select these pods and no others, with commas between them: key=value, or !key for one that they lack.")
        String selector,
    @JsonPropertyDescription("Name of the program's container.") String container,
    @JsonPropertyDescription("CPU limit of that container in cores; omit it if it has none.")
        @Nullable Double cpuLimit,
    @JsonPropertyDescription(
            "Port on which the pods serve all their requests in plain HTTP/1. Omit it for gRPC, TLS, a mesh and other protocols.")
        @Nullable Integer httpPort) {
  private static final String NAME = "[a-z0-9][a-z0-9.-]*";
  private static final String KEY = "[a-zA-Z0-9][\\w./-]*";

  public RealWorkload {
    require("object", object, "[a-z]+/" + NAME, "deployment/web");
    require("namespace", namespace, NAME, "shop");
    require("container", container, NAME, "server");
    for (String term : selector.split(",", -1)) {
      require("selector", term, "!" + KEY + "|" + KEY + "=[\\w.-]*", "app=web");
    }
    if (!selector.contains("=")) {
      throw new IllegalArgumentException(
          "The selector (%s) needs a label that the pods have. Maybe app=web?".formatted(selector));
    }
    if (cpuLimit != null && !(cpuLimit >= 0.001 && cpuLimit <= 1024)) {
      throw new IllegalArgumentException(
          "The cpuLimit (%s) must be from 0.001 to 1024 cores.".formatted(cpuLimit));
    }
    if (httpPort != null && (httpPort < 1 || httpPort > 65_535)) {
      throw new IllegalArgumentException(
          "The httpPort (%d) must be from 1 to 65535.".formatted(httpPort));
    }
  }

  private static void require(String key, @Nullable String value, String pattern, String example) {
    if (value != null && !value.matches(pattern)) {
      throw new IllegalArgumentException(
          "The %s (%s) must have a form like %s.".formatted(key, value, example));
    }
  }

  /** The parts of the selector. */
  public List<String> terms() {
    return List.of(selector.split(",", -1));
  }
}

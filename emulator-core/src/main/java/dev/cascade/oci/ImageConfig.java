package dev.cascade.oci;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of an image (OCI's image-spec, config.md). An absent text is empty.
 *
 * @param layers the digests of their tars without compression
 * @param volumes paths that get a volume of their own
 */
public record ImageConfig(
    List<String> layers,
    List<String> entrypoint,
    List<String> command,
    Map<String, String> environment,
    String user,
    String folder,
    String stopSignal,
    List<String> volumes,
    HealthCheck healthCheck) {
  /**
   * Docker's extension. A time of zero stands for its default.
   *
   * @param command empty if there is none
   */
  public record HealthCheck(
      List<String> command,
      Duration interval,
      Duration timeout,
      Duration startPeriod,
      Duration startInterval) {}

  /** Docker's limit, with some room. */
  private static final int LAYERS_MAX = 500;

  static ImageConfig of(JsonNode image) {
    String platform =
        image.path("os").asText("linux") + "/" + image.path("architecture").asText("amd64");
    if (!platform.equals(ImageArchive.PLATFORM)) {
      throw new BrokenImage(
          "it is for %s, and Cascade runs only %s".formatted(platform, ImageArchive.PLATFORM));
    }
    List<String> layers = texts(image.path("rootfs").path("diff_ids"));
    if (layers.isEmpty() || layers.size() > LAYERS_MAX) {
      throw new BrokenImage("it has %d layers, not 1 to %d".formatted(layers.size(), LAYERS_MAX));
    }
    JsonNode config = image.path("config");
    Map<String, String> environment = new LinkedHashMap<>();
    for (String variable : texts(config.path("Env"))) {
      String[] pair = variable.split("=", 2);
      environment.put(pair[0], pair.length > 1 ? pair[1] : "");
    }
    JsonNode check = config.path("Healthcheck");
    return new ImageConfig(
        layers.stream().map(Digests::hexOf).toList(),
        texts(config.path("Entrypoint")),
        texts(config.path("Cmd")),
        environment,
        config.path("User").asText(""),
        config.path("WorkingDir").asText(""),
        config.path("StopSignal").asText(""),
        config.path("Volumes").propertyStream().map(Map.Entry::getKey).toList(),
        new HealthCheck(
            commandOf(texts(check.path("Test"))),
            Duration.ofNanos(check.path("Interval").asLong()),
            Duration.ofNanos(check.path("Timeout").asLong()),
            Duration.ofNanos(check.path("StartPeriod").asLong()),
            Duration.ofNanos(check.path("StartInterval").asLong())));
  }

  /** Turns the test of a health check, which begins with its kind, into a command. */
  public static List<String> commandOf(List<String> test) {
    return switch (test.size() < 2 ? "NONE" : test.getFirst()) {
      case "CMD" -> test.subList(1, test.size());
      case "CMD-SHELL" -> List.of("/bin/sh", "-c", test.get(1));
      default -> List.of();
    };
  }

  static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }
}

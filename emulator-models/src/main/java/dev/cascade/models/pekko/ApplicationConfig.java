package dev.cascade.models.pekko;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Names an application in a scenario file. */
public record ApplicationConfig(
    @JsonPropertyDescription(
            "Public static method without parameters that returns the guardian's Behavior, such as com.example.Bank.guardian.")
        @Nullable String guardian,
    @JsonPropertyDescription(
            "Instead of a guardian: a class whose main method creates the ActorSystem.")
        @Nullable String main,
    @JsonPropertyDescription("Arguments of that main method.") List<String> arguments,
    @JsonPropertyDescription(
            "Resource that is loaded instead of application.conf, as with -Dconfig.resource.")
        @Nullable String resource,
    @JsonPropertyDescription(
            "Lines such as pekko.cluster.roles = [backend], which override what ConfigFactory.load reads, as -D options do.")
        List<String> overrides,
    @JsonPropertyDescription(
            "Public static methods that take a PekkoNode, such as a test's clients. They run after each start of a node.")
        List<String> onStart) {
  public ApplicationConfig {
    arguments = List.copyOf(arguments);
    overrides = List.copyOf(overrides);
    onStart = List.copyOf(onStart);
    if ((guardian == null) == (main == null)) {
      throw new IllegalArgumentException(
          "The application needs either a guardian or a main class, and not both.");
    }
    if (main == null && !arguments.isEmpty()) {
      throw new IllegalArgumentException(
          "The arguments are only for a main class. Maybe use overrides?");
    }
  }
}

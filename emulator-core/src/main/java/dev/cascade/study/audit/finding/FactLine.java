package dev.cascade.study.audit.finding;

import dev.cascade.node.Profile;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.system.Flow;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the alternative of a guess as a line of the file of facts
 * (docs/reference/import/facts.md).
 */
final class FactLine {
  private FactLine() {}

  /** Returns null if the system is not imported, or no fact states this setting. */
  static @Nullable String of(Guess.Choice choice, Knowledge known) {
    Guess guess = choice.guess();
    Part callee = guess.callee();
    String fact =
        callee == null
            ? ofService(choice, known.outline)
            : ofCall(choice, YamlWriter.inFlow(callee.label()));
    if (fact == null || !known.isImported) {
      return null;
    }
    String paths =
        paths(guess, known).stream()
            .map(path -> "%s: {%s}".formatted(YamlWriter.inFlow(path), fact))
            .collect(Collectors.joining(", "));
    return "services: {%s: {%s}}"
        .formatted(
            YamlWriter.inFlow(known.service(guess.owner())),
            paths.isEmpty() ? fact : "paths: {" + paths + "}");
  }

  private static @Nullable String ofCall(Guess.Choice choice, String callee) {
    String key =
        switch (choice.guess().topic()) {
          case CALL, SHARE, PROBE -> "share";
          case NEED -> "optional";
          case POOL -> "pool";
          case TIMEOUT -> choice.guess().has(Key.TIMEOUT) ? "timeout" : null;
          default -> null;
        };
    if (choice.alternative().equals("0%")) {
      return "neverCalls: [%s]".formatted(callee);
    }
    return key == null
        ? null
        : "calls: {%s: {%s: %s}}".formatted(callee, key, choice.alternative());
  }

  private static @Nullable String ofService(Guess.Choice choice, Outline outline) {
    Guess guess = choice.guess();
    Part part = outline.parts.get(guess.owner());
    boolean isProgram =
        part != null && (part.kind() == Profile.Kind.SERVER || part.kind() == Profile.Kind.WORKER);
    return switch (guess.topic()) {
      case REPLICAS, RATE -> guess.key() + ": " + choice.alternative();
      case WORK ->
          guess.endpoint().isEmpty()
              ? null
              : guess.key()
                  + ": "
                  + BigDecimal.valueOf((long) Guess.amount(choice.alternative()), 6)
                      .stripTrailingZeros()
                      .toPlainString()
                  + "ms";
      case SLOTS ->
          !isProgram || !(guess.has(Key.WORKERS) || guess.has(Key.THREADS))
              ? null
              : (guess.has(Key.WORKERS) ? "processes: " : "threads: ") + choice.alternative();
      default -> null;
    };
  }

  /** The paths that the fact belongs under; none if it holds for the whole service. */
  private static List<String> paths(Guess guess, Knowledge known) {
    Outline outline = known.outline;
    Part part = outline.parts.get(guess.owner());
    if (guess.topic() != GuessTopic.PROBE && known.lacksPaths(guess.owner())) {
      return List.of();
    }
    if (part == null) {
      return known.flowsOf(guess.owner()).map(Flow::path).toList();
    }
    // A call under a service is added to all its paths, and one under paths is taken from the
    // others.
    List<String> all = paths(part.operations().stream().filter(one -> outline.isAsked(part, one)));
    Part callee = guess.callee();
    List<String> own =
        paths(
            callee == null || guess.topic() == GuessTopic.PROBE || guess.topic() == GuessTopic.SHARE
                ? guess.endpoint().stream()
                : outline.calls.stream()
                    .filter(
                        site ->
                            site.caller().equals(part.name())
                                && outline.callees(site).contains(callee))
                    .flatMap(site -> Stream.ofNullable(site.endpoint()))
                    .filter(one -> outline.isAsked(part, one)));
    return own.equals(all) ? List.of() : own;
  }

  private static List<String> paths(Stream<Setting> endpoints) {
    return endpoints.map(one -> one.get(Key.PATH).text()).distinct().toList();
  }
}

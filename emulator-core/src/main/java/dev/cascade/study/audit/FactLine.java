package dev.cascade.study.audit;

import dev.cascade.node.Profile;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.YamlWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the alternative of a guess as a line of the file of facts (docs/import-facts.md). */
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
    return fact == null || !known.isImported
        ? null
        : "services: {%s: {%s}}"
            .formatted(
                YamlWriter.inFlow(known.service(guess.owner())),
                path(guess, known)
                    .map(path -> "paths: {%s: {%s}}".formatted(YamlWriter.inFlow(path), fact))
                    .orElse(fact));
  }

  private static @Nullable String ofCall(Guess.Choice choice, String callee) {
    String key =
        switch (choice.guess().topic()) {
          case CALL, PROBE -> "share";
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
                  + DurationText.format(
                      Duration.ofNanos((long) Guess.amount(choice.alternative())));
      case SLOTS ->
          !isProgram || !(guess.has(Key.WORKERS) || guess.has(Key.THREADS))
              ? null
              : (guess.has(Key.WORKERS) ? "processes: " : "threads: ") + choice.alternative();
      default -> null;
    };
  }

  /** The path that the fact belongs under; empty if it holds for the whole service. */
  private static Optional<String> path(Guess guess, Knowledge known) {
    Outline outline = known.outline;
    Part part = outline.parts.get(guess.owner());
    if (part == null) {
      return outline.flows().stream()
          .filter(flow -> flow.load().equals(guess.owner()) && !known.lacksPaths(flow.load()))
          .map(Flow::path)
          .findFirst();
    }
    // A call under a service is added to all its paths, and one under a path is taken from the
    // others.
    Part callee = guess.callee();
    long paths =
        callee == null
            ? 1
            : outline.calls.stream()
                .filter(
                    site ->
                        site.caller().equals(part.name()) && outline.callees(site).contains(callee))
                .flatMap(site -> Stream.ofNullable(site.endpoint()))
                .filter(one -> outline.isAsked(part, one))
                .map(one -> one.path)
                .distinct()
                .count();
    boolean isOfAll =
        known.lacksPaths(part.name())
            || paths
                >= part.operations().stream().filter(one -> outline.isAsked(part, one)).count();
    return guess
        .endpoint()
        .filter(any -> guess.topic() == Topic.PROBE || !isOfAll)
        .map(one -> one.get(Key.PATH).text());
  }
}

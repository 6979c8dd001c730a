package dev.cascade.study.audit.finding;

import dev.cascade.node.Meaning;
import dev.cascade.node.Profile;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.graph.Key;
import dev.cascade.scenario.graph.Setting;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.result.Assumption;
import dev.cascade.study.audit.system.CallSite;
import dev.cascade.study.audit.system.Outline;
import dev.cascade.study.audit.system.Part;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A guessed value or a stack's default, with its place in the system.
 *
 * @param owner the name of the part or load that has it
 * @param callee the part that its call asks; null unless it belongs to a call
 */
public record Guess(
    GuessedValue value, Setting setting, GuessTopic topic, String owner, @Nullable Part callee) {

  /** A guess with one of its alternatives. */
  public record Choice(Guess guess, String alternative) {
    /** Such as {@code timeout 2s from web to db}. */
    String words() {
      String owner = CallSite.label(guess.owner);
      return "%s %s %s"
          .formatted(
              guess.key(),
              alternative,
              guess.callee == null
                  ? "in " + owner
                  : "from " + owner + " to " + guess.callee.label());
    }

    /** The lines of a values file. */
    String values() {
      return guess.value.paths().stream()
          .map(path -> YamlWriter.inFlow(path) + ": " + alternative + "\n")
          .collect(Collectors.joining());
    }

    static String values(List<Choice> choices) {
      return choices.stream().map(Choice::values).collect(Collectors.joining());
    }

    /**
     * The assumption of a finding.
     *
     * @param isAlternative whether the finding needs the alternative; otherwise that ends it
     */
    Assumption assumption(boolean isAlternative, Knowledge known) {
      String given = guess.value.value();
      return new Assumption(
          guess.value.path(),
          isAlternative ? alternative : given,
          isAlternative ? given : alternative,
          isAlternative,
          known
              .flowsOf(guess.owner)
              .findFirst()
              .filter(any -> known.isImported && guess.topic == GuessTopic.RATE)
              .map(
                  flow ->
                      "How many requests a second does %s get?"
                          .formatted(known.words(flow, known.outline.flows())))
              .orElse(
                  guess.topic.question(
                      CallSite.label(guess.owner),
                      guess.callee == null ? null : guess.callee.label())),
          values().strip(),
          FactLine.of(this, known),
          guess.topic.condition(isAlternative ? alternative : given));
    }
  }

  /** Those of a system's parts and loads that an audit varies, in the order of their topics. */
  public static List<Guess> of(AuditedSystem subject) {
    Outline outline = subject.outline;
    Map<String, GuessedValue> open = new LinkedHashMap<>();
    subject.guesses().stream()
        .filter(value -> !value.alternatives().isEmpty())
        .forEach(value -> open.put(value.path(), value));
    Map<String, Guess> found = new TreeMap<>();
    BiConsumer<String, Setting> search =
        (owner, root) ->
            root.descendants()
                .flatMap(
                    setting ->
                        Stream.ofNullable(open.get(setting.path))
                            .flatMap(value -> of(value, setting, owner, outline).stream()))
                .forEach(guess -> found.putIfAbsent(guess.value.path(), guess));
    for (Part part : outline.parts.values()) {
      search.accept(part.name(), part.outer());
      search.accept(part.name(), part.config());
    }
    outline.loads().forEach(load -> search.accept(load.caller(), load.call()));
    return open.keySet().stream()
        .flatMap(path -> Stream.ofNullable(found.get(path)))
        .sorted(Comparator.comparing(Guess::topic))
        .toList();
  }

  private static Optional<Guess> of(
      GuessedValue value, Setting setting, String owner, Outline outline) {
    GuessTopic topic = GuessTopic.of(setting.meaning());
    Part part = outline.parts.get(owner);
    Part callee =
        setting.groups().stream()
            .filter(group -> group.meaning() == Meaning.CALLS || group.meaning() == Meaning.ROUTES)
            .findFirst()
            .map(call -> outline.partCalled(part, call.get(Key.TARGET).text()))
            .orElse(null);
    // The first topics are about a call; the patience of users is nobody's setting.
    if (topic == null
        || (callee == null ? topic.compareTo(GuessTopic.POOL) < 0 : topic == GuessTopic.RETRY)) {
      return Optional.empty();
    }
    boolean isProbe =
        topic == GuessTopic.CALL
            && part != null
            && part.kind() == Profile.Kind.SERVER
            && setting.groups().stream()
                .filter(group -> group.meaning() == Meaning.HANDLERS)
                .limit(1)
                .anyMatch(endpoint -> !outline.isAsked(part, endpoint));
    boolean isMade =
        topic == GuessTopic.CALL
            && amount(value.value()) > 0
            && value.alternatives().values().stream().allMatch(one -> amount(one) > 0);
    return Optional.of(
        new Guess(
            value,
            setting,
            isProbe ? GuessTopic.PROBE : isMade ? GuessTopic.SHARE : topic,
            owner,
            callee));
  }

  String key() {
    return value.path().substring(value.path().lastIndexOf('.') + 1);
  }

  boolean has(Key wanted) {
    return key().equals(wanted.text);
  }

  /** The endpoint or query that has it. */
  Optional<Setting> endpoint() {
    return setting.groups().stream()
        .filter(group -> group.meaning() == Meaning.HANDLERS)
        .findFirst();
  }

  /** Its alternatives. */
  List<Choice> choices() {
    return value.alternatives().values().stream().map(one -> new Choice(this, one)).toList();
  }

  /** Its alternative that is furthest in one direction; empty if none lies that way. */
  Optional<Choice> furthest(boolean isKinder) {
    double sign = isKinder ? 1 : -1;
    return choices().stream()
        .filter(choice -> sign * kindness(choice.alternative()) > sign * kindness(value.value()))
        .max(Comparator.comparingDouble(choice -> sign * kindness(choice.alternative())));
  }

  /** Orders its values by how well a system usually fares with them. */
  private double kindness(String text) {
    double amount = text.equals("true") ? 1 : text.equals("none") ? Double.MAX_VALUE : amount(text);
    return switch (topic) {
      case NEED, POOL, SLOTS, REPLICAS, RETRY, CORES -> amount;
      case CALL, SHARE, PROBE, TIMEOUT, CRASH, START, QUEUE, RATE, WORK -> -amount;
    };
  }

  /** The first duration of a text in nanoseconds, or else its first number; 0 if it has none. */
  static double amount(String text) {
    Matcher time =
        Pattern.compile("(?<![\\w.])(?:" + DurationText.PATTERN + ")(?=$|[,}])").matcher(text);
    if (time.find()) {
      return (double) DurationText.parse(time.group()).toNanos();
    }
    Matcher number = Pattern.compile("(?<![\\w.])[0-9]+(\\.[0-9]+)?").matcher(text);
    return number.find() ? Double.parseDouble(number.group()) : 0;
  }
}

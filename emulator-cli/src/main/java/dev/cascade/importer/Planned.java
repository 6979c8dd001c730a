package dev.cascade.importer;

import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Words;
import dev.cascade.importer.facts.FactTrees;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.importer.manifest.Field;
import dev.cascade.importer.stack.Amount;
import dev.cascade.importer.stack.ConfigFile;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An import before its run, for comparing it with that of other files. */
public final class Planned {
  /** The key of a fact, and the words in the names of the variables that set it. */
  private record Limit(String key, boolean isOfCall, String words) {}

  /** The first that fits counts. */
  private static final List<Limit> LIMITS =
      List.of(
          new Limit("timeout", true, "timeout|deadline"),
          new Limit("retries", true, "retries|retry.?(count|max|limit)"),
          new Limit("threads", false, "thread|concurren|parallel"),
          new Limit("pool", true, "pool|conn(ection)?s"),
          new Limit("processes", false, "workers|worker.?count|processes"));

  /** Limits that no fact states. */
  private static final Pattern OTHER =
      Pattern.compile(
          "probe|idle|keep.?alive|session|recycle|lifetime|overflow|minutes|hours|(^|[_.-])min[_.-]|(connect(ion)?|pool|shutdown|graceful).?timeout");

  final Importer.Plan plan;

  /** The scenario, without properties and the user's values. */
  public final String text;

  public final Origins origins;
  public final Tree facts;

  /** The real paths of the files with settings that were read. */
  public final List<Path> opened;

  Planned(Importer.Plan plan, List<Path> opened) {
    this.plan = plan;
    this.opened = opened;
    text = plan.text().with(List.of());
    origins = plan.text().origins();
    facts = plan.facts().tree;
  }

  /** A values file without the parts that are gone; each gets a warning. */
  public ScenarioSource withoutFormerParts(ScenarioSource values, Consumer<Draft.Note> warnings) {
    return new ScenarioSource(
        values.name(),
        FormerParts.without(plan.former().gone(text), values.text(), warnings),
        values.directory());
  }

  /** The settings whose values are not valid here, but not so in another import. */
  public Stream<String> invalidBeyond(Planned other) {
    return plan.merge().draft().invalid.stream()
        .filter(one -> !other.plan.merge().draft().invalid.contains(one));
  }

  /**
   * A sentence with the fact that binds a variable or key; empty unless it looks like a limit.
   *
   * @param file the name and text of the file with the key, for one that no service is known to
   *     read
   */
  public Optional<String> binding(Field field, @Nullable Clue file) {
    List<Service> programs =
        plan.merge().draft().services.values().stream()
            .filter(one -> !one.isExternal && one.proxy == null && !one.role().isStore())
            .toList();
    Predicate<Clue> isMeant =
        one -> field.isNamed(one.name()) && field.isAt(one.origin().consumed().get(0));
    Stream<String> known =
        programs.stream()
            .flatMap(
                service ->
                    new StackReader(StackTable.BUNDLED, service, new ArrayList<>())
                        .properties("*").stream()
                            .filter(
                                isMeant.and(
                                    one ->
                                        Path.of(one.file())
                                            .toAbsolutePath()
                                            .normalize()
                                            .equals(
                                                Path.of(field.file())
                                                    .toAbsolutePath()
                                                    .normalize())))
                            .flatMap(one -> binding(service, "$", one).stream()));
    Stream<String> other =
        Stream.ofNullable(file)
            .filter(one -> one.name().matches("[\\w./-]+"))
            .flatMap(
                whole ->
                    ConfigFile.properties(whole, Map.of()).stream()
                        .filter(isMeant)
                        .flatMap(
                            one ->
                                programs.stream()
                                    .sorted(
                                        Comparator.comparing(
                                            service -> !whole.name().contains(service.name)))
                                    .flatMap(
                                        service ->
                                            binding(service, whole.name() + "#", one).stream())));
    return Stream.concat(known, other).findFirst();
  }

  private Optional<String> binding(Service service, String prefix, Clue variable) {
    String name = variable.name().toLowerCase(Locale.ROOT);
    Limit limit =
        LIMITS.stream()
            .filter(one -> name.matches(".*(" + one.words() + ").*"))
            .findFirst()
            .orElse(null);
    Amount amount = Amount.parse(variable.known()).orElse(null);
    if (limit == null
        || amount == null
        || !Words.isName(variable.name())
        || OTHER.matcher(name).find()
        || (amount.isMillis() && !limit.key().equals("timeout"))) {
      return Optional.empty();
    }
    List<String> path = new ArrayList<>(List.of("services", service.name));
    String owner = service.name;
    if (limit.isOfCall()) {
      Draft draft = plan.merge().draft();
      boolean isOfDatabase = (prefix + name).matches(".*(db|database|sql|query|statement|pool).*");
      Optional<String> target =
          Calls.callees(draft, service).stream()
              .min(
                  Comparator.comparing(
                          (String one) -> Products.words(one).stream().noneMatch(name::contains))
                      .thenComparing(one -> draft.service(one).role().isStore() != isOfDatabase)
                      .thenComparing(one -> draft.service(one).role() != Role.DATABASE));
      if (target.isEmpty()) {
        return Optional.empty();
      }
      path.addAll(List.of("calls", target.get()));
      owner = "the calls from %s to %s".formatted(owner, target.get());
    }
    path.add(limit.key());
    // Without a word for the unit, a timeout of 1,000 s is less likely than one of 1 s.
    String unit =
        !limit.key().equals("timeout") || amount.isMillis()
            ? ""
            : name.matches(".*(ms|millis(econds)?)")
                    || (amount.value() >= 1000 && !name.matches(".*(_s|secs?|seconds)"))
                ? " ms"
                : " s";
    String lead = "If %s sets the %s of %s, ".formatted(variable.name(), limit.key(), owner);
    return line(path, prefix + variable.name() + unit).map(lead::concat);
  }

  /** A key may stand only once, so the line begins below the last one that the facts have. */
  private Optional<String> line(List<String> path, String value) {
    List<String> present =
        FactTrees.nodes(facts).keySet().stream()
            .filter(
                one ->
                    !one.equals(List.of("add"))
                        && Collections.indexOfSubList(path, FactTrees.subject(one)) == 0)
            .max(Comparator.comparing(List::size))
            .orElseThrow();
    List<String> rest = path.subList(present.size(), path.size());
    return rest.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "add to %s%s: %s: %s%s"
                .formatted(
                    FactsFile.COMMITTED,
                    present.isEmpty() ? "" : ", under " + String.join(".", present),
                    String.join(": {", rest),
                    value,
                    "}".repeat(rest.size() - 1)));
  }
}

package dev.cascade.importer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The calls of a system in a few lines: a row for each caller, from the users down. */
public record Diagram(List<Row> rows, @JsonIgnore Set<Mark> marks) {
  private static final int WIDTH = 80;
  private static final int WIDEST_CALLERS = 34;
  private static final String ARROW = " → ";

  /** Callers of one kind that have the same callees. */
  public record Row(List<String> callers, String kind, List<String> callees) {}

  /** A sign beside a callee that the legend explains. */
  public enum Mark {
    STORE,
    OPTIONAL
  }

  static Diagram of(Draft draft, List<Load> loads) {
    List<Service> entries =
        loads.stream()
            .flatMap(load -> Calls.behind(draft, load.entrance()).stream())
            .filter(one -> one.role() != Role.BROKER)
            .distinct()
            .toList();
    Map<List<Object>, Row> rows = new LinkedHashMap<>();
    if (!entries.isEmpty()) {
      rows.put(
          List.of(), new Row(List.of("users"), "", entries.stream().map(one -> one.name).toList()));
    }
    Set<Mark> marks = new TreeSet<>();
    Set<Service> ordered = Calls.reachedFrom(draft, entries);
    ordered.addAll(draft.services.values());
    for (Service caller : ordered) {
      List<String> callees =
          Stream.concat(
                  Calls.callees(draft, caller).stream(),
                  Calls.ofRequests(caller)
                      .filter(call -> call.origin() instanceof Origin.Read)
                      .map(Call::target)
                      .filter(caller.name::equals)
                      .limit(1))
              .filter(
                  name ->
                      Calls.ofRequests(caller)
                          .noneMatch(
                              call -> call.target().equals(name) && Messaging.isSilent(call)))
              .map(name -> label(draft, caller, draft.service(name), marks))
              .toList();
      String kind =
          caller.role().isBackground()
              ? " (" + caller.role().name().toLowerCase(Locale.ROOT) + ")"
              : "";
      if (!callees.isEmpty()) {
        rows.computeIfAbsent(
                List.of(kind, new TreeSet<>(callees)),
                any -> new Row(new ArrayList<>(), kind, callees))
            .callers()
            .add(caller.name);
      }
    }
    return new Diagram(List.copyOf(rows.values()), marks);
  }

  private static String label(Draft draft, Service caller, Service callee, Set<Mark> marks) {
    List<Call> calls =
        Calls.ofRequests(caller)
            .filter(call -> Calls.behind(draft, call.target()).contains(callee))
            .toList();
    boolean isOptional = !calls.isEmpty() && calls.stream().allMatch(Assumptions::hasFallback);
    if (isOptional) {
      marks.add(Mark.OPTIONAL);
    }
    if (callee.role().isStore()) {
      marks.add(Mark.STORE);
    }
    return (callee.role().isStore() ? "[" + callee.name + "]" : callee.name)
        + (Calls.assumed(draft, caller, callee).isPresent() ? "*" : "")
        + (isOptional ? "?" : "");
  }

  /** At most so many lines of 80 columns; longer lists of names are cut. */
  public List<String> lines(int most) {
    String prefix = prefix();
    UnaryOperator<List<String>> shorter =
        names ->
            names.stream()
                .map(name -> prefix.isEmpty() ? name : name.replaceFirst("^(\\[?)" + prefix, "$1…"))
                .toList();
    List<Row> shown =
        rows.stream()
            .limit(rows.size() > most ? most - 1 : most)
            .map(
                row ->
                    new Row(shorter.apply(row.callers()), row.kind(), shorter.apply(row.callees())))
            .toList();
    int left = shown.stream().mapToInt(row -> callers(row).length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (Row row : shown) {
      String start = " ".repeat(2 + left - callers(row).length()) + callers(row) + ARROW;
      lines.add(start + fitted(row.callees(), WIDTH - start.length()));
    }
    if (shown.size() < rows.size()) {
      lines.add("  … and %d more rows in import-notes.txt".formatted(rows.size() - shown.size()));
    }
    return lines;
  }

  /** The longest first words that most callers have, as a Helm release gives them; else empty. */
  private String prefix() {
    List<String> names = rows.stream().flatMap(row -> row.callers().stream()).toList();
    return names.stream()
        .flatMap(
            name ->
                IntStream.range(0, name.length())
                    .filter(i -> name.charAt(i) == '-')
                    .mapToObj(i -> name.substring(0, i + 1)))
        .distinct()
        .filter(
            start ->
                2 * names.stream().filter(name -> name.startsWith(start)).count()
                    > Math.max(2, names.size()))
        .max(Comparator.comparing(String::length))
        .orElse("");
  }

  /** All rows with all names. */
  public List<String> whole() {
    return rows.stream()
        .flatMap(
            row ->
                Wrapping.of(
                    "    "
                        + String.join(", ", row.callers())
                        + row.kind()
                        + ARROW
                        + String.join(", ", row.callees()),
                    6)
                    .stream())
        .toList();
  }

  private static String callers(Row row) {
    return fitted(row.callers(), WIDEST_CALLERS - row.kind().length()) + row.kind();
  }

  private static String fitted(List<String> names, int width) {
    String text = "";
    for (int count = Math.min(width, names.size()); count > 0; count--) {
      text =
          String.join(", ", names.subList(0, count))
              + (count < names.size() ? " +" + (names.size() - count) : "");
      if (text.length() <= width) {
        return text;
      }
    }
    return "…" + text.substring(text.length() - width + 1);
  }
}

package dev.cascade.importer.manifest;

import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Words;
import dev.cascade.scenario.Location;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One value of a file, for comparing two versions. Only {@code shown} is free of credentials.
 *
 * @param name its key, variable or flag
 * @param places those by which a reader may know it; column 0 stands for a whole line
 * @param isPart whether it is one of the arguments or lines of a text
 */
public record Field(
    String shown, String name, List<String> value, List<Location> places, boolean isPart) {
  /** Lines that are no change: comments, images and versions of charts. */
  public static final Pattern IDLE =
      Pattern.compile("\\s*(#.*|(- )?(image|tag|imageTag|newTag|digest|version|appVersion):.*)?");

  private static final Pattern BETWEEN_ARGUMENTS = Pattern.compile("(?:[\"'],|[\\s?&;\"'])++");
  private static final Pattern ARGUMENT = Pattern.compile("-[A-Za-z](?=[0-9])|-[^=]++|[^=]++(?==)");
  private static final Pattern KEY =
      Pattern.compile(
          "(\\s*+)(?:- name: |- |export |ENV |ARG |variable )?+[\"':]?+([\\w.-]{0,200}+)[\"']?+\\s*+[:=]?+\\s*+(.*+)",
          Pattern.DOTALL);

  /** The beginning of a block in braces, of a list's item without a number, or of a section. */
  private static final Pattern BLOCK = Pattern.compile("[^{]++\\{(?!\\S)|- [^0-9]++$|(\\[[^,]*]$)");

  /** Puma's threads, of which import reads only the maximum. */
  private static final Pattern RANGE =
      Pattern.compile("(?:-t|(?:--)?threads) (?:--threads=)?([0-9]++[,:]).*");

  /** Deeper lines count as indented this far, which bounds their names. */
  private static final int MAX_INDENT = 40;

  /** The lines of a file of settings, by their paths. */
  public static Map<String, Field> linesOf(String file, String text) {
    return new Field("", "", List.of(text), List.of(Location.of(file)), false).lines();
  }

  /** Its lines, each named by its key and by those that it is indented under. */
  Map<String, Field> lines() {
    Map<String, Field> parts = new LinkedHashMap<>();
    TreeMap<Integer, String> keys = new TreeMap<>();
    // Equal lines differ by the blocks around them; hashes keep their paths short.
    TreeMap<Integer, Integer> blocks = new TreeMap<>();
    Map<String, Integer> seen = new TreeMap<>();
    int number = places.get(0).line();
    for (String line : value.get(0).lines().toList()) {
      number++;
      Matcher key = KEY.matcher(line);
      if (!IDLE.matcher(line).matches() && key.matches()) {
        int indent = Math.min(MAX_INDENT, key.end(1));
        keys.tailMap(indent).clear();
        keys.put(indent, key.group(2));
        blocks.tailMap(indent).clear();
        Matcher block = BLOCK.matcher(line.split(" #", 2)[0].strip());
        if (block.lookingAt()) {
          int level = block.group(1) == null ? indent : -1;
          String head = blocks.headMap(level).values() + block.group().replaceAll("[\\s\"']", "");
          blocks.put(level, (head + seen.merge(head, 1, Integer::sum)).hashCode());
        }
        String dotted = String.join(".", keys.values());
        if (!line.strip().equals(key.group(2) + ":")) {
          // Any other line may be a part of a credential.
          String last =
              keys.values().stream()
                  .skip(Math.max(0, keys.size() - 2))
                  .collect(Collectors.joining("."));
          boolean isShown =
              !key.group(3).isEmpty()
                  && key.start(3) > key.end(2)
                  && Harmless.BUNDLED.isLimit(last)
                  && Words.isName(last);
          String[] directives = key.group(3).split(" #", 2)[0].split("; ++(?=[a-z_]++ )", -1);
          Field whole =
              new Field(
                  isShown ? (shown + " " + last).strip() : shown,
                  dotted,
                  List.of(directives[0]),
                  List.of(),
                  true);
          List<Field> arguments = new ArrayList<>(whole.arguments().values());
          Stream.of(directives)
              .skip(1)
              .forEach(
                  one ->
                      arguments.add(
                          new Field(shown, one.split(" ", 2)[0], List.of(one), List.of(), true)));
          for (Field argument : arguments) {
            String path = blocks.values() + dotted;
            // Numbers under one key also differ by their turn, whatever the syntax around them.
            int turn = argument.isAmount() ? seen.merge(path + argument.name, 1, Integer::sum) : 0;
            Field part =
                parts.computeIfAbsent(
                    path + " " + turn + argument.value,
                    any -> part(argument.shown.strip(), argument.name));
            part.value.addAll(argument.value);
            part.places.add(Location.of(file(), number, 0));
          }
        }
      }
    }
    return parts;
  }

  /** The flags, assignments and parameters of a command or URL; the rest has the empty key. */
  Map<String, Field> arguments() {
    Map<String, Field> parts = new LinkedHashMap<>();
    String flag = "";
    for (String word : BETWEEN_ARGUMENTS.split(value.get(0), -1)) {
      Matcher named = ARGUMENT.matcher(word);
      String key = named.lookingAt() ? named.group() : flag;
      boolean isShown =
          key.matches("-[A-Za-z]|--[a-z][a-z.-]*")
              && !Unread.shown(key.replaceFirst("--?", ""), true).equals(Words.ID);
      Matcher range = RANGE.matcher((key.isEmpty() ? name : key) + " " + word);
      String minimum = range.matches() ? range.group(1) : "";
      if (!minimum.isEmpty()) {
        parts
            .computeIfAbsent(" minimum", any -> part(shown + " minimum", "minimum"))
            .value
            .add(minimum);
      }
      parts
          .computeIfAbsent(
              key, any -> part(isShown ? shown + " " + key : shown, key.isEmpty() ? name : key))
          .value
          .add(word.replace(minimum, ""));
      flag = key.equals(word) ? key : "";
    }
    return parts;
  }

  private Field part(String partShown, String partName) {
    return new Field(partShown, partName, new ArrayList<>(), new ArrayList<>(places), true);
  }

  public String file() {
    return places.get(0).source();
  }

  /** Whether it stands at the place of a value of its file. */
  public boolean isAt(Origin.Value read) {
    return places.stream()
        .anyMatch(
            at ->
                at.line() == read.line()
                    && (at.column() == read.column() || at.column() == 0 || read.column() == 0));
  }

  /**
   * Readers name an assignment without its dashes, a key of an ini file with its section, and a
   * sign of a stack by its word.
   */
  public boolean isNamed(String read) {
    return !read.isEmpty()
        && (name.equals(read)
            || value.contains(read)
            || ("." + read).endsWith("." + name.replaceFirst("^(-D|--)", "")));
  }

  /** Whether its value has a reference to a variable. */
  public boolean uses(String variable) {
    return value.stream()
        .anyMatch(
            word ->
                word.contains("$")
                    && Pattern.compile("\\$[{(]?" + Pattern.quote(variable) + "\\b")
                        .matcher(word)
                        .find());
  }

  /** Whether its value is a number, with or without a unit. */
  public boolean isAmount() {
    return String.join("", value)
        .matches("-?[0-9]{1,12}(\\.[0-9]+)?([ehm][0-9]{1,2})?[A-Za-z%]{0,3},?");
  }
}

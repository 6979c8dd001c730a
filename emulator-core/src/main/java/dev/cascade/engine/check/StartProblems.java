package dev.cascade.engine.check;

import dev.cascade.engine.check.RecentErrors.Root;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What one start of a program has missed or thrown, for the message if it fails. Services often log
 * the cause to a file, bury it in their output, or retry for ever.
 */
public final class StartProblems {
  /** Exceptions, addresses and files in a message, each; a guess. */
  private static final int SHOWN_MAX = 3;

  /** A framework tries dozens of paths after the one that matters; a guess. */
  private static final int FILES_MAX = 256;

  private final Map<String, Root> exceptions = new LinkedHashMap<>();
  private final Map<Object, Supplier<String>> addresses = new LinkedHashMap<>();
  private final Map<String, Boolean> files = new LinkedHashMap<>();
  private boolean isOver;

  /** Whether the start has succeeded, so that nothing more is kept. */
  public boolean isOver() {
    return isOver;
  }

  /** Forgets all, as the start has succeeded. */
  public void end() {
    isOver = true;
    List.of(exceptions, addresses, files).forEach(Map::clear);
  }

  /** Notes an exception without a cause, whose stack the program has asked for. */
  void logged(Root root) {
    keep(exceptions, root.text(), root, SHOWN_MAX);
  }

  /** The text of the last of these. */
  public Optional<String> lastException() {
    return exceptions.keySet().stream().reduce((earlier, later) -> later);
  }

  /** Notes a name or an address that the program has not reached so far, and why. */
  public void missed(Object address, Supplier<String> words) {
    keep(addresses, address, words, SHOWN_MAX);
  }

  /** Notes that it has reached that one after all. */
  public void reached(Object address) {
    addresses.remove(address);
  }

  /** Notes whether an absolute path exists. */
  public void lookedAt(String path, boolean exists) {
    if (exists) {
      files.remove(path);
    } else {
      keep(files, path, true, FILES_MAX);
    }
  }

  private <K, V> void keep(Map<K, V> kept, K key, V value, int most) {
    if (!isOver) {
      keepLast(kept, key, value, most);
    }
  }

  /** Makes an entry the newest of a map, and drops the oldest beyond a limit. */
  static <K, V> void keepLast(Map<K, V> kept, K key, V value, int most) {
    kept.remove(key);
    kept.put(key, value);
    if (kept.size() > most) {
      kept.remove(kept.keySet().iterator().next());
    }
  }

  /**
   * Adds the problems to the reason of a failure.
   *
   * @param output the lines that the message shows of the program's output
   */
  public String after(String reason, String output) {
    List<String> roots =
        exceptions.values().stream()
            .filter(one -> !reason.contains(one.text()))
            .map(one -> one.text() + one.frames().get())
            .toList();
    List<String> missed = new ArrayList<>(addresses.values().stream().map(Supplier::get).toList());
    missed.addAll(filesNamedIn(reason + "\n" + String.join("\n", exceptions.keySet()) + output));
    return reason + section("Its last exceptions", roots) + section("It has missed", missed);
  }

  /** Most missing files are optional, so only those count that the program complains of. */
  private List<String> filesNamedIn(String complaints) {
    List<String> named =
        files.keySet().stream()
            .filter(path -> isNamed(path, complaints))
            .map(path -> path + ": no such file on its own disk. Maybe give it one by `file`?")
            .toList();
    return named.subList(Math.max(0, named.size() - SHOWN_MAX), named.size());
  }

  /** A relative path begins in the folder {@code /}. One plain word names no file. */
  private static boolean isNamed(String path, String text) {
    String relative = path.substring(1);
    String wanted = relative.contains("/") || relative.contains(".") ? relative : path;
    return Pattern.compile("(?<![\\w.-]/?)/?" + Pattern.quote(wanted) + "(?![\\w/-]|\\.\\w)")
        .matcher(text)
        .find();
  }

  private static String section(String title, List<String> lines) {
    return lines.isEmpty() ? "" : "\n" + title + ":\n  " + String.join("\n  ", lines);
  }
}

package dev.cascade.linux.file;

import dev.cascade.linux.kernel.Command;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds a user in a container's /etc/passwd and /etc/group, as GetExecUser of moby/sys does. */
public final class Accounts {
  private static final String NUMBER = "\\d{1,10}";

  /** A user with its home folder. */
  public record Account(Credentials credentials, String home) {}

  private Accounts() {}

  public static Account of(Command.InImage start, Disk disk) {
    String[] names = start.user().split(":", 2);
    String name = names[0].isEmpty() ? "0" : names[0];
    Optional<List<String>> entry = find(name, rowsOf("/etc/passwd", disk));
    List<List<String>> groups = rowsOf("/etc/group", disk);
    List<Integer> all = new ArrayList<>();
    if (names.length > 1 && !names[1].isEmpty()) {
      all.add(idOf("group", names[1], find(names[1], groups)));
    } else {
      all.add(
          entry
              .map(row -> row.get(3))
              .filter(id -> id.matches(NUMBER))
              .map(Accounts::id)
              .orElse(0));
      groups.stream()
          .filter(row -> entry.isPresent())
          .filter(row -> List.of(row.get(3).split(",")).contains(entry.orElseThrow().getFirst()))
          .forEach(row -> all.add(id(row.get(2))));
    }
    start.groups().forEach(group -> all.add(idOf("group", group, find(group, groups))));
    all.addAll(disk.machine.host.volume().groups());
    return new Account(
        Credentials.inContainer(idOf("user", name, entry), all.getFirst(), all),
        entry.filter(row -> row.size() > 5).map(row -> row.get(5)).orElse("/"));
  }

  private static int id(String number) {
    return (int) Long.parseLong(number);
  }

  private static int idOf(String kind, String name, Optional<List<String>> entry) {
    if (entry.isEmpty() && !name.matches(NUMBER)) {
      throw Machine.refusal(
          "The image has no %s (%s). Maybe give its number?".formatted(kind, name));
    }
    return id(entry.map(row -> row.get(2)).orElse(name));
  }

  private static Optional<List<String>> find(String name, List<List<String>> rows) {
    return rows.stream()
        .filter(row -> row.get(name.matches(NUMBER) ? 2 : 0).equals(name))
        .findFirst();
  }

  private static List<List<String>> rowsOf(String path, Disk disk) {
    return disk.textOf(path).stream()
        .flatMap(String::lines)
        .map(line -> List.of(line.strip().split(":", -1)))
        .filter(row -> row.size() > 3 && row.get(2).matches(NUMBER))
        .toList();
  }
}

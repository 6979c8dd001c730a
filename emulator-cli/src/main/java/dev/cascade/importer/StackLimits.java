package dev.cascade.importer;

import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.stack.Found;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.config.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Gives all servers and calls of a draft their presets and limits. */
final class StackLimits {
  private final Draft draft;
  private final ValuesFile values;
  private final Map<String, ServerLimits> servers = new LinkedHashMap<>();
  private final List<CallLimits> clients = new ArrayList<>();

  private StackLimits(Draft draft, ValuesFile values) {
    this.draft = draft;
    this.values = values;
  }

  /** Gives the servers of manifests their slots, which the fitting of durations needs. */
  static void findSlots(Draft deployed, StackTable table) {
    for (Service service : deployed.services.values()) {
      if (service.role() == Role.SERVER) {
        new StackReader(table, service, new ArrayList<>())
            .program()
            .ifPresent(found -> service.slots = found.slots());
      } else {
        service.slots = ServerLimits.threadsOfStore(service, table);
      }
    }
  }

  /** Settles a draft that has all its operations, for loads of this rate in all. */
  static void settle(
      Draft draft, StackTable table, ValuesFile values, Overlaps overlaps, double rate) {
    StackLimits limits = new StackLimits(draft, values);
    for (Service service : draft.services.values()) {
      ServerLimits server = new ServerLimits(draft, service, table, values);
      server.settle(Need.of(draft, overlaps, rate, service));
      StatedSlots.applyToWorker(draft, server);
      limits.noteAssumedStack(server);
      limits.servers.put(service.name, server);
    }
    for (ServerLimits caller : limits.servers.values()) {
      for (String target : Calls.of(caller.service).map(Call::target).distinct().toList()) {
        ServerLimits callee =
            Objects.requireNonNull(limits.servers.get(Calls.behind(draft, target).get(0).name));
        CallLimits client = new CallLimits(draft, caller, target);
        client.settle(table, callee, Need.of(draft, overlaps, rate, caller.service, target));
        limits.clients.add(client);
      }
    }
    limits.keep("threads", limits.servers.values().stream().map(server -> server::guessSlots));
    limits.keep("queue", limits.servers.values().stream().map(server -> server::guessQueue));
    limits.keep("timeout", limits.clients.stream().map(client -> client::guessTimeout));
    limits.noteDefaultSlots();
  }

  /** The programs of one image share its libraries and files, but not all run its server. */
  private void noteAssumedStack(ServerLimits server) {
    Found found = server.program;
    if (found != null
        && server.service.config.get("preset") != null
        && !server.service.clues.commands.isEmpty()
        && !found.stack().recognise().commands().isEmpty()
        && !server.reader.hasStartCommand(found.stack())) {
      draft.note(
          "",
          "Assumed: %s runs %s, which its command does not name.",
          Shown.name(server.service.name),
          Shown.name(found.stack().name()));
    }
  }

  /** The names come last, as the screen cuts a long note. */
  private void noteDefaultSlots() {
    note(
        "No start command was found, so defaults are assumed: in .cascade/system.yaml, state `threads` and a server's `processes` for %s.",
        server -> server.assumesDefaultSlots(values));
    note(
        "One process is assumed; if the code forks more, state `processes` in .cascade/system.yaml for %s.",
        server -> server.assumesOneProcess(values));
  }

  private void note(String format, Predicate<ServerLimits> isMeant) {
    List<String> names =
        servers.values().stream().filter(isMeant).map(server -> server.service.name).toList();
    if (!names.isEmpty()) {
      draft.note(Draft.Note.Kind.GAP, "", format, Shown.names(names));
    }
  }

  /**
   * Keeps a guess that the user has corrected, and that the stacks would make vanish: the user's
   * value then replaces their defaults.
   */
  private void keep(String key, Stream<BooleanSupplier> replacements) {
    Tree corrected = values.configuration().get(GuessedValue.PREFIX + key);
    if (corrected == null) {
      return;
    }
    boolean isGuessed =
        allKeys(draft)
            .map(keys -> keys.get(key))
            .anyMatch(setting -> setting != null && setting.origin().kind() == Origin.Kind.GUESSED);
    if (!isGuessed && replacements.filter(BooleanSupplier::getAsBoolean).toList().size() > 0) {
      draft.note(
          Draft.Note.Kind.GAP,
          ValuesFile.place(corrected),
          "guessed-%s replaces the defaults of the recognised stacks. To get those, remove it and import again.",
          Shown.name(key));
    } else if (isGuessed
        && allKeys(draft).anyMatch(keys -> keys.get("preset") != null && keys.get(key) == null)) {
      draft.note(
          Draft.Note.Kind.GAP,
          ValuesFile.place(corrected),
          "guessed-%s applies only where no stack is recognised. Maybe set the others by their paths?",
          Shown.name(key));
    }
  }

  /** The settings of all services and calls. */
  static Stream<Keys> allKeys(Draft draft) {
    return draft.services.values().stream()
        .flatMap(
            service -> Stream.concat(Stream.of(service.config), Calls.of(service).map(Call::keys)));
  }
}

package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Clues.Clue;
import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.cli.importer.draft.Role;
import dev.cascade.cli.importer.draft.Service;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.scenario.config.Product;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the addresses in the settings of programs into their dependencies. */
final class Calls {
  /** The names under which programs find each other. */
  interface Directory {
    /** The service or group behind a host; empty if it was left out; null if it is unknown. */
    @Nullable String find(Program caller, String host);
  }

  private record Mention(Setting setting, Address address, @Nullable String target) {}

  /** Characters of settings that are searched in all; many programs may share large files. */
  private static final int MAX_SEARCHED = 64 << 20;

  /** Addresses of one target that are kept; a file may repeat one on each line. */
  private static final int MAX_ADDRESSES = 8;

  private static final Pattern NO_PEER =
      Pattern.compile(
          "localhost.*|.*\\.localhost|127\\..*|0\\.0\\.0\\.0|[0-9]+|(host|gateway)\\.docker\\.internal"
              + "|kubernetes(\\.default.*)?|true|false|none|null|change-?me|(.*\\.)?example\\.[a-z]+");

  private final Draft draft;
  private final Notes notes;
  private final Directory directory;
  private final Map<String, Program> programs = new LinkedHashMap<>();
  private final Map<String, List<Mention>> mentions = new LinkedHashMap<>();
  private final Map<String, String> externals = new LinkedHashMap<>();
  private long searched;

  private Calls(Draft draft, Notes notes, Directory directory) {
    this.draft = draft;
    this.notes = notes;
    this.directory = directory;
  }

  static void find(Collection<Program> programs, Directory directory, Draft draft, Notes notes) {
    Calls calls = new Calls(draft, notes, directory);
    programs.forEach(program -> calls.programs.put(program.service.name, program));
    // A store often gets the variables of all, and names only its peers.
    List<Program> callers = programs.stream().filter(Program::takesLoad).toList();
    callers.forEach(calls::search);
    callers.forEach(calls::connect);
    callers.forEach(calls::guessHidden);
  }

  /** Makes workers of the programs that have no port and no caller. */
  static void findWorkers(Collection<Program> programs, Draft draft) {
    Set<String> called = new TreeSet<>();
    draft.services.values().forEach(service -> called.addAll(service.dependencies.keySet()));
    draft.groups.values().forEach(group -> called.addAll(group.members()));
    draft.entries.forEach(entry -> called.add(entry.target()));
    for (Program program : programs) {
      if (!program.listens && !program.isStore() && !called.contains(program.service.name)) {
        program.service.role = Role.WORKER;
      }
    }
  }

  private void search(Program caller) {
    List<Mention> found = new ArrayList<>();
    for (Setting setting : caller.settings) {
      searched += setting.value() == null ? 0 : setting.value().length();
      if (searched > MAX_SEARCHED) {
        throw new ImportException(
            setting.place().place(),
            "The programs have more than 64 MiB of settings. Maybe import fewer namespaces?");
      }
      for (Address address : Address.in(setting, caller.products)) {
        found.add(new Mention(setting, address, directory.find(caller, address.host())));
      }
    }
    mentions.put(caller.service.name, found);
  }

  private void connect(Program caller) {
    Set<List<String>> located = new LinkedHashSet<>(); // a file is searched once for each host
    for (Mention mention : mentions.getOrDefault(caller.service.name, List.of())) {
      Address address = mention.address();
      Setting setting = mention.setting();
      String target = mention.target();
      boolean isNoise = !address.isCertain() || NO_PEER.matcher(address.host()).matches();
      if (target == null ? isNoise : target.isEmpty() || isOwn(caller, target)) {
        continue;
      }
      Program callee = target == null ? null : programs.get(target);
      boolean isTelemetry =
          callee == null
              ? address.isTelemetry() || caller.products.isTelemetry(address.host())
              : callee.isTelemetry || (address.isTelemetry() && !callee.isStore());
      if (isTelemetry) {
        notes.add(
            setting.place(),
            "Addresses for traces, metrics and logs are no calls",
            setting.title());
      } else if (callee != null && isAddressBook(caller, callee, setting)) {
        notes.add(
            setting.place(),
            "Services that share a list of each other's addresses do not show who calls whom;"
                + " traces would. No calls are taken from",
            setting.title());
      } else {
        target = target == null ? external(setting, address) : target;
        if (target != null) {
          caller.service.dependencies.putIfAbsent(target, setting.place().origin());
          if (located.add(List.of(setting.place().place(), setting.key(), address.host()))) {
            addAddress(caller, target, setting, address.host());
          }
        }
      }
    }
  }

  /** Keeps a variable with an address, or the first line with it: limits may stand beside it. */
  private static void addAddress(Program caller, String target, Setting setting, String host) {
    List<Clue> known =
        caller.service.clues.addresses.computeIfAbsent(target, any -> new ArrayList<>());
    if (known.size() >= MAX_ADDRESSES) {
      return;
    }
    if (setting.kind() == Setting.Kind.VARIABLE) {
      known.add(setting.clue(setting.key()));
    } else {
      setting
          .clue("")
          .known()
          .lines()
          .filter(
              line ->
                  line.contains("//" + host)
                      || line.contains("@" + host)
                      || line.contains("=" + host))
          .findFirst()
          .ifPresent(line -> known.add(setting.place().clue("", line)));
    }
  }

  private boolean isOwn(Program caller, String target) {
    Draft.Group group = draft.groups.get(target);
    return target.equals(caller.service.name)
        || (group != null && group.members().contains(caller.service.name));
  }

  /** Whether both have this setting, and also share one that names the caller. */
  private boolean isAddressBook(Program caller, Program callee, Setting setting) {
    return !callee.isStore()
        && has(callee, setting)
        && mentions.getOrDefault(callee.service.name, List.of()).stream()
            .anyMatch(
                back -> caller.service.name.equals(back.target()) && has(caller, back.setting()));
  }

  private static boolean has(Program program, Setting setting) {
    return program.settings.stream()
        .anyMatch(own -> own.place().location().equals(setting.place().location()));
  }

  /** Adds a store that no file describes, named after its product: its host is a value. */
  private @Nullable String external(Setting setting, Address address) {
    Product product = address.product();
    if (product == null) {
      if (setting.kind() != Setting.Kind.FILE) {
        notes.add(
            setting.place(), "Calls to hosts that no file describes are left out", setting.title());
      }
      return null;
    }
    return externals.computeIfAbsent(
        product.name() + " " + address.host().replaceFirst("\\.[^.]+\\.svc(\\..*)?$", ""),
        host -> {
          String word = product.name();
          String name = word;
          for (int i = 2; draft.services.containsKey(name) || draft.groups.containsKey(name); i++) {
            name = word + "-" + i;
          }
          draft.service(name).isExternal = true;
          draft.service(name).runs(product);
          return name;
        });
  }

  /** Guesses the target of a variable such as REDIS_URL without a value, if only one store fits. */
  private void guessHidden(Program caller) {
    for (Setting setting : caller.settings) {
      if (setting.value() != null || !Address.isHostKey(setting.key())) {
        continue;
      }
      Product product = caller.products.storeIn(setting.key());
      List<Service> fitting =
          programs.values().stream()
              .filter(other -> other.namespace.equals(caller.namespace))
              .map(other -> other.service)
              .filter(other -> product != null && Role.of(product.kind()) == other.role)
              .filter(
                  other ->
                      product == null
                          || product.hasUnknownMake()
                          || product.name().equals(other.product))
              .toList();
      if (fitting.size() == 1) {
        addAddress(caller, fitting.get(0).name, setting, "");
        caller.service.dependencies.putIfAbsent(
            fitting.get(0).name,
            Origin.guessed(
                "the name %s, %s", setting.title(), Shown.name(setting.place().place())));
      } else {
        notes.add(
            setting.place(),
            "Calls may be missing, as the files lack the values of",
            Shown.of("%s of %s", setting.title(), Shown.name(caller.service.name)));
      }
    }
  }
}

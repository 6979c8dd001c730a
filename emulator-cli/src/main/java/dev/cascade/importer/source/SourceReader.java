package dev.cascade.importer.source;

import dev.cascade.importer.draft.Claim;
import dev.cascade.importer.draft.Clues;
import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.draft.Strength;
import dev.cascade.importer.infer.Address;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.importer.manifest.Program;
import dev.cascade.importer.manifest.Setting;
import dev.cascade.importer.stack.ConfigFile;
import dev.cascade.importer.stack.Products;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.config.Product;
import dev.cascade.scenario.config.ProjectLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds what their source says to the programs of a deployment. */
public final class SourceReader {
  private final SourceTree tree;
  private final StackTable table;
  private final Notes notes;
  private final List<Container> containers;
  private final Map<Container, Libraries> libraries = new LinkedHashMap<>();

  /** Links and reads containers whose variables and mounts are known. */
  public SourceReader(SourceTree tree, StackTable table, List<Container> all, Notes notes) {
    this.tree = tree;
    this.table = table;
    this.notes = notes;
    this.containers =
        all.stream()
            .filter(
                one -> one.program.takesLoad() || one.program.isStoreByName() || one.build != null)
            .toList();
    if (!containers.isEmpty()) {
      SourceLinks links = new SourceLinks(tree, table.layouts(), containers, notes);
      links.link();
      Map<Path, Libraries> read = new TreeMap<>();
      for (Container one : containers) {
        Path folder = one.folder;
        if (folder != null && tree.isFolder(folder)) {
          notes.add(
              one.program.place,
              "The source folders are",
              Shown.of(
                  "%s for %s",
                  Shown.name(folder.toString().isEmpty() ? "." : folder.toString()),
                  Shown.name(one.program.service.name)));
          libraries.put(one, read.computeIfAbsent(folder, any -> new Libraries(tree, any, links)));
        }
        read(one, folder == null ? List.of() : links.layoutsOf(folder));
      }
      searchCode(links);
    }
  }

  private void searchCode(SourceLinks links) {
    Map<Path, List<Program>> projects = new TreeMap<>();
    libraries.keySet().stream()
        .filter(one -> one.program.isApplication())
        .forEach(
            one ->
                projects
                    .computeIfAbsent(Objects.requireNonNull(one.folder), any -> new ArrayList<>())
                    .add(one.program));
    List<Path> all = containers.stream().flatMap(one -> Stream.ofNullable(one.folder)).toList();
    projects.forEach(
        (folder, programs) ->
            CodeSearch.search(
                tree,
                folder,
                links.layoutsOf(folder).stream()
                    .flatMap(row -> row.codeEndings().stream())
                    .distinct()
                    .toList(),
                programs,
                all));
  }

  private void read(Container container, List<ProjectLayout> layouts) {
    if (container.isLinkPartial) {
      Service service = container.program.service;
      service.clues.statedStacks.addAll(
          new StackReader(table, service, new ArrayList<>()).statedPrograms());
    }
    ImageFiles image = new ImageFiles(tree, container, notes);
    if (container.build != null) {
      image.addBuild(container.build);
    }
    // A proxy serves the files of its project; the addresses in them are the browser's.
    if (table.products().in(Products.baseName(container.baseImage()), Product.Kind.PROXY) != null) {
      libraries.remove(container);
      return;
    }
    table.layouts().forEach(image::addConfigFiles);
    new PropertyFiles(tree, container, notes).read(layouts);
    Libraries own = libraries.get(container);
    if (own != null) {
      container.program.service.clues.libraries.addAll(
          layouts.stream()
              .flatMap(row -> row.servers().entrySet().stream())
              .flatMap(
                  server ->
                      own
                          .find(server.getValue())
                          .map(line -> line.part(server.getKey(), "", 0))
                          .stream())
              .limit(1)
              .toList());
    }
  }

  /** Makes settings of the addresses, and clues of all properties, once all files are added. */
  public void addSettings() {
    for (Container container : containers) {
      Program program = container.program;
      for (Setting property : container.properties.settings()) {
        if (program.hasStack()) {
          program.service.clues.properties.add(property.clue(property.key()));
        }
        if (container.properties.mayBeCall(property)) {
          addAddress(program, property);
        }
      }
      addRailsDatabases(program);
    }
  }

  /** A variable that gives a property its whole value has the address already. */
  private static void addAddress(Program program, Setting property) {
    Setting variable =
        program
            .variables()
            .filter(
                one ->
                    one.place().location().equals(property.place().location())
                        && Objects.equals(one.value(), property.value())
                        && isAddress(program, one))
            .findFirst()
            .orElse(null);
    if (variable == null && isAddress(program, property)) {
      program.settings.add(property);
    } else if (variable != null && property.isDeclared()) {
      Collections.replaceAll(
          program.settings,
          variable,
          new Setting(variable.key(), variable.value(), variable.place(), variable.kind(), true));
    }
  }

  private static boolean isAddress(Program program, Setting setting) {
    return setting.value() == null
        ? Address.isHostKey(setting.key())
        : !Address.in(setting, program.products).isEmpty();
  }

  /** DATABASE_URL overrides database.yml (Rails Guides, Configuring, Connection Preference). */
  private static void addRailsDatabases(Program program) {
    Clues clues = program.service.clues;
    Map<String, Clue> keys = new LinkedHashMap<>();
    clues.files.stream()
        .filter(
            file ->
                file.name().equals("database.yml") && !clues.variables.containsKey("DATABASE_URL"))
        .forEach(
            file ->
                ConfigFile.properties(file, clues.variables)
                    .forEach(one -> keys.put(one.name(), one)));
    keys.forEach(
        (key, adapter) -> {
          if (key.matches("production(\\.\\w+)?\\.adapter")
              && adapter.known().matches("(?!sqlite)\\w+")) {
            Clue host =
                keys.getOrDefault(
                    key.replace(".adapter", ".url"),
                    keys.getOrDefault(key.replace(".adapter", ".host"), adapter.part("", null, 0)));
            addAddress(
                program,
                Setting.declared(
                    host.part("database." + adapter.known() + ".host", host.text(), 0)));
          }
        });
  }

  /** Reports what the libraries say about each store, once the calls by addresses are known. */
  public void reportDrivers(Draft draft) {
    libraries.forEach(
        (container, own) -> {
          Program program = container.program;
          for (Product store : table.products().all()) {
            boolean isConfigured = container.properties.declares(store.name());
            own.withoutDriver(store)
                .filter(list -> !isConfigured)
                .ifPresent(
                    list ->
                        program.service.report(
                            new Claim.LacksClient(store.name()),
                            container.isFolderGuessed || container.isLinkPartial
                                ? Strength.IMAGE
                                : Strength.DECLARED,
                            Origin.read(list.file(), 0)));
            own.driver(store).ifPresent(line -> guessCall(container, store, line, draft));
          }
        });
  }

  /**
   * Code has drivers for all stores that it supports, and for all its processes. So a driver says
   * nothing once one of them gets an address of that kind.
   */
  private void guessCall(Container container, Product store, Clue driver, Draft draft) {
    Program caller = container.program;
    List<String> addressed =
        containers.stream()
            .filter(one -> Objects.equals(one.folder, container.folder))
            .flatMap(one -> one.program.service.clues.addresses.keySet().stream())
            .toList();
    List<Service> running =
        draft.services.values().stream()
            .filter(one -> !one.isExternal && store.name().equals(one.product()))
            .toList();
    boolean isServed =
        draft.services.values().stream()
            .anyMatch(
                one ->
                    one.role() == Role.POOLER
                        ? store.kind() == Product.Kind.DATABASE
                        : one.kind() == store.kind() && addressed.contains(one.name));
    if (running.size() == 1
        && !isServed
        && caller.isApplication()
        && caller.service.proxy == null) {
      caller.service.report(
          new Claim.Calls(running.get(0).name),
          Strength.HINT,
          Origin.guessed("its driver, %s", Shown.name(driver.place())));
    }
  }
}

package dev.cascade.engine.host;

import dev.cascade.node.Boot;
import dev.cascade.node.HostInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The boot templates, by topology entry and template name. */
public final class Templates {
  private final Map<String, Template> templates = new TreeMap<>();
  private final Map<String, List<Consumer<Boot>>> guests = new TreeMap<>();

  // Releases rolled out during the run, by entry and, for partial rollouts, by host.
  private final Map<String, String> ofEntry = new TreeMap<>();
  private final Map<String, Map<String, String>> ofHost = new TreeMap<>();

  /**
   * Registers a template.
   *
   * @param release release of the entry's configuration; empty for the initial one
   */
  public void put(String entry, String name, String release, Template template) {
    if (templates.putIfAbsent(key(entry, name, release), template) != null) {
      throw new IllegalArgumentException(
          "The entry (" + entry + ") declares the template (" + name + ") twice.");
    }
  }

  /** Adds what another entry boots on the hosts of this one. */
  public void beside(String entry, Consumer<Boot> boot) {
    guests.computeIfAbsent(entry, name -> new ArrayList<>()).add(boot);
  }

  /** Boots of other entries on the hosts of this one, in the order of the topology. */
  public List<Consumer<Boot>> guests(String entry) {
    return guests.getOrDefault(entry, List.of());
  }

  private static String key(String entry, String name, String release) {
    return entry + " " + name + " " + release;
  }

  /**
   * Sets the release that hosts use from their next boot.
   *
   * @param hosts the entry's hosts to update; if empty, all of them, including future ones
   */
  public void release(String entry, List<String> hosts, String release) {
    if (hosts.isEmpty()) {
      ofEntry.put(entry, release);
      ofHost.remove(entry);
    }
    hosts.forEach(
        host -> ofHost.computeIfAbsent(entry, name -> new TreeMap<>()).put(host, release));
  }

  /** How a host boots now. */
  public Template get(HostInfo host) {
    String release =
        ofHost
            .getOrDefault(host.entry(), Map.of())
            .getOrDefault(host.name(), ofEntry.getOrDefault(host.entry(), ""));
    Template template = templates.get(key(host.entry(), host.template(), release));
    if (template == null) {
      throw new IllegalArgumentException(
          "The entry (%s) has no template (%s) for its hosts."
              .formatted(host.entry(), host.template()));
    }
    return template;
  }
}

package dev.cascade.models.classifier;

import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a classifier file. A truncated file that parses is trusted, because nothing shows
 * that the rest is missing.
 *
 * @param revision number of changes so far; -1 if absent
 * @param defaultProfile profile of entries that specify none; empty if absent
 * @param nodes by name
 * @param services the profile that each needs, by name
 */
@RecordBuilder
public record Classification(
    long revision,
    String defaultProfile,
    Map<String, NodeEntry> nodes,
    Map<String, String> services) {
  public Classification {
    nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    services = Collections.unmodifiableMap(new TreeMap<>(services));
  }

  // ---- as a file

  /**
   * Returns the file's text, sorted by name; the order decides which entries a truncated read sees.
   */
  public String text() {
    StringBuilder text = new StringBuilder(nodes.size() * 400);
    text.append("revision: ").append(revision).append('\n');
    text.append("defaults:\n  profile: ").append(defaultProfile).append('\n');
    text.append("nodes:\n");
    nodes.forEach(
        (name, node) -> {
          text.append("  ").append(name).append(":\n    classes:\n");
          node.classes().forEach(each -> text.append("      - ").append(each).append('\n'));
          text.append("    profile: ").append(node.profile()).append('\n');
          text.append("    state: ").append(node.state()).append('\n');
          text.append("    release: ").append(node.release()).append('\n');
        });
    text.append("services:\n");
    services.forEach(
        (name, profile) ->
            text.append("  ").append(name).append(":\n    profile: ").append(profile).append('\n'));
    return text.toString();
  }

  /** Parses a file; empty if it is invalid YAML, not a mapping, or empty. */
  public static Optional<Classification> parse(String text) {
    Problems problems = new Problems();
    Tree root = YamlParser.parse(new ScenarioSource("classifier", text), problems);
    if (!(root instanceof Tree.Mapping) || !problems.errors().isEmpty()) {
      return Optional.empty();
    }
    Map<String, NodeEntry> nodes = new TreeMap<>();
    entries(at(root, "nodes")).forEach((name, node) -> nodes.put(name, node(node.value())));
    Map<String, String> services = new TreeMap<>();
    entries(at(root, "services"))
        .forEach((name, service) -> services.put(name, word(at(service.value(), "profile"))));
    String revision = word(at(root, "revision"));
    return Optional.of(
        new Classification(
            revision.matches("[0-9]{1,18}") ? Long.parseLong(revision) : -1,
            word(at(at(root, "defaults"), "profile")),
            nodes,
            services));
  }

  private static NodeEntry node(Tree node) {
    return new NodeEntry(
        at(node, "classes") instanceof Tree.Sequence listed
            ? listed.items().stream().map(Classification::word).toList()
            : List.of(),
        word(at(node, "profile")),
        word(at(node, "state")),
        word(at(node, "release")));
  }

  private static Map<String, Tree.Mapping.Entry> entries(@Nullable Tree node) {
    return node instanceof Tree.Mapping mapping ? mapping.entries() : Map.of();
  }

  private static @Nullable Tree at(@Nullable Tree node, String key) {
    return node instanceof Tree.Mapping mapping ? mapping.get(key) : null;
  }

  private static String word(@Nullable Tree node) {
    return node instanceof Tree.Scalar scalar ? scalar.text() : "";
  }

  // ---- queries

  /** The profile that a service needs. */
  public String profileOf(String service) {
    String own = services.getOrDefault(service, "");
    return own.isEmpty() ? defaultProfile : own;
  }

  /** The nodes that may take a service's traffic, in the order of their names. */
  public List<String> candidates(String service) {
    String wanted = profileOf(service);
    List<String> names = new ArrayList<>();
    nodes.forEach(
        (name, node) -> {
          String profile = node.profile().isEmpty() ? defaultProfile : node.profile();
          if (profile.equals(wanted)
              && node.state().equals(NodeEntry.ACTIVE)
              && node.classes().contains(NodeEntry.BALANCER)) {
            names.add(name);
          }
        });
    return names;
  }

  /** Returns how many serving nodes would lose their traffic to other candidates. */
  public int wouldMove(String service, Collection<String> serving) {
    List<String> candidates = candidates(service);
    return candidates.isEmpty()
        ? 0
        : (int) serving.stream().filter(node -> !candidates.contains(node)).count();
  }

  /** Returns the next revision, with the node's release updated. */
  public Classification changed(String node, String release) {
    Map<String, NodeEntry> newNodes = new TreeMap<>(nodes);
    NodeEntry entry = newNodes.get(node);
    if (entry != null) {
      newNodes.put(node, entry.release(release));
    }
    return ClassificationCopy.of(this).revision(revision + 1).nodes(newNodes).build();
  }
}

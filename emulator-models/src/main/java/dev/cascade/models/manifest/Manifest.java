package dev.cascade.models.manifest;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Kubernetes objects of some files. Of two with one name the later counts, as in kubectl. */
final class Manifest {
  static final String DEPLOYMENT = "Deployment";

  /** The kinds whose content is read. */
  static final Pattern READ =
      Pattern.compile(
          "Deployment|Service|ConfigMap|Secret|HorizontalPodAutoscaler|PodDisruptionBudget");

  private final List<Node> objects;

  Manifest(List<Tree> trees) {
    Map<String, Node> byName = new LinkedHashMap<>();
    for (Tree tree : trees) {
      Node object = Node.of(tree);
      byName.put(object.text("kind") + "/" + namespace(object) + "/" + name(object), object);
    }
    objects = List.copyOf(byName.values());
  }

  /**
   * Returns the objects of a file, with those of its lists. Run folders keep them, so they lack all
   * that is never read.
   */
  static List<Tree> objectsOf(ScenarioSource file, Problems problems) {
    Problems own = new Problems();
    List<Tree> objects = new ArrayList<>();
    ForeignText.parse(file.name(), file.text(), own).forEach(tree -> add(tree, "", objects, own));
    boolean isUnrendered =
        !own.errors().isEmpty()
            || objects.stream().anyMatch(object -> name(Node.of(object)).contains("{{"));
    if (isUnrendered && ForeignText.isTemplate(file.text())) {
      problems.error(
          Location.of(file.name()),
          "This is part of a Helm chart, not a manifest. Maybe render it first: helm template NAME CHART > manifest.yaml?");
      return List.of();
    }
    problems.addAll(own);
    return objects;
  }

  private static void add(Tree tree, String listedKind, List<Tree> objects, Problems problems) {
    Node object = Node.of(tree);
    String kind = object.text("kind").isEmpty() ? listedKind : object.text("kind");
    if (!object.exists()) {
      return;
    }
    if (kind.endsWith("List") && object.entries().containsKey("items")) {
      if (object.get("items").tree() instanceof Sequence list) {
        list.items().forEach(item -> add(item, kind.replaceFirst("List$", ""), objects, problems));
      }
    } else if (kind.equals("Kustomization") && name(object).isEmpty()) {
      problems.error(
          tree.location(),
          "This is a kustomization, not a manifest. Maybe render it first: kubectl kustomize FOLDER > manifest.yaml?");
    } else if (tree instanceof Mapping whole
        && !kind.isEmpty()
        && object.get("metadata").exists()) {
      Mapping kept = READ.matcher(kind).matches() ? whole : whole.only(List.of("kind"));
      Mapping metadata = Trees.below(whole, "metadata").only(List.of("name", "namespace"));
      objects.add(
          Trees.put(kept.without(List.of("status")), "kind", kind, object)
              .with("metadata", whole.keyLocation("metadata"), metadata));
    } else {
      problems.error(
          tree.location(),
          "This document has no kind or no metadata, so it is no Kubernetes object. Maybe it is cut off, or wrongly indented?");
    }
  }

  /** Leaves out the Secrets whose name is in no Deployment. */
  static List<Tree> withoutUnusedSecrets(List<Tree> objects) {
    List<String> words =
        objects.stream()
            .map(Node::of)
            .filter(object -> object.text("kind").equals(DEPLOYMENT))
            .flatMap(Manifest::words)
            .toList();
    return objects.stream()
        .filter(
            tree ->
                !Node.of(tree).text("kind").equals("Secret") || words.contains(name(Node.of(tree))))
        .toList();
  }

  /** Masks the values of the Secrets among some objects, and of those that the user has given. */
  static void hideSecrets(List<Tree> objects, Node given) {
    for (Tree tree : objects) {
      Node object = Node.of(tree);
      if (object.text("kind").equals("Secret")) {
        new DataSource(true, object)
            .entriesOf(object)
            .values()
            .forEach(one -> Masking.hide(one.text()));
      }
    }
    words(given).forEach(Masking::hide);
  }

  private static Stream<String> words(Node node) {
    return node.tree() instanceof Tree.Scalar
        ? Stream.of(node.text())
        : Stream.concat(node.items().stream(), node.entries().values().stream())
            .flatMap(Manifest::words);
  }

  static String name(Node object) {
    return object.text("metadata", "name");
  }

  /** Empty if the file leaves it to kubectl or Helm. */
  static String namespace(Node object) {
    return object.text("metadata", "namespace");
  }

  List<Node> deployments() {
    return objects.stream().filter(one -> one.text("kind").equals(DEPLOYMENT)).toList();
  }

  /** The objects that may be in a namespace. */
  List<Node> in(String namespace) {
    return objects.stream()
        .filter(one -> namespace.isEmpty() || List.of("", namespace).contains(namespace(one)))
        .toList();
  }

  List<Node> all(String kind, String namespace) {
    return in(namespace).stream().filter(one -> one.text("kind").equals(kind)).toList();
  }

  Optional<Node> find(String kind, String namespace, String name) {
    return all(kind, namespace).stream()
        .filter(one -> name(one).equals(name))
        .reduce((earlier, later) -> namespace(earlier).equals(namespace) ? earlier : later);
  }
}

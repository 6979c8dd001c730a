package dev.cascade.models.manifest;

import dev.cascade.scenario.config.Problems;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/** The inputs and findings that the readers of one Deployment share. */
final class Reading implements PodTemplate {
  final Manifest manifest;
  final Node deployment;
  final Wording wording;
  final Problems problems;
  final Omissions omissions = new Omissions();

  private final Node given;
  private final Set<String> askedSecrets = new TreeSet<>();

  /** Begins a reading, given the keys with which the user has named the manifest. */
  Reading(Manifest manifest, Node deployment, Node given, Wording wording, Problems problems) {
    this.manifest = manifest;
    this.deployment = deployment;
    this.given = given;
    this.wording = wording;
    this.problems = problems;
  }

  @Override
  public Node pod() {
    return deployment.get("spec", "template");
  }

  String namespace() {
    return Manifest.namespace(deployment);
  }

  /** Reports an error. No value of a variable or file may be among the parts. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation's jar is no dependency
  void refuse(Node place, String format, Object... parts) {
    place.accept();
    problems.error(place.location(), format.formatted(parts));
  }

  /** A field's whole number; empty if it is absent, or is reported as invalid. */
  OptionalInt number(Node parent, String key) {
    Node value = parent.get(key);
    if (value.exists() && value.count(-1) < 0) {
      refuse(value, "The %s must be a whole number, 0 or more, without a unit.", key);
    }
    return value.count(-1) < 0 ? OptionalInt.empty() : OptionalInt.of(value.count(0));
  }

  /** Whether the user has left this part out. */
  boolean isLeftOut(String part) {
    return given.items("without").stream().anyMatch(item -> item.is(part));
  }

  /** The values of a Secret or ConfigMap; empty if neither the files nor the user have it. */
  Optional<Map<String, DataSource.Entry>> data(DataSource source) {
    Optional<Map<String, DataSource.Entry>> read =
        manifest.find(source.kind(), namespace(), source.name()).map(source::entriesOf);
    Node own = given.get("secrets", source.name());
    if (!source.isSecret() || !own.exists()) {
      return read;
    }
    askedSecrets.add(source.name());
    Map<String, DataSource.Entry> all = read.orElseGet(LinkedHashMap::new);
    own.entries().forEach((key, value) -> all.put(key, new DataSource.Entry(value.text(), value)));
    return Optional.of(all);
  }

  /** Names the user's images, secrets and omissions that match nothing in the manifest. */
  void noteUnmatched() {
    given
        .get("images")
        .entries()
        .forEach((name, image) -> noteUnmatched("the image " + name, image));
    given.items("without").forEach(item -> noteUnmatched("without " + item.peek().text(), item));
    given
        .get("secrets")
        .entries()
        .forEach(
            (name, secret) -> {
              if (!askedSecrets.contains(name)) {
                omissions.add("the secret " + name, secret);
              }
            });
  }

  private void noteUnmatched(String setting, Node node) {
    if (node.use() != Node.Use.READ) {
      omissions.add(setting, node);
    }
  }

  /** The user's program for an image: by its full name, or else without its digest and its tag. */
  Node program(String image) {
    String tagged = image.replaceFirst("@.*", "");
    Node images = given.get("images");
    return images.get(image).or(images.get(tagged)).or(images.get(repository(image)));
  }

  static String repository(String image) {
    return image.replaceFirst("@.*", "").replaceFirst(":[^:/]*$", "");
  }

  boolean runsImages() {
    return given.get("runsImages").is("true");
  }
}

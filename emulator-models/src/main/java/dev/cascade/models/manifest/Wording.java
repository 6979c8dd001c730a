package dev.cascade.models.manifest;

/** The place in which a user has named a manifest, which decides how advice is written. */
enum Wording {
  SCENARIO(
      "%s",
      "without: [%s]",
      "images: {\"%s\": {model: jvm, config: {main: ...}}}",
      "secrets: {%s: {%s: VALUE}}"),
  JAVA(
      "with(\"%s\")", "without(\"%s\")", "image(\"%s\", program)", "secret(\"%s\", \"%s\", value)");

  private final String keys;
  private final String without;
  private final String image;
  private final String secret;

  Wording(String keys, String without, String image, String secret) {
    this.keys = keys;
    this.without = without;
    this.image = image;
    this.secret = secret;
  }

  String keys(String yaml) {
    return keys.formatted(yaml);
  }

  String without(String part) {
    return without.formatted(part);
  }

  String image(String name) {
    return image.formatted(name);
  }

  String secret(String name, String key) {
    return secret.formatted(name, key);
  }

  String runsImages() {
    return this == JAVA ? "runningImages()" : "runsImages: true";
  }
}

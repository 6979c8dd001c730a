package dev.cascade.oci;

import java.util.regex.Pattern;

/** The name of an image in a registry, by the grammar of github.com/distribution/reference. */
final class ImageName {
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][\\w.:/@-]{0,400}");

  private ImageName() {}

  /** Any other text could be an option of a tool. */
  static boolean isValid(String name) {
    return VALID.matcher(name).matches();
  }

  /** Adds the registry and the tag that Docker takes by default. */
  static String full(String name) {
    String first = name.contains("/") ? name.substring(0, name.indexOf('/')) : "";
    boolean hasRegistry = first.contains(".") || first.contains(":") || first.equals("localhost");
    String whole = hasRegistry ? name : "docker.io/" + name;
    whole = whole.replaceFirst("^(?:index\\.)?docker\\.io/([^/]+)$", "docker.io/library/$1");
    if (whole.contains("@")) { // a digest overrides a tag
      return whole.replaceFirst(":[^:/@]+@", "@");
    }
    return whole.lastIndexOf(':') > whole.lastIndexOf('/') ? whole : whole + ":latest";
  }
}

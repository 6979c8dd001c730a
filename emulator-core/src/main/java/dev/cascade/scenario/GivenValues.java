package dev.cascade.scenario;

import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds the values that a scenario gives to real programs, by the settings in which they stand. Any
 * of them may be secret.
 */
final class GivenValues {
  /** The settings of programs, and the fields of manifests, that hold such values. */
  static final Pattern ALL =
      Pattern.compile(
          "^\\.spec\\.(?!stacks\\.|expect\\.)\\w+\\.(.*\\.)?"
              + "(environment|properties|arguments|files|command|entrypoint|postStart|script|setUp|overrides|settings|sql|secrets"
              + "|manifest\\.(.*\\.)?(data|stringData|binaryData|value|args|annotations))\\.",
          Pattern.DOTALL);

  /** Those that hold the values of Kubernetes' Secrets. */
  static final Pattern OF_SECRETS =
      Pattern.compile("\\.(secrets|manifest\\.(.*\\.)?stringData)\\.");

  /** The models of a test's builders have their entry's name as a suffix. */
  private static final Pattern PROGRAM_MODEL =
      Pattern.compile("(jvm|linux|postgres|pekko)(-(?!store$).*)?|\\$.*");

  private static final Pattern NAME =
      Pattern.compile("\\.(metadata|spec\\.\\w+)\\.(.*\\.)?(name|model)\\.");
  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()\\s]+)\\)");

  /**
   * One value of a document.
   *
   * @param path its keys, each between two dots; in a patch, also the path that this changes
   */
  record Leaf(String path, Scalar value) {}

  private final Pattern settings;
  private final List<Leaf> leaves;
  private final boolean hasPrograms;

  /** The configuration to which such values refer, and that which an override has left unused. */
  private final Set<String> configured = new TreeSet<>();

  GivenValues(Mapping document, Pattern settings) {
    this.settings = settings;
    this.leaves = leavesOf(document, ".");
    this.hasPrograms = leaves.stream().anyMatch(GivenValues::showsProgram);
    if (hasPrograms && document.at("spec.configuration") instanceof Mapping configuration) {
      configuration.entries().keySet().forEach(name -> configured.add(pathOf(name)));
      referencesIn(leaves).forEach(configured::remove);
      List<Leaf> found = all();
      while (configured.addAll(referencesIn(found))) {
        found = all();
      }
    }
  }

  private static List<String> referencesIn(List<Leaf> leaves) {
    return leaves.stream()
        .flatMap(leaf -> REFERENCE.matcher(leaf.value.text()).results())
        .map(name -> pathOf(name.group(1)))
        .toList();
  }

  private static String pathOf(String name) {
    return ".configuration." + name + ".";
  }

  private static boolean showsProgram(Leaf leaf) {
    return leaf.path.contains(".manifest.")
        || (leaf.path.endsWith(".model.") && PROGRAM_MODEL.matcher(leaf.value.text()).matches());
  }

  List<Leaf> all() {
    return leaves.stream().filter(this::has).toList();
  }

  /** Whether a value is given to a program, or has a secret in another setting. */
  boolean has(Leaf leaf) {
    String text = leaf.value.text();
    return hasPrograms
        && !text.isEmpty()
        && !leaf.value.isNull()
        && (isInSetting(leaf) || !Masking.secretsIn(text).isEmpty());
  }

  private boolean isInSetting(Leaf leaf) {
    return settings.matcher(leaf.path).find()
        || configured.stream().anyMatch(leaf.path::contains)
        || (Masking.isShortSecret(leaf.value.text()) && ALL.matcher(leaf.path).find());
  }

  /** Masks the values that a scenario has from the real environment, and its tokens in URLs. */
  static void noteSecrets(Mapping document) {
    GivenValues given = new GivenValues(document, ALL);
    List<String> texts = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (Leaf leaf : given.leaves) {
      if (given.isInSetting(leaf) || leaf.path.endsWith(".path.")) {
        texts.add(leaf.value.text());
      } else if (NAME.matcher(leaf.path).matches()) {
        names.add(leaf.value.text());
      }
    }
    Masking.exempt(names); // also without programs, as an earlier scenario may have had some
    if (!given.hasPrograms) {
      return;
    }
    Masking.hideVariablesIn(texts);
    texts.stream().filter(text -> !names.contains(text)).forEach(Masking::hideInUrls);
    given.leaves.stream() // the ids of a schema's rows tell a test's steps apart
        .filter(leaf -> given.isInSetting(leaf) && !leaf.path.endsWith(".sql."))
        .forEach(leaf -> Masking.hideTokensInUrls(leaf.value.text()));
  }

  static List<Leaf> leavesOf(Tree tree, String path) {
    List<Leaf> leaves = new ArrayList<>();
    replaced(
        tree,
        path,
        leaf -> {
          leaves.add(leaf);
          return leaf.value;
        });
    return leaves;
  }

  static Tree replaced(Tree tree, String path, Function<Leaf, Tree> change) {
    return switch (tree) {
      case Scalar scalar -> change.apply(new Leaf(path, scalar));
      case Sequence list ->
          new Sequence(
              list.location(),
              list.items().stream().map(one -> replaced(one, path, change)).toList());
      case Mapping keys -> {
        Map<String, Mapping.Entry> all = new LinkedHashMap<>();
        keys.entries()
            .forEach(
                (key, entry) -> {
                  Tree value = replaced(entry.value(), path + stepOf(keys, key) + ".", change);
                  all.put(keyOf(key, keys, change), new Mapping.Entry(entry.key(), value));
                });
        yield new Mapping(keys.location(), all);
      }
    };
  }

  /** A key with a URL's path, as of a route, may have a secret too, or stand for one. */
  private static String keyOf(String key, Mapping keys, Function<Leaf, Tree> change) {
    return (key.contains("/") || key.startsWith("$("))
            && change.apply(new Leaf(".key.", Scalar.of(keys.location(), key, Tree.Kind.TEXT)))
                instanceof Scalar changed
        ? changed.text()
        : key;
  }

  private static String stepOf(Mapping keys, String key) {
    if (key.equals("value") && keys.text("op") != null) {
      return String.valueOf(keys.text("path"));
    }
    boolean isOfSecret =
        "Secret".equals(keys.text("kind")) && !key.matches("apiVersion|kind|metadata|type");
    return isOfSecret ? "secrets." + key : key;
  }
}

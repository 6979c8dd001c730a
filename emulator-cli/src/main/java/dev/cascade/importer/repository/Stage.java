package dev.cascade.importer.repository;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The purpose of a deployment as its path shows it, the likeliest to serve users first. */
public enum Stage {
  PRODUCTION("prod|production|prd|live"),
  /** No word of the path tells. */
  UNMARKED(""),
  /** A further compose file, beside those that Compose loads by itself. */
  OPTION(""),
  STAGING(
      "staging|stage|stg|preprod|preproduction|nonprod|uat|qa|integration|acceptance|preview|sandbox"),
  DEVELOPMENT("dev|devel|develop|development|local|minikube|kind|debug|testing|test"),
  /** Examples and the fixtures of tests, which never complete another deployment. */
  EXAMPLE("tests|e2e|examples?|samples?|fixtures?|testdata|hack|ci|benchmarks?|contrib|deprecated");

  private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]+");
  private final Pattern words;

  Stage(String words) {
    this.words = Pattern.compile("(" + words + ")");
  }

  /** The words of a path, without the ending of a file. */
  static List<String> words(String path) {
    String plain =
        path.toLowerCase(Locale.ROOT)
            .replaceFirst("(\\.(ya?ml|json|gz|tmpl|tpl|template))+$", "")
            .replaceAll("(pre|non)[-_]prod", "$1prod");
    return SEPARATOR.splitAsStream(plain).filter(word -> !word.isEmpty()).toList();
  }

  /** The last stage that a word of the path names: examples/production is an example. */
  public static Stage of(String path) {
    return words(path).stream()
        .map(Stage::ofWord)
        .filter(stage -> stage != UNMARKED)
        .max(Comparator.naturalOrder())
        .orElse(UNMARKED);
  }

  static Stage ofWord(String word) {
    String plain = word.replaceFirst("(?<=[a-z])[0-9]+$", "");
    return Stream.of(values())
        .filter(stage -> stage.words.matcher(plain).matches())
        .findFirst()
        .orElse(UNMARKED);
  }

  /** The word that gives a path its stage, such as uat; empty if there is none. */
  static String environment(String path) {
    Stage stage = of(path);
    return switch (stage) {
      case UNMARKED -> "";
      case PRODUCTION -> "production";
      default ->
          words(path).stream().filter(word -> ofWord(word) == stage).findFirst().orElseThrow();
    };
  }

  /** The words that the paths of one thing's environments have in common. */
  static List<String> otherWords(String path) {
    return words(path).stream().filter(word -> ofWord(word) == UNMARKED).toList();
  }

  /** The same as {@link #environment}, but only for whole names of folders: dev-portal is none. */
  static String environmentOfFolders(String path) {
    return environment(
        Stream.of(path.split("/", -1))
            .filter(name -> ofWord(name.toLowerCase(Locale.ROOT)) != UNMARKED)
            .collect(Collectors.joining("/")));
  }
}

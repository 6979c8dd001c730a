package dev.cascade.importer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The files of one case: a source with a credential in some or all of its strings that are no
 * names. The places come from a walk of the whole source; the case's number decides the rest.
 */
public final class MarkedFiles {
  /** The resources under marked/. Each maps the names of files to their contents. */
  static final List<String> SOURCES =
      List.of("kubernetes", "istio", "compose", "jaeger", "otlp", "zipkin");

  /** The places that pass as they are, by the table in docs/reference/import/sources.md. */
  private static final Pattern NAMES =
      Pattern.compile(
          "kubernetes.*/kind|istio.*/kind"
              + "|.*/(metadata|[cC]ontainers|ownerReferences|subsets|secretRef|configMapRef)/name"
              + "|.*/metadata/namespace|.*/destination/subset|compose\\.yaml/services/<key>"
              + "|.*/(p\\d|localEndpoint)/serviceName|.*/service\\.name/.*");

  /** The places from which words pass, by the same table. */
  private static final Pattern WORDS =
      Pattern.compile(
          ".*/(labels|headers|data|stringData|environment)/<key>|[^/]*\\.env/<key>"
              + "|.*/labels/[^/]*(/[^/]*)?|.*/env/name|.*/environment|.*/httpGet/path"
              + "|.*/rules/host|.*/paths/path|.*/destination/host|.*\\.json(/spans|/.*/spans)?/(name|operationName)"
              + "|.*/remoteEndpoint/serviceName|.*/(http\\.(route|url|path|target)|url\\.(full|path)"
              + "|rpc\\.(service|method)|peer\\.service|server\\.address|net\\.peer\\.name"
              + "|upstream_cluster|db\\.(system|operation)|messaging\\.(system|destination\\.name)"
              + "|kafka\\.topic)(/.*)?");

  /** Ways to put a credential into a text; the first two hide it in a URL, where no word passes. */
  private static final List<BiFunction<String, String, String>> INSERTIONS =
      List.of(
          (text, secret) -> beforeHost(text, "app:" + secret + "@"),
          (text, secret) -> text + "?key=" + secret,
          (text, secret) -> secret,
          (text, secret) -> text + "/" + secret,
          (text, secret) -> text + " " + secret,
          (text, secret) -> text + "-" + secret,
          (text, secret) -> text + " '" + secret + "'",
          (text, secret) -> beforeHost(text, secret + "@"),
          (text, secret) -> beforeHost(text, secret + "."),
          (text, secret) -> "https://" + secret + "/" + text);

  /** Texts that, before a credential, break YAML or JSON or make a parser quote it. */
  private static final List<String> DAMAGES =
      List.of(
          "", " *", " !", " !!", " &", " \"", " \"\\", " '", " [", " {", " @", " %", "\t", ": ",
          "\n<<: ", "\n? [", "\n%TAG ", "\n--- ", " |", " !%20", " \"\\U", " ${", "\u0000",
          "\u001b");

  private static final ObjectMapper YAML =
      YAMLMapper.builder().enable(YAMLGenerator.Feature.MINIMIZE_QUOTES).build();
  private static final List<JsonNode> TREES = SOURCES.stream().map(MarkedFiles::load).toList();

  /**
   * A string of a source. Equal ones change together, so that selectors still match.
   *
   * @param isStructure whether it is a key or a number; few may change, or nothing could be read
   */
  private record Text(boolean isStructure, String text) {}

  private final int number;
  private final Random random;
  private final JsonNode source;
  private final String secret;

  /** Whether the credential has the form of a token, and so must pass from no place at all. */
  private final boolean isToken;

  private final Map<String, String> files = new LinkedHashMap<>();

  /** Cases take turns: one text after the other, several, all values, and a broken file. */
  public MarkedFiles(int number) {
    this.number = number;
    this.random = new Random(new Random(number).nextLong() ^ number);
    this.source = TREES.get(number % SOURCES.size());
    this.isToken = random.nextInt(3) > 0;
    this.secret = isToken ? Credentials.token(random) : Credentials.any(random);

    Set<Text> found = new LinkedHashSet<>();
    walk(
        source,
        (path, text) -> {
          found.add(text);
          return text.text();
        });
    List<Text> texts = List.copyOf(found);
    int round = number / SOURCES.size();
    Predicate<Text> isChosen =
        switch (round % 4) {
          case 0 -> texts.get(round / 4 % texts.size())::equals;
          case 1 -> text -> random.nextInt(text.isStructure() ? 60 : 6) == 0;
          default -> text -> !text.isStructure() && (round % 4 == 2 || random.nextBoolean());
        };
    Map<Text, Integer> insertions = new LinkedHashMap<>();
    texts.stream()
        .filter(isChosen)
        .forEach(text -> insertions.put(text, random.nextInt(INSERTIONS.size())));
    walk(source, (path, text) -> marked(path, text.text(), insertions.getOrDefault(text, -1)))
        .properties()
        .forEach(file -> files.put(file.getKey(), written(file.getKey(), file.getValue())));
    if (round % 4 == 3) {
      files.replaceAll((name, text) -> random.nextInt(files.size()) == 0 ? damaged(text) : text);
    }
  }

  /** The numbers of the cases: these, unless cascade.markedCase names one. */
  public static List<Integer> cases(int first, int count) {
    Integer only = Integer.getInteger("cascade.markedCase");
    return only != null ? List.of(only) : IntStream.range(first, first + count).boxed().toList();
  }

  /** Writes a source without a credential, and returns the file to import. */
  static Path unmarked(String source, Path folder) throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    TREES
        .get(SOURCES.indexOf(source))
        .properties()
        .forEach(file -> files.put(file.getKey(), written(file.getKey(), file.getValue())));
    return write(files, folder);
  }

  /** Whether the source is a deployment, which the gate reads, and no trace. */
  public boolean isDeployment() {
    return !files.keySet().iterator().next().endsWith(".json");
  }

  /** A comment with the credential, a tab and a command for GitHub's runner. */
  public String comment() {
    return " #\t##[warning]" + secret;
  }

  /** Writes this case's source without the credential, and returns the file to import. */
  public Path writeUnmarkedTo(Path folder) throws IOException {
    return unmarked(SOURCES.get(number % SOURCES.size()), folder);
  }

  /** Writes the files, and returns the one to import. */
  public Path writeTo(Path folder) throws IOException {
    return write(files, folder);
  }

  private static Path write(Map<String, String> files, Path folder) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    return folder.resolve(files.keySet().iterator().next());
  }

  /**
   * The lines that have a piece of the credential, in any case and with any punctuation. A name may
   * have 15 characters beside its words, so that much of a token can remain there.
   */
  public List<String> leaksIn(String output) {
    String letters = letters(secret);
    int length = Math.min(letters.length(), isToken ? 16 : 8);
    List<String> pieces =
        IntStream.rangeClosed(0, letters.length() - length)
            .mapToObj(start -> letters.substring(start, start + length))
            .toList();
    return output
        .lines()
        .filter(line -> pieces.stream().anyMatch(letters(line)::contains))
        .toList();
  }

  /** The credential, and the command that repeats this case in a test. */
  public String repeat(Class<?> test) {
    return "%s in %s; repeat: mvn -Dunchecked -Pfull test -pl emulator-cli -am -Dtest=%s -Dcascade.markedCase=%d"
        .formatted(secret, SOURCES.get(number % SOURCES.size()), test.getSimpleName(), number);
  }

  private static String letters(String text) {
    StringBuilder letters = new StringBuilder();
    text.toLowerCase(Locale.ROOT)
        .chars()
        .filter(Character::isLetterOrDigit)
        .forEach(letters::appendCodePoint);
    return letters.toString();
  }

  private String marked(String path, String text, int insertion) {
    if (insertion < 0 || NAMES.matcher(path).matches()) {
      return text;
    }
    if (isToken || !WORDS.matcher(path).matches()) {
      return INSERTIONS.get(insertion).apply(text, secret);
    }
    return text.contains("://")
        ? INSERTIONS.get(insertion % 2).apply(text, secret.replaceAll("[@\\s]", ""))
        : text;
  }

  private static String beforeHost(String text, String inserted) {
    int host = text.contains("://") ? text.indexOf("://") + "://".length() : 0;
    return text.substring(0, host) + inserted + text.substring(host);
  }

  /** Cuts a file off, or adds a line with the credential. */
  private String damaged(String text) {
    if (random.nextInt(4) == 0) {
      return text.substring(0, random.nextInt(text.length()));
    }
    List<String> lines = new ArrayList<>(text.lines().toList());
    String damage = DAMAGES.get(random.nextInt(DAMAGES.size())) + secret;
    String start = " ".repeat(random.nextInt(12)) + (random.nextBoolean() ? "" : "note: ");
    lines.add(random.nextInt(lines.size() + 1), start + damage);
    return String.join("\n", lines);
  }

  /** Copies the files of a source, with each key and value as the function gives it. */
  private static JsonNode walk(JsonNode source, BiFunction<String, Text, String> change) {
    ObjectNode copy = JsonNodeFactory.instance.objectNode();
    source
        .properties()
        .forEach(file -> copy.set(file.getKey(), walk(file.getValue(), file.getKey(), change)));
    return copy;
  }

  /** A path has the keys that lead to a place, and that of a tag: spans/tags/http.url/value. */
  private static JsonNode walk(
      JsonNode node, String path, BiFunction<String, Text, String> change) {
    if (node instanceof ArrayNode list) {
      ArrayNode copy = list.arrayNode();
      list.forEach(item -> copy.add(walk(item, path, change)));
      return copy;
    }
    if (node instanceof ObjectNode object) {
      ObjectNode copy = object.objectNode();
      String own =
          object.has("key") && object.has("value") ? path + "/" + object.get("key").asText() : path;
      object
          .properties()
          .forEach(
              field ->
                  copy.set(
                      change.apply(own + "/<key>", new Text(true, field.getKey())),
                      walk(field.getValue(), own + "/" + field.getKey(), change)));
      return copy;
    }
    String text = change.apply(path, new Text(!node.isTextual(), node.asText()));
    return text.equals(node.asText()) ? node : TextNode.valueOf(text);
  }

  private static String written(String name, JsonNode content) {
    StringBuilder text = new StringBuilder();
    if (name.endsWith(".json")) {
      text.append(content.toPrettyString());
    } else if (name.endsWith(".env")) {
      content
          .properties()
          .forEach(line -> text.append(line.getKey() + "=" + line.getValue().asText() + "\n"));
    } else if (content.isTextual()) {
      text.append(content.asText());
    } else {
      try {
        for (JsonNode document : content.isArray() ? content : List.of(content)) {
          text.append(YAML.writeValueAsString(document));
        }
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
    }
    return text.toString();
  }

  private static JsonNode load(String source) {
    try (InputStream bytes = MarkedFiles.class.getResourceAsStream("/marked/" + source + ".yaml")) {
      return YAML.readTree(Objects.requireNonNull(bytes));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}

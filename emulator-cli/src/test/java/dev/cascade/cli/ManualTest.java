package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual has working links, whole tables, and listings that match their examples. */
class ManualTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:\\s]*)(?:#([^)\\s]+))?\\)");
  private static final Pattern BUILT =
      Pattern.compile("\\b(target|node_modules|__pycache__)[/\\\\]");

  /** Another project's page follows its repository and version. */
  private static final Pattern NAMED_PAGE =
      Pattern.compile(
          "(\\b(?!docs/)[\\w-]+/[\\w.-]+(?<!\\.md)(?: [\\d.]+)?, )?(?<![\\w/])(docs/[\\w/-]+\\.md)");

  private static final Pattern NOT_SHIPPED =
      Pattern.compile("emulator-.*|\\..*|packaging|pom.xml|action.yml|CONTRIBUTING.md");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern TABLE = Pattern.compile("(?m)(?:^\\|.*\\R)++");

  @TempDir private Path folder;

  @Test
  void linksLeadToFilesAndHeadings() throws IOException {
    List<Path> pages = manual();
    Stream.of("ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md")
        .map(ROOT::resolve)
        .forEach(pages::add);
    pages.addAll(filesIn("examples", ".*\\.md"));

    assertThat(pages).allSatisfy(page -> assertThat(brokenLinks(page)).isEmpty());
  }

  /** DistributionIT checks the zip itself, but only at the end of a build. */
  @Test
  void shippedPagesLinkToNoSourceFile() throws IOException {
    List<Path> pages = new ArrayList<>(filesIn("docs", ".*\\.md"));
    pages.addAll(filesIn("examples", ".*\\.md"));
    Stream.of("ARCHITECTURE.md", "CHANGELOG.md").map(ROOT::resolve).forEach(pages::add);

    for (Path page : pages) {
      assertThat(LINK.matcher(prose(page)).results())
          .map(link -> ROOT.relativize(page.resolveSibling(link.group(1)).normalize()))
          .as("links of %s to files that the distribution lacks", ROOT.relativize(page))
          .noneMatch(file -> NOT_SHIPPED.matcher(file.getName(0).toString()).matches());
    }
  }

  @Test
  void everyPageAndPictureIsReachedFromTheReadme() throws IOException {
    Set<Path> reached = new HashSet<>(filesIn("docs/adr", ".*")); // linked as a folder
    Deque<Path> open = new ArrayDeque<>(List.of(ROOT.resolve("README.md")));
    while (!open.isEmpty()) {
      Path page = open.pop();
      if (reached.add(page) && page.toString().endsWith(".md") && Files.exists(page)) {
        LINK.matcher(prose(page))
            .results()
            .forEach(link -> open.add(page.resolveSibling(link.group(1)).normalize()));
      }
    }

    assertThat(filesIn("docs", ".*")).filteredOn(file -> !reached.contains(file)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "emulator-core/src/main",
        "emulator-models/src/main",
        "emulator-cli/src/main",
        "config",
        "examples",
        "integrations",
        "packaging",
        ".ci",
        ".github",
        "cascade",
        "action.yml"
      })
  void pagesThatMessagesAndCommentsNameExist(String place) throws IOException {
    List<String> missing = new ArrayList<>();
    for (Path file : filesIn(place, ".*")) {
      for (String page : missingPages(Files.readString(file, StandardCharsets.ISO_8859_1))) {
        missing.add(ROOT.relativize(file) + " names " + page);
      }
    }

    assertThat(missing).isEmpty();
  }

  @Test
  void missingPagesAreToldFromThoseOfOtherProjects() {
    assertThat(missingPages("See docs/gone.md (docs/README.md); owner/project 1.2, docs/theirs.md"))
        .containsExactly("docs/gone.md");
  }

  @Test
  void missingFilesAndHeadingsAreFound() throws IOException {
    String text =
        """
        ## 2. A [pod's](https://example.org/#x) `preStop`
        ## Limits
        ## Limits
        ```
        # comment
        ```
        [a](#2-a-pods-prestop) [b](page.md#limits-1) [c](#comment) [d](gone.md)
        """;

    assertThat(brokenLinks(Files.writeString(folder.resolve("page.md"), text)))
        .containsExactly("](#comment)", "](gone.md)");
  }

  @Test
  void tablesAreWhole() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : manual()) {
      for (MatchResult table : TABLE.matcher(prose(page)).results().toList()) {
        List<String> rows = table.group().lines().toList();
        boolean hasHead = rows.size() > 2 && rows.get(1).matches("[-|: ]+");
        rows.stream()
            .filter(row -> !hasHead || cells(row) != cells(rows.get(0)))
            .forEach(row -> broken.add(ROOT.relativize(page) + ": " + row));
      }
    }
    assertThat(broken).isEmpty();
  }

  private static int cells(String row) {
    return row.split("(?<!\\\\)\\|", -1).length;
  }

  private static List<Path> manual() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    pages.addAll(filesIn("docs", ".*\\.md"));
    return pages;
  }

  /** The files whose names match, except for what builds and runs leave. */
  private static List<Path> filesIn(String place, String names) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(place))) {
      return files
          .filter(file -> Files.isRegularFile(file) && file.toString().matches(names))
          .filter(file -> !BUILT.matcher(ROOT.relativize(file).toString()).find())
          .sorted()
          .toList();
    }
  }

  private static List<String> missingPages(String text) {
    return text.lines()
        .filter(line -> line.contains("docs/"))
        .flatMap(line -> NAMED_PAGE.matcher(line).results())
        .filter(named -> named.group(1) == null)
        .map(named -> named.group(2))
        .filter(page -> !Files.exists(ROOT.resolve(page)))
        .toList();
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
      Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
      String anchor = link.group(2);
      if (!Files.exists(target) || (anchor != null && !anchors(target).contains(anchor))) {
        broken.add(link.group());
      }
    }
    return broken;
  }

  /** Returns the anchors that GitHub gives a page's headings. */
  private static List<String> anchors(Path page) throws IOException {
    List<String> anchors = new ArrayList<>();
    for (MatchResult heading : HEADING.matcher(prose(page)).results().toList()) {
      String name =
          withoutLinkTargets(heading.group(1))
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^\\p{L}\\d _-]", "")
              .replace(' ', '-');
      String unique = name;
      for (int repeat = 1; anchors.contains(unique); repeat++) {
        unique = name + "-" + repeat;
      }
      anchors.add(unique);
    }
    return anchors;
  }

  private static String withoutLinkTargets(String text) {
    return text.replaceAll("\\]\\([^)]*\\)", "]");
  }

  private static String prose(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?s)```.*?```", "");
  }
}

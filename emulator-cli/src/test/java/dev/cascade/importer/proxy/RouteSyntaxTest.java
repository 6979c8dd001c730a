package dev.cascade.importer.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Proxy.Match;
import dev.cascade.importer.source.ContainerFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Caddyfiles, and the regular expressions of routes (issue 48). */
@Tag("incident")
class RouteSyntaxTest {
  private static List<Directive> parse(String text) {
    return CaddySyntax.parse(new ContainerFiles.Text("Caddyfile", "f", 1, text));
  }

  @ParameterizedTest
  @CsvSource({"a {", "}", "a \"b", "a <<END"})
  void rejectsABrokenCaddyfile(String text) {
    assertThatThrownBy(() -> parse(text)).isInstanceOf(ImportException.class);
  }

  @Test
  void readsGeneratedCaddyfilesBack() {
    Random random = new Random(48);
    for (int i = 0; i < 300; i++) {
      StringBuilder text = new StringBuilder();
      List<Object> expected = generate(random, text, 3);

      assertThat(tree(parse(text.toString()))).as("%s", text).isEqualTo(expected);
    }
  }

  private static List<Object> generate(Random random, StringBuilder text, int depth) {
    List<String> written = List.of("{a}", "b#c", "\"d \\\" }\"", "`{`", "\\\ne");
    List<String> meant = List.of("{a}", "b#c", "d \" }", "{", "e");
    List<Object> directives = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      int line = 1 + (int) text.chars().filter(c -> c == '\n').count();
      List<Integer> words = random.ints(random.nextInt(4), 0, written.size()).boxed().toList();
      text.append("name");
      words.forEach(word -> text.append(' ').append(written.get(word)));
      boolean isBlock = depth > 0 && random.nextBoolean();
      text.append(isBlock ? " {" : "").append(random.nextBoolean() ? "\r\n" : " # \" {\n\n");
      directives.add(
          List.of(
              line,
              words.stream().map(meant::get).toList(),
              isBlock ? generate(random, text, depth - 1) : List.of()));
      text.append(isBlock ? "\t}\n" : "");
    }
    return directives;
  }

  private static List<Object> tree(List<Directive> directives) {
    return directives.stream()
        .<Object>map(
            one -> List.of(one.place().location().line(), one.arguments(), tree(one.block())))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "^/a",
    "^/a/",
    "^/a$",
    "^/(a|ab)/b",
    "/a(/|$)(.*)",
    "^/a(/.*)?$",
    "^/a/(.*)$",
    "^\\/(?:a|b)$",
    "/a/?(.*)",
    "/?(.*)"
  })
  void thePathsOfAnExpressionAreThoseThatItMatches(String expression) {
    for (String path : List.of("/", "/a", "/a/", "/ab", "/a/b", "/ab/b", "/b", "/b/a")) {
      assertThat(
              RoutePath.ofExpression(expression).stream()
                  .anyMatch(one -> one.covers(new RoutePath(Match.EXACT, path))))
          .as(path)
          .isEqualTo(Pattern.compile(expression).matcher(path).lookingAt());
    }
  }
}

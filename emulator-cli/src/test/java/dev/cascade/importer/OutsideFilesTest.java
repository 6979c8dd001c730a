package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.cli.WorkTree;
import dev.cascade.cli.process.Models;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Import reads a file only within the repository, or a folder that the user named. */
@DisabledOnOs(OS.WINDOWS)
@Tag("incident")
class OutsideFilesTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String WEB =
      "services: {web: {image: shop/web, command: gunicorn app, ports: ['80:80'], %s}}\n";

  @TempDir Path top = Path.of("");

  private WorkTree shop(String keys) throws IOException {
    new WorkTree(top.resolve("other"))
        .write("a.env", "WEB_CONCURRENCY=37\n")
        .write(
            "part.yaml",
            "services: {base: {image: shop/base, command: gunicorn app, environment: [WEB_CONCURRENCY=37]}}")
        .write("Dockerfile", "FROM python\nENV WEB_CONCURRENCY=37\n")
        .write("gunicorn.conf.py", "workers = 37\n")
        .write(
            "conf/a.conf",
            "server { location / { proxy_pass http://web:80; proxy_read_timeout 37; } }");
    return new WorkTree(top.resolve("shop")).write("compose.yaml", WEB.formatted(keys));
  }

  /** The values and notes of an import. */
  private String imported(Path... sources) {
    Importer.Plan plan =
        new Importer(top.resolve("out"), READER, stage -> {})
            .plan(List.of(sources), InputStream.nullInputStream());
    return (plan.text().with(List.of()) + plan.merge().draft().notes).replace(top.toString(), "");
  }

  @ParameterizedTest
  @CsvSource({"../compose.yaml, true", "../../other/part.yaml, false", "../linked, false"})
  void committedListOfSourcesMustStayInTheRepository(String source, boolean stays)
      throws IOException {
    WorkTree shop =
        shop("user: a")
            .write(".git/HEAD", "")
            .link("linked", "../other")
            .write("model/scenario.yaml", "")
            .write("model/import-sources.json", "{\"sources\": [\"%s\"]}".formatted(source));

    assertThat(Reading.staysInRepository(shop.root().resolve("model/scenario.yaml")))
        .isEqualTo(stays);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env_file: ../other/a.env |
          env_file: link.env |
          env_file: linked/a.env |
          extends: {file: ../other/part.yaml, service: base} |
          user: a | include: [../other/part.yaml]
          build: ../other |
          volumes: [../other/gunicorn.conf.py:/app/gunicorn.conf.py] |
          user: a}, front: {image: nginx, volumes: [../other/conf:/etc/nginx/conf.d] |
          user: a}, front: {image: nginx, volumes: [./conf:/etc/nginx/conf.d] |
          """)
  void fileBesideTheFolderIsReadOnlyInTheSameRepository(String keys, @Nullable String more)
      throws IOException {
    Path shop =
        shop(keys)
            .write("compose.yaml", WEB.formatted(keys) + Objects.toString(more, ""))
            .link("link.env", "../other/a.env")
            .link("linked", "../other")
            .link("conf/a.conf", "../../other/conf/a.conf")
            .root();
    assertThat(imported(shop)).contains("leads outside").doesNotContain(": 37");

    Files.createDirectory(top.resolve(".git"));
    assertThat(List.of(imported(shop), imported(shop.resolve("compose.yaml"))))
        .allSatisfy(text -> assertThat(text).contains(": 37").doesNotContain("leads outside"));
  }

  @Test
  void secondNamedFolderIsRead() throws IOException {
    Path shop = shop("env_file: ../env/a.env").write("../env/a.env", "WEB_CONCURRENCY=37").root();

    assertThat(imported(shop, top.resolve("env"))).contains(": 37");
  }

  @Test
  void gitsOwnFolderAndCircularLinksAreNotRead() throws IOException {
    Path shop =
        shop("env_file: [.git/config, a, c]")
            .write(".git/config", "WEB_CONCURRENCY=37")
            .link("a", "b")
            .link("b", "a")
            .link("c", "c")
            .root();

    assertThat(imported(shop)).contains(".git/config is left out").doesNotContain(": 37");
  }

  @Test
  void errorNamesTheOnlyManifestIfItIsALinkToTheOutside() throws IOException {
    Path shop = shop("user: a").link("compose.yaml", "../other/part.yaml").root();

    assertThatThrownBy(() -> imported(shop)).hasMessageContaining("compose.yaml is left out");
  }

  @Test
  void latin1CommentsCostNoFile() throws IOException {
    Path shop = shop("env_file: a.env").write("a.env", "WEB_CONCURRENCY=37").root();
    for (Path file : List.of(shop.resolve("compose.yaml"), shop.resolve("a.env"))) {
      Files.writeString(file, "# café\n" + Files.readString(file), StandardCharsets.ISO_8859_1);
    }

    assertThat(imported(shop)).contains(": 37");
  }
}

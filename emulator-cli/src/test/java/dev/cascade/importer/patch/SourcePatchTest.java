package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.study.audit.result.RemedyPatch;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class SourcePatchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
    src/main/resources/application.properties ~ server.tomcat.threads.max=${UNSET:30} ~ +server.tomcat.threads.max=${UNSET:50}
    config/puma.rb ~ threads 1, ENV.fetch("UNSET", 3) ~ +threads 1, ENV.fetch("UNSET", 50)
    config/puma.rb ~ threads 1, ENV.fetch("SLOTS", 3) ~ +SLOTS: 50
    config/puma.rb ~ threads 2, 2 ~ +threads 2, 50
    """)
  void changesTheNumberThatCounts(String file, String text, String change, @TempDir Path top)
      throws Exception {
    Project project =
        new Project(top)
            .file("web/" + file, text + "\n")
            .file(
                "compose.yaml",
                "services:\n  web:\n    image: a/web\n    ports: ['80:80']\n    environment:\n      SLOTS: 3\n");

    RemedyPatch patch = Project.patch(project.imported(), "topology.", "web.threads=50");

    assertThat(Project.changes(patch)).endsWith(change);
  }
}

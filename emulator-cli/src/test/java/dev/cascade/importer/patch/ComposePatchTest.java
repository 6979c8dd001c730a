package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.study.audit.result.RemedyPatch;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Places and patches in a compose file, and in the files beside it. */
@Tag("incident")
class ComposePatchTest {
  @TempDir static Path top;
  private static Project project;
  private static UserFiles files;

  @BeforeAll
  static void importProject() throws IOException {
    project =
        new Project(top)
            .file(
                "compose.yaml",
                """
                x-small: &small
                    deploy:
                        resources:
                            limits: {cpus: '0.5'}
                services:
                    edge:
                        image: nginx:1.27
                        ports: ["80:80"]
                        volumes: ["./nginx.conf:/etc/nginx/conf.d/default.conf"]
                    web:
                        <<: *small
                        build: ./web
                        environment:
                            API_URL: http://api:8080
                            API_TIMEOUT: ${API_TIMEOUT}
                            MAIL_URL: http://mail:3000
                            SMTP_PASSWORD: hunter2
                            MAIL_TIMEOUT_MS: 3000
                    api:
                        <<: *small
                        image: shop/api
                        expose: [8080]
                        environment:
                            - SPRING_PROFILES_ACTIVE=live
                    mail:
                        image: shop/mail
                        cpus: 1
                        ports: ["3000:3000"]
                """
                    .replace("\n", "\r\n"))
            .file(".env", "RETRY_DELAY=10\nAPI_TIMEOUT=10\n")
            .file(
                "web/Dockerfile",
                "FROM python:3.12\nCMD [\"gunicorn\", \"-w\", \"2\", \"app:app\"]\n")
            .file(
                "nginx.conf",
                "server {\n  listen 80;\n  location / {\n    proxy_pass http://web:8000;\n    proxy_read_timeout 30s;\n  }\n}");
    files = project.imported();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          mail.resources.limits.cpu=2 ~ compose.yaml ~ -cpus: 1 | +cpus: "2"
          api.threads=50 ~ compose.yaml ~ +- SERVER_TOMCAT_THREADS_MAX=50
          web.workers=6 ~ web/Dockerfile ~ -CMD ["gunicorn", "-w", "2", "app:app"] | +CMD ["gunicorn", "-w", "6", "app:app"]
          web.queue.capacity=64 ~ web/Dockerfile ~ -CMD ["gunicorn", "-w", "2", "app:app"] | +CMD ["gunicorn", "--backlog=64", "-w", "2", "app:app"]
          web.endpoints.0.calls.api.timeout=1500ms ~ .env ~ -API_TIMEOUT=10 | +API_TIMEOUT=2
          edge.timeout=2500ms ~ nginx.conf ~ -proxy_read_timeout 30s; | +proxy_read_timeout 2500ms;
          """)
  void changesTheFileThatHasTheValue(String setting, String file, String changes) throws Exception {
    RemedyPatch patch = Project.patch(files, "topology.", setting);

    assertThat(patch.byHand()).isEmpty();
    assertThat(Project.changes(patch)).isEqualTo(changes);
    assertThat(patch.files()).singleElement().asString().endsWith("shop/" + file);
    assertThat(patch.note()).matches("Apply it in .*/shop\\.");
    project.apply(patch.diff(), "git", "apply", "--check");
  }

  @Test
  void namesTheServicesThatShareAnAnchor() {
    RemedyPatch patch = Project.patch(files, "topology.", "web.resources.limits.cpu=1");

    assertThat(Project.changes(patch)).isEqualTo("-limits: {cpus: '0.5'} | +limits: {cpus: '1'}");
    assertThat(patch.note()).startsWith("It also changes what shares the value: api.");
  }

  @Test
  void addsNoReplicaThatWouldNeedTheSameHostPort() {
    RemedyPatch patch = Project.patch(files, "topology.", "mail.replicas=2");

    assertThat(patch.diff()).isEmpty();
    assertThat(patch.byHand())
        .containsExactly("In mail: run 2 replicas. Its fixed name or host port allows only one.");
  }

  @Test
  void patchesALineBesideAPasswordAndShowsOnlyItsValues() throws Exception {
    RemedyPatch patch = Project.patch(files, "topology.", "web.endpoints.0.calls.mail.timeout=1s");

    assertThat(patch.byHand()).isEmpty();
    assertThat(project.edits(patch))
        .containsExactly("compose.yaml: MAIL_TIMEOUT_MS: 3000 | timeout of web for mail | 3s | 1s");
    project.apply(patch.diff(), "git", "apply", "--check");
  }

  @Test
  void findsAValueBehindAVariable() throws IOException {
    assertThat(project.at(files.place("topology.web.endpoints.0.calls.api.timeout")))
        .isEqualTo(".env: API_TIMEOUT=10");
    assertThat(project.at(files.place("topology.mail.replicas"))).isEqualTo("compose.yaml: mail:");
  }
}

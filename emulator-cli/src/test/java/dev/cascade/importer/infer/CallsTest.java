package dev.cascade.importer.infer;

import static dev.cascade.importer.manifest.Texts.calls;
import static dev.cascade.importer.manifest.Texts.deployment;
import static dev.cascade.importer.manifest.Texts.object;
import static dev.cascade.importer.manifest.Texts.read;
import static dev.cascade.importer.manifest.Texts.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.config.Product;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("incident")
class CallsTest {
  private static Draft withVariable(String key, String value) {
    return read(
        deployment("web", "web", "env: [{name: %s, value: '%s'}]".formatted(key, value))
            + deployment("user", "user", "")
            + service("user")
            + deployment("store", "redis", "")
            + service("redis"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ANY            | http://user/a?mail=b@c.org                  | user
          ANY            | user:8080                                   | user
          ANY            | user.shop.svc.cluster.local                 | user
          USERS_HOST     | user.default                                | user
          PGHOST         | user                                        | user
          PEER_HOSTS     | redis,user                                  | store user
          CACHE          | redis://user:1234/x@redis:6379/0            | store
          CACHE          | redis://redis-0.redis:6379,redis://user:80  | store user
          DSN            | user:1234@tcp(redis:3306)/user              | store
          DSN            | Server=redis;Database=user;User Id=user     | store
          DSN            | host=redis user=user dbname=user            | store
          JAVA_OPTS      | -Xmx1g -Dcache.host=redis -Ddb.name=user    | store
          CONFIG         | {"host":"redis","user":"user"}              | store
          API            | ${OTHER:-http://user:80}                    | user
          MYSQL_DATABASE | user                                        | mysql
          DB_HOST_USER   | user                                        | database
          KAFKA_TOPIC    | user                                        |
          BASIC_AUTH     | user:1234                                   |
          CORS_ORIGINS   | http://user:80                              |
          NO_PROXY       | user.shop.svc                               |
          OWN_URL        | http://web:80                               |
          OTEL_ENDPOINT  | http://user:4317                            |
          DOCS_URL       | https://user.io/                            |
          """)
  void findsHostsAndNoOtherNames(String key, String value, @Nullable String targets) {
    assertThat(String.join(" ", withVariable(key, value).service("web").dependencies().keySet()))
        .isEqualTo(targets == null ? "" : targets);
  }

  @ParameterizedTest
  @CsvSource({
    "postgres://hidden:hidden@hidden.acme.dev/hidden, postgres, false",
    "jdbc:mysql://hidden:3306/hidden, mysql, false",
    "https://hidden.dev/hidden, '', true",
    "hidden:8080, other, true"
  })
  void neverShowsAHostThatNoFileDescribes(String value, String external, boolean namesVariable) {
    Draft draft = withVariable("OTHER_URL", value);

    assertThat(String.join("", draft.service("web").dependencies().keySet())).isEqualTo(external);
    assertThat(draft.notes.toString().contains("OTHER_URL")).isEqualTo(namesVariable);
    assertThat(draft.notes + " " + draft.services.keySet()).doesNotContain("hidden");
  }

  @Test
  void readsSecretsMountedFilesAndArguments() {
    String url = Base64.getEncoder().encodeToString("http://a".getBytes(StandardCharsets.UTF_8));
    Draft draft =
        read(
            object(
                    "Pod",
                    "web",
                    """
                    spec: {volumes: [{name: v, configMap: {name: files}}], containers: [{image: web,
                      envFrom: [{secretRef: {name: s}}], env: [{name: NEXT, value: b}],
                      args: [--peer-host, $(NEXT)], volumeMounts: [{name: v}]}]}""")
                + object("Secret", "s", "data: {A: '" + url + "'}")
                + object(
                    "ConfigMap", "files", "data: {app.yaml: \"hosts:\\n- c\\n# url: http://d\"}")
                + Stream.of("a", "b", "c", "d")
                    .map(one -> deployment(one, one, ""))
                    .collect(Collectors.joining()));

    assertThat(calls(draft)).containsExactly("web>a", "web>b", "web>c");
    assertThat(draft.service("d").role()).isEqualTo(Role.WORKER);
  }

  @Test
  void guessesTheOnlyStoreThatFitsAMissingSecret() {
    Draft draft =
        read(
            deployment(
                    "web",
                    "web",
                    "env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: s, key: k}}}]")
                + deployment("main", "postgres", ""));

    assertThat(draft.service("web").dependencies().get("main").kind())
        .isEqualTo(Origin.Kind.GUESSED);
  }

  @Test
  void takesNoCallsFromAListOfAddressesThatAllShare() {
    String shared = "envFrom: [{configMapRef: {name: all}}]";
    Draft draft =
        read(
            deployment("a", "a", shared)
                + deployment("b", "b", shared)
                + deployment("db", "mysql", shared)
                + object("ConfigMap", "all", "data: {A_HOST: a, B_HOST: b, DB_HOST: db}"));

    assertThat(calls(draft)).containsExactly("a>db", "b>db");
    assertThat(draft.notes.toString()).contains("who calls whom");
  }

  @ParameterizedTest
  @CsvSource({
    "registry:5000/bitnami/postgresql-repmgr:16@sha256:1, postgres",
    "mcr.microsoft.com/mssql/server, sqlserver",
    "redis/redis-stack-server:7, redis",
    "confluentinc/cp-kafka, kafka",
    "oliver006/redis_exporter,",
    "mongo-express,",
    "provectuslabs/kafka-ui,",
    "zalando/postgres-operator,",
    "postgrest/postgrest,"
  })
  void knowsProductsButNotTheirTools(String image, @Nullable String product) {
    Product found = StackTable.BUNDLED.products().ofImage(image);

    assertThat(found == null ? null : found.name()).isEqualTo(product);
  }
}

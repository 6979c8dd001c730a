package dev.cascade.importer.infer;

import static dev.cascade.importer.manifest.Texts.calls;
import static dev.cascade.importer.manifest.Texts.deployment;
import static dev.cascade.importer.manifest.Texts.entries;
import static dev.cascade.importer.manifest.Texts.notesOf;
import static dev.cascade.importer.manifest.Texts.object;
import static dev.cascade.importer.manifest.Texts.read;
import static dev.cascade.importer.manifest.Texts.readFirst;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Evidence;
import dev.cascade.importer.draft.Service;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The strongest evidence decides each role and call (issue 67). */
@Tag("incident")
class EvidenceTest {
  private static Draft compose(String web, String others, String... files) {
    String project =
        "services:\n  web: {image: acme/web, ports: ['80:80'], %s}\n  %s\n"
            .formatted(web, others.replace("; ", "\n  "));
    return readFirst(
        Stream.concat(Stream.of("compose.yaml", project), Stream.of(files)).toArray(String[]::new));
  }

  private static String strength(Draft draft, String caller, String target) {
    Evidence call = draft.service(caller).decisions().calls().get(target);
    return call == null ? "none" : call.strength().name();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      create-invoice | image: acme/a                             | environment: {A_URL: 'http://create-invoice'} | SERVER
      create-invoice | image: acme/a                             | depends_on: [create-invoice]                  | gone
      backup-manager | image: acme/a, expose: [80]               | ""                                            | SERVER
      backup-manager | image: acme/a                             | ""                                            | SCHEDULED
      samples        | image: acme/a, command: go, restart: 'no' | ""                                            | gone
      samples        | image: acme/a, command: sidekiq, restart: 'no' | ""                                       | WORKER
      seed-store     | image: postgres                           | ""                                            | DATABASE
      seed-store     | image: postgres, command: ./fill.sh       | ""                                            | gone
      """)
  void decidesARole(String name, String keys, String web, String role) {
    Service service = compose(web, name + ": {" + keys + "}").services.get(name);

    assertThat(service == null ? "gone" : service.role().name()).isEqualTo(role);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      stock          | environment: {STOCK_URL: 'http://stock'}                         | OWN_ADDRESS
      stock          | environment: {SITE_URL: 'http://stock'}                          | HINT
      stock          | environment: {UI_STOCK_URL: 'http://stock'}                      | OWN_ADDRESS
      stock          | depends_on: [stock]                                              | HINT
      config-server  | depends_on: [config-server]                                      | none
      settings       | environment: {SPRING_CLOUD_CONFIG_URI: 'http://settings'}        | none
      names          | environment: {EUREKA_URI: 'http://names'}, depends_on: [names]   | none
      config-service | environment: {PRICES_URL: 'http://config-service'}               | OWN_ADDRESS
      """)
  void ratesACall(String name, String web, String expected) {
    Draft draft = compose(web, name + ": {image: acme/other, ports: ['81:80']}");

    assertThat(strength(draft, "web", name)).isEqualTo(expected);
    assertThat(entries(draft).contains(name)).isEqualTo(!expected.equals("none"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      textBlock =
          """
      app.js       ; fetch(`http://stock:8080/items`)         ; HINT
      app.js       ; const host = process.env.S_HOST || 'stock' ; HINT
      app.js       ; dial("stock:9090")                       ; HINT
      app.js       ; // fetch('http://stock')                 ; none
      app.js       ; table('stock')                           ; none
      app.js       ; process.env.SET_URL || 'http://stock'    ; none
      app.test.js  ; fetch('http://stock')                    ; none
      """)
  void findsAHostInCode(String file, String line, String expected) {
    Draft draft =
        compose(
            "build: web, environment: {SET_URL: 'http://localhost'}",
            "stock: {image: acme/stock}",
            "web/package.json",
            "{}",
            "web/" + file,
            line);

    assertThat(strength(draft, "web", "stock")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"STOCK_URL, OWN_ADDRESS, none", "OTHER, SHARED_VARIABLE, SHARED_VARIABLE"})
  void sharedVariableBelongsToTheCodeThatNamesIt(String named, String ofWeb, String ofNews) {
    Draft draft =
        compose(
            "build: web, env_file: all.env",
            "news: {build: news, env_file: all.env}; stock: {image: acme/stock}",
            "all.env",
            "STOCK_URL=http://stock",
            "web/package.json",
            "{}",
            "web/app.js",
            "process.env." + named,
            "news/package.json",
            "{}",
            "news/app.js",
            "listen()");

    assertThat(strength(draft, "web", "stock")).isEqualTo(ofWeb);
    assertThat(strength(draft, "news", "stock")).isEqualTo(ofNews);
  }

  @Test
  void routedServerWithAJobsNameKeepsItsCalls() {
    Draft draft =
        compose(
            "",
            "db: {image: postgres}; edge: {build: sites}; user-setup: {image: acme/a, depends_on: [db]}",
            "sites/Dockerfile",
            "FROM nginx\nCOPY a.conf /etc/nginx/conf.d/\n",
            "sites/a.conf",
            "server { listen 80; location / { proxy_pass http://user-setup:80; } }");

    assertThat(calls(draft)).contains("edge>user-setup", "user-setup>db");
  }

  @Test
  void asksAboutACallToItself() {
    Draft draft = compose("environment: {INNER_API_URL: 'http://web/api'}", "");

    assertThat(calls(draft)).isEmpty();
    assertThat(draft.service("web").decisions().rejectedCalls()).containsOnlyKeys("web");
    assertThat(notesOf(draft, Draft.Note.Kind.GAP))
        .anyMatch(note -> note.contains("INNER_API_URL of web"));
  }

  @Test
  void takesAProfileOnlyIfNoApplicationRunsWithout() {
    String others = "db: {image: postgres}\n  shop: {build: ., profiles: [full]}";

    assertThat(read("services:\n  " + others).services).containsKey("shop");
    assertThat(notesOf(compose("", others), Draft.Note.Kind.GAP))
        .anyMatch(note -> note.endsWith("their profile: shop."));
  }

  @Test
  void nodePortOfACalledServiceHasNoUsers() {
    String port = "spec: {type: NodePort, selector: {app: %s}, ports: [{port: 80}]}";
    Draft draft =
        read(
            deployment("web", "web", "env: [{name: STOCK_URL, value: 'http://stock'}]")
                + deployment("stock", "stock", "")
                + object("Service", "web", port.formatted("web"))
                + object("Service", "stock", port.formatted("stock")));

    assertThat(entries(draft)).containsExactly("web");
  }
}

package dev.cascade.importer.compose;

import static dev.cascade.importer.manifest.Texts.calls;
import static dev.cascade.importer.manifest.Texts.entries;
import static dev.cascade.importer.manifest.Texts.read;
import static dev.cascade.importer.manifest.Texts.settings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.manifest.Texts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("incident")
public class ComposeTest {
  public static final String PROJECT =
      """
      x-app: &app
        image: acme/app
        env_file: app.env
      services:
        proxy:
          image: nginx
          ports: ["80:80"]
          volumes: [./site.conf:/etc/nginx/site.conf:ro]
        web:
          <<: *app
          environment:
            - DB_HOST=${DB:?}
            - QUEUE=${UNSET:-amqp://${MQ-bus}}
          deploy: {replicas: 3, resources: {limits: {cpus: '0.5', memory: 512m}}}
          depends_on: {prepare: {condition: service_completed_successfully}}
        jobs:
          extends: web
          depends_on: [web]
        prepare: {<<: *app}
        debug: {image: adminer, profiles: [tools]}
        db: {image: 'postgres:16', container_name: main-db, ports: [5432], env_file: app.env}
        mq: {image: rabbitmq, networks: {default: {aliases: [bus]}}}
        kv: {image: valkey/valkey}
      """;

  @Test
  void readsAProjectWithItsOtherFiles() {
    Draft draft =
        Texts.readFirst(
            "compose.yaml", PROJECT,
            ".env", "export DB=\"main-db\" # the primary\r\n",
            "app.env", "REDIS_URL=redis://:hidden@kv\n",
            "site.conf", "location / { proxy_pass http://web; }",
            "compose.override.yaml",
                "services: {jobs: {environment: !override {A: 'kv:6379'}, deploy: !reset null}}");

    assertThat(draft.services).containsOnlyKeys("proxy", "web", "jobs", "db", "mq", "kv");
    assertThat(calls(draft)).containsExactly("proxy>web", "web>kv", "web>db", "web>mq", "jobs>kv");
    assertThat(entries(draft)).containsExactly("proxy");
    assertThat(settings(draft.service("web").deployment))
        .containsExactly("replicas=3", "resources={limits={cpu=0.5, memory=512Mi}}");
    assertThat(settings(draft.service("jobs").deployment)).isEmpty();
    assertThat(draft.service("jobs").role()).isEqualTo(Role.WORKER);
    assertThat(draft.notes.toString())
        .contains("prepare", "debug", "jobs on web")
        .doesNotContain("hidden");
  }

  @Test
  void stageInheritsTheImageAndTheFilesOfItsBase() {
    Draft draft =
        Texts.readFirst(
            "compose.yaml",
            "services: {edge: {build: {target: live}, ports: [80]}, web: {image: a/web}}",
            "Dockerfile",
            "FROM nginx AS base\nCOPY --chown=1 site.conf \\\n /etc/nginx/conf.d/\nFROM base AS live\nFROM node",
            "site.conf",
            "server { location / { proxy_pass http://web; } }");

    assertThat(calls(draft)).containsExactly("edge>web");
  }

  @Test
  void aliasOfTwoServicesNamesBoth() {
    Draft draft =
        read(
            """
   services:
     web: {image: a/web, environment: {API_URL: 'http://api'}}
     blue: {image: a/api, networks: {default: {aliases: [api]}}}
     green: {image: a/api, networks: {default: {aliases: [api]}}}
   """);

    assertThat(calls(draft)).containsExactly("web>blue", "web>green");
    assertThat(draft.callsTo.values())
        .flatMap(Texts::settings)
        .containsExactly("share=0.5", "share=0.5");
  }

  @Test
  void cpuQuotaIsALimit() {
    Draft draft = read("services: {web: {image: a/web, cpu_quota: 25000, cpu_period: 50000}}");

    assertThat(settings(draft.service("web").deployment))
        .containsExactly("resources={limits={cpu=0.5}}");
  }

  @Test
  void profilesAreActiveInARenderedProject() {
    String services =
        "name: shop\nservices: {a: {image: a/a, profiles: [full], networks: {default: null}}}\n";

    assertThat(read(services).services).isEmpty();
    assertThat(read(services + "networks: {default: {name: shop_default}}").services)
        .containsOnlyKeys("a");
  }

  @Test
  void exampleStandsInForAMissingFileOfVariables() {
    String project =
        "services: {web: {image: a/web, env_file: .env}, a: {image: a/a}, b: {image: a/b}}";
    Draft example = Texts.readFirst("compose.yaml", project, ".env.example", "URL=http://a");
    Draft real =
        Texts.readFirst(
            "compose.yaml", project, ".env.example", "URL=http://a", ".env", "URL=http://b");

    assertThat(calls(example)).containsExactly("web>a");
    assertThat(example.notes)
        .anyMatch(
            note -> note.kind() == Draft.Note.Kind.GAP && note.text().contains(".env.example"));
    assertThat(calls(real)).containsExactly("web>b");
  }

  @Test
  void dependsOnIsACallUnlessItCanOnlyBeAnOrder() {
    Draft draft =
        read(
            """
            services:
              front: {build: ., ports: [80], depends_on: [api, tracer]}
              api: {build: ., expose: [80], environment: {DB_HOST: db}, depends_on: [kv, other, dns]}
              jobs: {build: {context: .}, depends_on: [api]}
              dns: {image: coredns/coredns}
              other: {build: ., links: ['db:sql']}
              tracer: {image: jaegertracing/all-in-one, ports: [16686]}
              db: {image: mysql}
              kv: {image: redis}
            """);

    assertThat(calls(draft))
        .containsExactly("front>api", "api>db", "api>kv", "api>other", "other>db");
    assertThat(entries(draft)).containsExactly("front");
  }
}

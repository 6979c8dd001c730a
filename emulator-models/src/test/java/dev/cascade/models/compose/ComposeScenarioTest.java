package dev.cascade.models.compose;

import static dev.cascade.models.linux.SmallImage.linesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.linux.SmallImage;
import dev.cascade.os.fs.ResultFolders;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Withholding;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The services of a compose file run as with Docker Compose, or are refused. */
@EnabledIf("dev.cascade.models.linux.SmallImage#isAvailable")
@ExtendWith(SmallImage.class)
@Tag("incident")
class ComposeScenarioTest {
  @TempDir Path folder;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling("."));
    return Files.writeString(folder.resolve(name), text);
  }

  private Compose compose(String text) throws IOException {
    return Compose.file(write("compose.yaml", text).toString());
  }

  private static Emulation system(Compose compose) {
    return Emulation.of(compose.system().duration(Duration.ofSeconds(40)));
  }

  @Test
  void servicesWaitByTheirConditionsAndShareAVolume() throws IOException {
    Compose compose =
        compose(
            """
            services:
              web:
                image: small
                command: sh -c 'cat /in/note /in/state; getent hosts main-db >/dev/null && echo found; touch /in/x 2>&- || echo read-only; sleep 99'
                volumes: ["data:/in:ro"]
                depends_on:
                  migrate: {condition: service_completed_successfully}
              migrate:
                image: small
                command: sh -c 'sleep 2; echo migrated >/srv/seeded/state'
                volumes: ["data:/srv/seeded"]
                depends_on:
                  the_db: {condition: service_healthy}
              eager:
                image: small
                command: sh -c 'echo eager; sleep 99'
                depends_on: [the_db]
              the_db:
                image: small
                command: sh -c 'rm -f /tmp/up; sleep 3; echo db is up; touch /tmp/up; sleep 99'
                healthcheck: {test: cat /tmp/up, interval: 1s}
                networks: {default: {aliases: [main-db]}}
            volumes: {data: }
            """);

    assertThat(linesOf(system(compose)))
        .containsExactly("eager", "db is up", "from the image", "migrated", "found", "read-only");
  }

  @ParameterizedTest
  @CsvSource({"'no', 1, 1", "on-failure, 0, 1", "on-failure, 1, 3", "always, 0, 3"})
  void exitIsFollowedByAStartAsThePolicySays(String policy, int status, int starts)
      throws IOException {
    String text =
        "services: {web: {image: small, restart: '%s', healthcheck: {test: exit 0, interval: 1s}, command: sh -c 'echo starts; sleep 15; exit %d'}}";

    assertThat(linesOf(system(compose(text.formatted(policy, status))))).hasSize(starts);
  }

  @Test
  void readsVariablesOverridesAndProfiles() throws IOException {
    write(".env", "COLOR=red\n");
    write("web.env", "SIZE=3\nMODE=file\n");
    write("compose.override.yaml", "services: {web: {environment: {MODE: override}}}");
    Compose compose =
        compose(
            """
            services:
              web:
                image: small
                env_file: web.env
                command: sh -c 'echo ${COLOR} $$SIZE $$MODE {host}; sleep 99'
              tool: {image: small, profiles: [tools], command: sh -c 'echo tool; sleep 99'}
            """);

    assertThat(linesOf(system(compose))).containsExactly("red 3 override {host}");
    assertThat(linesOf(system(compose.profiles("tools")))).contains("tool");
  }

  @Test
  void firstStartIsKeptUntilAMountedFileChanges() throws IOException {
    write("init/latest/schema", "one\n");
    Compose compose =
        compose(
            """
            services:
              db:
                image: small
                volumes: ["./init:/init:ro"]
                restart: always
                command: sh -c '[ -e /made ] || { echo makes; cp /init/latest/schema /made; }; cat /made; sleep 99'
            """);

    assertThat(linesOf(system(compose))).containsExactly("one");
    FileTime time = Files.getLastModifiedTime(folder.resolve("init/latest/schema"));
    Files.setLastModifiedTime(write("init/latest/schema", "two\n"), time);
    assertThat(linesOf(system(compose))).containsExactly("two");
  }

  @ParameterizedTest
  @CsvSource({"service_completed_successfully, 0", "service_started, 0", "service_started, 99"})
  void jobDoesItsWorkOnceThoughTheFirstStartIsKept(String condition, int seconds)
      throws IOException {
    String text =
        """
        services:
          seed: {image: small, volumes: ["data:/d"], command: sh -c 'echo row >>/d/rows; sleep %d'}
          db: {image: small, volumes: ["data:/d"], restart: always, command: sleep 99}
          web:
            image: small
            volumes: ["data:/d"]
            command: sh -c 'sleep 3; cat /d/rows; sleep 99'
            depends_on: {seed: {condition: %s}}
        volumes: {data: }
        """;

    assertThat(linesOf(system(compose(text.formatted(seconds, condition))))).containsExactly("row");
  }

  @Test
  void serviceThatExitsBeforeItIsHealthyHoldsOthersBack() throws IOException {
    Compose compose =
        compose(
            """
            services:
              db: {image: small, command: id -u, healthcheck: {test: exit 0}}
              web: {image: small, command: id -un, depends_on: {db: {condition: service_healthy}}}
            """);

    assertThat(system(compose).run().recording().log()).noneMatch(line -> line.endsWith(" root"));
  }

  @Test
  void bindMountsThatOverlapShowOneCopyEachWithItsOwnRights() throws IOException {
    write("conf/dev", "settings\n");
    write("runs/.gitignore", ResultFolders.MARK);
    Files.createSymbolicLink(folder.resolve("current"), Path.of("conf/dev"));
    Compose compose =
        compose(
            """
            services:
              web:
                image: small
                volumes: [".:/app", "./conf:/conf:ro", "./current:/etc/current:ro"]
                command: sh -c 'echo /app/r*; cd /app/conf; echo new >dev; cat ../current /etc/current; chmod -R u+w /app; cd /conf; touch x 2>&- || echo read-only; echo file >/app/uploads/a; sleep 99'
              proxy:
                image: small
                volumes: ["./uploads:/srv/uploads"]
                command: sh -c 'sleep 3; cat /srv/uploads/a; sleep 99'
            """);

    assertThat(linesOf(system(compose)))
        .containsExactly("/app/r*", "new", "new", "read-only", "file");
  }

  @Test
  void commandForStrangersFilesReadsNoProjectWithoutPermission() throws IOException {
    Compose compose = compose("services: {web: {image: small, command: id}}");
    System.setProperty(ProgramModel.ONLY_NAMED_JARS, "audit");
    try {
      assertThatThrownBy(compose::system).message().containsIgnoringWhitespaces("--allow-binaries");
    } finally {
      System.clearProperty(ProgramModel.ONLY_NAMED_JARS);
    }
  }

  @Test
  void serviceWithABuildKnowsTheCommandThatMakesItsImage() throws IOException {
    Compose compose = compose("services: {web: {image: server, build: .}}");

    assertThat(system(compose).scenario().topology().getFirst().config().toString())
        .contains("docker compose -f %s build web".formatted(folder.resolve("compose.yaml")));
  }

  @Test
  void scenarioChangesAServiceAndPrintsNoValueOfTheEnvFile() throws IOException {
    write(".env", "PASSWORD=tulip\n");
    write(
        "compose.yaml",
        "services: {web: {image: small, environment: ['KEY=${PASSWORD}'], command: sh -c 'echo $$KEY; sleep 99'}}");
    Path file =
        write(
            "shop.yaml",
            """
            apiVersion: cascade/v1alpha1
            kind: Scenario
            metadata: {name: shop}
            spec:
              duration: 40s
              compose: compose.yaml
              topology: [{name: web, replicas: 2}]
            """);
    ScenarioFile shop = new ScenarioReader(ModelCatalog.load()).read(file);

    assertThat(linesOf(Emulation.of(shop, List.of(), 1))).containsExactly("tulip", "tulip");
    assertThat(Withholding.printed(shop.scenario().merged()))
        .contains("KEY")
        .doesNotContain("tulip");
  }

  private ScenarioFile scenarioWith(String entry, String... settings) throws IOException {
    String text =
        "{apiVersion: cascade/v1alpha1, kind: Scenario, metadata: {name: shop}, spec: {duration: 40s, compose: compose.yaml, topology: [%s]}}";
    return new ScenarioReader(ModelCatalog.load())
        .read(
            ScenarioSource.file(write("shop.yaml", text.formatted(entry))),
            new Overrides(List.of(), List.of(settings)));
  }

  @Test
  void replicasThatAScenarioAddsShareTheirVolume() throws IOException {
    write(
        "compose.yaml",
        "{services: {web: {image: small, volumes: ['up:/u'], command: sh -c 'touch /u/$$HOSTNAME; sleep 3; echo /u/*; sleep 99'}}, volumes: {up: }}");

    assertThat(linesOf(Emulation.of(scenarioWith("{name: web, replicas: 2}"), List.of(), 1)))
        .containsExactly("/u/web-1 /u/web-2", "/u/web-1 /u/web-2");
    assertThatThrownBy(() -> scenarioWith("", "topology.web.replicas=2"))
        .message()
        .containsIgnoringWhitespaces("would not share its volumes");
  }

  @Test
  void replacementKeepsTheServicesOrderAndNamesBesideItsOwn() throws IOException {
    write(
        "compose.yaml",
        "services: {web: {build: ., container_name: front, depends_on: [db]}, db: {image: server}, mail: {image: server}, cache: {image: server, hostname: cache}}");
    write("classes/Web.class", "");
    String entries =
        "{name: web, model: jvm, config: {main: Web, jars: [classes], dependsOn: [mail], aliases: [www]}}, {name: cache, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}";

    Scenario scenario = scenarioWith(entries).scenario(List.of());

    assertThat(scenario.topology().getFirst().config().toString())
        .contains("[db, mail]", "[front, www]");
  }

  @Test
  void firstStartStopsAServiceBeforeThoseThatItNeeds() throws IOException {
    Compose compose =
        compose(
            """
            services:
              db:
                image: small
                restart: always
                volumes: ["data:/d"]
                command: sh -c 'cat /d/order 2>&-; trap "echo db >>/d/order; exit" TERM; sleep 99 & wait'
              web:
                image: small
                restart: always
                volumes: ["data:/d"]
                depends_on: [db]
                stop_signal: "15"
                command: sh -c 'trap "sleep 2; echo web >>/d/order; exit" TERM; sleep 99 & wait' 2>&1
            volumes: {data: }
            """);

    assertThat(linesOf(system(compose))).containsExactly("web", "db");
    assertThat(system(compose).scenario().topology().getLast().config().toString())
        .contains("& wait]");
  }

  @Test
  void refusesAConfigThatOtherHostsWouldSee() throws IOException {
    Compose compose =
        compose(
            "{services: {web: {image: server, scale: 2, volumes: ['.:/app'], configs: [{source: c, target: /app/c}]}}, configs: {c: {content: x}}}");

    assertThatThrownBy(compose::system).message().containsIgnoringWhitespaces("in a shared volume");
  }

  @Test
  void refusesASecretWithoutItsFile() throws IOException {
    Compose compose =
        compose("{services: {web: {image: server, secrets: [key]}}, secrets: {key: {file: key}}}");

    assertThatThrownBy(compose::system).hasMessageContaining("The file of (key) is missing");
  }

  /** Stands for a service. */
  public static final class Web {
    private Web() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
      System.out.println("the JVM has " + System.getenv("DB"));
      System.out.println(InetAddress.getByName("front").equals(InetAddress.getLocalHost()));
      Thread.sleep(99_000);
    }
  }

  @Test
  void jvmProgramTakesAServicesPlaceAndVariables() throws IOException {
    Compose compose =
        compose(
            """
            services:
              web: {build: ., container_name: front, environment: [DB=db], depends_on: {db: {condition: service_healthy}}}
              db: {image: server}
            """);

    List<String> lines =
        linesOf(system(compose.replacing(JvmProgram.of("web", 1).main(Web.class))));

    assertThat(lines).hasSize(3).endsWith("the JVM has db", "true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          image: small, volumes: ["/var/run/docker.sock:/s"] | mounts Docker's socket
          image: small, network_mode: host                   | has the key (network_mode)
          image: small, privileged: true                     | compose.override.yaml
          image: small, volumes: ["data:/d"]                 | The volume (data) is not declared
          image: small, depends_on: [wbe]                    | Maybe "web"?
          image: small, env_file: none.env                   | The env_file of web is missing
          image: "${NO_SUCH_IMAGE:?}"                        | The variable (NO_SUCH_IMAGE) must be set
          image: small                                       | has no command
          """)
  void refusesWithTheWayOut(String keys, String reason) {
    assertThatThrownBy(() -> system(compose("services: {web: {%s}}".formatted(keys))).run())
        .message()
        .containsIgnoringWhitespaces(reason);
  }
}

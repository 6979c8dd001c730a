package dev.cascade.models.linux;

import static dev.cascade.models.linux.SmallImage.linesOf;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.manifest.Deployment;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A program from an image runs as in Docker, and sees nothing else of the machine. */
@EnabledIf("dev.cascade.models.linux.SmallImage#isAvailable")
@ExtendWith(SmallImage.class)
@Tag("incident")
class ImageScenarioTest {
  private static final LinuxProgram SMALL = LinuxProgram.of("box", 1).image("small");
  private static final LinuxProgram SERVER = LinuxProgram.of("server", 1).image("server");

  private static Emulation system(LinuxProgram... programs) {
    ScenarioBuilder scenario = Scenario.named("images").duration(ofSeconds(30));
    for (LinuxProgram program : programs) {
      scenario = scenario.entry(program.entry());
    }
    return Emulation.of(scenario);
  }

  @Test
  void settingsOfTheImageApplyUnlessTheProgramHasItsOwn() {
    assertThat(linesOf(system(SERVER), "{at: 9s, action: rolling-restart, target: server}"))
        .startsWith("usual image yes /home/shop /home/shop 1 71 50", "quits");
    assertThat(linesOf(system(SERVER.command("own").environment("MODE", "test").user("0:9"))))
        .containsExactly("own test yes /home/shop /root 1 9");
    assertThat(linesOf(system(SERVER.entrypoint("sh", "-c", "echo $0")))).containsExactly("sh");
  }

  /**
   * The server is up after 3 s, and is checked every 2 s. Uptimes begin at 100 s. Each of the two
   * starts, and the question between them, take up to a second.
   */
  @Test
  void dependentStartsAfterTheFirstHealthCheckThatSucceeds() {
    LinuxProgram waiting = SMALL.script("cat /proc/uptime").dependsOn("server");

    assertThat(Double.parseDouble(linesOf(system(SERVER, waiting)).getLast().split(" ", 2)[0]))
        .isBetween(100.0 + 4, 100.0 + 4 + 3);
  }

  @Test
  void rootMayBecomeAUserButNotTheReverse() {
    String script =
        """
        exec 2>&1
        mkdir /own; chown shop:staff /own; touch /tmp/roots; cat /etc/secret
        chroot --userspec=shop / id -un
        setpriv --reuid=shop --regid=shop --clear-groups sh -c '
          touch /own/new; stat -c %U:%G /own/new
          cat /etc/secret; rm -f /tmp/roots; chown root /own/new; setpriv --reuid=0 id; kill 1'
        exit 0
        """;

    assertThat(linesOf(system(SMALL.script(script))).stream().filter(one -> !one.isBlank()))
        .map(line -> line.replaceFirst(".*: ", ""))
        .startsWith("hidden", "shop", "shop:shop", "Permission denied")
        .filteredOn("Operation not permitted"::equals)
        .hasSize(4);
  }

  @Test
  void writesReachNeitherAMountsFolderNorTheImage(@TempDir Path folder) throws IOException {
    Path source = Files.createDirectory(folder.resolve("source"));
    Files.writeString(source.resolve("a"), "real\n");
    Files.createSymbolicLink(source.resolve("out"), Files.writeString(folder.resolve("b"), "b"));
    String script =
        """
        cat /in/a /srv/seeded/note; cat /in/out 2>/dev/null || echo no way out
        echo changed >/in/a; echo changed >/srv/seeded/note; touch /in/new; cat /in/a
        echo /usr/bin/* /home/*
        """;
    Emulation system = system(SMALL.mount(source.toString(), "/in").script(script));

    assertThat(linesOf(system))
        .containsExactly("real", "from the image", "no way out", "changed", "/usr/bin/* /home/shop")
        .isEqualTo(linesOf(system));
    assertThat(source.resolve("a")).hasContent("real");
    assertThat(source.toFile().list()).containsExactlyInAnyOrder("a", "out");
  }

  @Test
  void syncedChangesOfTheRootOutlastAPowerCut() {
    String script =
        "echo /srv/seeded/*; rm -f /srv/seeded/note; cp /bin/id /srv/seeded/; /srv/seeded/id -u; sync; sleep 99";

    assertThat(
            linesOf(
                system(SMALL.script(script).waitingForLine("0")),
                "{at: 5s, action: crash, target: box, duration: 1s}"))
        .containsExactly("/srv/seeded/note", "0", "/srv/seeded/id", "0");
  }

  /** The entrypoint of MariaDB's image fails without it. */
  @Test
  void processHasTheRootOfItsOwnControlGroups() {
    assertThat(linesOf(system(SMALL.command("cat", "/proc/self/cgroup")))).containsExactly("0::/");
  }

  @Test
  void logShowsEachCall() {
    assertThat(system(SMALL.command("cat", "/missing").logCalls()).run().recording().log())
        .anyMatch(line -> line.matches("(?s).*openat\\(.*\"/missing\".*ENOENT.*"));
  }

  @Test
  void partsOfTheRunningMachineCannotBeMounted() {
    for (String source : List.of("/", "/proc/self", "/dev/null")) {
      assertThatThrownBy(() -> system(SMALL.command("id").mount(source, "/in")).run())
          .hasMessageContaining("which no program may reach");
    }
  }

  @Test
  void podRunsItsInitContainerHooksAndProbes() {
    Deployment web =
        Deployment.fromManifest("src/test/resources/manifests/commands.yaml")
            .runningImages()
            .image(
                "small:latest",
                LinuxProgram.of("web", 1).image("small").httpPort(80).waitingForLine("starts"));

    assertThat(
            linesOf(
                Emulation.of(Scenario.named("pods").duration(ofSeconds(60)).entry(web.entry()))))
        .startsWith(
            "shop",
            "migration fails",
            "migrated",
            "70 starts with schema",
            "postStart has run",
            "preStop has run",
            "70 starts with schema")
        .containsOnlyOnce("migrated");
  }
}

package dev.cascade.models.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** What holds of the real server whatever JVM runs it, and however that ends. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
class PostgresIT {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final List<String> CLASS_PATH =
      List.of(System.getProperty("java.class.path").split(File.pathSeparator, 0));

  /**
   * Gives up root, refuses the calls that Docker's default profile refuses (moby/profiles at
   * 02e898b1), and starts its arguments. Of personality, Docker allows a few harmless values.
   */
  private static final String AS_IN_DOCKER =
      """
      if ($< == 0) { $( = $) = '65534 65534'; $< = $> = 65534; $< == 65534 or die "stays root" }
      my @refused = (103, 134..136, 139, 153, 155, 156, 161, 163..185, 212, 227, 236..239, 246,
        248..250, 256, 272, 279, 298, 300, 304, 308, 312, 313, 320, 321, 323, 425..433, 438, 440, 442, 443, 450);
      sub refuse { pack 'SCCL SCCL', 0x15, 0, 1, $_[0], 6, 0, 0, 0x50000 | $_[1] }
      my $filter = join '', pack('SCCL', 0x20, 0, 0, 0), refuse(435, 38), map({ refuse($_, 1) } @refused),
        pack('SCCL', 6, 0, 0, 0x7fff0000);
      my $program = pack 'S x6 P', length($filter) / 8, $filter;
      syscall(157, 38, 1, 0, 0, 0) == 0 && syscall(317, 1, 0, $program) == 0 or die "no filter: $!";
      exec @ARGV or die "no start: $!";
      """;

  /** Prints the log of one run. With an argument, it stays in the middle of the run instead. */
  static final class Child {
    public static void main(String[] arguments) throws IOException {
      Emulation emulation =
          PostgresScenarioTest.sessions(
              PostgresScenarioTest.DB, Clients.RANDOM_WORK, Clients.RANDOM_WORK);
      if (arguments.length > 0) {
        emulation.start().advanceTo(Duration.ofSeconds(5));
        System.out.println("running");
        System.in.read();
      }
      PostgresScenarioTest.logOf(emulation).forEach(System.out::println);
      System.exit(0);
    }
  }

  private static List<String> child(List<String> classPath) {
    return List.of(
        JAVA,
        "-XX:TieredStopAtLevel=1",
        "-cp",
        String.join(File.pathSeparator, classPath),
        Child.class.getName());
  }

  @Test
  void seedHoldsForAnotherUserFolderAndEnvironmentUnderDockersFilter(@TempDir Path folder)
      throws Exception {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    List<String> command = new ArrayList<>(List.of("perl", "-e", AS_IN_DOCKER));
    command.addAll(child(copiesIn(folder)));
    ProcessBuilder other =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectError(folder.resolve("errors").toFile());
    other.environment().put("TZ", "Asia/Tokyo");
    other.environment().put("XDG_CACHE_HOME", folder.toString());
    Process process = other.start();

    List<String> own =
        PostgresScenarioTest.logOf(
            PostgresScenarioTest.sessions(
                PostgresScenarioTest.DB, Clients.RANDOM_WORK, Clients.RANDOM_WORK));

    assertThat(own).anyMatch(line -> line.contains("s2> done 100"));
    assertThat(process.inputReader().lines().toList())
        .as(Files.readString(folder.resolve("errors")))
        .isEqualTo(own);
  }

  /** Another user may be unable to read the originals. */
  private static List<String> copiesIn(Path folder) throws IOException {
    List<String> copies = new ArrayList<>();
    for (Path original : CLASS_PATH.stream().map(Path::of).filter(Files::exists).toList()) {
      Path copy = folder.resolve(copies.size() + "-" + original.getFileName());
      try (Stream<Path> files = Files.walk(original)) {
        for (Path file : files.toList()) {
          Path target = Files.copy(file, copy.resolve(original.relativize(file)));
          Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
      }
      copies.add(copy.toString());
    }
    return copies;
  }

  @Test
  void noProcessOutlivesAKillOfTheJvm() throws IOException {
    List<String> command = new ArrayList<>(child(CLASS_PATH));
    command.add("stay");
    Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<ProcessHandle> servers;
    try {
      assertThat(jvm.inputReader().lines().anyMatch("running"::equals)).isTrue();
      servers = jvm.descendants().toList();
    } finally {
      jvm.destroyForcibly();
    }

    assertThat(servers).hasSizeGreaterThan(3);
    // A process that has ended has no command, also while no parent has waited for it.
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> servers.stream().allMatch(one -> one.info().command().isEmpty()));
  }
}

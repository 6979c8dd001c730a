package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Files appear whole or not at all (issue 46). */
class WholeFilesTest {
  private static final WholeFiles.Bytes HALF =
      out -> {
        out.write(new byte[100_000]);
        throw new IOException("No space left on device");
      };

  @TempDir private Path folder;

  private final WholeFiles files = new WholeFiles("go elsewhere");

  private Path existing(String name) throws IOException {
    return Files.writeString(folder.resolve(name), "old");
  }

  private List<String> names() throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void replacesAndCreatesWithoutLeavingAnythingElse() throws IOException {
    String longest = "n".repeat(255);

    files.add(existing("a"), "new").addText(folder.resolve(longest), out -> out.write("ü")).write();

    assertThat(folder.resolve("a")).hasContent("new");
    assertThat(Files.readString(folder.resolve(longest))).isEqualTo("ü");
    assertThat(names()).containsExactly("a", longest);
  }

  @Test
  void failureOfTheLastFileLeavesAllAsTheyWere() throws IOException {
    files.makingFolders().add(existing("a"), "new").add(folder.resolve("deep/er/b"), "new");

    assertThatThrownBy(files.addBytes(existing("c"), HALF)::write)
        .isInstanceOf(WriteException.class)
        .hasMessage(
            "The file (%s) cannot be written: No space left on device. Maybe free some disk space, or go elsewhere?",
            folder.resolve("c"));
    assertThat(names()).containsExactly("a", "c");
    assertThat(List.of("a", "c"))
        .allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("old"));
  }

  @Test
  void defectInAContentLeavesNothing() throws IOException {
    files.addBytes(
        folder.resolve("a"),
        out -> {
          throw new IllegalStateException("defect");
        });

    assertThatThrownBy(files::write).hasMessage("defect");
    assertThat(names()).isEmpty();
  }

  @Test
  void failedRenameTakesBackTheNewFilesAndReplacesNone() throws IOException {
    Path taken = folder.resolve("c");
    files.add(existing("a"), "new").add(folder.resolve("b"), "new");
    files.addBytes(taken, out -> Files.createDirectory(taken));

    assertThatThrownBy(files::write).hasMessageContaining("(%s) cannot be written", taken);
    assertThat(names()).containsExactly("a", "c");
    assertThat(folder.resolve("a")).hasContent("old");
  }

  @Test
  void folderInPlaceOfAFileOrAMissingOneIsNamed() {
    assertThatThrownBy(new WholeFiles("go elsewhere").add(folder, "")::write)
        .hasMessageEndingWith("Maybe go elsewhere?");
    assertThatThrownBy(files.add(folder.resolve("none/a"), "")::write)
        .hasMessageEndingWith("no such file. Maybe create its folder, or go elsewhere?");
  }

  @Test
  void fileThatAppearsMeanwhileIsNotReplacedOnRequest() throws IOException {
    files.neverReplacing().addBytes(folder.resolve("a"), out -> existing("a"));

    assertThatThrownBy(files::write).hasMessageContaining("file already exists");
    assertThat(folder.resolve("a")).hasContent("old");
    assertThat(names()).containsExactly("a");
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void linksStayAndTheFileBehindThemKeepsItsPermissions() throws IOException {
    Path real = existing("real");
    Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rwx---r--"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("real"));
    Path dangling = Files.createSymbolicLink(folder.resolve("dangling"), Path.of("later"));

    files.add(link, "new").add(dangling, "first").write();

    assertThat(List.of(link, dangling)).allMatch(Files::isSymbolicLink);
    assertThat(real).hasContent("new");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
        .isEqualTo("rwx---r--");
    assertThat(folder.resolve("later")).hasContent("first");
    assertThat(Files.getPosixFilePermissions(folder.resolve("later")))
        .isEqualTo(Files.getPosixFilePermissions(existing("usual")));
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void loopOfLinksIsAnError() throws IOException {
    Path loop = Files.createSymbolicLink(folder.resolve("loop"), Path.of("loop"));

    assertThatThrownBy(files.add(loop, "")::write).hasMessageContaining("symbolic links");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void pipeIsWrittenAndNotReplaced() throws Exception {
    Path pipe = folder.resolve("pipe");
    assumeTrue(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor() == 0);
    Process reader = new ProcessBuilder("cat", pipe.toString()).start();
    try {
      files.add(pipe, "through").write();

      assertThat(Files.isRegularFile(pipe)).isFalse();
      assertThat(reader.getInputStream()).hasContent("through");
    } finally {
      reader.destroy();
    }
  }

  /** As {@code /dev/stdout} is, when the shell appends the output to a file. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void descriptorOfAFileKeepsThatFile() throws IOException {
    Path log = existing("log").toRealPath();
    try (FileOutputStream open = new FileOutputStream(log.toFile(), true);
        Stream<Path> descriptors = Files.list(Path.of("/dev/fd"))) {
      Path descriptor = descriptors.filter(one -> isLinkTo(one, log)).findFirst().orElseThrow();

      files.add(Files.createSymbolicLink(folder.resolve("stdout"), descriptor), " new").write();
      open.write('!');
    }

    assertThat(log).hasContent("old new!");
  }

  private static boolean isLinkTo(Path link, Path file) {
    try {
      return Files.readSymbolicLink(link).equals(file);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }
}

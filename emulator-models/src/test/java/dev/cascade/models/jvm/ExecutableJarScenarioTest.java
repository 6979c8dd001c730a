package dev.cascade.models.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs as builds package them, and as people start them. */
@OnLinux
class ExecutableJarScenarioTest {
  private static final String MANIFEST = "META-INF/MANIFEST.MF";
  private static final String APP_FILE = App.class.getName().replace('.', '/') + ".class";

  @TempDir private Path folder;

  static final class App {
    public static void main(String[] arguments) throws IOException {
      for (URL one : Collections.list(ClassLoader.getSystemResources("name"))) {
        try (InputStream in = one.openStream()) {
          System.out.println(new String(in.readAllBytes(), UTF_8));
        }
      }
      for (String file : arguments) {
        System.out.println("sees " + new File(file).exists());
      }
      System.out.println("typed " + System.in.available());
      System.out.println("read " + System.in.read());
    }
  }

  /** Takes names, each followed by its text or bytes. */
  private static byte[] zip(Object... entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (int i = 0; i < entries.length; i += 2) {
        out.putNextEntry(new ZipEntry((String) entries[i]));
        out.write(
            entries[i + 1] instanceof String text ? text.getBytes(UTF_8) : (byte[]) entries[i + 1]);
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] app() throws IOException {
    try (InputStream in = App.class.getResourceAsStream("/" + APP_FILE)) {
      return in.readAllBytes();
    }
  }

  private List<String> logOf(byte[] jar) throws IOException {
    Path file = Files.write(folder.resolve("app.jar"), jar);
    Path beside = Files.writeString(folder.resolve("name"), "no resource");
    return Programs.log(JvmProgram.of("app", 1).executableJar(file.toString(), beside.toString()));
  }

  @Test
  void fatJarKeepsItsOrderAndFollowsARebuild() throws IOException {
    String manifest =
        "Main-Class: org.springframework.boot.loader.JarLauncher\nStart-Class: %s\n"
            .formatted(App.class.getName());
    for (String build : List.of("first", "second")) {
      byte[] jar =
          zip(
              MANIFEST,
              manifest,
              "BOOT-INF/lib/z.jar",
              zip("name", "z " + build),
              "BOOT-INF/lib/a.jar",
              zip("name", "a"),
              "BOOT-INF/classes/" + APP_FILE,
              app(),
              "BOOT-INF/classes/name",
              build);

      assertThat(logOf(jar)).containsSequence("app-1 " + build, "app-1 z " + build, "app-1 a");
    }
    String path = folder.resolve("app.jar").toString();
    JvmConfig upgrade =
        JvmProgram.of("app", 1).executableJar(path).upgradeTo(path).entry().config();
    assertThat(upgrade.upgradeTo()).hasSize(3).isEqualTo(upgrade.jars());
  }

  @Test
  void unpackingReplacesDamagedJarsAndRemovesAbandonedFiles() throws IOException {
    Path fat =
        Files.write(
            folder.resolve("mended.jar"),
            zip(
                "BOOT-INF/classes/" + APP_FILE,
                app(),
                "BOOT-INF/lib/mended-lib.jar",
                zip("b", "c")));
    for (Path jar : FatJar.unpack(fat)) {
      Files.delete(jar); // an earlier run's has other times
      FatJar.unpack(fat);
      byte[] whole = Files.readAllBytes(jar);
      byte[] flipped = whole.clone();
      flipped[whole.length / 2] ^= 1;
      Path abandoned = Files.writeString(jar.resolveSibling(".cascade-999999999-1.partial"), "");
      Path inUse =
          Files.writeString(
              jar.resolveSibling(".cascade-" + ProcessHandle.current().pid() + "-9.partial"), "");
      for (byte[] damaged : List.of(new byte[0], flipped)) {
        Files.write(jar, damaged);

        FatJar.unpack(fat);

        assertThat(jar).hasBinaryContent(whole);
      }
      assertThat(abandoned).doesNotExist();
      assertThat(inUse).exists();
    }
  }

  @Test
  void onlyAJarThatNamesOthersSeesItsFolder() throws IOException {
    String manifest = "Main-Class: %s\n".formatted(App.class.getName());

    assertThat(logOf(zip(MANIFEST, manifest, APP_FILE, app()))).contains("app-1 sees false");
    assertThat(logOf(zip(MANIFEST, manifest + "Class-Path: lib/a.jar\n", APP_FILE, app())))
        .contains("app-1 sees true")
        .doesNotContain("app-1 no resource");
  }

  @Test
  void standardInputStaysOpenAndSilent() {
    assertThat(Programs.log(JvmProgram.of("app", 1).main(App.class))).endsWith("app-1 typed 0");
  }
}

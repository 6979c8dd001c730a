package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compiles the Scala sources of jvm-programs, in a JVM without Cascade's own Scala. */
final class ScalaCompiler {
  private ScalaCompiler() {}

  /** Fetches a compiler with its library. */
  static String jars(String version) throws Exception {
    return RealSystems.jarsOf(
        "org.scala-lang:%s:%s"
            .formatted(version.startsWith("2.") ? "scala-compiler" : "scala3-compiler_3", version));
  }

  /** Compiles a source if it has changed, and returns the folder of its classes. */
  static String compile(String version, String source, String... classPath) throws Exception {
    File file = RealSystems.SOURCES.resolve(source).toFile();
    Path classes = Files.createDirectories(RealSystems.folderOf(source).resolveSibling(version));
    Path log = classes.resolveSibling(file.getName() + "-" + version + ".log");
    if (file.lastModified() > log.toFile().lastModified()) {
      Process compiler =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-cp",
                  jars(version),
                  version.startsWith("2.") ? "scala.tools.nsc.Main" : "dotty.tools.dotc.Main",
                  "-classpath",
                  String.join(File.pathSeparator, classPath),
                  "-d",
                  classes.toString(),
                  file.toString())
              .redirectErrorStream(true)
              .start();
      String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(compiler.waitFor()).as(output).isZero();
      Files.writeString(log, output);
    }
    return classes.toString();
  }
}

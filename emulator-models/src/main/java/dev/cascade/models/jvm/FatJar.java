package dev.cascade.models.jvm;

import dev.cascade.random.Hash64;
import dev.cascade.run.WholeFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Unpacks a fat jar of Spring Boot, as its jar mode "tools extract" does. Its own launcher would
 * load each class anew at each start, so a search could share none.
 */
final class FatJar {
  /** The attribute with the application's main class. */
  static final String MAIN = "Start-Class";

  private static final Path FOLDER = Path.of("target", "cascade-jars");
  private static final String CLASSES = "BOOT-INF/classes/";
  private static final String LIBRARIES = "BOOT-INF/lib/";

  /** It names a class of the launcher. */
  private static final String OWN_SERVICE =
      "META-INF/services/java.nio.file.spi.FileSystemProvider";

  /** Up to Spring Boot 3.1, and since. Other launchers take settings, and so run as they are. */
  private static final List<String> LAUNCHERS =
      List.of(
          "org.springframework.boot.loader.JarLauncher",
          "org.springframework.boot.loader.launch.JarLauncher");

  private FatJar() {}

  static boolean isOne(Attributes manifest) {
    return LAUNCHERS.contains(manifest.getValue(Attributes.Name.MAIN_CLASS))
        && manifest.getValue(MAIN) != null;
  }

  /**
   * Returns the class path. A file's folder is named by its checksum, so rebuilds share the
   * libraries. Damaged files are replaced.
   */
  static synchronized List<Path> unpack(Path path) {
    try (ZipFile jar = new ZipFile(path.toFile())) {
      Map<String, ZipEntry> own = new LinkedHashMap<>();
      Map<Path, ZipEntry> libraries = new LinkedHashMap<>();
      long checksum = 0;
      for (ZipEntry entry : Collections.list(jar.entries())) {
        String name = entry.getName();
        checksum = Hash64.combine(Hash64.combine(checksum, Hash64.of(name)), entry.getCrc());
        if (name.startsWith(LIBRARIES) && !entry.isDirectory()) {
          libraries.put(place(entry.getCrc(), Path.of(name)), entry);
        } else if (name.startsWith(CLASSES) && !name.equals(CLASSES)) {
          own.putIfAbsent(name.substring(CLASSES.length()), entry);
        } else if (name.startsWith("META-INF/") && !name.equals(OWN_SERVICE)) {
          own.putIfAbsent(name, entry);
        }
      }
      removeAbandonedFiles();
      WholeFiles missing = new WholeFiles("run the test in another folder").makingFolders();
      Path application = place(checksum, path);
      if (!holds(application, own)) {
        missing.addBytes(application, out -> repack(jar, own, out));
      }
      libraries.forEach(
          (file, entry) -> {
            if (!isCopy(file, entry)) {
              missing.addBytes(file, out -> copy(jar, entry, out));
            }
          });
      missing.write();
      return Stream.concat(Stream.of(application), libraries.keySet().stream()).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Unpacks a class path of one fat jar, unless its launcher is the main class. */
  static List<String> classPathFor(String main, List<String> paths) {
    try (JarFile jar = new JarFile(paths.get(0))) {
      Manifest manifest = jar.getManifest();
      return paths.size() == 1
              && manifest != null
              && isOne(manifest.getMainAttributes())
              && !LAUNCHERS.contains(main)
          ? unpack(Path.of(paths.get(0))).stream().map(Path::toString).toList()
          : paths;
    } catch (IOException noJar) {
      return paths;
    }
  }

  private static void removeAbandonedFiles() {
    try (Stream<Path> files = Files.walk(FOLDER, 2)) {
      for (Path file : files.filter(WholeFiles::isAbandoned).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException | UncheckedIOException absentOrChanging) {
      // They only take space, and the next test tries again.
    }
  }

  private static boolean isCopy(Path file, ZipEntry original) {
    try {
      return checksumOf(Files.newInputStream(file)) == original.getCrc();
    } catch (IOException missing) {
      return false;
    }
  }

  private static boolean holds(Path file, Map<String, ZipEntry> originals) {
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (Map.Entry<String, ZipEntry> original : originals.entrySet()) {
        ZipEntry copy = jar.getEntry(original.getKey());
        if (copy == null || checksumOf(jar.getInputStream(copy)) != original.getValue().getCrc()) {
          return false;
        }
      }
      return true;
    } catch (IOException missingOrDamaged) {
      return false;
    }
  }

  private static long checksumOf(InputStream bytes) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(bytes, new CRC32())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }

  private static Path place(long checksum, Path file) {
    return FOLDER.resolve(Long.toHexString(checksum)).resolve(file.getFileName()).toAbsolutePath();
  }

  private static void repack(ZipFile jar, Map<String, ZipEntry> entries, OutputStream out)
      throws IOException {
    ZipOutputStream zip = new ZipOutputStream(out);
    for (Map.Entry<String, ZipEntry> one : entries.entrySet()) {
      ZipEntry renamed = new ZipEntry(one.getKey());
      renamed.setTime(one.getValue().getTime());
      zip.putNextEntry(renamed);
      copy(jar, one.getValue(), zip);
    }
    zip.finish();
  }

  private static void copy(ZipFile jar, ZipEntry entry, OutputStream out) throws IOException {
    try (InputStream in = jar.getInputStream(entry)) {
      in.transferTo(out);
    }
  }
}

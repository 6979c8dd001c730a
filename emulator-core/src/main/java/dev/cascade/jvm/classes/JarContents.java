package dev.cascade.jvm.classes;

import dev.cascade.node.Suggestion;
import dev.cascade.os.fs.FolderListing;
import dev.cascade.random.Hash64;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Lists jars and folders of classes. */
public final class JarContents {
  /** Files whose checksum is kept, in some 20 MB; a search asks for them before each run. */
  private static final int CHECKSUMS_MAX = 50_000;

  /** By a file's path, size and time. */
  private static final Map<List<Object>, Long> CHECKSUMS = new LinkedHashMap<>();

  private JarContents() {}

  /**
   * Returns the manifest of a jar that has a main class.
   *
   * @throws IllegalArgumentException for any other file
   */
  public static Attributes ofExecutable(Path path) {
    try (JarFile jar = new JarFile(path.toFile())) {
      Manifest manifest = jar.getManifest();
      if (manifest == null
          || !manifest.getMainAttributes().containsKey(Attributes.Name.MAIN_CLASS)) {
        throw new IllegalArgumentException(
            "The jar (%s) names no Main-Class. Maybe it is the plain jar, and not the repackaged one?"
                .formatted(path));
      }
      return manifest.getMainAttributes();
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "The jar (%s) cannot be read. Maybe build it first? Maven packages it only after the phase test."
              .formatted(path.toAbsolutePath()),
          unreadable);
    }
  }

  /** Returns a question for a user who has named a class that they lack. */
  public static String adviceFor(String type, List<Path> jars) {
    List<String> classes =
        files(jars, ".class").stream()
            .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.'))
            .toList();
    if (classes.contains("BOOT-INF.classes." + type)) {
      return "Maybe unzip the jar, and pass its BOOT-INF/classes and BOOT-INF/lib?";
    }
    String simpleName = "." + type.substring(type.lastIndexOf('.') + 1);
    return classes.stream()
        .filter(name -> name.endsWith(simpleName))
        .findFirst()
        .or(() -> Suggestion.nearest(type, classes))
        .map(name -> "Maybe \"" + name + "\"?")
        .orElse("Maybe add its jar?");
  }

  /** Returns the paths in them that have an ending. */
  public static List<String> files(List<Path> jars, String ending) {
    return jars.stream()
        .flatMap(jar -> filesIn(jar).stream())
        .filter(file -> file.endsWith(ending))
        .distinct()
        .toList();
  }

  /** A text that changes whenever one of their files does, and is the same for a copy. */
  public static String fingerprint(List<Path> jars) throws IOException {
    long hash = 0;
    for (Path jar : jars) {
      FolderListing listing = new FolderListing(jar);
      for (Map.Entry<String, Path> file : listing.files.entrySet()) {
        hash =
            Hash64.combine(
                Hash64.combine(hash, Hash64.of(file.getKey())), checksumOf(file.getValue()));
      }
      for (Map.Entry<String, String> alias : listing.aliases.entrySet()) {
        hash = Hash64.combine(hash, Hash64.of(alias.toString()));
      }
    }
    return HexFormat.of().toHexDigits(hash);
  }

  /** The same for a folder that a program sees whole, with its empty folders. */
  public static String fingerprintOfWhole(Path folder) throws IOException {
    long hash = Hash64.of(String.join("\0", new FolderListing(folder).folders));
    return HexFormat.of()
        .toHexDigits(Hash64.combine(hash, Hash64.of(fingerprint(List.of(folder)))));
  }

  private static synchronized long checksumOf(Path file) throws IOException {
    List<Object> stamp = List.of(file, Files.size(file), Files.getLastModifiedTime(file));
    Long known = CHECKSUMS.get(stamp);
    if (known != null) {
      return known;
    }
    CRC32C checksum = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    if (CHECKSUMS.size() == CHECKSUMS_MAX) {
      CHECKSUMS.clear();
    }
    CHECKSUMS.put(stamp, checksum.getValue());
    return checksum.getValue();
  }

  private static List<String> filesIn(Path place) {
    try {
      if (Files.isDirectory(place)) {
        return List.copyOf(new FolderListing(place).files.keySet());
      }
      try (ZipFile jar = new ZipFile(place.toFile())) {
        return jar.stream().map(ZipEntry::getName).toList();
      }
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "The jar (%s) cannot be read: %s. Maybe build it again?"
              .formatted(place, unreadable.getMessage()),
          unreadable);
    }
  }
}

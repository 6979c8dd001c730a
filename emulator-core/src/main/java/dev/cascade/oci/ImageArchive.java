package dev.cascade.oci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cascade.os.fs.FileTree;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.jspecify.annotations.Nullable;

/** An OCI layout, a tar of one, or the output of {@code docker save}. */
final class ImageArchive implements Closeable {
  static final String PLATFORM = "linux/amd64";

  /** The limit of containerd for a manifest. */
  private static final int JSON_BYTES_MAX = 4 << 20;

  /** Indexes within indexes, and links to links; a guess. */
  private static final int DEPTH_MAX = 4;

  private static final List<String> NAME_KEYS =
      List.of("org.opencontainers.image.ref.name", "io.containerd.image.name");

  /**
   * One of its images.
   *
   * @param config the path of its settings
   * @param layers those of its layers
   */
  record Parts(String config, List<String> layers) {}

  private final Path path;
  private final @Nullable TarFile tar;
  private final Map<String, TarArchiveEntry> entries = new TreeMap<>();

  ImageArchive(Path path) throws IOException {
    this.path = path;
    this.tar = Files.isDirectory(path) ? null : new TarFile(path);
    if (tar != null) {
      tar.getEntries().forEach(one -> entries.put(FileTree.normal(one.getName()), one));
    }
  }

  static JsonNode parse(byte[] json) throws IOException {
    return new ObjectMapper().readTree(json);
  }

  private boolean has(String name) {
    return tar == null ? Files.isRegularFile(path.resolve(name)) : entries.containsKey("/" + name);
  }

  InputStream open(String name) throws IOException {
    if (tar == null) {
      Path file = path.resolve(FileTree.normal(name).substring(1));
      if (!Files.isRegularFile(file)) {
        throw new NoSuchFileException(name + " is missing");
      }
      return Files.newInputStream(file);
    }
    TarArchiveEntry entry = entries.get(FileTree.normal(name));
    for (int i = 0; i < DEPTH_MAX && entry != null && entry.isSymbolicLink(); i++) {
      entry = entries.get(FileTree.normal(entry.getName() + "/../" + entry.getLinkName()));
    }
    if (entry == null) {
      throw new NoSuchFileException(name + " is missing");
    }
    return tar.getInputStream(entry);
  }

  byte[] bytesOf(String name) throws IOException {
    try (InputStream in = open(name)) {
      byte[] bytes = in.readNBytes(JSON_BYTES_MAX + 1);
      if (bytes.length > JSON_BYTES_MAX) {
        throw new BrokenImage("%s has over %d MiB".formatted(name, JSON_BYTES_MAX >> 20));
      }
      return bytes;
    }
  }

  /** Docker's own list comes first, as its archives may lack the other platforms of an index. */
  private List<JsonNode> images() throws IOException {
    if (tar != null && has("manifest.json")) {
      return parse(bytesOf("manifest.json")).valueStream().toList();
    } else if (!has("index.json")) {
      throw new BrokenImage("it has neither index.json nor manifest.json");
    }
    return parse(bytesOf("index.json")).path("manifests").valueStream().toList();
  }

  private static List<String> namesOf(JsonNode image) {
    return Stream.concat(
            ImageConfig.texts(image.path("RepoTags")).stream(),
            NAME_KEYS.stream().map(key -> image.path("annotations").path(key).asText("")))
        .filter(name -> !name.isEmpty())
        .toList();
  }

  List<String> names() throws IOException {
    return images().stream().flatMap(one -> namesOf(one).stream()).distinct().toList();
  }

  /** Takes a name, or an empty text for its only image. */
  Optional<Parts> find(String name) throws IOException {
    List<JsonNode> found = new ArrayList<>();
    for (JsonNode image : images()) {
      if (name.isEmpty()
          || name.endsWith("@" + image.path("digest").asText())
          || namesOf(image).stream().map(ImageName::full).anyMatch(ImageName.full(name)::equals)) {
        found.add(image);
      }
    }
    if (found.isEmpty()) {
      return Optional.empty();
    } else if (name.isEmpty()
        && found.size() > 1
        && found.stream().noneMatch(one -> one.has("platform"))) {
      throw new BrokenImage(
          "it has several images, so add one of their names after a colon: "
              + String.join(", ", names()));
    }
    JsonNode image = found.getFirst();
    return Optional.of(
        image.has("Config")
            ? new Parts(image.path("Config").asText(), ImageConfig.texts(image.path("Layers")))
            : partsAmong(found, 0));
  }

  private Parts partsAmong(List<JsonNode> descriptors, int depth) throws IOException {
    List<String> platforms = descriptors.stream().map(ImageArchive::platformOf).toList();
    if (!platforms.contains(PLATFORM) || depth > DEPTH_MAX) {
      throw new BrokenImage(
          "it is for %s, and Cascade runs only %s"
              .formatted(String.join(", ", platforms), PLATFORM));
    }
    JsonNode manifest = parse(bytesOf(blobOf(descriptors.get(platforms.indexOf(PLATFORM)))));
    return manifest.has("manifests")
        ? partsAmong(manifest.path("manifests").valueStream().toList(), depth + 1)
        : new Parts(
            blobOf(manifest.path("config")),
            manifest.path("layers").valueStream().map(ImageArchive::blobOf).toList());
  }

  /** A variant such as v3 needs a newer CPU. */
  private static String platformOf(JsonNode descriptor) {
    JsonNode platform = descriptor.path("platform");
    String variant = platform.path("variant").asText("v1");
    return platform.isMissingNode()
        ? PLATFORM
        : platform.path("os").asText()
            + "/"
            + platform.path("architecture").asText()
            + (variant.equals("v1") ? "" : "/" + variant);
  }

  private static String blobOf(JsonNode descriptor) {
    return "blobs/sha256/" + Digests.hexOf(descriptor.path("digest").asText());
  }

  @Override
  public void close() throws IOException {
    if (tar != null) {
      tar.close();
    }
  }
}

package dev.cascade.oci;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.input.BoundedInputStream;
import org.jspecify.annotations.Nullable;

/** Finds an image, and brings its layers into the cache. */
public final class ImageStore {
  /** A variable and a system property: layouts and archives in which names are looked up first. */
  public static final String VARIABLE = "CASCADE_IMAGES";

  public static final String PROPERTY = "cascade.images";

  /** The transports of containers-transports(5) that name a file, and any image in it. */
  private static final Pattern IN_FILE =
      Pattern.compile("(?:oci|oci-archive|docker-archive):([^:]+)(?::(.+))?");

  private static final String CONFIG = "config.json";

  /** The opened images, under keys that change with their files. So a tool is asked once. */
  private static final Map<String, Optional<ContainerImage>> KNOWN = new TreeMap<>();

  private final String reference;
  private final LayerCache cache;

  /**
   * The image that a program asks for.
   *
   * @param folder where a relative path starts
   * @param builtBy the command that builds it; null if it may be pulled
   * @param requireAllowed takes each real path before it is read
   */
  public record Request(
      String reference, Path folder, @Nullable String builtBy, Consumer<Path> requireAllowed) {}

  private interface Source<E extends Exception> {
    /** Returns a layout or a plain tar, which it may write to a free path. */
    Path open(Path scratch) throws IOException, E;
  }

  private ImageStore(String reference) throws IOException {
    this.reference = reference;
    this.cache = LayerCache.open();
  }

  /** Whether a reference names a file, and no image of a registry. */
  public static boolean isPath(String reference) {
    return IN_FILE.matcher(reference).matches();
  }

  /**
   * Returns an image. The first time may take minutes.
   *
   * @throws IllegalArgumentException if it is missing, broken or too large
   */
  public static synchronized ContainerImage open(Request request) {
    try {
      return new ImageStore(request.reference).find(request);
    } catch (IOException | BrokenImage | InvalidPathException broken) {
      throw refusal(request.reference, broken);
    }
  }

  static IllegalArgumentException refusal(String name, Exception cause) {
    String reason =
        cause instanceof JsonProcessingException ? "a part of it is no JSON" : cause.getMessage();
    return new IllegalArgumentException(
        "The image (%s) cannot be used: %s. Maybe save or pull it again?"
            .formatted(
                name, Objects.requireNonNullElse(reason, "it is cut off").replaceFirst("\\.$", "")),
        cause);
  }

  /** Explains a wait. */
  public static void tell(String news) {
    System.err.println("cascade: " + news);
  }

  private ContainerImage find(Request request) throws IOException {
    Matcher inFile = IN_FILE.matcher(reference);
    if (inFile.matches()) {
      Path file = existing(request.folder.resolve(inFile.group(1)), request);
      return inFile(file, Objects.requireNonNullElse(inFile.group(2), ""))
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "The image (%s) is not in that file. Maybe its name is misspelt?"
                          .formatted(reference)));
    } else if (!ImageName.isValid(reference)) {
      throw new IllegalArgumentException(
          "The image (%s) has no valid name. Maybe postgres:17, oci:FOLDER:NAME or docker-archive:FILE?"
              .formatted(reference));
    }
    String listed =
        System.getProperty(PROPERTY, Objects.requireNonNullElse(System.getenv(VARIABLE), ""));
    for (String file :
        Stream.of(listed.split(File.pathSeparator)).filter(one -> !one.isEmpty()).toList()) {
      Optional<ContainerImage> found = inFile(existing(Path.of(file), request), reference);
      if (found.isPresent()) {
        return found.orElseThrow();
      }
    }
    request.requireAllowed.accept(LayerCache.folder().toRealPath());
    String key = LayerCache.folder() + " " + reference;
    if (!KNOWN.containsKey(key)) {
      KNOWN.put(key, Optional.of(fromTools(request.builtBy)));
    }
    return Objects.requireNonNull(KNOWN.get(key)).orElseThrow();
  }

  private Path existing(Path file, Request request) throws IOException {
    if (!Files.isDirectory(file) && !Files.isRegularFile(file)) {
      throw new IllegalArgumentException(
          "The image (%s) is looked for in %s, which is missing. Maybe save it first?"
              .formatted(reference, file.toAbsolutePath().normalize()));
    }
    request.requireAllowed.accept(file.toRealPath());
    return file.toRealPath();
  }

  private Optional<ContainerImage> inFile(Path file, String name) throws IOException {
    Path changing = Files.isDirectory(file) ? file.resolve("index.json") : file;
    if (!Files.isRegularFile(changing)) {
      throw new BrokenImage("%s has no index.json".formatted(file));
    }
    // A tar that is extracted again may give a file its old size and time.
    Object state = new TreeMap<>(Files.readAttributes(changing, "unix:size,ctime"));
    String key = "%s %s %s %s".formatted(LayerCache.folder(), file, state, name);
    if (!KNOWN.containsKey(key)) {
      KNOWN.put(key, load(key, name, scratch -> plain(file, scratch)));
    }
    return Objects.requireNonNull(KNOWN.get(key));
  }

  private static Path plain(Path file, Path scratch) throws IOException {
    if (!file.toString().matches(".*\\.(gz|tgz|zst)") || Files.isDirectory(file)) {
      return file;
    }
    try (InputStream raw = Files.newInputStream(file)) {
      long max = LayerCache.limitBytes();
      InputStream in =
          BoundedInputStream.builder()
              .setInputStream(Unpacking.decompressed(raw))
              .setMaxCount(max)
              .get();
      if (Files.copy(in, scratch) == max) {
        throw new BrokenImage("it has over %d GiB".formatted(max >> 30));
      }
    }
    return scratch;
  }

  private ContainerImage fromTools(@Nullable String builtBy) throws IOException {
    StringBuilder answers = new StringBuilder();
    List<ImageTool> tools = ImageTool.installed();
    for (boolean mayPull : builtBy == null ? List.of(false, true) : List.of(false)) {
      answers.setLength(0);
      for (ImageTool tool : tools) {
        try {
          String id = tool.idOf(reference, mayPull);
          Source<ImageTool.Failure> saved =
              scratch -> {
                tool.save(id, scratch);
                return scratch;
              };
          return load(tool + " " + id, "", saved).orElseThrow(() -> new BrokenImage("it is empty"));
        } catch (ImageTool.Failure failed) {
          answers.append("\n  %s: %.300s".formatted(tool, failed.getMessage()));
        }
      }
    }
    String advice =
        builtBy != null
            ? "Build it first: " + builtBy
            : tools.isEmpty()
                ? "Maybe install docker, podman or skopeo, or name a saved image in %s?"
                    .formatted(VARIABLE)
                : "Maybe log in to its registry, or name a saved image in %s?".formatted(VARIABLE);
    throw new IllegalArgumentException(
        "The image (%s) is not found. %s%s".formatted(reference, advice, answers));
  }

  /** Opens its source only if the cache lacks a part of what that has given before. */
  private <E extends Exception> Optional<ContainerImage> load(
      String key, String name, Source<E> source) throws IOException, E {
    String id = Digests.of(key);
    Optional<Path> known = cache.find(id);
    if (known.isPresent()) {
      Optional<ContainerImage> whole =
          cached(Files.readAllBytes(known.orElseThrow().resolve(CONFIG)));
      if (whole.isPresent()) {
        return whole;
      }
    }
    Path scratch = cache.scratch(id);
    try (ImageArchive archive = new ImageArchive(source.open(scratch.resolve("image")))) {
      Optional<ImageArchive.Parts> parts = archive.find(name);
      if (parts.isEmpty()) {
        return Optional.empty();
      }
      byte[] json = archive.bytesOf(parts.orElseThrow().config());
      unpack(
          archive, parts.orElseThrow().layers(), ImageConfig.of(ImageArchive.parse(json)).layers());
      var _ = cache.obtain(id, folder -> Files.write(folder.resolve(CONFIG), json));
      return cached(json);
    } finally {
      LayerCache.delete(scratch);
    }
  }

  private void unpack(ImageArchive archive, List<String> blobs, List<String> digests)
      throws IOException {
    if (blobs.size() != digests.size()) {
      throw new BrokenImage("its manifest and its settings differ in their layers");
    }
    Unpacking unpacking = new Unpacking(LayerCache.limitBytes());
    for (int i = 0; i < blobs.size(); i++) {
      String blob = blobs.get(i);
      String digest = digests.get(i);
      String news = "unpacking layer %d of %d of %s".formatted(i + 1, blobs.size(), reference);
      var _ =
          cache.obtain(
              digest,
              folder -> {
                tell(news);
                try (InputStream in = archive.open(blob)) {
                  unpacking.unpack(in, digest, folder);
                }
              });
    }
  }

  private Optional<ContainerImage> cached(byte[] json) throws IOException {
    ImageConfig config = ImageConfig.of(ImageArchive.parse(json));
    List<Path> layers = new ArrayList<>();
    for (String digest : config.layers()) {
      cache.find(digest).ifPresent(layers::add);
    }
    return layers.size() < config.layers().size()
        ? Optional.empty()
        : Optional.of(new ContainerImage(reference, DigestUtils.sha256Hex(json), config, layers));
  }
}

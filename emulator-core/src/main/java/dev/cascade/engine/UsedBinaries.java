package dev.cascade.engine;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The real programs and libraries that a run's Linux programs have run. They travel between shards
 * as events, but are no part of a history.
 */
public final class UsedBinaries {
  /** Begins the name of an image, which stands in place of a path. */
  public static final String IMAGE = "the image ";

  private static final String EVENT = "(binary)";

  /** Hashes that a JVM keeps; PostgreSQL uses some 60 files. */
  private static final int KEPT_MAX = 4096;

  private static final Map<Version, String> KEPT =
      Collections.synchronizedMap(new LinkedHashMap<>());

  private record Version(String path, long bytes, long changedMillis) {}

  private final Map<String, String> hashes = new TreeMap<>();

  static RecordedEvent event(long timeNanos, String host, String name, String hash) {
    return new RecordedEvent(timeNanos, host, host, EVENT, Collections.singletonMap(name, hash));
  }

  /** Returns the SHA-256 of a real file; empty if it cannot be read. */
  public static Optional<String> hashOf(String path) {
    File file = new File(path);
    Version version = new Version(path, file.length(), file.lastModified());
    String hash = KEPT.get(version);
    if (hash == null) {
      try (InputStream in = new FileInputStream(file)) {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
        hash = HexFormat.of().formatHex(digest.digest());
      } catch (IOException unreadable) {
        return Optional.empty();
      } catch (NoSuchAlgorithmException impossible) {
        throw new IllegalStateException(impossible);
      }
      if (KEPT.size() >= KEPT_MAX) {
        KEPT.clear();
      }
      KEPT.put(version, hash);
    }
    return Optional.of(hash);
  }

  /** Keeps the binaries among some events, and returns the other events. */
  public List<RecordedEvent> take(List<RecordedEvent> events) {
    List<RecordedEvent> others = new ArrayList<>();
    for (RecordedEvent event : events) {
      if (event.name().equals(EVENT)) {
        hashes.putAll(event.fields());
      } else {
        others.add(event);
      }
    }
    return others;
  }

  /** Returns their SHA-256 by their paths. */
  public Map<String, String> hashes() {
    return hashes;
  }
}

package dev.cascade.oci;

import dev.cascade.os.fs.LowerFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An image whose layers are in the cache. */
public final class ContainerImage {
  /** The SHA-256 of its settings, which Docker shows as its id. */
  public final String digest;

  public final ImageConfig config;

  private final String name;
  private final List<Path> layers;
  private @Nullable LowerFile root;

  ContainerImage(String name, String digest, ImageConfig config, List<Path> layers) {
    this.name = name;
    this.digest = digest;
    this.config = config;
    this.layers = layers;
  }

  /**
   * Reads the indexes of its layers, once.
   *
   * @throws IllegalArgumentException if they do not fit each other
   */
  public synchronized LowerFile root() {
    if (root == null) {
      try {
        root = Layer.stack(layers);
      } catch (IOException | BrokenImage broken) {
        throw ImageStore.refusal(name, broken);
      }
    }
    return root;
  }
}

package dev.cascade.oci;

/** Says what is wrong with an image, in words that follow a colon. */
final class BrokenImage extends RuntimeException {
  BrokenImage(String reason) {
    super(reason);
  }
}

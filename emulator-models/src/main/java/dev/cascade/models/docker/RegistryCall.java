package dev.cascade.models.docker;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/** A daemon's request to a registry. */
public sealed interface RegistryCall extends WireRequest {
  /** The image. */
  String image();

  @Override
  default String subject() {
    return image();
  }

  /** Requests an image's list of layers. */
  record GetManifest(String image, ReplyTo replyTo) implements RegistryCall {}

  /** Requests one layer. */
  record GetLayer(String image, int layer, ReplyTo replyTo) implements RegistryCall {}
}

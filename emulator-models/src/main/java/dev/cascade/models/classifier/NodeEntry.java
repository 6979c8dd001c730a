package dev.cascade.models.classifier;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * A node's entry in the classifier.
 *
 * @param classes installed classes, in installation order
 * @param profile configuration profile; empty if the default applies
 * @param state {@code active}, or anything else; empty if absent
 * @param release the release deployed last; empty if absent
 */
@RecordBuilder
public record NodeEntry(List<String> classes, String profile, String state, String release) {
  /** The class of a node that takes traffic from outside. */
  static final String BALANCER = "role::loadbalancer";

  static final String ACTIVE = "active";

  public NodeEntry {
    classes = List.copyOf(classes);
  }

  NodeEntry release(String newRelease) {
    return NodeEntryCopy.of(this).release(newRelease).build();
  }
}

package dev.cascade.linux.socket;

import dev.cascade.linux.kernel.Description;
import java.util.List;

/**
 * Descriptors on their way through a Unix socket (SCM_RIGHTS). They stay open until they arrive.
 */
public record Rights(List<Description> all) {
  public static final Rights NONE = new Rights(List.of());

  public boolean isEmpty() {
    return all.isEmpty();
  }

  void hold() {
    all.forEach(one -> one.references++);
  }

  void release() {
    all.forEach(Description::release);
  }
}

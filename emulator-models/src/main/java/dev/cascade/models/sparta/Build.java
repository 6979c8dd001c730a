package dev.cascade.models.sparta;

import org.jspecify.annotations.Nullable;

/**
 * The components of an instance that can be replaced while it runs.
 *
 * @param commit how workers commit
 * @param recovery reaction of handlers when a client knows of a newer version
 * @param deploys number of deploys so far
 */
record Build(CommitPolicy commit, Recovery recovery, int deploys) {
  /** Returns the build after a deploy; null keeps the current component. */
  Build with(@Nullable CommitPolicy newCommit, @Nullable Recovery newRecovery) {
    return new Build(
        newCommit == null ? commit : newCommit,
        newRecovery == null ? recovery : newRecovery,
        deploys + 1);
  }
}

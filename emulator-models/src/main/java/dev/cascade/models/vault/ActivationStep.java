package dev.cascade.models.vault;

/**
 * Requests to storage that a standby makes between getting the lock and serving requests, in this
 * order (runStandby in vault/core.go, later waitForLeadership in vault/ha.go).
 */
enum ActivationStep {
  /** Keys that another server has rotated meanwhile. */
  READ_KEY_UPGRADE(ConsulStorage.Operation.GET, "core/upgrade/1", true),
  READ_MASTER_KEY(ConsulStorage.Operation.GET, "core/master", true),
  READ_KEYRING(ConsulStorage.Operation.GET, "core/keyring", true),
  LIST_KEY_UPGRADES(ConsulStorage.Operation.LIST, "core/upgrade/", true),

  READ_CLUSTER(ConsulStorage.Operation.GET, "core/cluster/local/info", false),
  /** Tells the standbys where to forward requests. */
  ADVERTISE(ConsulStorage.Operation.PUT, ActivationStep.LEADER, false),
  READ_MOUNTS(ConsulStorage.Operation.GET, "core/mounts", false);

  /** Address of the active server. */
  static final String LEADER = "core/leader";

  final ConsulStorage.Operation operation;
  final String key;

  /** Whether a failure casts doubt on the server's keys; other failures only release the lock. */
  final boolean isAboutKeys;

  ActivationStep(ConsulStorage.Operation operation, String key, boolean isAboutKeys) {
    this.operation = operation;
    this.key = key;
    this.isAboutKeys = isAboutKeys;
  }
}

package dev.cascade.models.vault;

/**
 * Reads every lease from storage after a server has become active, while the server already serves
 * requests. The first read that fails ends it (ExpirationManager.Restore, vault/expiration.go).
 */
final class LeaseRestore {
  /** Reads at a time: ExpirationRestoreWorkerCount, helper/consts/consts.go. */
  private static final int WORKERS = 64;

  private final ConsulStorage storage;
  private final Runnable onFailure;
  private int unread;
  private boolean isStopped;

  LeaseRestore(ConsulStorage storage, int leases, Runnable onFailure) {
    this.storage = storage;
    this.unread = leases;
    this.onFailure = onFailure;
  }

  void start() {
    for (int worker = 0; worker < WORKERS; worker++) {
      readNext();
    }
  }

  /** Starts no further read, and ignores the answers to open ones. */
  void stop() {
    isStopped = true;
  }

  private void readNext() {
    if (!isStopped && unread > 0) {
      storage.ask(ConsulStorage.Operation.GET, "sys/expire/id/" + unread--, this::onRead);
    }
  }

  private void onRead(boolean isDone) {
    if (isDone) {
      readNext();
    } else if (!isStopped) {
      stop();
      onFailure.run();
    }
  }
}

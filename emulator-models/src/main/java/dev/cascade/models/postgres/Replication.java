package dev.cascade.models.postgres;

import dev.cascade.node.Caption;
import dev.cascade.node.Operation;
import dev.cascade.node.WireMessage;
import dev.cascade.node.internal.Failover;
import dev.cascade.node.internal.MovingName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What an operator does for an entry with standbys. Its hosts form a ring, in which only the one
 * after the primary is promoted or synchronous.
 */
record Replication(String entry, int hosts, boolean isSynchronous) {
  /** Each host has real processes and a copy of the files; a guess at what a run can bear. */
  static final int HOSTS_MAX = 5;

  static final List<String> OWN_SETTINGS =
      List.of("hot_standby", "primary_conninfo", "primary_slot_name", "synchronous_standby_names");

  /** A standby does not start if one of these is lower than it was on the primary. */
  static final List<String> FIXED_SETTINGS =
      List.of(
          "max_connections",
          "max_locks_per_transaction",
          "max_prepared_transactions",
          "max_wal_senders",
          "max_worker_processes");

  /** Ends a connection to a silent or restarted primary within 5 s. */
  private static final String KEEPALIVES =
      "keepalives_idle=2 keepalives_interval=1 keepalives_count=3";

  /** Waits until the standby accepts connections, and promotes it. */
  static final String PROMOTE =
      """
      while [ -e $PGDATA/standby.signal ]; do
        psql --no-psqlrc --command='select pg_promote()' >/dev/null 2>&1 || sleep 0.1
      done
      """;

  /**
   * Makes the files a copy of the term's primary, unless they are. In the first term all hosts have
   * the same files. It works in the background, so that SIGINT ends the shell at once. Its slot
   * lets the primary keep just the log that it lacks, as in CloudNativePG; a wal_keep_size would
   * fill the host or lose a standby.
   */
  private static final String FOLLOW =
      """
      trap 'exit 0' INT
      term=%d
      slot=%s
      reserve="select pg_create_physical_replication_slot('$slot', true)
        where not exists (select from pg_replication_slots where slot_name = '$slot')"
      primary='host=%s target_session_attrs=primary connect_timeout=5 %s'
      copy() {
        echo 'copies the files of the new primary'
        rm -rf $PGDATA && pg_basebackup --dbname="$primary" --pgdata=$PGDATA --checkpoint=fast --no-sync --no-manifest
      }
      until [ -e /data/term-$term ]; do
        psql --no-psqlrc --command="$reserve" "$primary" >/dev/null 2>&1 && { [ $term = 0 ] || copy; } &&
          : > $PGDATA/standby.signal && sync && : > /data/term-$term && sync || sleep 0.5
      done &
      wait $! || exit
      """;

  /** Tells a host that the entry's name has moved. */
  record Moved() implements WireMessage {
    @Override
    public Caption caption() {
      return Caption.folded("failover");
    }
  }

  /** The step {@code failover}. */
  record Promotion() implements Failover<PostgresConfig> {
    @Override
    public String summary() {
      return "Cuts the primary's power, promotes the next standby, and moves the entry's name to it.";
    }

    @Override
    public void perform(Operation<PostgresConfig> operation, Keys keys) {
      operation
          .programs(operation.entry())
          .forEach(program -> operation.command(program, new Moved(), Duration.ZERO));
    }
  }

  /** The primary of a term. */
  String primary(int term) {
    return entry + "-" + (term % hosts + 1);
  }

  /** The commands that precede a standby's server. */
  String follow(String host, MovingName name) {
    return FOLLOW.formatted(name.term(), slotOf(host), entry, KEEPALIVES);
  }

  private int numberOf(String host) {
    return Integer.parseInt(host.substring(entry.length() + 1));
  }

  private String slotOf(String host) {
    return "standby_" + numberOf(host);
  }

  /**
   * The settings of a host's start, which also hold after its promotion. Without the timeout, TCP's
   * backoff could keep a standby away for long after a partition. Without the keepalives, a primary
   * that loses power during the handshake would keep it away for two hours, as wal_receiver_timeout
   * applies only while it streams (measured on PostgreSQL 15.18).
   */
  Map<String, String> settings(String host, boolean isPrimary) {
    Map<String, String> all = new TreeMap<>();
    all.put("wal_receiver_timeout", "5s"); // these two are the defaults of CloudNativePG 1.24
    all.put("wal_sender_timeout", "5s");
    all.put("wal_retrieve_retry_interval", "1s"); // a guess
    if (!isPrimary) { // it would stream from itself until it is promoted
      all.put("primary_slot_name", slotOf(host));
      all.put(
          "primary_conninfo",
          "host=%s application_name=%s tcp_user_timeout=5000 %s"
              .formatted(entry, host, KEEPALIVES));
    }
    all.put("synchronous_standby_names", isSynchronous ? '"' + primary(numberOf(host)) + '"' : "");
    return all;
  }
}

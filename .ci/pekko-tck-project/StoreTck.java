import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.cascade.models.pekko.adapter.StoreClient;
import dev.cascade.models.pekko.store.StoreReply;
import dev.cascade.models.pekko.store.StoreRequest;
import dev.cascade.models.pekko.store.Tables;
import dev.cascade.models.pekko.store.plugin.StoreJournal;
import dev.cascade.models.pekko.store.plugin.StoreSnapshots;
import dev.cascade.node.ReplyTo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.persistence.CapabilityFlag;
import org.apache.pekko.persistence.japi.journal.JavaJournalSpec;
import org.apache.pekko.persistence.japi.snapshot.JavaSnapshotStoreSpec;

/** Pekko's TCK, with all of its optional tests, on the store's plugins and tables. */
public final class StoreTck {
  private static final Config CONFIG =
      ConfigFactory.parseString(
          """
      pekko.persistence.journal.plugin = journal
      pekko.persistence.snapshot-store.plugin = snapshots
      journal.class = "StoreTck$Journal"
      snapshots.class = "StoreTck$Snapshots"
      """);

  private StoreTck() {}

  public static final class JournalSuite extends JavaJournalSpec {
    public JournalSuite() {
      super(CONFIG);
    }

    @Override
    public CapabilityFlag supportsMetadata() {
      return CapabilityFlag.on();
    }
  }

  public static final class SnapshotSuite extends JavaSnapshotStoreSpec {
    public SnapshotSuite() {
      super(CONFIG);
    }

    @Override
    public CapabilityFlag supportsMetadata() {
      return CapabilityFlag.on();
    }
  }

  public static final class Journal extends StoreJournal {
    public Journal(Config section) {
      super(section, new DirectClient());
    }
  }

  public static final class Snapshots extends StoreSnapshots {
    public Snapshots(Config section) {
      super(section, new DirectClient());
    }
  }

  /** Reaches the tables on another thread, in place of the emulated network. */
  private static final class DirectClient implements StoreClient {
    private final Tables tables = new Tables();

    @Override
    public CompletionStage<StoreReply> send(
        Function<ReplyTo, StoreRequest> request, Duration timeout) {
      return CompletableFuture.completedFuture(request.apply(null)).thenApplyAsync(this::apply);
    }

    private synchronized StoreReply apply(StoreRequest request) {
      return tables.apply(request, conflict -> {});
    }

    @Override
    public String host() {
      return "tck";
    }

    @Override
    public long runNanos() {
      return System.nanoTime();
    }

    @Override
    public long epochMillis() {
      return System.currentTimeMillis();
    }
  }
}

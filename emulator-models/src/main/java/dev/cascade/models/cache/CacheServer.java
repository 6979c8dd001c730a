package dev.cascade.models.cache;

import static dev.cascade.models.call.LookAside.DELETE_PREFIX;
import static dev.cascade.models.call.LookAside.GET_PATH;
import static dev.cascade.models.call.LookAside.SET_PATH;

import dev.cascade.models.call.CallClient;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ClientConnections;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.Sessions;
import dev.cascade.models.memcache.CacheGet;
import dev.cascade.models.memcache.CacheItem;
import dev.cascade.models.memcache.CacheSet;
import dev.cascade.models.memcache.CacheStored;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Levels;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Request handling on the threads of one cache server. */
final class CacheServer implements WorkerPool.Service<WireRequest> {

  /** Size of a value that a direct call stores: a guess, as for an origin's items. */
  static final int VALUE_BYTES = 1_000;

  private static final List<WorkerPool.Kind> KINDS =
      List.of(WorkerPool.Kind.of("get"), WorkerPool.Kind.of("set"));

  private final Env<?> env;
  private final CacheConfig config;
  private final CacheMeter meter;
  private final ClientConnections clients;
  private final ItemStore store;
  private final MemoryAccount memory;
  private final Levels levels;
  private final RandomStream gets;
  private final RandomStream sets;
  private final @Nullable ActorRef<Fetcher.Command> fetcher;

  private long chargedBytes;

  private CacheServer(Env<?> env, String cache, CacheConfig config, @Nullable Upstream upstream) {
    this.env = env;
    this.config = config;
    this.meter = new CacheMeter(env.metrics(), cache, env.self().topProcess());
    this.clients = new ClientConnections(env);
    this.store =
        new ItemStore(
            config.maxMemory().bytes(),
            (int) config.itemOverhead().bytes(),
            config.eviction(),
            env.random("eviction"));
    this.memory = MemoryAccount.open(env, config.memory());
    this.levels = new Levels(env, cache, config.levels(), null, memory, () -> Volume.of(env));
    this.gets = env.random("get");
    this.sets = env.random("set");
    this.fetcher =
        config.origin() == null || upstream == null
            ? null
            : fetcher(cache, config.origin(), upstream);
  }

  private ActorRef<Fetcher.Command> fetcher(String cache, Origin origin, Upstream upstream) {
    // Room for the waiting requests plus as many background refreshes.
    int fetches = 2 * origin.maxFetching();
    ActorRef<CallClient.Command> client =
        env.spawn(
            "call-" + origin.call().actorName(),
            CallClient.spec(env, cache, env.self().topProcess(), origin.call(), fetches, upstream));
    Fetcher.Sink sink =
        new Fetcher.Sink() {
          @Override
          public void put(long item, long lifeNanos) {
            CacheServer.this.put(item, lifeNanos);
          }

          @Override
          public void failed(long item) {
            store.failed(item);
          }
        };
    return env.spawn("fetcher", Fetcher.spec(origin, client.narrow(), meter, sink));
  }

  /**
   * Returns the process spec of a server.
   *
   * @param cache metric label shared by all replicas
   * @param upstream the origin's addresses; null for a look-aside cache
   */
  static ProcessSpec<WireRequest> spec(
      String cache, CacheConfig config, @Nullable Upstream upstream) {
    return new WorkerPool<WireRequest>(
            config.threads(),
            config.queue(),
            new WorkerPool.Names("cache", "command", List.of("cache", cache)),
            env -> new CacheServer(env, cache, config, upstream))
        .spec();
  }

  @Override
  public List<WorkerPool.Kind> kinds() {
    return KINDS;
  }

  @Override
  public @Nullable WireRequest accept(Object message) {
    if (!(message instanceof WireMessage wire && ClientConnections.isKept(wire))) {
      return (WireRequest) message;
    }
    int before = clients.size();
    HttpRequest request = clients.acceptOrReset(wire);
    levels.connected(clients.size() - before);
    return request;
  }

  @Override
  public int kindOf(WireRequest request) {
    return isSet(request) ? 1 : 0;
  }

  @Override
  public Cost cost(WireRequest request) {
    long cpu =
        isSet(request) ? config.setCpu().sampleNanos(sets) : config.getCpu().sampleNanos(gets);
    return env.slowdown(request).first(levels.slowdown(path(request)).stretch(new Cost(cpu, 0)));
  }

  /** The path by which levels know a request. */
  private static String path(WireRequest request) {
    if (request instanceof HttpRequest http) {
      return http.path();
    }
    return request instanceof CacheSet ? SET_PATH : GET_PATH;
  }

  @Override
  public void inFlight(int requests) {
    memory.inFlight(requests);
  }

  @Override
  public void serve(WireRequest request, WorkerPool.Worker worker) {
    if (levels.reject(path(request))) {
      if (request instanceof CacheSet) {
        worker.env().reply(request.replyTo(), new CacheStored(false));
      } else {
        reject(request, worker.env());
      }
      return;
    }
    memory.served();
    levels.served(path(request), 1);
    if (request instanceof CacheGet get) {
      CacheItem item = get(get.key(), get.vivifyNanos(), get.recacheNanos());
      worker.env().reply(get.replyTo(), item);
    } else if (request instanceof CacheSet set) {
      boolean stored = put(set.key(), set.valueBytes(), set.ttlNanos());
      worker.env().reply(set.replyTo(), new CacheStored(stored));
    } else if (request instanceof HttpRequest http) {
      if (http.path().equals(Sessions.LOGIN)) {
        worker.env().reply(http.replyTo(), HttpResponse.OK);
      } else if (config.origin() == null) {
        serveDirectly(http, worker.env());
      } else {
        serve(http, worker.env());
      }
    }
  }

  private boolean isSet(WireRequest request) {
    return request instanceof CacheSet
        || (request instanceof HttpRequest http && isSet(config, http.path()));
  }

  /** Whether a call of this path stores or deletes an item. */
  static boolean isSet(CacheConfig config, String path) {
    return config.origin() == null && (path.equals(SET_PATH) || path.startsWith(DELETE_PREFIX));
  }

  /** As in Redis, a miss is an answer, and a write that finds no room is an error. */
  private void serveDirectly(HttpRequest request, Env<?> thread) {
    long key = Hash64.combine(Hash64.of(SET_PATH), askedKey(request));
    if (request.path().startsWith(DELETE_PREFIX)) {
      long items = Hash64.of(request.path().substring(DELETE_PREFIX.length()));
      meter.deleted(store.delete(Hash64.combine(items, askedKey(request))));
      noteItems();
      thread.reply(request.replyTo(), HttpResponse.OK);
    } else if (isSet(request)) {
      boolean stored = put(key, VALUE_BYTES, CacheSet.FOR_EVER);
      thread.reply(request.replyTo(), stored ? HttpResponse.OK : HttpResponse.SERVER_ERROR);
    } else {
      CacheItem item = get(key, 0, 0);
      int bytes = item.found() ? item.valueBytes() : 0;
      thread.reply(request.replyTo(), new HttpResponse(HttpResponse.OK.status(), bytes));
    }
  }

  private static long askedKey(HttpRequest request) {
    return request.key() == HttpRequest.UNKNOWN ? 0 : request.key();
  }

  /** Serves an HTTP request from the cache or, on a miss, from the origin. */
  private void serve(HttpRequest request, Env<?> thread) {
    long asked = askedKey(request);
    long key = Hash64.combine(Hash64.of(request.path()), asked);
    Origin origin = config.origin();
    long stale =
        origin == null || origin.staleWhileRevalidate() == null
            ? 0
            : origin.staleWhileRevalidate().toNanos();
    CacheItem item = get(key, 0, stale);
    if (item.found()) {
      thread.reply(
          request.replyTo(), new HttpResponse(HttpResponse.OK.status(), item.valueBytes()));
      if (item.won() && fetcher != null) {
        fetcher.tell(new Fetcher.Refresh(key, asked));
      }
    } else if (fetcher != null) {
      fetcher.tell(new Fetcher.Fetch(key, asked, request));
    } else {
      thread.reply(request.replyTo(), HttpResponse.NOT_FOUND);
    }
  }

  private CacheItem get(long key, long vivifyNanos, long recacheNanos) {
    CacheItem item = store.get(key, vivifyNanos, recacheNanos, config.expiryClock().nanos(env));
    meter.got(item.found());
    noteItems();
    return item;
  }

  private void put(long key, long ttlNanos) {
    Origin origin = config.origin();
    if (origin != null) {
      put(key, (int) origin.itemSize().bytes(), ttlNanos);
    }
  }

  private boolean put(long key, int valueBytes, long ttlNanos) {
    long expires =
        ttlNanos == CacheSet.FOR_EVER
            ? CacheSet.FOR_EVER
            : config.expiryClock().nanos(env) + ttlNanos;
    boolean stored = store.put(key, valueBytes, expires);
    meter.put(stored);
    noteItems();
    return stored;
  }

  private void noteItems() {
    meter.holds(store);
    long more = store.bytes() - chargedBytes;
    chargedBytes = store.bytes();
    memory.change(more);
    levels.stored(store.size());
  }

  @Override
  public void reject(WireRequest request, Env<?> queue) {
    if (request instanceof HttpRequest) {
      queue.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
    } else {
      queue.refuse(request, "rejected");
    }
  }
}

package dev.cascade.models.service;

import dev.cascade.models.call.CallClients;
import dev.cascade.models.call.CallPlan;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.MemoryAccount;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The part of a server that each worker has for itself: clients, event loops, jobs and memory. */
final class WorkerProcess {
  private final Env<?> env;
  private final String service;
  private final List<Endpoint> endpoints;
  private final MemoryAccount memory;
  private final List<CallPlan> calls = new ArrayList<>(); // per endpoint
  private final @Nullable EventLoops loops; // only if an endpoint blocks
  private @Nullable ActorRef<Job> leaks; // only if an endpoint leaks jobs

  /**
   * Starts the clients of all calls, as children of the env's actor.
   *
   * @param process the label {@code process} of their gauges
   */
  WorkerProcess(
      Env<?> env,
      String service,
      String process,
      ServerConfig config,
      Function<String, Upstream> upstreams,
      MemoryAccount memory) {
    this.env = env;
    this.service = service;
    this.endpoints = config.endpoints();
    this.memory = memory;
    this.loops =
        endpoints.stream().anyMatch(Endpoint::blocking) ? new EventLoops(config.threads()) : null;
    CallClients clients =
        new CallClients(env, service, process, config.placesPerWorker(), upstreams)
            .charging(memory);
    endpoints.forEach(endpoint -> calls.add(clients.start(endpoint.calls())));
    for (int kind = 0; kind < endpoints.size(); kind++) {
      String pool = endpoints.get(kind).transaction();
      if (pool != null) {
        calls.set(kind, clients.inTransaction(calls.get(kind), pool));
      }
    }
  }

  /** Starts these jobs, and prepares for those that requests leak. */
  void startJobs(List<Job> jobs, Address server) {
    jobs.forEach(
        job -> env.spawn("job-" + job.name(), JobRunner.spec(service, server, job, memory)));
    if (endpoints.stream().anyMatch(endpoint -> endpoint.leakedJob() != null)) {
      leaks = env.spawn("leaked-jobs", JobRunner.leaks(service, server, memory));
    }
  }

  /** The calls of the endpoint with this index. */
  CallPlan calls(int kind) {
    return calls.get(kind);
  }

  /** Its event loops; null unless an endpoint blocks. */
  @Nullable EventLoops loops() {
    return loops;
  }

  /** Takes the memory of a request that begins. */
  void begin(Endpoint endpoint) {
    memory.change(endpoint.extraMemory().bytes());
  }

  /** Frees the memory of a request that is served, and keeps what it leaks. */
  void served(Endpoint endpoint) {
    memory.change(-endpoint.extraMemory().bytes());
    memory.served();
    if (leaks != null && endpoint.leakedJob() != null) {
      leaks.tell(endpoint.leakedJob());
    }
  }

  /** Frees the memory of its requests, jobs and leaks. */
  void ended() {
    memory.freeAll();
  }
}

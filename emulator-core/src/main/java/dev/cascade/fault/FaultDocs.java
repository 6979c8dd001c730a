package dev.cascade.fault;

/** Descriptions of the keys that several faults share. */
final class FaultDocs {
  static final String TARGET =
      "Entry, host, zone (zone:a), deployment (cluster/web) or process that the fault affects.";
  static final String HOSTS = "Entry, host or zone (zone:a) whose hosts the fault affects.";
  static final String AGAINST =
      "The other end of the links, written as a target. If absent, everything outside the target.";
  static final String SERVER =
      "Entry, host, zone (zone:a), deployment (cluster/web) or process that gets the requests.";
  static final String CALLER =
      "The caller whose requests are affected, written as a target. If absent, all callers.";
  static final String PATH =
      "Path or pattern of the affected requests, which may begin with a method: POST /orders. If absent, all requests but health checks and probes.";
  static final String SHARE = "Share of these requests that the fault affects, drawn for each.";
  static final String COUNT =
      "Number of requests that the fault affects in all, the next ones; no limit if absent. A run with it uses one shard.";
  static final String DIRECTION =
      "Direction of the affected messages: to the target, from the target, or both.";
  static final String DURATION =
      "Time after which the fault is undone. If absent, it is not undone by itself.";

  static final String CONNECTION_END = "Entry, host or zone (zone:a) at one end of the connection.";
  static final String OTHER_END = "The other end, written as a target. If absent, any other host.";
  static final String MOMENT =
      "Moment at which it breaks: the next write of a client (before-request) or of a server (before-reply, mid-reply), or at once if one is idle.";
  static final String WAIT = "Time for which the fault waits to meet something.";

  private FaultDocs() {}
}

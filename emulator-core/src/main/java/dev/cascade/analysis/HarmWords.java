package dev.cascade.analysis;

import dev.cascade.node.MetricInfo.Role;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.FailingCall;
import dev.cascade.run.result.LoadRequests;
import dev.cascade.run.result.LoadRequests.Latency;
import dev.cascade.run.result.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The harm to users as plain sentences. */
final class HarmWords {
  private static final int LOADS_TOLD = 4;

  /** Share of failures below which the latency is told too. */
  static final double FEW_FAILURES = 0.1;

  /** Fewer failures than this are told by their number. */
  static final int COUNTED = 10;

  /** A stall is told beside failures if it began this long before them. */
  private static final Duration STALL_TOLD = Duration.ofSeconds(10);

  private final RunSeries run;
  private final boolean namesLoads;
  private final String requests;

  HarmWords(RunSeries run) {
    this.run = run;
    this.namesLoads = run.loads().size() > 1;
    this.requests = noun(run) + "s";
  }

  /** The thing that the run's loads send, in the singular. */
  static String noun(RunSeries run) {
    return run.byNode(Role.USER_REQUESTS).isEmpty() ? "message" : "request";
  }

  List<String> of(Episode episode) {
    String when = Words.period(episode.from(), episode.to(), episode.lastsToEnd());
    if (episode.messages() != null) {
      return messages(episode.messages(), when);
    }
    List<String> sentences = new ArrayList<>();
    Episode.Stall stall = episode.stall();
    if (episode.kind() == Episode.Kind.LATENCY) {
      LoadRequests worst =
          Collections.max(episode.byLoad(), Comparator.comparing(HarmWords::slowdown));
      if (stall != null) {
        sentences.add(stall(stall, episode));
        if (!isSlow(worst)) {
          return sentences;
        }
      }
      sentences.add(
          "Requests%s were slow %s: %s%s."
              .formatted(
                  episode.byLoad().size() > 1 ? of(episode.loads()) : of(worst),
                  when,
                  episode.byLoad().size() > 1 ? "for " + name(worst) + ", " : "",
                  latency(worst)));
      if (episode.failed() > 0) {
        sentences.add("%s of them failed.".formatted(Words.count(episode.failed())));
      }
      return sentences;
    }
    List<LoadRequests> failing =
        episode.byLoad().stream()
            .filter(load -> load.failed() > 0)
            .sorted(Comparator.comparing(load -> -load.failedShare()))
            .toList();
    sentences.add(failures(failing, episode.from(), when));
    Duration slowFrom = episode.slowFrom();
    if (stall != null && stall.from().plus(STALL_TOLD).compareTo(episode.from()) <= 0) {
      sentences.add(stall(stall, episode));
    }
    if (slowFrom != null && (stall == null || slowFrom.compareTo(stall.from()) < 0)) {
      sentences.add("Requests had been slow since %s.".formatted(Words.time(slowFrom)));
    }
    Duration lastFailure = episode.lastFailure();
    if (lastFailure != null) {
      sentences.add(
          "The last of these failures was at %s; then requests were only slow."
              .formatted(Words.time(lastFailure)));
    }
    episode.byLoad().stream()
        .filter(load -> load.failedShare() < FEW_FAILURES && isSlow(load))
        .findFirst()
        .ifPresent(
            load -> sentences.add("Requests%s were slow: %s.".formatted(of(load), latency(load))));
    return sentences;
  }

  private static List<String> messages(Episode.Messages messages, String when) {
    String backlog =
        "up to %s waited, the oldest for at least %s"
            .formatted(messageCount(messages.mostWaiting()), Words.time(messages.longestWait()));
    String delay = "There was a backlog in `%s` %s: %s.".formatted(messages.node(), when, backlog);
    if (messages.lost() == 0) {
      return List.of(delay);
    }
    List<String> fates = new ArrayList<>();
    if (messages.lost() > messages.deadLetters()) {
      fates.add("lost " + messageCount(messages.lost() - messages.deadLetters()));
    }
    if (messages.deadLetters() > 0) {
      fates.add(
          "moved %s to its dead-letter queue".formatted(messageCount(messages.deadLetters())));
    }
    if (2 * messages.lost() < messages.late()) {
      return List.of(delay, "It also %s.".formatted(Words.listed(fates, "and")));
    }
    String loss = "`%s` %s %s.".formatted(messages.node(), Words.listed(fates, "and"), when);
    return messages.late() == 0
        ? List.of(loss)
        : List.of(loss, "It also had a backlog: %s.".formatted(backlog));
  }

  static String messageCount(long count) {
    return Words.count(count) + (count == 1 ? " message" : " messages");
  }

  private String stall(Episode.Stall stall, Episode episode) {
    boolean lastsToEnd = episode.lastsToEnd() && stall.to().equals(episode.to());
    return "Requests%s hung, and none succeeded %s."
        .formatted(of(List.of(stall.load())), Words.period(stall.from(), stall.to(), lastsToEnd));
  }

  private String failures(List<LoadRequests> failing, Duration from, String when) {
    boolean areTimeOuts = failing.stream().allMatch(load -> load.timedOut() == load.failed());
    String failed = areTimeOuts ? "timed out" : "failed";
    if (failing.size() == 1) {
      LoadRequests load = failing.get(0);

      return "%s%s %s %s%s.".formatted(part(load), of(load), failed, when, before(load, from));
    }
    return "Users' %s %s %s: %s.".formatted(requests, failed, when, shares(failing));
  }

  /** The share before an episode counts only from the previous one; says so where it matters. */
  private String before(LoadRequests load, Duration from) {
    Double share = load.failedShareBefore();
    if (share == null) {
      return "";
    }
    Span earlier = run.span(Duration.ZERO, from);
    UserRequests all = run.only(load.path()).requests(List.of(load.load()));
    double ever =
        (double) all.failed(earlier.after(), earlier.last())
            / Math.max(1, all.ended(earlier.after(), earlier.last()));
    return " (%s failed %s)"
        .formatted(Words.percent(share), ever == share ? "before" : "since the previous incident");
  }

  String part(LoadRequests load) {
    if (load.failed() < COUNTED) {
      return "%d of %s %s".formatted(load.failed(), Words.count(load.requests()), requests);
    }
    String share = Words.percent(load.failedShare());
    return load.failed() == load.requests()
        ? "All " + requests
        : "%s%s of %s"
            .formatted(
                share.substring(0, 1).toUpperCase(Locale.ROOT), share.substring(1), requests);
  }

  static String shares(List<LoadRequests> loads) {
    List<String> parts = new ArrayList<>();
    loads.stream()
        .limit(LOADS_TOLD)
        .forEach(one -> parts.add(Words.percent(one.failedShare()) + " of " + name(one)));
    if (loads.size() > LOADS_TOLD) {
      parts.add("some of %d more".formatted(loads.size() - LOADS_TOLD));
    }
    return Words.listed(parts, "and");
  }

  private static String name(LoadRequests load) {
    return "`" + load.load() + "`" + (load.path() == null ? "" : " " + load.path());
  }

  String of(LoadRequests load) {
    return of(List.of(load.load())) + (load.path() == null ? "" : " for " + load.path());
  }

  String of(List<String> loads) {
    return !namesLoads
        ? ""
        : loads.size() > LOADS_TOLD
            ? " of %d loads".formatted(loads.size())
            : " of " + Words.names(loads, "and");
  }

  static boolean isSlow(LoadRequests load) {
    Latency usual = load.usualLatency();
    return usual != null && Judge.isSlow(load.latency(), usual);
  }

  static double slowdown(LoadRequests load) {
    Latency now = load.latency();
    Latency usual = load.usualLatency();
    return now == null || usual == null ? 0 : now.p95Seconds() - usual.p95Seconds();
  }

  /** The median if it has moved, or else the tail. */
  private static String latency(LoadRequests load) {
    Latency now = Objects.requireNonNull(load.latency());
    Latency usual = Objects.requireNonNull(load.usualLatency());
    return Judge.isMedianSlow(now, usual)
        ? "the median was %s (usually %s)"
            .formatted(Words.seconds(now.medianSeconds()), Words.seconds(usual.medianSeconds()))
        : "the 95th percentile was %s (usually %s)"
            .formatted(Words.seconds(now.p95Seconds()), Words.seconds(usual.p95Seconds()));
  }

  /**
   * The failures outside of episodes.
   *
   * @param hasEpisodes whether episodes are told before them
   */
  List<String> of(Answer.Steady steady, boolean hasEpisodes) {
    List<LoadRequests> loads = steady.byLoad();
    LoadRequests first = loads.get(0);
    String some =
        loads.size() == 1
            ? part(first) + of(List.of(first.load())) + " failed"
            : "Some %s failed (%s)".formatted(requests, shares(loads));
    if (hasEpisodes) {
      return List.of(some + " at other times.");
    }
    long failed = loads.stream().mapToLong(LoadRequests::failed).sum();
    List<String> sentences = new ArrayList<>();
    sentences.add(
        some + (failed < COUNTED ? ", too few to tell an incident from chance." : spread(loads)));
    Resource resource = steady.resource();
    FailingCall call = steady.failingCall();
    if (resource != null) {
      sentences.add(resource(resource));
    }
    if (call != null) {
      sentences.add(call(call));
    }
    return sentences;
  }

  /** Failures are told as steady only if the first and the last quarter of the run have some. */
  private String spread(List<LoadRequests> loads) {
    Span measured = run.measured();
    Span failing =
        FailureLevels.trimmed(
            run.requests(loads.stream().map(LoadRequests::load).toList()), measured);
    int calm = Math.max(failing.after() - measured.after(), measured.last() - failing.last());
    return 4 * calm <= measured.ticks()
        ? " throughout the run, with no beginning or end."
        : ", scattered between %s and %s."
            .formatted(Words.time(run.time(failing.after())), Words.time(run.time(failing.last())));
  }

  static String resource(Resource resource) {
    return "The bottleneck was %s.".formatted(resource.words());
  }

  static String call(FailingCall call) {
    return "The failing call: %s to %s%s (%s failed, mostly with the outcome `%s`)."
        .formatted(
            call.caller(),
            call.target(),
            call.path() == null ? "" : " " + call.path(),
            Words.percent(call.failedShare()),
            call.outcome());
  }
}

package dev.cascade.models.recount;

import static dev.cascade.models.recount.Mismatch.require;
import static dev.cascade.models.recount.Mismatch.requireAny;

import dev.cascade.metrics.Series;
import dev.cascade.models.recount.Printed.Token;
import dev.cascade.models.recount.Printed.Unit;
import dev.cascade.node.MetricInfo.Role;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import dev.cascade.run.result.LoadRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recounts a line of harm over the period that it prints. */
record HarmCheck(StoredRun run, Episode episode, Line line) {
  /** Harm that returns within this time is the same episode. */
  private static final Duration GAP = Duration.ofSeconds(9);

  private Printed text() {
    return new Printed(line.text());
  }

  /** Requires that an episode begins and ends with harm, and leaves out no failures beside it. */
  static void bounds(StoredRun run, Episode episode) {
    if (episode.kind() == Episode.Kind.VIOLATION) {
      return;
    }
    List<Period> ticks = run.ticks(new Period(episode.from(), episode.to()));
    require(
        isHarmed(run, episode, ticks.get(0), episode.kind() == Episode.Kind.LATENCY),
        "its first tick has no harm");
    require(
        episode.lastsToEnd()
            ? episode.to().equals(run.end())
            : isHarmed(run, episode, ticks.get(ticks.size() - 1), true),
        "its last tick has no harm");
    Duration lastFailure = episode.lastFailure();
    require(
        lastFailure == null
            || isHarmed(
                run, episode, new Period(lastFailure.minus(run.tick()), lastFailure), false),
        "nothing fails at its last failure");
    Duration slow = episode.slowFrom();
    require(
        slow == null || isHarmed(run, episode, new Period(slow, slow.plus(run.tick())), true),
        "its first slow tick has no harm");
    if (isOfFailures(episode)) {
      for (LoadRequests load : episode.byLoad()) {
        requireCalm(run, episode, load, episode.from().minus(GAP));
        requireCalm(run, episode, load, episode.to());
        if (lastFailure != null) {
          requireCalm(run, episode, load, lastFailure);
        }
      }
      require(
          !episode.lastsToEnd()
              || episode.byLoad().stream().anyMatch(load -> suffersToEnd(run, load)),
          "requests are served well before the run ends");
    }
  }

  static boolean isOfFailures(Episode episode) {
    return episode.kind() == Episode.Kind.ERRORS || episode.kind() == Episode.Kind.TIMEOUTS;
  }

  /** Failures beside an episode belong to another one, or are as few as usual, given chance. */
  private static void requireCalm(
      StoredRun run, Episode episode, LoadRequests load, Duration from) {
    List<Period> ticks = run.measuredTicks(from, from.plus(GAP));
    for (Episode other : run.answer().episodes()) {
      if (other.loads().contains(load.load())
          && !other.byLoad().isEmpty()
          && !other.equals(episode)) {
        ticks.removeIf(
            tick -> new Period(other.from(), other.to()).contains(tick.from().toNanos()));
      }
    }
    Requests requests = new Requests(run, List.of(load.load()), load.path());
    double ended = ticks.stream().mapToDouble(requests::ended).sum();
    double failed = ticks.stream().mapToDouble(requests::failed).sum();
    double usual = load.usualFailedShare() * ended;
    require(
        failed <= usual + Math.min(usual, 0.1 * ended) || failed < usual + 5 + 4 * Math.sqrt(usual),
        "%s of %s requests of %s fail outside of it, from %s",
        failed,
        ended,
        load.load(),
        from);
  }

  /** Whether a load suffers up to the last two seconds, or is not served after its last harm. */
  private static boolean suffersToEnd(StoredRun run, LoadRequests load) {
    Requests requests = new Requests(run, List.of(load.load()), load.path());
    for (Period tick : run.ticks(run.measured())) {
      Period rest = new Period(tick.to(), run.end());
      boolean isLate = rest.seconds() <= Math.max(2, tick.seconds()) || requests.served(rest) == 0;
      if (isLate && suffers(run, load, tick)) {
        return true;
      }
    }
    return false;
  }

  /** Whether requests fail, hang, or are slow as the manual defines it. */
  static boolean suffers(StoredRun run, LoadRequests load, Period tick) {
    Requests requests = new Requests(run, List.of(load.load()), load.path());
    LoadRequests.Latency usual = load.usualLatency();
    return requests.failed(tick) > 0
        || requests.hang(tick)
        || (usual != null
            && (requests.percentile(95, tick) > slower(usual.p99Seconds())
                || requests.percentile(50, tick)
                    > Math.max(slower(usual.medianSeconds()), usual.p95Seconds())));
  }

  static double slower(double seconds) {
    return Math.max(2 * seconds, seconds + 0.1);
  }

  private static boolean isHarmed(
      StoredRun run, Episode episode, Period tick, boolean countsWaits) {
    Episode.Messages messages = episode.messages();
    if (messages != null) {
      List<String> node = List.of(messages.node());
      return run.increase(run.series(Role.MESSAGES_LOST, node), tick) > 0
          || run.increase(run.series(Role.DEAD_LETTERS, node), tick) > 0
          || run.levels(run.series(Role.MESSAGES_WAITING, node), tick.to()).getSum() > 0;
    }
    for (LoadRequests load : episode.byLoad()) {
      Requests requests = new Requests(run, List.of(load.load()), load.path());
      LoadRequests.Latency usual = load.usualLatency();
      boolean isSlow =
          usual != null
              && (requests.percentile(50, tick) > usual.medianSeconds()
                  || requests.percentile(95, tick) > usual.p95Seconds());

      if (requests.failed(tick) > 0 || (countsWaits && (isSlow || requests.hang(tick)))) {
        return true;
      }
    }
    return false;
  }

  void check() {
    Episode.Messages messages = episode.messages();
    require(
        (messages != null) == (line.label() == Label.BACKLOG || line.label() == Label.LOST),
        "it is another kind of harm");
    if (messages != null) {
      messages(List.of(messages.node()));
      return;
    }
    if (text().says("% of ``")) {
      shares(period());
    } else {
      requests(subject(line.text()), period());
    }
  }

  /** The loads that some words name, or else those of the episode, with the path that they name. */
  private Requests subject(String words) {
    List<String> loads = episode.loads().stream().filter(new Printed(words)::names).toList();
    Matcher path = Pattern.compile(" (/[^ ,:]*)").matcher(words);
    return new Requests(
        run, loads.isEmpty() ? episode.loads() : loads, path.find() ? path.group(1) : null);
  }

  /** The printed period; a line without one is about the episode, or about its failures. */
  private Period period() {
    List<Token> times = text().open(Unit.SECONDS);
    if (times.isEmpty()) {
      return new Period(
          episode.from(), Objects.requireNonNullElse(episode.lastFailure(), episode.to()));
    }
    return new Period(
        exact(times.get(0)),
        times.size() > 1
            ? exact(times.get(1))
            : text().says("until none is sent") ? episode.to() : run.end());
  }

  /** The times that {@link #bounds} has checked. */
  private List<Duration> bounds() {
    return Stream.of(episode.from(), episode.to(), episode.slowFrom(), episode.lastFailure())
        .filter(Objects::nonNull)
        .toList();
  }

  private Duration exact(Token time) {
    return bounds().stream()
        .filter(one -> time.rounds(one.toNanos() / 1e9))
        .findFirst()
        .orElse(Duration.ofNanos(Math.round(time.value() * 1e9)));
  }

  private Printed withoutTimes(Period period) {
    Printed text = text();
    text.accept(period.from());
    text.accept(period.to());
    return text;
  }

  private void shares(Period period) {
    Printed text = withoutTimes(period);
    require(
        bounds().containsAll(List.of(period.from(), period.to())),
        "it is not the episode's period");
    int told = 0;
    for (; text.has(Unit.SHARE); told++) {
      text.expect(Unit.SHARE, subject(text.wordsOfNext(Unit.SHARE)).failedShare(period));
    }
    int failing = 0;
    for (LoadRequests load : episode.byLoad()) {
      failing += new Requests(run, List.of(load.load()), load.path()).failed(period) > 0 ? 1 : 0;
    }
    text.accept(Unit.PLAIN, failing - told - 1); // the worst has its own line
    new Printed(line.figure()).requireNoneOpen();
    text.requireNoneOpen();
  }

  private void requests(Requests requests, Period period) {
    Printed text = withoutTimes(period);
    Printed figure = new Printed(line.figure());
    if (line.label() == Label.SLOW) {
      require(
          bounds().contains(period.from())
              && (bounds().contains(period.to()) || !text().says(" to ")),
          "it is not the episode's period");
      latency(requests, period, figure);
    } else {
      failures(requests, period, text);
      if (figure.has(Unit.SHARE)) {
        require(figure.has(Unit.SECONDS), "the earlier share has no period");
        Duration length = exact(figure.open(Unit.SECONDS).get(0));
        figure.expect(length);
        require(length.compareTo(period.from()) <= 0, "its period begins before the run");
        figure.expect(
            Unit.SHARE,
            requests.failedShare(new Period(period.from().minus(length), period.from())));
      }
    }
    if (text.says("\\d loads")) {
      text.expect(Unit.PLAIN, episode.loads().size());
    }
    text.requireNoneOpen();
    figure.requireNoneOpen();
  }

  private void failures(Requests requests, Period period, Printed text) {
    List<Period> ticks = run.ticks(period);
    require(!ticks.isEmpty(), "its period is not in the run");
    Period before = new Period(period.from().minus(run.tick()), period.from());
    Period after = new Period(period.to(), period.to().plus(run.tick()));
    boolean isTotal = !text.has(Unit.SHARE) && !text.says("\\d of \\d");
    if (isTotal) {
      require(requests.served(period) == 0, "%s requests succeed", requests.served(period));
    } else if (text.has(Unit.SHARE)) {
      text.expect(Unit.SHARE, requests.failedShare(period));
    } else {
      text.expect(Unit.PLAIN, requests.failed(period));
      text.expect(Unit.PLAIN, requests.ended(period));
    }
    require(
        !text.says("time out") || requests.timedOut(period) == requests.failed(period),
        "not all failures are time-outs");
    boolean hangs = text.says("hang");
    boolean begins =
        hangs
            ? requests.hang(ticks.get(0)) && !requests.hang(before)
            : requests.failed(ticks.get(0)) > 0 && requests.failedShare(before) < 1;
    boolean ends =
        isTotal
            ? requests.failedShare(after) < 1
            : requests.ended(new Period(period.to(), episode.to())) == 0;
    ends &= requests.ended(hangs ? after : ticks.get(ticks.size() - 1)) > 0;
    if (episode.kind() == Episode.Kind.LATENCY && !isTotal) {
      require(
          requests.failed(period) == requests.failed(new Period(episode.from(), episode.to()))
              && requests.failed(ticks.get(0)) > 0
              && requests.failed(ticks.get(ticks.size() - 1)) > 0,
          "it is not the time from the first failure to the last");
      return;
    }
    require(bounds().contains(period.from()) || (isTotal && begins), "it does not begin then");
    require(bounds().contains(period.to()) || ends, "it does not end then");
  }

  private void latency(Requests requests, Period period, Printed figure) {
    if (!figure.has(Unit.SECONDS)) {
      return;
    }
    int percent = figure.says("p95") ? 95 : 50;
    requireAny(
        new Calm(run, episode).latencies(requests, percent),
        usual -> figure.expect(Unit.SECONDS, usual));
    figure.expect(Unit.SECONDS, requests.percentile(percent, period));
  }

  private void messages(List<String> node) {
    Period period = new Period(episode.from(), episode.to());
    Printed text = new Printed(line.text() + " " + line.figure());
    if (text.says("from \\d")) {
      text.expect(period.from());
      require(
          text.accept(period.to()) || period.to().equals(run.end()), "it ends at %s", period.to());
    }
    if (line.label() == Label.LOST) {
      for (Role fate : List.of(Role.MESSAGES_LOST, Role.DEAD_LETTERS)) {
        double count = run.increase(run.series(fate, node), period);
        if (count > 0) {
          text.expect(Unit.PLAIN, count);
        }
      }
    } else if (text.has(Unit.PLAIN)) {
      List<Series> waiting = run.series(Role.MESSAGES_WAITING, node);
      text.expect(
          Unit.PLAIN,
          run.ticks(period).stream()
              .mapToDouble(tick -> run.levels(waiting, tick.to()).getSum())
              .max()
              .orElse(0));
    }
    if (text.has(Unit.SECONDS)) {
      text.expect(Unit.SECONDS, Math.floor(longestWait(node, period)));
    }
    text.requireNoneOpen();
  }

  /** The longest wait if messages leave in their order, and none comes back. */
  private double longestWait(List<String> node, Period period) {
    Map<List<String>, List<Series>> groups = new LinkedHashMap<>();
    for (Series one : run.series(Role.MESSAGES_WAITING, node)) {
      groups
          .computeIfAbsent(
              List.of(StoredRun.label(one, "topic"), StoredRun.label(one, "group")),
              any -> new ArrayList<>())
          .add(one);
    }
    double longest = 0;
    for (Map.Entry<List<String>, List<Series>> group : groups.entrySet()) {
      List<Series> arrivals = run.series(Role.MESSAGES_ACCEPTED, node);
      arrivals.removeIf(one -> !StoredRun.label(one, "topic").equals(group.getKey().get(0)));
      Duration oldest = Duration.ZERO;
      for (Period tick : run.ticks(new Period(Duration.ZERO, period.to()))) {
        double waiting = run.levels(group.getValue(), tick.to()).getSum();
        while (oldest.compareTo(tick.to()) < 0
            && run.increase(arrivals, new Period(oldest, tick.to())) >= waiting) {
          oldest = oldest.plus(run.tick());
        }
        if (period.contains(tick.from().toNanos())) {
          longest = Math.max(longest, new Period(oldest, tick.to()).seconds());
        }
      }
    }
    return longest;
  }
}

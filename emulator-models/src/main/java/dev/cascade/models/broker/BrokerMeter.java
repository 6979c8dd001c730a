package dev.cascade.models.broker;

import dev.cascade.node.Metrics;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The counters and gauges of one broker, created when they are first used. */
final class BrokerMeter {
  private final Metrics metrics;
  private final String broker;
  private final TreeMap<String, Metrics.Counter> counters = new TreeMap<>();
  private final TreeMap<String, Metrics.Gauge> gauges = new TreeMap<>();
  private final TreeMap<String, Long> sent = new TreeMap<>(); // end offset by partition and group

  BrokerMeter(Metrics metrics, String broker) {
    this.metrics = metrics;
    this.broker = broker;
  }

  Metrics.Counter counter(String name, String... labels) {
    return counters.computeIfAbsent(
        name + String.join(" ", labels), key -> metrics.counter(name, with(labels)));
  }

  Metrics.Gauge gauge(String name, String... labels) {
    return gauges.computeIfAbsent(
        name + String.join(" ", labels), key -> metrics.gauge(name, with(labels)));
  }

  private String[] with(String... labels) {
    List<String> all = new ArrayList<>(List.of("broker", broker));
    all.addAll(List.of(labels));
    return all.toArray(String[]::new);
  }

  /** Counts records that a group is sent, and those of them that it was sent before. */
  void sent(Wire.Fetch fetch, Wire.Records records) {
    String reader = fetch.topic() + "-" + records.partition() + " " + fetch.group();
    long before = sent.getOrDefault(reader, 0L);
    long end = records.first() + records.appendedNanos().count();
    long again = Math.max(0, Math.min(before, end) - records.first());
    counter("broker_records_out_total", "topic", fetch.topic(), "group", fetch.group())
        .add(records.appendedNanos().count());
    counter("broker_records_refetched_total", "topic", fetch.topic(), "group", fetch.group())
        .add(again);
    sent.put(reader, Math.max(before, end));
  }
}

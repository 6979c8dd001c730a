package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.fault.FaultKind;
import dev.cascade.fault.Target;
import dev.cascade.models.cache.CacheConfig;
import dev.cascade.models.cache.CacheModel;
import dev.cascade.node.JoinHost;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.Settings;
import dev.cascade.testkit.EmulationAssertions;
import java.io.IOException;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs on several hosts, under faults. */
@OnLinux
class NetworkScenarioTest {
  private static final Pattern RESULT = Pattern.compile(" *(\\d+)\\.\\d+s +(app-\\d) += (.*)");

  private static ScenarioBuilder scenario(int hosts, String program) {
    return Scenario.named("network")
        .duration(Duration.ofMinutes(20))
        .sampling(Duration.ofMinutes(1))
        .entry(Programs.of(hosts, NetworkPrograms.class, program).entry());
  }

  /** Adds faults such as {@code 5 Crash app-1, duration: 2s}, with semicolons between them. */
  private static ScenarioBuilder with(ScenarioBuilder scenario, String faults)
      throws ClassNotFoundException {
    for (String fault : faults == null ? new String[0] : faults.split("; ", -1)) {
      String[] words = fault.split(" ", 3);
      Class<? extends Record> type =
          Class.forName(Fault.class.getName() + "$" + words[1]).asSubclass(Record.class);
      scenario =
          scenario.at(
              Duration.ofSeconds(Long.parseLong(words[0])),
              words[1].toLowerCase(Locale.ROOT),
              (Fault) Settings.of(type, "{target: " + words[2] + "}"));
    }
    return scenario;
  }

  private static List<String> results(ScenarioBuilder scenario) {
    return results(Emulation.of(scenario).run());
  }

  public static void pollsForASecond() throws Exception {
    try (Selector selector = Selector.open()) {
      int polls = 0;
      for (long end = System.nanoTime() + 1_000_000_000; System.nanoTime() < end; polls++) {
        selector.selectNow();
      }
      System.out.println(polls < 20_000 ? "cheap" : polls + " polls");
    }
  }

  /**
   * Kafka's producer does that during a retry. Seven steps have 1,000 polls, and the others about
   * 10.
   */
  @Test
  void longBusyWaitOnASelectorTakesFewRounds() {
    assertThat(Programs.log(Programs.of(1, NetworkScenarioTest.class, "pollsForASecond")))
        .contains("app-1 cheap");
  }

  public static void selectsFor30Seconds() throws Exception {
    try (Selector selector = Selector.open()) {
      long start = System.nanoTime();
      selector.select(30_000);
      System.out.println((System.nanoTime() - start) / 1_000_000);
    }
  }

  /** Kafka's follower would wait for another timeout if it took exactly 30,000 ms. */
  @Test
  void longSelectEndsAThousandthLate() {
    assertThat(Programs.log(Programs.of(1, NetworkScenarioTest.class, "selectsFor30Seconds")))
        .contains("app-1 30030");
  }

  /** Each is the second, the host and the text. */
  private static List<String> results(RunResult run) {
    assertThat(run.end().failure()).isNull();
    assertThat(run.recording().messages().missing()).isZero();
    return run.recording().log().stream()
        .map(RESULT::matcher)
        .filter(Matcher::matches)
        .map(line -> line.replaceFirst("$1 $2 $3").replace("java.net.", ""))
        .toList();
  }

  private static long dropped(RunResult run, String reason) {
    return run.recording().messages().dropped().entrySet().stream()
        .filter(one -> one.getKey().reason().equals(reason))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private static String lastWord(String line) {
    return line.substring(line.lastIndexOf(' ') + 1);
  }

  /**
   * Lost bytes are sent again after 0.2, 0.4, 0.8, 1.6, 3.2 and 6.4 s, and timers are up to an
   * eighth late.
   */
  @Tag("incident")
  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      read          | 5 Crash app-1/app               | 5 app-2 -1
      read          | 5 Crash app-2/app               | 5 app-1 -1
      read          | 5 Crash app-1, duration: 2s     | ''
      read          | 5 Crash app-2                   | ''
      read          | 4 Partition app-1, duration: 3s; 5 Crash app-2/app | 8 app-1 -1
      lateWrite     | 8 Crash app-1/app               | 8 app-2 SocketException: Connection reset
      lateWrite     | 5 Crash app-1, duration: 3s     | 9 app-2 SocketException: Connection reset
      lateWrite     | 5 Partition app-1               | 9\\d\\d app-2 SocketException: Connection timed out
      lateWrite     | 5 Pause app-1/app               | ''
      writeAndExit  |                                 | 6 app-1 10000
      writeAndExit  | 5 Partition app-1, duration: 5s | 12 app-1 10000
      keepAlive     | 2 Pause app-1                   | ''
      keepAlive     | 2 Crash app-1                   | 14 app-2 SocketException: Connection timed out
      keepAlive     | 2 Crash app-1, duration: 1s     | 5 app-2 SocketException: Connection reset
      connect       | 5 Crash app-1/app               | (6 app-2 ConnectException: Connection refused;?){3}
      connect       | 5 Pause app-1/app               | 6 app-2 ok;6 app-2 ok;1[345]\\d app-2 ConnectException: Connection timed out
      connect       | 5 Partition app-1, duration: 3500ms | 9 app-2 ok;9 app-2 ok;.* timed out
      loopbackOnly  |                                 | 1 app-2 .* refused;1 app-2 .* Cannot assign requested address
      stalledReader |                                 | 1 app-2 part 1;21 app-2 part 2;21 app-1 60000
      timeWait      |                                 | 61 app-1 free
      carelessReader|                                 | \\d app-1 short read
      """)
  void peersSeeWhatLinuxShows(String program, String faults, String expected) throws Exception {
    assertThat(String.join(";", results(with(scenario(2, program), faults)))).matches(expected);
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void streamSurvivesLossAndDuplicatesOnAnyShards(long seed) throws Exception {
    ScenarioBuilder scenario =
        with(
            scenario(2, "stream").seed(seed).duration(Duration.ofMinutes(1)),
            "0 Loss app-1, loss: 10%; 0 Duplicate app-1, duplicate: 10%");
    RunResult one = Emulation.of(scenario).run();
    RunResult several =
        Emulation.of(scenario).options(RunOptions.DEFAULT.shards(3).checked(true)).run();
    List<String> sums = results(one).stream().map(NetworkScenarioTest::lastWord).toList();
    assertThat(sums).hasSize(2).containsOnly(sums.get(0));
    assertThat(results(several)).isEqualTo(results(one));
    assertThat(several.recording().traceHash()).isEqualTo(one.recording().traceHash());
  }

  @Tag("incident")
  @Test
  void searchKillsBetweenWritesAndLabelsTheBytes() throws IOException {
    Emulation emulation = Programs.emulation(Programs.of(2, NetworkPrograms.class, "twoWrites"));
    String failure =
        Programs.failureOf(
            () ->
                EmulationAssertions.assertThat(emulation)
                    .under(FaultKind.kills("app-2"))
                    .holdsIn(100));
    assertThat(failure)
        .contains(
            "half a message", "just before app-2 sends 1 B to :7000 by sender-7", "close to :7000");
    assertThat(Files.readString(Path.of(URI.create(lastWord(failure)))))
        .contains("1 B to :7000 by sender-7");
  }

  @Test
  void refusesSocketToAnotherModel() {
    ScenarioBuilder scenario =
        scenario(1, "otherModel")
            .entry("cache", new CacheModel(), Settings.defaults(CacheConfig.class), 1);
    assertThat(Emulation.of(scenario).run().end().failure().message())
        .contains("(cache-1)", "NetworkPrograms.otherModel");
  }

  @Test
  void fullBuffersCountTheirDrops() {
    RunResult flood =
        Emulation.of(scenario(2, "datagramFlood")).options(RunOptions.DEFAULT.checked(true)).run();
    assertThat(dropped(flood, "receive-buffer-full"))
        .isPositive()
        .isEqualTo(200 - Long.parseLong(lastWord(results(flood).get(1))));
    assertThat(dropped(Emulation.of(scenario(2, "connect")).run(), "backlog-full")).isPositive();
  }

  @Test
  void hostHasANameOnceItJoins() {
    assertThat(
            results(
                scenario(1, "names")
                    .at(
                        Duration.ofSeconds(5),
                        "join",
                        Target.of("app"),
                        JvmProgram.JOIN,
                        new JoinHost.Keys(2))))
        .containsExactly(
            "0 app-1 [app-1, 1, eth0, 1, app-1, UnknownHostException: app-2: Name or service not known]",
            "5 app-2 [app-2, 2, eth0, 2, app-1, true]");
  }

  @Test
  void multicastReachesMembersAndBroadcastAll() {
    assertThat(results(scenario(3, "groups")))
        .containsExactlyInAnyOrder(
            "1 app-2 1 from app-1", "2 app-1 2 from app-1", "2 app-3 2 from app-1");
  }

  @Tag("long")
  @Test
  void acceptWithoutADescriptorKeepsTheConnection() {
    assertThat(results(scenario(2, "noDescriptor")))
        .singleElement()
        .asString()
        .endsWith("Too many open files, 7");
  }

  @Test
  void multicastKeepsToItsInterface() {
    assertThat(results(scenario(2, "interfaces")))
        .containsExactlyInAnyOrder(
            "1 app-1 lo from localhost", "1 app-1 eth0 from app-1", "1 app-2 eth0 from app-1");
  }

  @Test
  void cutOffHostGetsNoKeptConnectionOfAnother() throws Exception {
    assertThat(results(with(scenario(3, "http"), "1 Partition app-3")))
        .containsExactly("2 app-2 got 0", "4 app-3 SocketTimeoutException: Connect timed out");
  }

  @Test
  void defaultsBelongToTheProcess() {
    assertThat(results(scenario(2, "defaults")))
        .hasSize(2)
        .allMatch(line -> line.endsWith("[null, null, true, true]"));
    assertThat(ProxySelector.getDefault()).isNotNull();
  }

  @Test
  void realPortIsOutOfReach() throws Exception {
    try (ServerSocketChannel real = ServerSocketChannel.open().bind(SocketProbes.anyPort())) {
      JvmProgram program =
          Programs.of(1, NetworkPrograms.class, "realPort")
              .property("port", "" + real.socket().getLocalPort());
      assertThat(results(Programs.emulation(program).run()))
          .containsExactly("0 app-1 ConnectException: Connection refused");
      real.configureBlocking(false);
      assertThat(real.accept()).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource({"unixDomain, UnixDomainSockets", "urgentData, sendOOB"})
  void refusalNamesTheCallAndItsLine(String program, String call) {
    assertThat(Emulation.of(scenario(2, program)).run().end().failure().message())
        .contains(call, "NetworkPrograms." + program);
  }
}

package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.linux.kernel.Command;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sockets and epoll give the results of the real Linux. */
@EnabledIf("dev.cascade.models.linux.LinuxCallsScenarioTest#isAvailable")
@Tag("incident")
class LinuxNetworkScenarioTest {
  private static Command perl(String script) {
    return LinuxCallsScenarioTest.perl(LinuxCallsScenarioTest.resource("connections.pl") + script);
  }

  private static List<String> linesOf(String script, int hosts) {
    return linesOf(script, hosts, List.of());
  }

  private static List<String> linesOf(String script, int hosts, List<String> steps) {
    List<String> lines = new ArrayList<>();
    CommandModel model = new CommandModel(perl(script), lines::add);
    Emulation emulation =
        Emulation.of(
            Scenario.named("network")
                .duration(Duration.ofMinutes(2))
                .entry("box", model, new CommandModel.Config(null), hosts));
    assertThat(emulation.with(DrawnSteps.adding(steps)).run().end().failure()).isNull();
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"epoll", "tcp"})
  void probesPrintTheSameAsOnTheRealLinux(String group, @TempDir Path folder)
      throws IOException, InterruptedException {
    String script = LinuxCallsScenarioTest.resource(group + ".pl");
    List<String> real = LinuxCallsScenarioTest.realLinesOf(perl(script), folder);

    assertThat(real)
        .hasSize((int) script.lines().filter(line -> line.startsWith("probe ")).count())
        .noneMatch(line -> line.contains("BROKEN"));
    assertThat(linesOf(script, 1)).containsExactlyElementsOf(real);
  }

  /** The lines are those of Linux 7.3 on an idle machine. */
  @Test
  void timersEndWhenThoseOfLinuxDo() {
    assertThat(linesOf(LinuxCallsScenarioTest.resource("tcp-timers.pl"), 1))
        .containsExactly(
            "keepalive_ends_with_the_connection: no error",
            "fewer_syns_end_a_connect_sooner: 0x0 | 0x1c | ETIMEDOUT",
            "deferred_accept_waits_for_data_or_its_time: 0x0 | 1 | a | ok | end | 0x0 | 1 | b",
            "close_lingers_until_all_is_confirmed: ok | 0.2 s | exit 0",
            "last_close_lingers_for_its_time_at_most: ok | 0.0 s | ok | 1.0 s | x",
            "range_and_exec_linger_for_each_socket_but_exit_does_not: exit 0 | 2.0 s | exit 0 | 2.0 s | exit 0 | 0.0 s",
            "dropped_syn_waits_for_its_repeat: 0x0 | 0x4",
            "deferred_data_waits_for_room: 1 | 1 | a | 0x0 | a",
            "socket_keeps_its_role: EINVAL | EINVAL | EINVAL | EINVAL | EINVAL | ok | ok",
            "lower_descriptors_close_after_a_lingering: 0x0 | 0x10 | 1 | exit 0 | 0x10 | 0x0 | 0x10 | 1 | exit 0 | 0x10 | 0x0 | 0x10 | 1 | signal 9 | 0x10",
            "reset_or_signal_ends_a_lingering: ok | 0.2 s | ok | 0.2 s",
            "second_small_write_waits: .SSSSS | .SSSSS | ......",
            "cures_of_that_wait: ...... | ...... | ...... | ...... | ...... | ......",
            "cork_keeps_bytes_for_a_while: a | 0.2 s | 1 | 0x0 | ok | b | 0.0 s",
            "quick_acknowledgements_run_out_until_a_pause: head | headbody",
            "reset_loses_a_write_that_waits: head | ECONNRESET",
            "small_writes_in_one_direction_wait_for_a_read: /head | he/ad | head/body | /headbody",
            "reset_loses_the_end_of_a_burst: 17");
  }

  /** The writes come 5 ms apart, so that 16 use up the quick acknowledgements. */
  @ParameterizedTest
  @CsvSource({"0, 17", "1, 20"})
  void resetLosesSmallWritesUnlessAnotherHostHasRead(int reads, String arrived) {
    String script =
        """
        my $s = tcp();
        if ((POSIX::uname())[1] eq 'box-2') {
          bind $s, pack_sockaddr_in(7000, INADDR_ANY);
          listen $s, 1;
          my ($c, $all) = accepted($s);
          nap(1) unless %d;
          1 while sysread $c, $all, 99, length($all // '');
          print length $all, "\\n";
          sleep;
        }
        sleep 2;
        connect $s, pack_sockaddr_in(7000, scalar gethostbyname 'box-2');
        put($s, 'a'), nap(0.005) for 1 .. 20;
        close lingering($s, 0);
        sleep;
        """;

    assertThat(linesOf(script.formatted(reads), 2)).containsExactly(arrived);
  }

  @Test
  void tcpInfoFollowsTheNetwork() {
    String script =
        """
        my $s = tcp();
        if ((POSIX::uname())[1] eq 'box-2') {
          bind $s, pack_sockaddr_in(7000, INADDR_ANY);
          listen $s, 1;
          my $c = accepted($s);
          sleep;
        }
        sub info { join ' ', unpack $_[0], getsockopt $s, IPPROTO_TCP, 11 }
        sleep 2;
        connect with($s, IPPROTO_TCP, TCP_NODELAY, 1), pack_sockaddr_in(7000, scalar gethostbyname 'box-2');
        print info('x16 L x40 L x16 L'), "\\n";
        put($s, 'a'), nap() for 1 .. 20;
        print yes(abs(info('x68 L') - 1000) <= 200), "\\n";
        sleep 10;
        put($s, 'b'), nap(1.2);
        print info('x C2 x21 L x4 L x44 L x16 L x16 Q'), "\\n";
        sleep;
        """;

    List<String> lines = linesOf(script, 2, List.of("{at: 10s, action: crash, target: box-2}"));

    // Segment size, MTU and first window; a round trip of twice 500 ± 100 µs; then the probe after
    // 0.2 s and
    // the timeouts after 0.4 and 0.8 s leave one lost packet in a window of one.
    assertThat(lines).containsExactly("1448 1500 10", "yes", "4 2 1 1 1 3 21");
  }

  @Test
  void resetOfAnotherHostTakesARoundTrip() {
    String script =
        """
        my $s = tcp();
        if ((POSIX::uname())[1] eq 'box-2') {
          bind $s, pack_sockaddr_in(7000, INADDR_ANY);
          listen $s, 1;
          close accepted($s);
          sleep;
        }
        sleep 2;
        connect $s, pack_sockaddr_in(7000, scalar gethostbyname 'box-2');
        print "$_\\n" for get($s), put($s, 'a'), put($s, 'b'), events($s, 0, 100), put($s, 'c'), ok(shutdown $s, 2);
        sleep;
        """;

    assertThat(linesOf(script, 2)).containsExactly("end", "1", "1", "0x18", "EPIPE", "ENOTCONN");
  }
}

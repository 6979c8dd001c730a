package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.cascade.cli.Cli.Said;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The option --expose, from the port to the replay. */
@Tag("alone")
class ExposeIT {
  private static final Pattern LISTENS = Pattern.compile("shop listens on (\\S+)\\R");

  private final Cli cli;

  ExposeIT(@TempDir Path folder) {
    this.cli = new Cli(folder);
  }

  @Test
  void savesArrivalsThatReplayAndNothingPrivate() throws Exception {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] command = {
      "run",
      cli.queue(),
      "--expose",
      "shop=0",
      "--mitigation",
      "no-cut",
      "--duration",
      "12s",
      "--out",
      cli.runs().toString()
    };
    HttpClient http = HttpClient.newHttpClient();
    CompletableFuture<Integer> run =
        CompletableFuture.supplyAsync(
            () ->
                CascadeMain.execute(
                    new PrintWriter(out, true), new PrintWriter(err, true), command));
    await().forever().until(() -> run.isDone() || LISTENS.matcher(err.toString()).find());
    Matcher port = LISTENS.matcher(err.toString());
    assertThat(port.find()).as(err.toString()).isTrue();

    HttpRequest request =
        HttpRequest.newBuilder(URI.create(port.group(1) + "buy?key=secret"))
            .header("Authorization", "secret")
            .POST(HttpRequest.BodyPublishers.ofString("secret"))
            .build();
    assertThat(http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
    run.join();

    Path folder = cli.runs().resolve("queue/latest");
    assertThat(out.toString()).contains("clients  1 real request; lag");
    assertThat(Files.readString(folder.resolve("arrivals.jsonl")))
        .contains("\"load\":\"shop-clients\",\"kind\":\"request\",\"request\":1,\"path\":\"/buy\"")
        .doesNotContain("secret");
    assertThat(Files.readString(folder.resolve("report.html"))).contains("1 real request; lag");
    Said replay = cli.call("replay", folder.toString());
    assertThat(replay.code()).as(replay.toString()).isZero();
    for (Said changed :
        List.of(
            cli.keeping("run", folder.resolve("scenario.yaml").toString()),
            cli.call("rescue", folder.toString()),
            cli.call("shrink", folder.toString(), cli.runs().resolve("small.yaml").toString()))) {
      assertThat(changed.code()).isEqualTo(2);
      assertThat(changed.err().replaceAll("\\s+", " ")).contains("Recorded arrivals cannot react");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shop=0 --what-helps | recorded arrivals cannot react",
        "shop=0 --causes | recorded arrivals cannot react",
        "shop=0 --seeds 1..2 | is about one run",
        "shop=0 --speed 10x | the speed 1x",
        "shop=0 --time real | virtual time",
        "shop=70000 | a port from 0 to 65535",
        "shop=0 --expose shop=0 | twice",
        "shop=0 --forward http://127.0.0.1:1 | needs a name and an address",
        "shop=0 --forward shop=127.0.0.1:1 | Maybe http://127.0.0.1:8089",
        "shop=0 --forward shop=jdbc:postgresql://127.0.0.1/a | needs http:// or tcp://",
        "shop=0 --forward shop=https://127.0.0.1:1 | passes TLS unread",
        "shop=0 --forward shop=tcp://127.0.0.1 | needs a port",
        "shop=0 --forward shop=http://ann:secret@127.0.0.1:1 | takes no user",
        "shop=0 --forward shp=http://127.0.0.1:1 | Maybe \"shop\"?",
        "shp=0 | Maybe \"shop\"?"
      })
  void rejectsWhatCannotWork(String options, String reason) {
    List<String> command = new ArrayList<>(List.of("run", cli.queue(), "--expose"));
    command.addAll(List.of(options.split(" ", -1)));

    Said said = cli.keeping(command.toArray(String[]::new));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err().replaceAll("\\s+", " ")).contains(reason).doesNotContain("secret");
    assertThat(cli.runs().resolve("queue")).doesNotExist();
  }

  @Test
  void namesAPortThatIsTaken() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Said said = cli.keeping("run", cli.queue(), "--expose", "shop=" + taken.getLocalPort());

      assertThat(said.code()).isEqualTo(2);
      assertThat(said.err())
          .contains("The port (%d) cannot be used".formatted(taken.getLocalPort()));
    }
  }
}

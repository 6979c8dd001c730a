package dev.cascade.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.report.Chromium;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resolves an outage by clicking in a real browser; skipped if none is installed. */
@Tag("alone")
class LivePageIT {
  private static final String REQUIRED = "CASCADE_BROWSER_REQUIRED";

  /** Markup that would run a script if it were not escaped. */
  private static final String HOSTILE = "<img src=x onerror=window.hostile=1>";

  /** Script that reads the page's label for the current moment. */
  private static final String MOMENT = "$('moment').textContent";

  private static final String SUCCESS =
      "document.querySelector('#users td button span').textContent";

  @TempDir private Path folder;

  private Session session;
  private LiveServer server;
  private Chromium browser;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    Optional<Path> binary = Chromium.find();
    if (System.getenv(REQUIRED) == null) {
      assumeThat(binary)
          .as("No Chromium on the PATH, so that nobody looks at the live page.")
          .isPresent();
    }
    assertThat(binary).as("A Chromium on the PATH, as " + REQUIRED + " is set").isPresent();
    session = Live.of("retry-storm", "metadata.title='" + HOSTILE + "'");
    server = new LiveServer(session, Live.CATALOG, step -> step.name() + " it", 0);
    browser = Chromium.start(binary.orElseThrow(), folder.resolve("profile"));
    browser.size(1280, 800);
    browser.open(URI.create(server.address()));
    until(MOMENT + ".startsWith('Paused. Inject') && document.querySelector('[data-node=server]')");
  }

  @AfterEach
  void stop() {
    if (browser != null) {
      browser.close();
      server.close();
    }
  }

  /** Waits until a condition holds in the page, which renders shortly after each update. */
  private void until(String condition) {
    browser.evaluate(
        """
        new Promise((done, failed) => {
          const end = Date.now() + 50000;
          const look = () => (%s) ? done() : Date.now() > end ? failed(%s) : setTimeout(look, 50);
          look();
        })
        """
            .formatted(condition, MOMENT));
  }

  private void click(String selector) {
    browser.evaluate("document.querySelector('" + selector + "').click()");
  }

  private String text(String script) {
    return browser.evaluate(script).asText();
  }

  private void playToEnd() {
    browser.evaluate("$('speed').value = '0'");
    click("#play");
    until(MOMENT + ".startsWith('The run is over')");
  }

  private void lookBackTo(int seconds) {
    browser.evaluate(
        "$('slider').value = %d; $('slider').dispatchEvent(new Event('input'))".formatted(seconds));
    until("$('do').textContent.startsWith('Do it at')");
  }

  /** Fills the form and sends it. */
  private void changeRate(String rate) {
    browser.evaluate(
        """
        (() => {
          $('action').value = 'change-rate';
          $('action').dispatchEvent(new Event('change'));
          document.querySelector('[name=target]').value = 'users';
          document.querySelector('[name=rate]').value = '%s';
        })()
        """
            .formatted(rate));
    int histories = browser.evaluate("state.branches.length").asInt();
    click("#do");
    until(
        "state.branches.length > "
            + histories
            + " && "
            + MOMENT
            + ".startsWith('Paused. Press Play')");
  }

  @Test
  void opensWithTheSystemAtWorkAndTheActionOnAPhonesFirstScreen() {
    browser.size(390, 844);

    assertThat(text(SUCCESS)).startsWith("100");
    assertThat(text("$('steps').textContent")).contains("to come").doesNotContain("done");
    assertThat(browser.evaluate("$('do').getBoundingClientRect().bottom").asInt())
        .isBetween(1, 500);
  }

  private static String box(String node) {
    return "document.querySelector('.across [data-node=%s]')".formatted(node);
  }

  private void mouse(String type, String node) {
    JsonNode frame = browser.evaluate(box(node) + ".getBoundingClientRect().toJSON()");
    browser.call(
        "Input.dispatchMouseEvent",
        "type",
        type,
        "button",
        "left",
        "clickCount",
        1,
        "x",
        frame.path("x").asInt() + 20,
        "y",
        frame.path("y").asInt() + 20);
  }

  @Test
  void targetIsChosenByKeyboardOrByAClickOrTyped() {
    browser.evaluate("window.focused = " + box("users") + "; focused.focus()");
    click("#step");
    until("!focused.isConnected"); // the picture was drawn anew
    browser.call("Input.dispatchKeyEvent", "type", "rawKeyDown", "key", "Enter");
    assertThat(text("document.activeElement.value")).isEqualTo("users");

    mouse("mousePressed", "server");
    mouse("mouseReleased", "server");
    browser.evaluate("$('action').value = 'pause'; $('action').dispatchEvent(new Event('change'))");
    assertThat(text(box("server") + ".ariaPressed")).isEqualTo("true");
    click("#do");
    until("$('steps').textContent.includes('pause-server')");

    browser.evaluate(
        """
        const [list, input] = document.querySelectorAll('[name=target]');
        list.selectedIndex = list.length - 1;
        list.dispatchEvent(new Event('change'));
        input.value = '{name: users}';
        """);
    click("#do");
    until("state.branches.length === 3 && !state.replayingTo");
    assertThat(session.saved()).containsPattern("target:[\\s{]+name: .?users");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void pictureFollowsTheMomentThatIsShown() {
    playToEnd();
    until("$('system-map').textContent.includes('% fail')");

    lookBackTo(30);

    until("$('system-map').querySelector('svg').ariaLabel === 'The system at 30s'");
    assertThat(text("$('system-map').textContent")).contains("users").doesNotContain("% fail");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void outageIsCuredByClicksAndTheSavedFileRepeatsIt() throws IOException, InterruptedException {
    browser.call(
        "Page.setDownloadBehavior", "behavior", "allow", "downloadPath", folder.toString());
    playToEnd();
    assertThat(text(SUCCESS)).startsWith("0");

    lookBackTo(480);
    changeRate("0.5/s");
    playToEnd();
    lookBackTo(540);
    changeRate("5/s");
    playToEnd();

    assertThat(text(SUCCESS)).startsWith("100");
    assertThat(text("$('properties').textContent")).contains("recovers holds");
    click("#save");
    String hash = text("current().end.hash");
    assertThat(Live.hashOf(Files.readString(saved()))).isEqualTo(hash);
    assertThat(browser.errors()).isEmpty();
    assertThat(browser.requests())
        .allMatch(
            url ->
                url.startsWith("http://127.0.0.1:")
                    || url.startsWith("data:")
                    || url.startsWith("blob:"));
  }

  @Test
  void mitigationIsAppliedToTheRunningSystem() {
    playToEnd();
    assertThat(text("$('services').textContent")).containsPattern("host CPU.*server100.%");

    lookBackTo(480);
    click("[data-remedy=newest-first]");
    until("state.branches.length > 1 && " + MOMENT + ".startsWith('Paused. Press Play')");
    playToEnd();

    assertThat(text("$('properties').textContent")).contains("✓ recovers holds");
    assertThat(text("$('mitigations').textContent")).contains("newest-firstapplied");
    assertThat(browser.errors()).isEmpty();
  }

  /** The browser writes the file under another name until it is whole. */
  private Path saved() throws IOException, InterruptedException {
    for (int i = 0; i < 200; i++) {
      try (Stream<Path> files = Files.list(folder)) {
        Optional<Path> found =
            files.filter(file -> file.toString().endsWith("retry-storm-live.yaml")).findFirst();
        if (found.isPresent()) {
          return found.get();
        }
      }
      Thread.sleep(50);
    }
    throw new IOException("Nothing was saved.");
  }

  @Test
  void namesOfStrangersAreText() {
    assertThat(text("$('title').textContent")).isEqualTo(HOSTILE);
    assertThat(browser.evaluate("document.querySelectorAll('img').length").asInt()).isZero();
    assertThat(text("String(window.hostile)")).isEqualTo("undefined");
  }

  @Test
  void mistakesAreToldInThePage() {
    changeRateTo("fast");

    until("!$('error').hidden");

    assertThat(text("$('error').textContent")).contains("fast").contains("Maybe");
  }

  private void changeRateTo(String rate) {
    browser.evaluate(
        "$('action').value = 'change-rate'; $('action').dispatchEvent(new Event('change'));"
            + " document.querySelector('[name=rate]').value = '"
            + rate
            + "'");
    click("#do");
  }

  @Test
  void pageFitsAPhoneAndHasTwoLooks() {
    playToEnd();
    for (int width : List.of(390, 1280)) {
      browser.size(width, 844);
      assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt()).isEqualTo(width);
    }
    String colour = "getComputedStyle(document.body).backgroundColor";
    browser.prefers("light");
    String light = text(colour);
    browser.prefers("dark");

    assertThat(text(colour)).isNotEqualTo(light);
  }

  @Test
  void offersNoPauseWithRealClients() throws IOException {
    ScenarioReader reader = new ScenarioReader(Live.CATALOG);
    try (Session exposed =
            new Session(
                reader, ExposedSessionIT.SHOP, List.of(), 1, null, run -> run.exposing("api", 0));
        LiveServer page = new LiveServer(exposed, Live.CATALOG, step -> step.name(), 0)) {
      exposed.start();
      browser.open(URI.create(page.address()));
      until(MOMENT + ".includes('for real clients') && current().now >= 1");

      assertThat(text("['play', 'speed', 'step'].every(id => $(id).disabled)")).isEqualTo("true");
      assertThat(text("$('do').disabled")).isEqualTo("false");
    }
  }
}

package dev.cascade.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.cascade.cli.report.Chromium;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An audit's page in a real browser; skipped without one, which {@code ReportIT} can forbid. */
class AuditPageIT {
  @TempDir private static Path folder;

  private static Chromium browser;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    if (System.getenv("CASCADE_BROWSER_REQUIRED") == null) {
      assumeThat(Chromium.find()).as("A Chromium on the PATH").isPresent();
    }
    browser = Chromium.start(Chromium.find().orElseThrow(), folder.resolve("profile"));
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  private static URI open(SampleAudits audit, int width) throws IOException {
    Path path = Files.createTempDirectory(folder, "audit");
    new AuditFolder(path, audit.report()).files().write();
    URI page = path.resolve(AuditFolder.PAGE).toUri();
    browser.size(width, 800);
    browser.open(page);
    return page;
  }

  private static boolean holds(String script) {
    return browser.evaluate(script).asBoolean();
  }

  @Test
  void showsUsersTextAsTextAndLoadsNothing() throws IOException {
    URI page = open(SampleAudits.hostile(), 400);

    assertThat(browser.errors()).isEmpty();
    assertThat(browser.requests()).containsExactly(page.toString());
    assertThat(holds("window.hostile === undefined && document.images.length === 0")).isTrue();
    assertThat(browser.evaluate("document.querySelector('h1').textContent").asText())
        .contains("<img src=x");
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 1280})
  void largeMatrixKeepsItsHeadingsBesideItsLastCell(int width) throws IOException {
    open(SampleAudits.large(), width);

    assertThat(holds("document.documentElement.scrollWidth <= innerWidth")).isTrue();
    assertThat(
            holds(
                """
                (() => {
                  const matrix = document.querySelector('.matrix');
                  matrix.scrollIntoView({behavior: 'instant', block: 'end'});
                  matrix.scrollTo(1e6, 1e6);
                  const rows = matrix.querySelector('table').rows, last = rows[rows.length - 1];
                  return [rows[0].cells[20], last.cells[0], last.cells[20]].every(cell => {
                    const box = cell.getBoundingClientRect();
                    return cell.contains(
                        document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
                  });
                })()
                """))
        .isTrue();
  }

  /** The texts of the elements that are visible. */
  private static List<String> seen(String selector) {
    List<String> texts = new ArrayList<>();
    browser
        .evaluate(
            "[...document.querySelectorAll('%s')].filter(one => one.checkVisibility() && one.getBoundingClientRect().width > 0).map(one => one.textContent.trim())"
                .formatted(selector))
        .forEach(text -> texts.add(text.asText()));
    return texts;
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 1280})
  void findingHasItsChainOnTheSystemItsChartAndItsPatch(int width) throws IOException {
    open(SampleAudits.shop(), width);

    assertThat(browser.errors()).isEmpty();
    assertThat(holds("document.documentElement.scrollWidth <= innerWidth")).isTrue();
    assertThat(seen("#finding-1 .name")).containsExactly("users", "web", "db", "ads");
    assertThat(seen("#finding-1 .hurt")).containsExactly("60 % fail: /", "threads ran out");
    assertThat(seen("#finding-1 .arrow.failing")).containsExactly("web → db");
    assertThat(seen("#finding-1 [data-box=\"2\"] .by-fault")).containsExactly("trigger: crash");
    assertThat(seen("#finding-1 .edits li")).containsExactly("web.yaml:7, threads of web: 4 → 8");
    assertThat(seen("#system .line")).containsExactly("finding 1", "finding 2", "finding 3");
    assertThat(seen("#questions pre")).containsExactly("web.timeout: 1s");

    browser.evaluate(
        "document.querySelector('#finding-1 .plot').dispatchEvent(new KeyboardEvent('keydown', {key: 'Home'}))");

    assertThat(browser.evaluate("document.getElementById('range').textContent").asText())
        .isEqualToIgnoringWhitespace("at 5s: as it is 20 %, with the remedy 0 %");
  }

  @Test
  void plainAndAcceptedFindingsTakeOneLineEachUntilALinkUnfoldsOne() throws IOException {
    open(SampleAudits.shop(), 1280);
    assertThat(seen(".finding h3")).containsExactly("1. Faults of web spread");
    assertThat(seen(".together > summary")).hasSize(2).endsWith("Accepted: spreads/cart.");

    browser.evaluate("document.querySelector('#questions a[href=\"#finding-3\"]').click()");
    browser.settle();

    assertThat(seen("#finding-3 .lines button")).containsExactly("as it is");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void linkInTheMatrixUnfoldsItsFinding() throws IOException {
    open(SampleAudits.large(), 1280);
    String isOpen = "document.querySelector('#finding-9 > details').open";
    assertThat(holds(isOpen)).isFalse();

    browser.evaluate("document.querySelector('.matrix a[href=\"#finding-9\"]').click()");
    browser.settle();

    assertThat(holds(isOpen)).isTrue();
  }
}

package dev.cascade.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM never forgets a secret, so each test has its own. */
class MaskingTest {
  @Test
  void secretIsMaskedInEachSpelling() {
    String secret = "k9/Zq+w tümö";
    Masking.hide(secret);

    for (String spelling :
        List.of(
            secret,
            "K9/ZQ+W TÜMÖ",
            URLEncoder.encode(secret, UTF_8),
            "k9/Zq%2Bw%20t%C3%BCm%C3%B6",
            base64(secret))) {
      assertThat(Masking.masked("GET /a/" + spelling + "/b")).isEqualTo("GET /a/***/b");
    }
  }

  @Test
  void secretIsMaskedInBase64urlAndHex() {
    String secret = "ash>>>key???7";
    Masking.hide(secret);
    byte[] bytes = secret.getBytes(UTF_8);

    assertThat(base64(secret)).contains("+", "/", "=");
    assertThat(
            List.of(
                Base64.getUrlEncoder().encodeToString(bytes),
                Base64.getUrlEncoder().withoutPadding().encodeToString(bytes),
                URLEncoder.encode(base64(secret), UTF_8),
                HexFormat.of().withUpperCase().formatHex(bytes)))
        .map(Masking::masked)
        .containsOnly("***");
  }

  @Test
  void secretInsideLongerBase64LeavesOnlyItsEnds() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 30; i++) {
      String secret = "q" + Long.toHexString(random.nextLong() | Long.MIN_VALUE);
      String user = "u".repeat(random.nextInt(6)) + ":";
      Masking.hide(secret);

      String header = base64(user + secret + "!".repeat(random.nextInt(3)));

      // Each character has six bits, and one at each end may be shared with a neighbour.
      int covered = secret.length() * 8 / 6 - 1;
      assertThat(Masking.masked(header).replace("***", ""))
          .hasSizeLessThanOrEqualTo(header.length() - covered);
    }
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5432", "true", "admin", "orders", "1048576"})
  void shortValueGarblesNothing(String value) {
    Masking.hide(value);

    String text = "admin sends 1048576 B of orders to port 5432: true";
    assertThat(Masking.masked(text)).isEqualTo(text);
  }

  @Test
  void partsThatAProgramUsesAloneAreMasked() {
    Masking.hide("https://relay.example/services/T01/xq7Lp2?key=v81mmq04z");
    Masking.hide("amqp://shop:plum42pie@queue/");
    Masking.hide("pool:\n  token: fig-77-tart\n  AAAAC3NzaC1lZDI1NTE5\n");

    assertThat(Masking.masked("POST /services/T01/xq7Lp2 v81mmq04z plum42pie"))
        .isEqualTo("POST *** *** ***");
    assertThat(Masking.masked("pool: fig-77-tart AAAAC3NzaC1lZDI1NTE5")).isEqualTo("pool: *** ***");
  }

  @Test
  void settingsOfOneLineAreMasked() {
    Masking.hide("{\"user\":\"gardener\",\"key\":\"yew-berry-4\", \"old\": \"elm-seed-55\"}");
    Masking.hide("host=db password=oak-gall-66 sslmode=disable");

    assertThat(Masking.masked("gardener yew-berry-4 elm-seed-55 oak-gall-66"))
        .isEqualTo("gardener *** *** ***");
  }

  @Test
  void tokenWithinAValueOfAProgramIsMaskedInAUrl() {
    Masking.hideTokensInUrls("--hook=https://k8s-relay-eu1/payments-api-v2/q7Lp2xv81mmq");
    Masking.hideTokensInUrls("bot.token=4711:Zr5t-Ue9wb3Hk");
    Masking.hideInUrls("Rowan-8812");

    assertThat(Masking.masked("https://k8s-relay-eu1/payments-api-v2/q7Lp2xv81mmq"))
        .isEqualTo("https://k8s-relay-eu1/payments-api-v2/***");
    assertThat(Masking.masked("GET /bot4711:Zr5t-Ue9wb3Hk/a, PUT /botRowan-8812/a"))
        .isEqualTo("GET /bot4711:***/a, PUT /bot***/a");
  }

  @Test
  void cutOrWrappedSecretIsMasked() {
    Masking.hide("pear-0123456789-quince");
    Masking.hide("seven slow herons wade");

    assertThat(Masking.masked("GET /pear-01234... and …789-quince"))
        .isEqualTo("GET /***... and …***");
    assertThat(Wrapping.of("said seven slow herons wade twice", 0, 16))
        .containsExactly("said *** twice");
  }

  @Test
  void valueThatANameShowsStaysVisible() {
    Masking.hide("warehouse9");
    Masking.exempt(List.of("warehouse9-db"));
    Masking.hide("warehouse9");

    assertThat(Masking.masked("warehouse9-db-1 crashes")).isEqualTo("warehouse9-db-1 crashes");
  }

  @Test
  void otherValueOfAProgramIsMaskedOnlyInAUrl() {
    Masking.hideInUrls("Medlar-77");
    Masking.hideInUrls("order-events");
    Masking.hideInUrls("placeOrder");

    assertThat(Masking.masked("POST /order-events/placeOrder/Medlar-77 writes /data/Medlar-77"))
        .isEqualTo("POST /order-events/placeOrder/*** writes /data/Medlar-77");
  }

  @Test
  void labelsStillDiffer() {
    Masking.hide("damson-one-1");
    Masking.hide("damson-two-2");
    var labels = new LinkedHashSet<>(List.of("/damson-one-1", "/***#2", "/damson-two-2", "/a"));

    assertThat(labels.stream().map(Masking.ofLabels(labels)))
        .containsExactly("/***#1", "/***#2", "/***#3", "/a");
  }

  @Test
  void onlyTabsAndLineBreaksReachATerminal() {
    assertThat(Masking.shown("a\033[2J\007\u009b\r\tb\r\nc\n")).isEqualTo("a?[2J???\tb\r\nc\n");
  }

  @Test
  void exceptionIsReplacedOnlyIfItsTraceIsUnsafe() {
    Masking.hide("sloe-gin-31");
    Exception harmless = new IllegalStateException("closed");

    assertThat(Masking.shown(harmless)).isSameAs(harmless);
    assertThat(Masking.shown(new Exception(new IllegalStateException("no sloe-gin-31"))))
        .hasMessageContaining("Caused by: java.lang.IllegalStateException: no ***")
        .hasMessageContaining("MaskingTest.java")
        .hasNoCause();
  }
}

package dev.cascade.importer.trace;

import static dev.cascade.importer.trace.Spans.trees;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operations are short paths that carry no data. */
@Tag("incident")
class OperationsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          HTTP GET /hotels          | a           | b                                   | /hotels
          GET                       | http.route  | /users/{name}/cart                  | /users/id/cart
          get /items/:item          | http.path   | /items/chair                        | /items/id
          GET                       | http.url    | http://u:pw@h/v1/orders/17?key=abc  | /v1/orders/id
          GET                       | url.path    | /users/alice/posts                  | /users/id/posts
          GET                       | url.path    | /users/login                        | /users/login
          GET                       | http.target | /to/alice@example.org;s=1           | /to/id
          GET                       | url.path    | /product/OLJCESPCZZ                 | /product/id
          GET                       | url.path    | /s/aXQbRTcdEF                       | /s/id
          /a/b                      | http.url    | http://h/a/b/a/b                    | /a/b
          shop.Cart/Add             | a           | b                                   | /shop.Cart/Add
          select pw from t where 1  | a           | b                                   | /select
          mail to bob@example.org   | a           | b                                   | /mail-to
          load order-1234 for 'bob' | a           | b                                   | /load-order-for
          GET                       | url.path    | /hook/kqPzXwLmNbVcRtYuHgFdSaEe      | /hook/id
          GET                       | http.url    | http://u:pass/word/x@h/v1/pay       | /v1/pay
          dial amqp://u:p/word/x@h  | a           | b                                   | /dial-amqp
          GET                       | url.path    | /pay/sk_live_qwhzkvmxplrt           | /pay/id
          GET                       | url.path    | /a/ghp_qwhzkvmxplrtnbsdgj/b         | /a/id/b
          GET                       | http.route  | /a/xoxb-qwhzkv-mxplrt               | /a/id
          GET                       | url.path    | /a/glpat-qwhzkvmxplrt.json          | /a/id
          GET                       | url.path    | /a/sk-qwhzkvmxplrtnbsdgj            | /a/id
          GET                       | url.path    | /api-key/qwhzkv/usage               | /api-key/id/usage
          GET                       | url.path    | /apikeys/qwhzkv                     | /apikeys/id
          GET                       | url.path    | /accessToken/qwhzkv                 | /accessToken/id
          GET                       | http.route  | /{app}/token/qwhzkvmxplrt           | /id/token/id
          GET                       | http.route  | /keys/public                        | /keys/public
          GET                       | url.path    | /password/reset                     | /password/reset
          GET                       | url.path    | /monkey/food/sk-SK/npm-audit        | /monkey/food/sk-SK/npm-audit
          GET                       | url.path    | /devicetoken/zqxfff/api.key/zqxddd  | /devicetoken/id/api.key/id
          fetch /api_key/qwhzkv/use | a           | b                                   | /fetch-api_key-use
          charge sk_test_qwhzkv     | a           | b                                   | /charge
          a.Tokens/ValidateSession  | a           | b                                   | /a.Tokens/ValidateSession
          12345                     | a           | b                                   | /request
          """)
  void leavesOutIdsAndData(String name, String key, String value, String path) {
    assertThat(trees(new Spans().add(1, 0, "web", "SERVER", name, 0, 1, key, value).read()))
        .containsExactly("web" + path);
  }

  @Test
  void replacesATokenInAHostAndKeepsHostsApart() {
    String token = "a1".repeat(8);
    Traces traces =
        new Spans()
            .add(1, 0, "web", "SERVER", "GET /", 0, 9)
            .add(2, 1, "web", "CLIENT", "GET", 1, 1, "http.url", "https://" + token + ".hook.dev")
            .add(3, 1, "web", "CLIENT", "GET", 3, 1, "http.url", "https://b" + token + ".hook.dev")
            .add(
                4,
                1,
                "web",
                "CLIENT",
                "GET",
                5,
                1,
                "http.url",
                "https://db.c9akciq32xyz.us-east-1.dev/7")
            .read();

    assertThat(traces.draft().services)
        .containsOnlyKeys("web", "id.hook.dev", "id.hook.dev-2", "db.c9akciq32xyz.us-east-1.dev");
    assertThat(Spans.notes(traces))
        .contains(
            "by id: id.hook.dev, id.hook.dev-2.", "in the paths of db.c9akciq32xyz.us-east-1.dev.");
  }

  @Test
  void appendsTheMethodOnlyIfAPathHasSeveral() {
    Spans spans =
        new Spans()
            .add(1, 0, "web", "SERVER", "GET /cart", 0, 1)
            .add(2, 0, "web", "SERVER", "POST /cart", 1, 1)
            .add(3, 0, "web", "SERVER", "POST /pay", 2, 1);

    assertThat(trees(spans.read())).containsExactly("web/cart", "web/cart.post", "web/pay");
  }

  @Test
  void takesASegmentWithManyValuesForAnId() {
    Spans spans = new Spans();
    for (int i = 0; i <= Operations.MAX_VALUES; i++) {
      spans.add(i + 1, 0, "web", "SERVER", "GET", i, 1, "url.path", "/wiki/" + word(i) + "/edit");
    }

    assertThat(trees(spans.read())).containsOnly("web/wiki/id/edit");
  }

  @Test
  void joinsTheRarestOperations() {
    Spans spans = new Spans();
    int count = 2 * Operations.MAX_PER_SERVICE;
    for (int i = 0; i <= count; i++) {
      spans.add(i + 1, 0, "web", "SERVER", word(Math.min(i, count - 1)), i, 1);
    }

    assertThat(trees(spans.read()).stream().distinct())
        .hasSize(Operations.MAX_PER_SERVICE)
        .contains("web/other", "web/" + word(count - 1));
  }

  private static String word(int number) {
    return "w" + (char) ('a' + number / 26) + (char) ('a' + number % 26);
  }
}

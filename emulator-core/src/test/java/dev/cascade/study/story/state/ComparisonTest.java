package dev.cascade.study.story.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.story.Readings.Reading;
import dev.cascade.engine.story.Table;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.text.Masking;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each case has a run without a fault, one with another seed, and one with a fault. */
class ComparisonTest {
  private static final Table.Owner ORDER = new Table.Owner("orders", "id");
  private static final Table.Head ORDERS =
      head("orders", Map.of("id", ORDER), "id", "item", "paid_at");
  private static final Table.Head LINES =
      head("lines", Map.of("order_id", ORDER), "order_id", "text");
  private static final Table.Head NOTES = head("notes", Map.of(), "text", "more");

  private Reading before = reading();
  private String ignored = "";

  private static Table.Head head(String name, Map<String, Table.Owner> owners, String... columns) {
    return new Table.Head("db", Table.Unit.ROW, name, List.of(columns), List.of("paid_at"), owners);
  }

  private static Table row(Table.Head head, String... values) {
    return new Table(head, List.of(Arrays.asList(values)));
  }

  private static Table key(String name, String value) {
    return row(
        new Table.Head("cache", Table.Unit.VALUE, name, List.of("value"), List.of(), Map.of()),
        value);
  }

  private static Reading reading(Table... tables) {
    return new Reading(List.of(tables), new TreeSet<>(), new TreeMap<>(), 0);
  }

  private List<Row> end(Table... tables) {
    return Row.between(before, reading(tables), Set.of("db", "cache"));
  }

  private static List<Row> calls(String path, String body, String... headers) {
    return calls(200, path, body, headers);
  }

  private static List<Row> calls(int status, String path, String body, String... headers) {
    List<Row> all = new ArrayList<>();
    for (String header : headers) {
      String request =
          "POST %s HTTP/1.1\r\nHost: bank\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(path, header, body.length(), body);
      all.addAll(Calls.rowsOf("bank", request.getBytes(StandardCharsets.UTF_8), status));
    }
    return all;
  }

  private static String uuid(int number) {
    return new UUID(number, number).toString();
  }

  private List<String> difference(List<Row> plain, List<Row> varied, List<Row> faulty) {
    Approvals approvals = Approvals.parse(new ScenarioSource("a.yaml", ignored));
    Lens lens = new Lens(new Noise(plain, varied), approvals.isIgnored(), before);
    Change expected = lens.changeOf(plain, _ -> true);
    assertThat(Comparison.of(lens.changeOf(varied, _ -> true), expected, _ -> false)).isEmpty();
    return Comparison.of(lens.changeOf(faulty, _ -> true), expected, _ -> false);
  }

  @Test
  void twoActionsOfAwsDifferAlsoWithOneBody() {
    List<Row> plain = calls("/", "{}", "X-Amz-Target: DynamoDB_20120810.GetItem");

    assertThat(
            difference(
                plain, plain, calls("/", "{}", "X-Amz-Target: DynamoDB_20120810.DeleteItem")))
        .anyMatch(line -> line.contains("POST / DeleteItem  1 call, not 0"));
  }

  @Test
  void theValuesOfIdsAndTimesDoNotCountButANullDoes() {
    List<Row> plain = end(row(ORDERS, "1", "lamp", "10:00"));
    List<Row> varied = end(row(ORDERS, "1", "lamp", "11:00"));

    assertThat(difference(plain, varied, end(row(ORDERS, "51", "lamp", "12:00")))).isEmpty();
    assertThat(difference(plain, varied, end(row(ORDERS, "1", "lamp", null))))
        .containsExactly("db  orders  item=lamp: paid_at is null, not <time>");
  }

  @Test
  void aRowThatJoinsAnotherPartnerCounts() {
    Table lamp = row(ORDERS, "1", "lamp", null);
    Table desk = row(ORDERS, "2", "desk", null);
    List<Row> plain = end(lamp, desk, row(LINES, "1", "bulb"));

    assertThat(difference(plain, plain, end(lamp, desk, row(LINES, "2", "bulb"))))
        .contains("db  lines  order_id joins other rows");
    assertThat(
            difference(
                plain, plain, end(row(ORDERS, "8", "lamp", null), desk, row(LINES, "8", "bulb"))))
        .isEmpty();
  }

  @Test
  void theIdOfARowFromBeforeTheAttemptTellsWhichItIs() {
    Table lamp = row(ORDERS, "1", "lamp", null);
    Table twin = row(ORDERS, "2", "lamp", null);
    before = reading(lamp, twin);
    List<Row> plain = end(lamp, twin, row(LINES, "1", "bulb"));

    assertThat(difference(plain, plain, end(lamp, twin, row(LINES, "2", "bulb"))))
        .containsExactly("db  lines  text=bulb: order_id is 2, not 1");
  }

  @Test
  void aCopyOfAnIdOutsideTheCatalogIsKnownByTheOtherSeed() {
    List<Row> plain = end(row(ORDERS, "1", "lamp", null), key("mail", "{\"order\":1,\"n\":1}"));
    List<Row> varied =
        end(row(ORDERS, "101", "lamp", null), key("mail", "{\"order\":101,\"n\":1}"));
    Table order = row(ORDERS, "34", "lamp", null);

    assertThat(difference(plain, varied, end(order, key("mail", "{\"n\":1,\"order\":34}"))))
        .isEmpty();
    assertThat(difference(plain, varied, end(order, key("mail", "{\"order\":34,\"n\":2}"))))
        .containsExactly("cache  mail  value.n is 2, not 1");
    assertThat(difference(plain, varied, end(order, key("mail", "{\"order\":33,\"n\":1}"))))
        .contains("cache  mail  value.order joins other rows");
  }

  @Test
  void anIdInASentenceDoesNotHideItsOtherWords() {
    List<Row> plain = end(key("mail", "Order 1 costs 60"));
    List<Row> varied = end(key("mail", "Order 101 costs 60"));

    assertThat(difference(plain, varied, end(key("mail", "Order 34 costs 60")))).isEmpty();
    assertThat(difference(plain, varied, end(key("mail", "Order 1 costs 50")))).hasSize(1);
  }

  @Test
  void anIdInAKeyDoesNotHideItsNeighbours() {
    List<Row> plain = end(key("job:a81f3c", "done"), key("job:count", "1"));
    List<Row> varied = end(key("job:77e0b2", "done"), key("job:count", "1"));

    assertThat(difference(plain, varied, end(key("job:0c4d11", "done"), key("job:count", "2"))))
        .containsExactly("cache  job:count  value is 2, not 1");
  }

  @Test
  void aRepeatedCallTellsWhetherItsKeyIsTheSame() {
    String first = "Idempotency-Key: " + uuid(1);
    String second = "Idempotency-Key: " + uuid(2);
    List<Row> plain = calls("/v1/charges", "{\"cents\":5}", first);
    List<Row> varied = calls("/v1/charges", "{\"cents\":5}", second);

    assertThat(difference(plain, varied, calls("/v1/charges", "{\"cents\":5}", first, first)))
        .containsExactly(
            "bank  POST /v1/charges  2 calls, not 1, with the same header idempotency-key");
    assertThat(difference(plain, varied, calls("/v1/charges", "{\"cents\":5}", first, second)))
        .containsExactly("bank  POST /v1/charges  2 calls, not 1");
  }

  @Test
  void oneOfTwoEqualCallsThatIsRepeatedTellsThatToo() {
    String[] keys = {"Key: " + uuid(1), "Key: " + uuid(2), "Key: " + uuid(3)};
    List<Row> plain = calls("/pay", "5", keys[0], keys[1]);

    assertThat(difference(plain, plain, calls("/pay", "5", keys[0], keys[0], keys[1])))
        .containsExactly("bank  POST /pay  3 calls, not 2, with the same header key");
    assertThat(difference(plain, plain, calls("/pay", "5", keys)))
        .containsExactly("bank  POST /pay  3 calls, not 2");
  }

  @Test
  void aRefusedCallIsNoAcceptedOne() {
    List<Row> plain = calls("/pay", "5", "A: b");

    assertThat(difference(plain, plain, calls(401, "/pay", "5", "A: b")))
        .containsExactly("bank  POST /pay  body=5: (refused) is 401, not absent");
  }

  @Test
  void aPollHidesNoOtherCallToItsPath() {
    Lens lens = new Lens(new Noise(List.of(), List.of()), _ -> false, before);
    Function<String, Item> call = body -> lens.look(calls("/", body, "A: b").getFirst()).item();
    IdleCalls idle =
        new IdleCalls(
            IntStream.range(0, 6)
                .mapToObj(
                    i -> "{\"do\":\"%s\",\"n\":%d}".formatted(i % 2 == 0 ? "poll" : "ping", i))
                .map(call)
                .toList());

    assertThat(idle)
        .accepts(call.apply("{\"do\":\"poll\",\"n\":77}"))
        .rejects(call.apply("{\"do\":\"send\",\"n\":1}"), call.apply("{\"do\":\"poll\"}"));
  }

  @Test
  void fieldsThatIdsNameAreCounted() {
    List<Row> plain = end(key("paid", "{\"%s\":5}".formatted(uuid(1))));

    assertThat(
            difference(
                plain, plain, end(key("paid", "{\"%s\":5,\"%s\":5}".formatted(uuid(2), uuid(3))))))
        .containsExactly("cache  paid  value.<id>=5: value.<id>#2 is 5, not absent");
  }

  @Test
  void twoLinesOfOneOrderAreNotOneLineOfEach() {
    Table one = row(ORDERS, "1", "lamp", null);
    Table two = row(ORDERS, "2", "lamp", null);
    List<Row> plain = end(one, two, row(LINES, "1", "bulb"), row(LINES, "2", "bulb"));

    assertThat(
            difference(
                plain, plain, end(one, two, row(LINES, "2", "bulb"), row(LINES, "2", "bulb"))))
        .contains("db  lines  order_id joins other rows");
  }

  @Test
  void aReferenceThatShouldMoveToAnotherOldRowCounts() {
    Table lamp = row(ORDERS, uuid(1), "lamp", null);
    Table desk = row(ORDERS, uuid(2), "desk", null);
    before = reading(lamp, desk, row(LINES, uuid(1), "bulb"));
    List<Row> plain = end(lamp, desk, row(LINES, uuid(2), "bulb"));

    assertThat(difference(plain, plain, end(lamp, desk, row(LINES, uuid(1), "bulb"))))
        .containsExactly("db  lines  order_id joins other rows");
  }

  @Test
  void anIdThatARestartReplacesInAllItsPlacesDoesNotCount() {
    before = reading(key("leader", uuid(1)), key("members", uuid(1)));

    assertThat(
            difference(List.of(), List.of(), end(key("leader", uuid(2)), key("members", uuid(2)))))
        .isEmpty();
  }

  @Test
  void aTokenThatAProgramWasGivenIsMaskedInAForm() {
    Masking.hideInUrls("markedK3y0fTheForm");

    assertThat(difference(end(), end(), calls("/login?key=markedK3y0fTheForm", "", "A: b")))
        .containsExactly("bank  POST /login  1 call, not 0: query.key=***");
  }

  @Test
  void aMaskedNameInAnIgnoreIsNoStar() {
    Masking.hide("marked-table-of-an-ignore");
    ignored = "- ignore: db marked-table-of-an-ignore";

    assertThat(difference(end(), end(), end(row(NOTES, "a", "b")))).hasSize(1);
  }

  @Test
  void aRowThatOnlyAFaultLeavesIsShownWithoutItsIdsAndTimes() {
    Table order = row(ORDERS, "1", "lamp", null);
    Table note = row(NOTES, "at 2026-01-01T00:00:12Z " + uuid(3), "1767225612345");

    assertThat(difference(end(order), end(order), end(order, note)))
        .containsExactly("db  notes  1 row, not 0: text=\"at <time> <id>\", more=<time>");
  }

  @Test
  void ignoredTablesColumnsAndKeysDoNotCount() {
    ignored = "- ignore: db notes\n- ignore: db orders.item\n- ignore: cache bull:*";
    List<Row> plain = end(row(ORDERS, "1", "lamp", null));

    assertThat(
            difference(
                plain,
                plain,
                end(
                    row(ORDERS, "1", "desk", null),
                    row(NOTES, "a", "b"),
                    key("bull:id", "2"),
                    key("bulk", "2"))))
        .containsExactly("cache  bulk  1 value, not 0: value=2");
  }

  @Test
  void whatIsCutStillTellsTwoStatesApart() {
    List<List<String>> all =
        Stream.of("a", "b")
            .flatMap(
                last ->
                    Stream.of(
                        end(row(NOTES, "x".repeat(99) + last, null)),
                        end(
                            IntStream.range(0, 500)
                                .mapToObj(i -> row(NOTES, "n" + i, i == 499 ? last : null))
                                .toArray(Table[]::new))))
            .map(faulty -> difference(end(), end(), faulty))
            .toList();

    assertThat(all)
        .doesNotHaveDuplicates()
        .allSatisfy(lines -> assertThat(lines).hasSizeLessThan(13));
  }

  @Test
  void aSecretIsMaskedBeforeItsValueIsCut() {
    String secret = "marked-secret-of-an-end-state-0123456789";
    Masking.hide(secret);

    assertThat(difference(end(), end(), end(row(NOTES, "the key is " + secret, null))))
        .containsExactly("db  notes  1 row, not 0: text=\"the key is ***\", more=null");
  }
}

package dev.cascade.models.jvm.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTest {
  private static final List<String> PIECES =
      List.of(
          "'", "\"", ";", "--", "/*", "*/", "$1", "$$", "\\", "\n", "#0", "(", " NOW()", " jsonb ",
          "é");

  private static String generated(Random random) {
    return random
        .ints(random.nextInt(8), 0, PIECES.size())
        .mapToObj(PIECES::get)
        .collect(Collectors.joining());
  }

  private static List<String> tablesOf(String statement) {
    Sql sql = Sql.parse(statement).get(0);
    return TableNames.in(sql.text()).stream().map(sql::plain).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      select*from"A"x,s . b,c$d for update of x, y | A s.b c$d
      select x from unnest(y) u(v, w), (values (x), (y)) z, a | a
      insert into a (x, y) table b on conflict (x) do update set x = 1, y = 2 | a b
      update a set x = 1, y = 2 from b, c returning x, y | a b c
      delete from a using b join c using (x), d | a b c d
      merge into a using b on x = y when matched then update set x = 1, y = 2 | a b
      with x as (table a), y as (table b) update c set z = 1 | a b c
      create table x as table a | a
      alter table x add y int references z on update cascade | ''
      """)
  void findsTablesInEachKindOfStatement(String statement, String tables) {
    assertThat(String.join(" ", tablesOf(statement))).isEqualTo(tables);
  }

  /** Expands a query (Q), source (S), expression (E) or table (T), and notes the tables. */
  private static String expanded(char symbol, int depth, Random random, List<String> tables) {
    if (symbol == 'T') {
      tables.add("t" + tables.size());
      return tables.get(tables.size() - 1);
    }
    List<String> forms =
        switch (symbol) {
          case 'Q' ->
              List.of(
                  "table T",
                  "select E, E from S, S",
                  "(Q) union all Q",
                  "select E from S where E group by E, E",
                  "select E from S order by E, E");
          case 'S' ->
              List.of("T", "T as a(x, y)", "(Q) a", "S join S on E", "(S join S using (x, y))");
          case 'E' ->
              List.of("x", "E in (Q)", "array[E, E]", "trim(E from E)", "E is distinct from E");
          default -> List.of();
        };
    if (forms.isEmpty()) {
      return String.valueOf(symbol);
    }
    return forms
        .get(depth == 0 ? 0 : random.nextInt(forms.size()))
        .chars()
        .mapToObj(next -> expanded((char) next, Math.max(0, depth - 1), random, tables))
        .collect(Collectors.joining());
  }

  @Test
  void findsExactlyTheTablesOfGeneratedQueries() {
    Random random = new Random(84);
    for (int i = 0; i < 500; i++) {
      List<String> tables = new ArrayList<>();
      String query = expanded('Q', 4, random, tables);

      assertThat(tablesOf(query)).as(query).isEqualTo(tables);
    }
  }

  @Test
  void refusesUnknownTypesSettingsAndParameters() {
    Sql sql = Sql.parse("select $2").get(0);

    assertThatThrownBy(() -> PgType.named("GEOMETRY")).hasMessageContaining("the type geometry");
    assertThatThrownBy(() -> new SessionSettings().get("geqo"))
        .hasMessageContaining("lacks the setting geqo");
    assertThatThrownBy(() -> sql.filled(sql.text(), List.of("1")))
        .hasMessageContaining("$2 has no value");
  }

  @Test
  void shortensADefaultNameByBytesAndKeepsLettersWhole() {
    assertThat(ConstraintNames.defaultName("é".repeat(31), "", "check"))
        .isEqualTo("é".repeat(28) + "_check");
  }

  @Test
  void readsBinaryNumbersButNoBinaryDates() {
    assertThat(PgType.textOf(PgType.INT2.oid, new byte[] {-1, 0})).contains("-256");
    assertThat(PgType.textOf(PgType.FLOAT4.oid, new byte[] {63, -64, 0, 0})).contains("1.5");
    assertThat(PgType.textOf(PgType.DATE.oid, new byte[4])).isEmpty();
  }

  @Test
  void rewritesNoQuotedTextOrParameter() {
    Rewrites rewrites = new Rewrites();
    Random random = new Random(1);
    for (int i = 0; i < 1000; i++) {
      String column =
          Sql.quote("'", generated(random)) + " as " + Sql.quote("\"", generated(random));
      String parameter = Sql.quote("'", generated(random));

      assertThat(rewrites.parse("SELECT /* ; */ " + column + ",\n $1;; -- '\nselect NOW()"))
          .map(sql -> sql.filled(sql.text(), List.of(parameter)))
          .containsExactly("select " + column + ", " + parameter, "select current_timestamp");
    }
  }
}

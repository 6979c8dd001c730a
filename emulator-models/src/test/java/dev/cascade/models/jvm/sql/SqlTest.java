package dev.cascade.models.jvm.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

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

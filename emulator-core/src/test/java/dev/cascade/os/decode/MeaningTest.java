package dev.cascade.os.decode;

import static dev.cascade.os.decode.ConversationTest.execute;
import static dev.cascade.os.decode.ConversationTest.postgres;
import static dev.cascade.os.decode.ConversationTest.resp;
import static dev.cascade.os.decode.ConversationTest.sized;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.check.Meaning;
import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The effects and outcomes of databases, of Kafka, and of a user's protocol. */
class MeaningTest {
  private static final String SYNC = postgres('S', "");

  private Conversation conversation = new Conversation(List.of());

  private String send(String bytes) {
    return wordsOf(conversation.next(Writes.bytesOf(bytes), true).meaning().effects());
  }

  private MessageOutcome answer(String bytes) {
    Meaning meaning = conversation.next(Writes.bytesOf(bytes), false).meaning();
    assertThat(meaning.effects()).isEmpty();
    return meaning.outcome();
  }

  private static String wordsOf(List<MessageEffect> effects) {
    return effects.stream().map(MessageEffect::name).collect(Collectors.joining(" "));
  }

  private void logInToPostgres() {
    assertThat(send(ConversationTest.STARTUP.substring(1))).isEmpty();
    assertThat(answer(postgres('Z', "I"))).isEqualTo(MessageOutcome.OK);
  }

  private static String query(String sql) {
    return postgres('Q', sql + "\0");
  }

  private static String extended(String sql) {
    return postgres('P', "\0" + sql + "\0") + execute("");
  }

  private static String bind(String statement, String value) {
    return postgres(
        'B', "\0" + statement + "\0\0\0\0\1\0\0\0" + (char) value.length() + value + "\0\0");
  }

  private String gistOf(String bytes) {
    String round = bytes + postgres('E', "\0\0\0\0\0") + SYNC;
    return conversation.next(Writes.bytesOf(round), true).meaning().gist();
  }

  @Test
  void queryHasOneGistInAllItsForms() {
    logInToPostgres();
    String sql = "delete from jobs where id = $1\0\0\0";

    String unnamed = gistOf(postgres('P', "\0" + sql) + bind("", "7"));

    assertThat(gistOf(postgres('P', "S_1\0" + sql) + bind("S_1", "7"))).isEqualTo(unnamed);
    assertThat(gistOf(bind("S_1", "7"))).isEqualTo(unnamed);
    assertThat(gistOf(bind("S_1", "8"))).isNotEqualTo(unnamed);
    assertThat(gistOf(query("select 1"))).isNotEqualTo(gistOf(query("select 2")));
  }

  @Test
  void replyHasOneGistWithAndWithoutItsDescription() {
    logInToPostgres();
    String end = postgres('C', "SELECT 1\0") + postgres('Z', "I");
    String seven = postgres('D', "\0\1\0\0\0\1" + 7) + end;
    List<String> gists =
        Stream.of(
                postgres('1', "") + postgres('2', "") + postgres('T', "\0\0") + seven,
                postgres('2', "") + seven,
                postgres('2', "") + seven.replace('7', '8'))
            .map(reply -> conversation.next(Writes.bytesOf(reply), false).meaning().gist())
            .toList();

    assertThat(gists.get(1)).isEqualTo(gists.get(0)).isNotEqualTo(gists.get(2));
  }

  private void logInToMySql() {
    MySqlWrites.login(0).all().forEach(one -> conversation.next(one.bytes(), one.isFromClient()));
  }

  private static String mySql(int sequence, String payload) {
    return new String(MySqlWrites.packet(sequence, payload), ISO_8859_1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          select 1; set a = 1; show a; discard all; prepare p as delete from a | ~~
          select count(*), 'f()', b::numeric(9) from a where c in (1) for update | READS
          with b(c) as (select pg_catalog.lower(d) from a) table b; listen a | READS READS
          select pg_notify('a', 'b'); select nextval('a') | UNKNOWN UNKNOWN
          select pg_advisory_lock(1); select * from own.count(1) | UNKNOWN UNKNOWN
          select max((select "f"(1))); select a into b from c | UNKNOWN UNKNOWN
          with b as (delete from a returning *) select * from b | UNKNOWN
          explain analyze update a set b = 1; call a(); do 'b'; c | UNKNOWN UNKNOWN UNKNOWN UNKNOWN
          insert into a values (1); notify a; create table b () | CHANGES CHANGES CHANGES
          begin; delete from a; call b(); table a; commit | STAGES STAGES READS COMMITS
          begin; drop table a; rollback; delete from a | STAGES ABORTS CHANGES
          begin; savepoint s; rollback to s; delete from a; end | STAGES COMMITS
          begin; commit and chain; delete from a | COMMITS STAGES
          begin; commit and no chain; delete from a | COMMITS CHANGES
          begin; prepare transaction 'a'; commit prepared 'a' | COMMITS CHANGES
          delete from a; begin; commit | CHANGES STAGES COMMITS
          copy a from stdin; copy (select * from a) to stdout | CHANGES READS
          """)
  void postgresKnowsItsStatements(String sql, String effects) {
    logInToPostgres();

    assertThat(send(query(sql))).isEqualTo(effects);
  }

  @Test
  void postgresTakesTheServersWordAndFollowsAPipeline() {
    logInToPostgres();

    assertThat(send(query("delete from a"))).isEqualTo("CHANGES");
    assertThat(send(extended("begin") + extended("delete from a") + SYNC)).isEqualTo("STAGES");
    assertThat(answer(postgres('C', "DELETE 1\0") + postgres('Z', "I")))
        .isEqualTo(MessageOutcome.OK);
    assertThat(send(query("delete from a; commit"))).isEqualTo("STAGES COMMITS");
    assertThat(answer(postgres('E', "C23505\0\0"))).isEqualTo(MessageOutcome.REFUSED);
    assertThat(answer(postgres('Z', "E"))).isEqualTo(MessageOutcome.REFUSED);
    assertThat(answer(postgres('E', "C25P02\0\0") + postgres('Z', "E")))
        .isEqualTo(MessageOutcome.REFUSED);
    assertThat(send(query("delete from a"))).isEqualTo("STAGES");
  }

  @Test
  void postgresRefusesACommitThatRollsBack() {
    logInToPostgres();

    assertThat(send(query("commit") + query(""))).isEqualTo("COMMITS");
    assertThat(answer(postgres('C', "ROLLBACK\0") + postgres('Z', "I")))
        .isEqualTo(MessageOutcome.REFUSED);
    assertThat(answer(postgres('A', "a\0"))).isEqualTo(MessageOutcome.NONE);
    assertThat(answer(postgres('I', "") + postgres('Z', "I"))).isEqualTo(MessageOutcome.OK);
  }

  @Test
  void postgresCommitsAtTheSyncAfterAFlush() {
    logInToPostgres();

    assertThat(send(extended("delete from a") + postgres('H', ""))).isEqualTo("CHANGES");
    assertThat(send(SYNC)).isEqualTo("CHANGES");
  }

  @Test
  void unreadStatementMayEndTheTransaction() {
    logInToPostgres();

    assertThat(send(query("begin; select '" + "a".repeat(Decoder.VISIBLE_BYTES) + "'; commit")))
        .isEqualTo("STAGES UNKNOWN");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          select @@a; set names utf8, sql_mode = concat(@@sql_mode, 'a'); use b | ~~
          select last_insert_id(); show tables | READS READS
          select @@a, get_lock('a', 1); select next value for a | UNKNOWN UNKNOWN
          set global a = 1 | UNKNOWN
          set @a = f() | UNKNOWN
          replace into a values (1); begin; delete from a; commit | CHANGES STAGES COMMITS
          set autocommit=0; delete from a; commit; delete from a | STAGES COMMITS STAGES
          set autocommit=0; commit; set autocommit=1; delete from a | COMMITS CHANGES
          set @@session.autocommit = off; delete from a; set autocommit=1 | STAGES COMMITS
          start transaction; delete from a; begin; rollback | STAGES COMMITS ABORTS
          begin; drop table a; delete from b | COMMITS CHANGES CHANGES
          begin; call a() | STAGES UNKNOWN
          create table a (b int); begin | UNKNOWN
          """)
  void mySqlKnowsItsStatements(String sql, String effects) {
    logInToMySql();

    assertThat(send(mySql(0, "\3" + sql))).isEqualTo(effects);
  }

  @ParameterizedTest
  @CsvSource({
    "0, STAGES, STAGES",
    "1, STAGES, STAGES",
    "2, CHANGES, CHANGES",
    "3, STAGES, STAGES UNKNOWN"
  })
  void mySqlTakesTheServersFlags(int status, String effects, String afterDeadlock) {
    String delete = mySql(0, "\3delete from a");
    logInToMySql();

    assertThat(send(mySql(0, "\3call a()"))).isEqualTo("UNKNOWN");
    assertThat(answer(mySql(1, "\0\0\0" + (char) status + "\0\0\0"))).isEqualTo(MessageOutcome.OK);
    assertThat(send(delete)).isEqualTo(effects);
    assertThat(answer(mySql(1, MySqlWrites.error(1213, "40001"))))
        .isEqualTo(MessageOutcome.REFUSED);
    assertThat(send(delete)).isEqualTo(afterDeadlock);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH a;PING;CLIENT setname a;WATCH a;SCRIPT load a, ''",
    "lrange a 0 1;ZSCORE a b;XINFO stream a;SUBSCRIBE a, READS READS READS READS",
    "BLPOP a 0;XREADGROUP GROUP a;GETDEL a;PUBLISH a b, CHANGES CHANGES CHANGES CHANGES",
    "EVAL a 0;JSON.SET a;CLIENT KILL a, UNKNOWN UNKNOWN UNKNOWN",
    "MULTI;SET a b;EVAL a 0;GET a;EXEC;DEL a, STAGES STAGES READS COMMITS CHANGES",
    "MULTI;DISCARD;DEL a;MULTI;RESET;DEL a, ABORTS CHANGES ABORTS CHANGES"
  })
  void redisKnowsItsCommands(String commands, String effects) {
    assertThat(
            send(
                Stream.of(commands.split(";"))
                    .map(one -> resp(one.split(" ", -1)))
                    .collect(Collectors.joining())))
        .isEqualTo(effects);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, $-1|, OK",
    "SET, -READONLY|, REFUSED",
    "EXEC, *1|+OK|, OK",
    "EXEC, *-1|, REFUSED",
    "EXEC, *2|-WRONGTYPE|+OK|, REFUSED",
    "GET, >2|$10|invalidate|_|, NONE"
  })
  void redisKnowsItsReplies(String command, String reply, MessageOutcome outcome) {
    assertThat(send(resp(command))).isNotEmpty();
    assertThat(answer(reply)).isEqualTo(outcome);
  }

  @Test
  void redisChangesAtOnceAfterARefusedMulti() {
    assertThat(send(resp("MULTI"))).isEmpty();
    assertThat(answer("-NOPERM|")).isEqualTo(MessageOutcome.REFUSED);
    assertThat(send(resp("DEL", "a"))).isEqualTo("CHANGES");
  }

  /** In a body, a dot is the byte 0, and a tilde 255. */
  @ParameterizedTest
  @CsvSource({
    "0, 3, ~~.........., CHANGES",
    "0, 3, .\1t.........., STAGES",
    "0, 99, '', UNKNOWN",
    "2, 1, '', READS",
    "3, 1, '', ''",
    "9, 1, '', READS",
    "10, 1, '', ''",
    "11, 1, '', ''",
    "12, 1, '', ''",
    "19, 1, '', CHANGES",
    "22, 1, ~~, ''",
    "22, 4, .., ''",
    "22, 4, .\2t, UNKNOWN",
    "24, 1, '', ''",
    "26, 1, .\1t..........~, COMMITS",
    "26, 1, .\1t..........., ABORTS",
    "28, 1, '', STAGES",
    "78, 1, '', CHANGES"
  })
  void kafkaKnowsItsRequests(int key, int version, String body, String effects) {
    String header = "\0" + (char) key + "\0" + (char) version + "\0\0\0\1\0\1c";

    assertThat(send(sized(0, header + body.replace('.', '\0').replace('~', '\377'))))
        .isEqualTo(effects);
  }

  @ParameterizedTest
  @CsvSource({"kafka.txt", "mysql.txt", "postgres.txt"})
  void recordedRepliesAreRefusedIfTheirNamesSaySo(String file) throws IOException {
    for (Writes writes : Writes.recorded(file).toList()) {
      conversation = new Conversation(List.of());
      for (Writes.Write write : writes.all()) {
        Meaning meaning = conversation.next(write.bytes(), write.isFromClient()).meaning();

        if (write.expected().matches(".*(failed|rolled back).*")) {
          assertThat(meaning.outcome()).as(write.expected()).isEqualTo(MessageOutcome.REFUSED);
        } else if (write.expected().matches(".*(done|answered|empty).*")) {
          assertThat(meaning.outcome()).as(write.expected()).isEqualTo(MessageOutcome.OK);
        }
      }
    }
  }

  /** A title ends with the effects of the client's writes and the outcomes of the server's. */
  @Test
  void unusualConversationsMeanWhatTheirTitlesSay() throws IOException {
    for (Writes writes : Writes.recorded("unusual.txt").toList()) {
      conversation = new Conversation(List.of());
      List<String> words = new ArrayList<>();
      for (Writes.Write write : writes.all()) {
        Meaning meaning = conversation.next(write.bytes(), write.isFromClient()).meaning();
        meaning.effects().forEach(effect -> words.add(effect.name()));
        if (meaning.outcome() != MessageOutcome.NONE) {
          words.add(meaning.outcome().name());
        }
      }

      assertThat(writes.title()).endsWith(" => " + String.join(" ", words));
    }
  }

  @Test
  void recordedMySqlSessionsStageUntilTheyCommit() throws IOException {
    for (Writes writes : Writes.recorded("mysql.txt").limit(2).toList()) {
      conversation = new Conversation(List.of());
      List<MessageEffect> effects = new ArrayList<>();
      writes
          .all()
          .forEach(
              one ->
                  effects.addAll(
                      conversation.next(one.bytes(), one.isFromClient()).meaning().effects()));

      assertThat(wordsOf(effects)).matches("CHANGES (STAGES )+COMMITS READS .*");
    }
  }

  @Test
  void usersDecoderMayStateBothOrNeither() {
    Decoder decoder =
        (bytes, isFromClient) ->
            bytes.get() == 'a'
                ? new Decoder.Message(
                    2, "a", "a", Role.DRAWN, MessageEffect.READS, MessageOutcome.REFUSED)
                : new Decoder.Message(1, "b");
    conversation = new Conversation(List.of(() -> decoder));

    assertThat(send("a")).isEmpty();
    assertThat(send("ab")).isEqualTo("READS UNKNOWN");
    assertThat(answer("aa")).isEqualTo(MessageOutcome.REFUSED);
    assertThat(answer("b")).isEqualTo(MessageOutcome.NONE);
  }
}

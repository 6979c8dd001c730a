package dev.cascade.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.linux.kernel.CallTable;
import dev.cascade.linux.ptrace.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** docs/reference/test-kit/linux-calls.md has each row of the kernel's table. */
class CallsPageTest {
  private static final String WRITE = "cascade.writeSchema";
  private static final Path PAGE = Path.of("../docs/reference/test-kit/linux-calls.md");

  private static final String TEMPLATE =
      """
      # System calls

      <!-- Generated from calls.txt: mvn -Dunchecked test -Dtest=CallsPageTest -D%s -->

      The answer of [the emulated kernel](linux-kernel.md) to each call of Linux on x86-64.

      | answer | calls |
      | --- | --- |
      %s
      ## Limits of emulated calls

      | call | limit |
      | --- | --- |
      %s""";

  private static String meaningOf(CallTable.Answer answer) {
    return switch (answer) {
      case EMULATED -> "emulated";
      case IGNORED -> "succeeds without an effect";
      case MISSING -> "`ENOSYS`, as in a smaller or older Linux";
      case DENIED -> "`EPERM`, as in a container";
      case REFUSED -> "ends the run without a verdict";
    };
  }

  private static String nameOf(Call call) {
    return "`" + call.name().toLowerCase(Locale.ROOT) + "`";
  }

  @Test
  void pageListsEveryCall() throws IOException {
    List<Call> all =
        Stream.of(Call.values()).sorted((a, b) -> a.name().compareTo(b.name())).toList();
    StringBuilder answers = new StringBuilder();
    for (CallTable.Answer answer : CallTable.Answer.values()) {
      String names =
          all.stream()
              .filter(call -> CallTable.rowOf(call).answer() == answer)
              .map(CallsPageTest::nameOf)
              .collect(Collectors.joining(", "));
      answers.append("| %s | %s |\n".formatted(meaningOf(answer), names));
    }
    String limits =
        all.stream()
            .filter(call -> !CallTable.rowOf(call).limit().isEmpty())
            .map(call -> "| %s | %s |\n".formatted(nameOf(call), CallTable.rowOf(call).limit()))
            .collect(Collectors.joining());
    String generated = TEMPLATE.formatted(WRITE, answers, limits);
    if (Boolean.getBoolean(WRITE)) {
      Files.writeString(PAGE, generated);
    }

    assertThat(Files.readString(PAGE)).as("write it anew with -D%s", WRITE).isEqualTo(generated);
  }
}

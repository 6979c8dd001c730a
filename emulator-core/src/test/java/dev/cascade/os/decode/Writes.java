package dev.cascade.os.decode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.os.tcp.Label;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The writes on one connection, with the role and text that each must get. */
record Writes(String title, List<Write> all) {
  @SuppressWarnings("ArrayRecordComponent") // writes are never compared
  record Write(boolean isFromClient, byte[] bytes, String expected) {}

  /** Takes bytes and names in turn; the bytes begin with > for a client, and have | for CRLF. */
  static Writes of(String title, String... pairs) {
    List<Write> all = new ArrayList<>();
    for (int i = 0; i < pairs.length; i += 2) {
      all.add(new Write(pairs[i].startsWith(">"), bytesOf(pairs[i].substring(1)), pairs[i + 1]));
    }
    return new Writes(title, all);
  }

  static byte[] bytesOf(String text) {
    return text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Reads titles, and lines of direction, name and Base64. */
  static Stream<Writes> recorded(String file) throws IOException {
    List<Writes> all = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/decode", file))) {
      if (line.startsWith("#")) {
        all.add(new Writes(line, new ArrayList<>()));
      } else {
        String[] fields = line.split(" \\| ", 3);
        all.get(all.size() - 1)
            .all()
            .add(
                new Write(fields[0].equals(">"), Base64.getDecoder().decode(fields[2]), fields[1]));
      }
    }
    return all.stream();
  }

  /** Checks the names, with each write in random pieces up to a size. */
  void check(Random random, int pieceMax) {
    Conversation conversation = new Conversation(List.of());
    for (Write write : all) {
      Label joined = null;
      int from = 0;
      while (from < write.bytes().length) {
        int to = from + Math.min(write.bytes().length - from, 1 + random.nextInt(pieceMax));
        Label piece =
            conversation
                .next(Arrays.copyOfRange(write.bytes(), from, to), write.isFromClient())
                .name();
        joined = joined == null || piece == null ? piece : joined.followedBy(piece);
        from = to;
      }
      assertThat(joined == null ? "unknown" : joined.role() + " " + joined.text())
          .as("%s in pieces up to %d", title, pieceMax)
          .isEqualTo(write.expected());
    }
  }

  @Override
  public String toString() {
    return title;
  }
}

package dev.cascade.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTextTest {
  private static final String TEXT = "größe: 1\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void markChoosesTheEncodingAndIsDropped(String charset) throws IOException {
    byte[] bytes = ("\uFEFF" + TEXT).getBytes(charset);

    assertThat(FileText.of(bytes)).isEqualTo(TEXT);
    assertThat(FileText.ofForeign(bytes)).isEqualTo(TEXT);
    assertThat(FileText.ofStart(bytes)).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf16WithoutAMarkIsRecognisedButRefused(String charset) throws IOException {
    byte[] bytes = "kind: Pod".getBytes(charset);

    assertThat(FileText.ofStart(bytes)).isEqualTo("kind: Pod");
    assertThatThrownBy(() -> FileText.of(bytes)).isInstanceOf(CharacterCodingException.class);
    assertThatThrownBy(() -> FileText.ofForeign(bytes))
        .isInstanceOf(CharacterCodingException.class);
  }

  @Test
  void onlyAnotherToolsFileMayHaveInvalidBytes() throws IOException {
    byte[] bytes = TEXT.getBytes(ISO_8859_1);

    assertThat(FileText.ofForeign(bytes)).matches("gr\uFFFD+e: 1\r\n");
    assertThatThrownBy(() -> FileText.of(bytes)).isInstanceOf(CharacterCodingException.class);
  }
}

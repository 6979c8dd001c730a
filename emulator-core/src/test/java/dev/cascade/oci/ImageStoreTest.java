package dev.cascade.oci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.LowerFile;
import io.airlift.compress.v3.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class ImageStoreTest {
  @TempDir Path folder;
  private int layouts;

  @BeforeEach
  void useOwnCache() {
    System.setProperty(LayerCache.FOLDER_PROPERTY, folder.resolve("cache").toString());
  }

  @AfterEach
  void forgetIt() {
    System.clearProperty(LayerCache.FOLDER_PROPERTY);
    System.clearProperty(LayerCache.LIMIT_PROPERTY);
  }

  /** An entry is "PATH=TEXT", "PATH->LINK", "PATH=>HARD LINK" or "PATH:device". */
  private static byte[] tar(String... entries) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new TarArchiveOutputStream(bytes)) {
      out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (String entry : entries) {
        String[] parts = entry.splitWithDelimiters("->|=>|=|:", 2);
        byte type =
            switch (parts[1]) {
              case "->" -> TarConstants.LF_SYMLINK;
              case "=>" -> TarConstants.LF_LINK;
              case ":" -> TarConstants.LF_CHR;
              default -> TarConstants.LF_NORMAL;
            };
        byte[] content = type == TarConstants.LF_NORMAL ? parts[2].getBytes(UTF_8) : new byte[0];
        var header = new TarArchiveEntry(parts[0], type, true);
        header.setModTime(0);
        header.setSize(content.length);
        header.setLinkName(content.length > 0 ? "" : parts[2]);
        out.putArchiveEntry(header);
        out.write(content);
        out.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] compressed(String kind, byte[] tar) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (OutputStream out =
        switch (kind) {
          case "gzip" -> new GZIPOutputStream(bytes);
          case "zstd" -> new ZstdOutputStream(bytes);
          default -> bytes;
        }) {
      out.write(tar);
    }
    return bytes.toByteArray();
  }

  private static String blob(Path layout, byte[] bytes) throws IOException {
    String digest = DigestUtils.sha256Hex(bytes);
    Files.write(Files.createDirectories(layout.resolve("blobs/sha256")).resolve(digest), bytes);
    return "\"digest\": \"sha256:%s\"".formatted(digest);
  }

  private static String blob(Path layout, String json) throws IOException {
    return blob(layout, json.getBytes(UTF_8));
  }

  /** Its image shop:1 is an index, which has the platform after another one. */
  private Path layout(String architecture, List<byte[]> tars, List<byte[]> blobs)
      throws IOException {
    Path layout = folder.resolve("layout" + ++layouts);
    List<String> layers = new ArrayList<>();
    for (byte[] one : blobs) {
      layers.add("{" + blob(layout, one) + "}");
    }
    String digests =
        tars.stream()
            .map(one -> "\"sha256:" + DigestUtils.sha256Hex(one) + "\"")
            .collect(Collectors.joining(","));
    String config = blob(layout, "{\"rootfs\": {\"diff_ids\": [%s]}}".formatted(digests));
    String manifest = blob(layout, "{\"config\": {%s}, \"layers\": %s}".formatted(config, layers));
    String index =
        """
        {"manifests": [{"digest": "none", "platform": {"os": "linux", "architecture": "s390x"}},
          {%s, "platform": {"os": "linux", "architecture": "%s"}}]}
        """
            .formatted(manifest, architecture);
    Files.writeString(
        layout.resolve("index.json"),
        """
        {"manifests": [{%s, "annotations": {"org.opencontainers.image.ref.name": "shop:1"}}]}
        """
            .formatted(blob(layout, index)));
    return layout;
  }

  private Path layout(byte[]... tars) throws IOException {
    return layout("amd64", List.of(tars), List.of(tars));
  }

  private List<String> filesOf(Path layout) throws IOException {
    var request = new ImageStore.Request("oci:" + layout + ":shop:1", folder, null, _ -> {});
    return filesOf("", ImageStore.open(request).root());
  }

  private static List<String> filesOf(String path, LowerFile file) throws IOException {
    if (file.kind != Inode.Kind.FOLDER) {
      boolean isLink = file.kind == Inode.Kind.LINK;
      return List.of(
          path
              + (isLink
                  ? "->" + file.text
                  : "=" + new String(Files.readAllBytes(Path.of(file.text)), UTF_8)));
    }
    List<String> all = new ArrayList<>();
    for (var child : file.children().entrySet()) {
      all.addAll(filesOf(path + "/" + child.getKey(), child.getValue()));
    }
    return all;
  }

  @Test
  void whiteoutsHideOnlyTheLayersBelow() throws IOException {
    Path layout =
        layout(
            tar("a=1", "b=1", "c=1", "d/old=1", "e/old=1", "h=>b"),
            tar("c=2", ".wh.c=", ".wh.a=", "b=2", "d/new=2", "d/.wh..wh..opq=", "e->d"));

    assertThat(filesOf(layout)).containsExactly("/b=2", "/c=2", "/d/new=2", "/e->d", "/h=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "zstd"})
  void compressedLayerIsUnpackedOnceIntoAPrivateFolder(String kind) throws IOException {
    byte[] tar = tar("a=text");

    assertThat(filesOf(layout("amd64", List.of(tar), List.of(compressed(kind, tar)))))
        .containsExactly("/a=text");
    assertThat(filesOf(layout("amd64", List.of(tar), List.of(new byte[0]))))
        .containsExactly("/a=text");
    assertThat(Files.getPosixFilePermissions(LayerCache.folder()))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void noNameLinkOrDeviceReachesARealFile() throws IOException {
    Path real = Files.createDirectory(folder.resolve("real"));
    Path kept = Files.writeString(real.resolve("kept"), "kept");
    Path layout =
        layout(tar("../../../real/kept=up", "l->" + real, "l/kept=through", "null:device"));

    assertThat(filesOf(layout)).containsExactly("/l/kept=through", "/real/kept=up");
    assertThatThrownBy(() -> filesOf(layout(tar("h=>" + kept))))
        .hasMessageContaining("a hard link (/h) leads to no file");
    assertThat(kept).hasContent("kept");
    assertThat(real.toFile().list()).containsExactly("kept");
  }

  @Test
  void refusesAnotherPlatformAnotherDigestAndTooManyBytes() throws IOException {
    List<byte[]> tars = List.of(tar("a=text"));

    assertThatThrownBy(() -> filesOf(layout("arm64", tars, tars)))
        .hasMessageContaining("it is for linux/s390x, linux/arm64");
    assertThatThrownBy(() -> filesOf(layout("amd64", tars, List.of(tar("a=else")))))
        .hasMessageContaining("does not have its digest");
    assertThatThrownBy(() -> filesOf(layout(Arrays.copyOf(tar(), 2 << 20))))
        .hasMessageContaining("over 1 MiB outside");
    System.setProperty(LayerCache.LIMIT_PROPERTY, "0");
    assertThatThrownBy(() -> filesOf(layout(tar("b=xx")))).hasMessageContaining("over 0 GiB");
    assertThat(LayerCache.folder().toFile().list()).containsExactly("locks");
  }

  @Test
  void cacheDropsWhatAKillHasLeftAndUnusedFoldersOverItsLimit() throws IOException {
    LayerCache cache = LayerCache.open();
    Path draft = Files.createDirectory(LayerCache.folder().resolve("a".repeat(64) + ".1"));
    Path old = Files.createDirectory(LayerCache.folder().resolve("b".repeat(64)));
    Files.writeString(old.resolve("used"), Long.toString(21L << 30));

    Path made = cache.obtain("c".repeat(64), empty -> Files.createFile(empty.resolve("a")));

    assertThat(Stream.of(draft, old, made).filter(Files::exists)).containsExactly(made);
  }

  /** The digest is that of the damaged tar, so that its reader sees all of it. */
  @Test
  void damagedLayerIsReadOrRefusedByAMessage() throws IOException {
    byte[] whole = tar("d/a=text", "l->d", "h=>d/a", "x".repeat(200) + "=long", ".wh.b=");
    for (int seed = 1; seed <= 150; seed++) {
      var random = new SplittableRandom(seed);
      String kind = List.of("none", "gzip", "zstd").get(seed % 3);
      byte[] blob = compressed(kind, whole);
      blob =
          Arrays.copyOf(
              blob, random.nextInt(4) == 0 ? random.nextInt(1, blob.length) : blob.length);
      for (int i = random.nextInt(8); i >= 0; i--) {
        blob[random.nextInt(blob.length)] = (byte) random.nextInt();
      }
      Path layout = layout(blob);

      Throwable thrown = catchThrowable(() -> filesOf(layout));

      if (thrown != null) {
        assertThat(thrown)
            .as("seed %d of mvn test -Dtest=ImageStoreTest", seed)
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("cannot be used");
      }
    }
  }
}

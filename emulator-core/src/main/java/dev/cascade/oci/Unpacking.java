package dev.cascade.oci;

import dev.cascade.oci.Layer.Entry;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Inode;
import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.Nullable;

/** Turns the tars of one image into {@link Layer}s, within the limits for an image. */
final class Unpacking {
  /** Each file takes some 300 bytes of the heap. */
  static final int ENTRIES_MAX = 1_000_000;

  /** Names and other attributes before a file's content; Go's limit. */
  private static final int HEADER_BYTES_MAX = 1 << 20;

  private static final int PATH_BYTES_MAX = 4095;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final String WHITEOUT = ".wh.";

  private final long bytesMax;
  private long bytes;
  private int entries;

  Unpacking(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** The archives of Docker do not say how a layer is compressed. */
  static InputStream decompressed(InputStream raw) throws IOException {
    InputStream in = new BufferedInputStream(raw, BUFFER_BYTES);
    in.mark(Integer.BYTES);
    byte[] magic = in.readNBytes(Integer.BYTES);
    in.reset();
    if (GzipCompressorInputStream.matches(magic, magic.length)) {
      return new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES), BUFFER_BYTES);
    }
    return ZstdUtils.matches(magic, magic.length)
        ? new BufferedInputStream(new ZstdInputStream(in), BUFFER_BYTES)
        : in;
  }

  /** Takes the digest that the tar must have. */
  void unpack(InputStream blob, String digest, Path folder) throws IOException {
    MessageDigest found = DigestUtils.getSha256Digest();
    Rationed in = new Rationed(new DigestInputStream(decompressed(blob), found));
    Layer layer = new Layer(folder);
    try (var tar = new TarArchiveInputStream(in, StandardCharsets.UTF_8.name())) {
      for (TarArchiveEntry next = nextOf(tar, in); next != null; next = nextOf(tar, in)) {
        bytes += Math.min(next.getRealSize(), bytesMax + 1);
        if (bytes > bytesMax || ++entries > ENTRIES_MAX) {
          throw new BrokenImage(
              "it has over %d GiB, or over a million files".formatted(bytesMax >> 30));
        }
        in.leftBytes += next.getSize();
        add(next, tar, layer);
        tar.transferTo(OutputStream.nullOutputStream());
      }
      in.leftBytes = HEADER_BYTES_MAX;
      in.transferTo(OutputStream.nullOutputStream());
    } catch (MalformedInputException | IllegalArgumentException broken) {
      throw new IOException(broken.getMessage(), broken);
    }
    if (!HexFormat.of().formatHex(found.digest()).equals(digest)) {
      throw new BrokenImage("a layer does not have its digest (%.12s)".formatted(digest));
    }
    layer.finish();
  }

  private static @Nullable TarArchiveEntry nextOf(TarArchiveInputStream tar, Rationed in)
      throws IOException {
    in.leftBytes = HEADER_BYTES_MAX;
    return tar.getNextEntry();
  }

  private static void add(TarArchiveEntry entry, InputStream content, Layer layer)
      throws IOException {
    String path = FileTree.normal(checked(entry.getName()));
    String parent = FileTree.normal(path + "/..");
    String name = path.substring(path.lastIndexOf('/') + 1);
    long nanos = entry.getLastModifiedTime().to(TimeUnit.NANOSECONDS);
    var attributes =
        new Inode.Attributes(
            entry.getMode() & 07777,
            (int) entry.getLongUserId(),
            (int) entry.getLongGroupId(),
            nanos,
            nanos);
    if (name.equals(WHITEOUT + WHITEOUT + ".opq")) {
      layer.add(new Entry(Layer.Type.OPAQUE, parent, attributes, 0, ""));
    } else if (name.startsWith(WHITEOUT)) {
      String hidden = parent + "/" + name.substring(WHITEOUT.length());
      if (name.length() > WHITEOUT.length()) {
        layer.add(new Entry(Layer.Type.WHITEOUT, hidden, attributes, 0, ""));
      }
    } else if (entry.isCharacterDevice() || entry.isBlockDevice()) {
      layer.add(new Entry(Layer.Type.WHITEOUT, path, attributes, 0, ""));
    } else if (entry.isSymbolicLink()) {
      layer.add(
          new Entry(
              Layer.Type.LINK, path, attributes.withMode(0777), 0, checked(entry.getLinkName())));
    } else if (entry.isLink()) {
      layer.add(
          new Entry(
              Layer.Type.HARD_LINK,
              path,
              attributes,
              0,
              FileTree.normal(checked(entry.getLinkName()))));
    } else if (entry.isDirectory() || entry.isFIFO()) {
      layer.add(
          new Entry(entry.isFIFO() ? Layer.Type.PIPE : Layer.Type.FOLDER, path, attributes, 0, ""));
    } else {
      layer.addFile(path, attributes, content);
    }
  }

  private static String checked(String path) {
    if (path.isEmpty()
        || path.indexOf(0) >= 0
        || path.getBytes(StandardCharsets.UTF_8).length > PATH_BYTES_MAX) {
      throw new BrokenImage(
          "a path is empty, has a zero, or has over %d bytes".formatted(PATH_BYTES_MAX));
    }
    return path;
  }

  /** Keeps a header or a tail from filling the heap, or from taking hours. */
  private static final class Rationed extends ProxyInputStream {
    long leftBytes = HEADER_BYTES_MAX;

    Rationed(InputStream in) {
      super(in);
    }

    @Override
    protected void afterRead(int count) {
      leftBytes -= Math.max(0, count);
      if (leftBytes < 0) {
        throw new BrokenImage("a layer has over 1 MiB outside its files' contents");
      }
    }

    /** The digest needs all bytes. */
    @Override
    public long skip(long count) throws IOException {
      return readNBytes((int) Math.min(count, BUFFER_BYTES)).length;
    }
  }
}

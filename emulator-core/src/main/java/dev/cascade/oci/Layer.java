package dev.cascade.oci;

import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.Image;
import dev.cascade.os.fs.Inode;
import dev.cascade.os.fs.LowerFile;
import dev.cascade.os.fs.Volume;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The changes that one folder of the {@link LayerCache} makes to a tree of files. */
public final class Layer {
  private static final String INDEX = "index";

  /** The kinds of entry. Their order is part of the index's format. */
  enum Type {
    FILE,
    FOLDER,
    LINK,
    PIPE,
    SOCKET,
    HARD_LINK,
    /** It deletes its path from the layers below. */
    WHITEOUT,
    /** It empties its folder there. */
    OPAQUE
  }

  /**
   * One change.
   *
   * @param path absolute, without dots
   * @param text a link's target, or the real path of a content, from the layer's folder
   */
  record Entry(Type type, String path, Inode.Attributes attributes, long size, String text) {}

  private final Path folder;
  private final List<Entry> entries = new ArrayList<>();

  /** Begins one in an empty folder. */
  Layer(Path folder) {
    this.folder = folder;
  }

  void add(Entry entry) {
    entries.add(entry);
  }

  int size() {
    return entries.size();
  }

  /** Adds a file. The real Linux must be able to start it, and nothing may change it. */
  void addFile(String path, Inode.Attributes attributes, InputStream content) throws IOException {
    String name = Integer.toString(entries.size());
    long size = Files.copy(content, folder.resolve(name));
    Files.setPosixFilePermissions(
        folder.resolve(name), PosixFilePermissions.fromString("r-x------"));
    add(new Entry(Type.FILE, path, attributes, size, name));
  }

  /** Writes all files of a disk as one layer. Unchanged contents stay where they are. */
  public static void save(Image disk, Path folder) throws IOException {
    Layer layer = new Layer(folder);
    Map<Inode, String> firstNames = new LinkedHashMap<>();
    for (Map.Entry<String, Inode> file : disk.files().entrySet()) {
      String path = file.getKey();
      Inode node = file.getValue();
      String first = firstNames.putIfAbsent(node, path);
      String text =
          switch (node.kind) {
            case LINK -> node.target();
            case FOLDER -> Objects.toString(Image.unreadSourceOf(node), null);
            default -> node.realPath();
          };
      if (first != null) {
        layer.add(new Entry(Type.HARD_LINK, path, node.attributes(), 0, first));
      } else if (node.kind == Inode.Kind.FILE && text == null) {
        Inode.Attributes attributes = node.attributes();
        if (node.size() > Volume.MEMORY_BYTES_MAX) {
          throw new IOException("a file with holes (%s) is too large".formatted(path));
        }
        byte[] content = new byte[(int) node.size()];
        var _ = node.peek(0, content);
        layer.addFile(path, attributes, new ByteArrayInputStream(content));
      } else {
        Type type = Type.valueOf(node.kind.name());
        layer.add(new Entry(type, path, node.attributes(), node.size(), text == null ? "" : text));
      }
    }
    layer.finish();
  }

  void finish() throws IOException {
    try (var out =
        new DataOutputStream(
            new BufferedOutputStream(Files.newOutputStream(folder.resolve(INDEX))))) {
      out.writeInt(entries.size());
      for (Entry one : entries) {
        out.writeByte(List.of(Type.values()).indexOf(one.type));
        out.writeUTF(one.path);
        out.writeInt(one.attributes.mode());
        out.writeInt(one.attributes.user());
        out.writeInt(one.attributes.group());
        out.writeLong(one.attributes.modifiedNanos());
        out.writeLong(one.size);
        out.writeUTF(one.text);
      }
    }
  }

  private static List<Entry> read(Path folder) throws IOException {
    try (var in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(folder.resolve(INDEX))))) {
      Type[] types = Type.values();
      List<Entry> entries = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        Type type = types[in.readByte()];
        String path = in.readUTF();
        var owned = new Inode.Attributes(in.readInt(), in.readInt(), in.readInt(), 0, 0);
        long nanos = in.readLong();
        entries.add(
            new Entry(type, path, owned.withTimes(nanos, nanos), in.readLong(), in.readUTF()));
      }
      return entries;
    }
  }

  /** Puts layers on each other, as overlayfs does: a path leads through no link. */
  public static LowerFile stack(List<Path> folders) throws IOException {
    LowerFile root = LowerFile.folder();
    for (Path folder : folders) {
      List<Entry> entries = read(folder);
      entries.forEach(one -> hide(root, one));
      entries.forEach(one -> put(root, one, folder));
    }
    countNames(root, new LinkedHashMap<>());
    return root;
  }

  private static void hide(LowerFile root, Entry entry) {
    if (entry.type == Type.OPAQUE) {
      root.at(FileTree.namesIn(entry.path)).ifPresent(folder -> folder.children().clear());
    } else if (entry.type == Type.WHITEOUT && !entry.path.equals("/")) {
      List<String> names = FileTree.namesIn(entry.path);
      root.at(names.subList(0, names.size() - 1))
          .ifPresent(folder -> folder.children().remove(names.getLast()));
    }
  }

  private static void put(LowerFile root, Entry entry, Path folder) {
    if (entry.type == Type.WHITEOUT || entry.type == Type.OPAQUE) {
      return;
    }
    List<String> names = FileTree.namesIn(entry.path);
    if (entry.type == Type.FOLDER) {
      LowerFile made = folderAt(root, names);
      made.attributes = entry.attributes;
      made.real = entry.text.isEmpty() ? null : Path.of(entry.text);
    } else if (!names.isEmpty()) {
      LowerFile file = entry.type == Type.HARD_LINK ? linked(root, entry) : fileOf(entry, folder);
      folderAt(root, names.subList(0, names.size() - 1)).children().put(names.getLast(), file);
    }
  }

  private static LowerFile folderAt(LowerFile root, List<String> names) {
    LowerFile folder = root;
    for (String name : names) {
      folder =
          folder
              .children()
              .compute(
                  name,
                  (_, old) ->
                      old != null && old.kind == Inode.Kind.FOLDER ? old : LowerFile.folder());
    }
    return folder;
  }

  private static LowerFile linked(LowerFile root, Entry entry) {
    return root.at(FileTree.namesIn(entry.text))
        .filter(one -> one.kind != Inode.Kind.FOLDER)
        .orElseThrow(
            () -> new BrokenImage("a hard link (%s) leads to no file of it".formatted(entry.path)));
  }

  private static LowerFile fileOf(Entry entry, Path folder) {
    boolean isOwn = entry.type == Type.FILE && !entry.text.startsWith("/");
    return new LowerFile(
        Inode.Kind.valueOf(entry.type.name()),
        entry.attributes,
        entry.size,
        isOwn ? folder + "/" + entry.text : entry.text);
  }

  private static void countNames(LowerFile folder, Map<LowerFile, Integer> counts) {
    for (LowerFile one : folder.children().values()) {
      one.names = counts.merge(one, 1, Integer::sum);
      if (one.real == null) {
        countNames(one, counts);
      }
    }
  }
}

package dev.cascade.os.fs;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The files with which hosts begin. They all share its blocks, until they change one. */
public final class Image {
  private final Inode.Folder root;
  private final Map<LowerFile, Inode> hardLinks;

  /** Takes the files of a volume, which nobody may use afterwards. */
  public Image(Volume finished) {
    this.root = finished.root;
    this.hardLinks = finished.hardLinks;
  }

  /** Fills a new volume. The files are safe, and take none of the space of its program. */
  public void installOn(Volume empty) {
    Map<Inode, Inode> copies = new LinkedHashMap<>();
    empty.withoutCharge(() -> fill(empty, root, empty.root, copies));
    hardLinks.forEach((lower, node) -> empty.hardLinks.put(lower, twinIn(copies, node, empty)));
    empty.root.attributes = root.attributes;
    empty.sync();
  }

  private static void fill(
      Volume volume, Inode.Folder source, Inode.Folder target, Map<Inode, Inode> copies) {
    if (source.isUnread) {
      var _ = target.over(Objects.requireNonNull(source.origin));
      return;
    }
    source
        .entries()
        .forEach(
            (name, original) -> {
              Inode copy = twinIn(copies, original, volume);
              target.put(name, copy, volume);
              if (original instanceof Inode.Folder folder) {
                fill(volume, folder, (Inode.Folder) copy, copies);
              }
            });
  }

  private static Inode twinIn(Map<Inode, Inode> copies, Inode original, Volume volume) {
    Inode copy = copies.computeIfAbsent(original, any -> twinOf(original, volume));
    copy.attributes = original.attributes;
    copy.changedNanos = original.changedNanos;
    copy.unseenNames = original.unseenNames;
    return copy;
  }

  /** An unchanged copy of a real file stays on the real disk. */
  private static Inode twinOf(Inode original, Volume volume) {
    RealFile real = original instanceof RegularFile file ? file.unloaded() : null;
    return real == null ? copyOf(original, volume) : new RegularFile(volume, real.twin());
  }

  static Inode copyOf(Inode original, Volume volume) {
    if (original instanceof RegularFile file) {
      file.load();
      RegularFile copy = new RegularFile(volume, 0);
      copy.share(file.cached);
      return copy;
    } else if (original instanceof Inode.Link link) {
      return new Inode.Link(volume, link.target);
    }
    return original instanceof Inode.Folder
        ? new Inode.Folder(volume, 0)
        : new Inode.Endpoint(original.kind, volume, 0);
  }

  /** The real folder that has the files of one into which no program has looked; else null. */
  public static @Nullable Path unreadSourceOf(Inode node) {
    return node instanceof Inode.Folder folder && folder.isUnread
        ? Objects.requireNonNull(folder.origin).real
        : null;
  }

  /** Lists its files by their paths, each folder before its content, unless that is unread. */
  public SequencedMap<String, Inode> files() {
    SequencedMap<String, Inode> all = new LinkedHashMap<>();
    Deque<Map.Entry<String, Inode>> left = new ArrayDeque<>(List.of(Map.entry("", root)));
    while (!left.isEmpty()) {
      Map.Entry<String, Inode> next = left.remove();
      all.put(next.getKey(), next.getValue());
      if (next.getValue() instanceof Inode.Folder folder && unreadSourceOf(folder) == null) {
        folder
            .entries()
            .forEach((name, node) -> left.add(Map.entry(next.getKey() + "/" + name, node)));
      }
    }
    return all;
  }
}

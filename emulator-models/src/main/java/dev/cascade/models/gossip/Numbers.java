package dev.cascade.models.gossip;

/** A growing list of members' numbers. */
final class Numbers {
  private final SmallInts members = new SmallInts();
  private int size;

  int size() {
    return size;
  }

  /** See {@link Memberlist#prefetch}. */
  int prefetch() {
    return members.length();
  }

  int get(int index) {
    return members.get(index);
  }

  void set(int index, int member) {
    members.set(index, member);
  }

  void add(int member) {
    if (size == members.length()) {
      members.resize(size + size / 4 + 8);
    }
    members.set(size++, member);
  }

  void swap(int index, int other) {
    int member = get(index);
    set(index, get(other));
    members.set(other, member);
  }

  /** Keeps the first members, and frees the memory if that leaves few. */
  void truncate(int kept) {
    size = kept;
    if (kept < members.length() / 2) {
      members.resize(kept);
    }
  }
}

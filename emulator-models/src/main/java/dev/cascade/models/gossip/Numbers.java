package dev.cascade.models.gossip;

import java.util.Arrays;

/** A growing list of members' numbers. */
final class Numbers {
  private int[] members = new int[0];
  private int size;

  int size() {
    return size;
  }

  /** See {@link Memberlist#prefetch}. */
  int prefetch() {
    return members.length;
  }

  int get(int index) {
    return members[index];
  }

  void set(int index, int member) {
    members[index] = member;
  }

  void add(int member) {
    if (size == members.length) {
      members = Arrays.copyOf(members, size + size / 4 + 8);
    }
    members[size++] = member;
  }

  void swap(int index, int other) {
    int member = members[index];
    members[index] = members[other];
    members[other] = member;
  }

  /** Keeps the first members, and frees the memory if that leaves few. */
  void truncate(int kept) {
    size = kept;
    if (kept < members.length / 4) {
      members = Arrays.copyOf(members, kept);
    }
  }
}

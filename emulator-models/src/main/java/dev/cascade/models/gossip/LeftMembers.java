package dev.cascade.models.gossip;

/** Members that have left on purpose and have not returned, in the order of their leaves. */
final class LeftMembers {
  private final Cells cells;

  /** Each leave; those of members that have returned since are removed lazily. */
  private final Numbers leaves = new Numbers();

  private int size;

  LeftMembers(Cells cells) {
    this.cells = cells;
  }

  int size() {
    return size;
  }

  boolean contains(int member) {
    return cells.has(member, Cells.LEFT);
  }

  void add(int member) {
    if (!contains(member)) {
      if (leaves.size() > 2 * size) {
        compact();
      }
      cells.flag(member, Cells.LEFT, true);
      leaves.add(member);
      size++;
    }
  }

  void remove(int member) {
    if (contains(member)) {
      cells.flag(member, Cells.LEFT, false);
      size--;
    }
  }

  Numbers all() {
    if (leaves.size() > size) {
      compact();
    }
    return leaves;
  }

  /** Keeps the last leave of each member that is still gone. */
  private void compact() {
    int first = leaves.size();
    for (int i = leaves.size() - 1; i >= 0; i--) {
      int member = leaves.get(i);
      if (contains(member)) {
        cells.flag(member, Cells.LEFT, false); // hides its earlier leaves
        leaves.set(--first, member);
      }
    }
    for (int i = 0; i < size; i++) {
      leaves.set(i, leaves.get(first + i));
      cells.flag(leaves.get(i), Cells.LEFT, true);
    }
    leaves.truncate(size);
  }

  /** Frees the memory. */
  void clear() {
    leaves.truncate(0);
    size = 0;
  }
}

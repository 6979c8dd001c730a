package dev.cascade.models.gossip;

import java.util.Arrays;

/**
 * An int for each member, which is 0 until it is set. Members that came at one time share a page.
 * That takes no memory while all its values are 0, and two bytes for each while they are small.
 */
final class Column {
  private static final int PAGE_BITS = 8;
  private static final int PAGE = 1 << PAGE_BITS;

  /**
   * A page has the low halves, the number of values that are not 0, and perhaps the high halves.
   */
  private static final int USED = PAGE;

  private static final int HIGH = PAGE + 1;
  private static final char[] EMPTY = {};

  private char[][] pages = {};

  int get(int member) {
    int index = member >> PAGE_BITS;
    char[] page = index < pages.length ? pages[index] : EMPTY;
    int at = member % PAGE;
    if (page.length <= HIGH) {
      return page.length == 0 ? 0 : page[at];
    }
    return page[at] | page[HIGH + at] << Character.SIZE;
  }

  void set(int member, int value) {
    int before = get(member);
    if (value == before) {
      return;
    }
    char[] page = pageWith(member >> PAGE_BITS, value >>> Character.SIZE == 0 ? HIGH : HIGH + PAGE);
    page[member % PAGE] = (char) value;
    if (page.length > HIGH) {
      page[HIGH + member % PAGE] = (char) (value >>> Character.SIZE);
    }
    if (before == 0) {
      page[USED]++;
    } else if (value == 0 && --page[USED] == 0) {
      pages[member >> PAGE_BITS] = EMPTY;
    }
  }

  private char[] pageWith(int index, int length) {
    int known = pages.length;
    if (index >= known) {
      pages = Arrays.copyOf(pages, index + 1);
      Arrays.fill(pages, known, pages.length, EMPTY);
    }
    if (pages[index].length < length) {
      pages[index] = Arrays.copyOf(pages[index], length);
    }
    return pages[index];
  }

  /** Sets all values to 0, and frees the memory. */
  void clear() {
    pages = new char[0][];
  }
}

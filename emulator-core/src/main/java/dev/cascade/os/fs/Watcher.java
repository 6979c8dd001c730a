package dev.cascade.os.fs;

/** Hears of the events of inotify(7) on one file, or on those in one folder. */
public interface Watcher {
  int IN_ACCESS = 0x1;
  int IN_MODIFY = 0x2;
  int IN_ATTRIB = 0x4;
  int IN_CLOSE_WRITE = 0x8;
  int IN_CLOSE_NOWRITE = 0x10;
  int IN_OPEN = 0x20;
  int IN_MOVED_FROM = 0x40;
  int IN_MOVED_TO = 0x80;
  int IN_CREATE = 0x100;
  int IN_DELETE = 0x200;
  int IN_DELETE_SELF = 0x400;
  int IN_MOVE_SELF = 0x800;

  /**
   * Takes one event.
   *
   * @param subject the file that it concerns
   * @param name that in the watched folder; empty for the watched file itself
   * @param cookie joins the two halves of a move; else 0
   */
  void notice(int event, Inode subject, String name, int cookie);
}

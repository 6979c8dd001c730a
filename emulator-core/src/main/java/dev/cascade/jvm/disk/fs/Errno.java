package dev.cascade.jvm.disk.fs;

import dev.cascade.jvm.os.ErrorReturn;

/** The errors of file calls, with Linux's numbers and glibc's texts. */
public enum Errno {
  EPERM(1, "Operation not permitted"),
  ENOENT(2, "No such file or directory"),
  EIO(5, "Input/output error"),
  EBADF(9, "Bad file descriptor"),
  EACCES(13, "Permission denied"),
  EBUSY(16, "Device or resource busy"),
  EEXIST(17, "File exists"),
  EXDEV(18, "Invalid cross-device link"),
  ENODEV(19, "No such device"),
  ENOTDIR(20, "Not a directory"),
  EISDIR(21, "Is a directory"),
  EINVAL(22, "Invalid argument"),
  EMFILE(24, "Too many open files"),
  EFBIG(27, "File too large"),
  ENOSPC(28, "No space left on device"),
  EROFS(30, "Read-only file system"),
  ENAMETOOLONG(36, "File name too long"),
  ENOTEMPTY(39, "Directory not empty"),
  ELOOP(40, "Too many levels of symbolic links"),
  ENODATA(61, "No data available");

  public final int number;
  public final String text;

  Errno(int number, String text) {
    this.number = number;
    this.text = text;
  }

  /** Ends a call with an error. */
  public static final class Failure extends RuntimeException implements ErrorReturn {
    public final Errno errno;

    private Failure(Errno errno) {
      super(errno.text, null, false, false);
      this.errno = errno;
    }
  }

  public Failure failure() {
    return new Failure(this);
  }

  public void failIf(boolean applies) {
    if (applies) {
      throw failure();
    }
  }
}

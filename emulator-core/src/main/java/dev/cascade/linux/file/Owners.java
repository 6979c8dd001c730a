package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EPERM;

import dev.cascade.linux.kernel.Capabilities;
import dev.cascade.linux.kernel.Credentials;
import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Task;
import dev.cascade.os.fs.FileTree;
import dev.cascade.os.fs.FileUser;
import dev.cascade.os.fs.Inode;

/** Changes the mode and the owner of a file, by the rules of Linux's fs/attr.c. */
record Owners(FileTree tree) {
  /** Something that has them. */
  sealed interface Subject {
    Inode.Attributes attributes();
  }

  record Named(Inode node) implements Subject {
    @Override
    public Inode.Attributes attributes() {
      return node.attributes();
    }
  }

  /** Entrypoints give their output to the user to whom they step down. */
  private record Nameless(Description open) implements Subject {
    @Override
    public Inode.Attributes attributes() {
      return open.attributes;
    }
  }

  static Subject subjectOf(Description open) {
    return open instanceof DiskFile file ? new Named(file.node()) : new Nameless(open);
  }

  /** Takes the index of the mode among the call's arguments. */
  void setMode(Task task, Subject subject, int index) {
    FileUser user = task.credentials.forFiles();
    Inode.Attributes old = subject.attributes();
    EPERM.failIf(!user.ownsAll() && old.user() != user.id());
    boolean keepsGroupBit = user.isIn(old.group()) || task.credentials.can(Capabilities.CAP_FSETID);
    set(
        subject,
        old.withMode(task.intArgument(index) & (keepsGroupBit ? -1 : ~Credentials.S_ISGID)));
  }

  /** Takes the index of the user, which the group follows. */
  void setOwner(Task task, Subject subject, int index) {
    FileUser user = task.credentials.forFiles();
    Inode.Attributes old = subject.attributes();
    Inode.Attributes next = old.withOwner(task.intArgument(index), task.intArgument(index + 1));
    EPERM.failIf(
        !task.credentials.can(Capabilities.CAP_CHOWN)
            && (old.user() != user.id()
                || next.user() != old.user()
                || (next.group() != old.group() && !user.isIn(next.group()))));
    boolean isFolder = subject instanceof Named(Inode node) && node.kind == Inode.Kind.FOLDER;
    int cleared =
        Credentials.S_ISUID | ((old.mode() & Credentials.S_IXGRP) == 0 ? 0 : Credentials.S_ISGID);
    set(subject, isFolder ? next : next.withMode(old.mode() & ~cleared));
  }

  private void set(Subject subject, Inode.Attributes next) {
    switch (subject) {
      case Named(Inode node) -> tree.setAttributes(node, _ -> next);
      case Nameless(Description open) -> open.attributes = next;
    }
  }
}

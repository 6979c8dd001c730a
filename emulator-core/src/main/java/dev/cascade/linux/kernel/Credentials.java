package dev.cascade.linux.kernel;

import dev.cascade.os.fs.FileUser;
import dev.cascade.os.fs.Inode;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The users, groups and capabilities of a thread; see credentials(7).
 *
 * @param groups the further ones, in rising order
 * @param keepsCapabilities PR_SET_KEEPCAPS
 * @param refusesPrivileges PR_SET_NO_NEW_PRIVS
 * @param isOnlyUser whether its program has no image, and so no other user
 */
@RecordBuilder
public record Credentials(
    Ids user,
    Ids group,
    List<Integer> groups,
    Capabilities capabilities,
    boolean keepsCapabilities,
    boolean refusesPrivileges,
    boolean isOnlyUser) {
  /** The user and group of a program without an image. PostgreSQL refuses to run as root. */
  public static final int ONLY_USER = 1000;

  public static final int S_ISUID = 04000;
  public static final int S_ISGID = 02000;
  public static final int S_IXGRP = 010;

  /** The four ids of a user, or of a group. */
  public record Ids(int real, int effective, int saved, int forFiles) {
    static Ids all(int id) {
      return new Ids(id, id, id, id);
    }

    boolean has(int id) {
      return id == real || id == effective || id == saved;
    }
  }

  public static Credentials ofOnlyUser(List<Integer> groups) {
    Ids ids = Ids.all(ONLY_USER);
    return new Credentials(ids, ids, groups, Capabilities.NONE, false, false, true);
  }

  /** Returns those with which Docker starts a process. */
  public static Credentials inContainer(int user, int group, List<Integer> groups) {
    return new Credentials(
            Ids.all(user),
            Ids.all(group),
            groups.stream().distinct().sorted().toList(),
            Capabilities.OF_CONTAINER,
            false,
            false,
            false)
        .afterExec(new Inode.Attributes(0, 0, 0, 0, 0));
  }

  public boolean can(int capability) {
    return Capabilities.has(capabilities.effective(), capability);
  }

  public FileUser forFiles() {
    return new FileUser(
        user.forFiles,
        group.forFiles,
        groups,
        can(Capabilities.CAP_DAC_OVERRIDE),
        can(Capabilities.CAP_FOWNER),
        isOnlyUser);
  }

  /** access(2) asks for the real user. */
  public Credentials forAccess() {
    return CredentialsCopy.of(this)
        .user(Ids.all(user.real))
        .group(Ids.all(group.real))
        .capabilities(capabilities.withEffective(user.real == 0 ? capabilities.permitted() : 0))
        .build();
  }

  boolean maySignal(Credentials target) {
    return can(Capabilities.CAP_KILL)
        || List.of(user.real, user.effective).stream()
            .anyMatch(own -> own == target.user.real || own == target.user.saved);
  }

  Credentials with(Capabilities changed) {
    return CredentialsCopy.of(this).capabilities(changed).build();
  }

  /** cap_emulate_setxuid in security/commoncap.c. */
  Credentials withUser(Ids changed) {
    Capabilities next = capabilities;
    if (user.has(0) && !changed.has(0)) {
      next = (keepsCapabilities ? next : next.with(0, 0, next.inheritable())).withAmbient(0);
    }
    if ((user.effective == 0) != (changed.effective == 0)) {
      next = next.withEffective(changed.effective == 0 ? next.permitted() : 0);
    } else if (user.effective == changed.effective
        && (user.forFiles == 0) != (changed.forFiles == 0)) {
      long others = next.effective() & ~Capabilities.FOR_FILES;
      next =
          next.withEffective(
              others | (changed.forFiles == 0 ? next.permitted() & Capabilities.FOR_FILES : 0));
    }
    return CredentialsCopy.of(this).user(changed).capabilities(next).build();
  }

  /** cap_bprm_set_creds in security/commoncap.c, for a binary without capabilities of its own. */
  public Credentials afterExec(Inode.Attributes binary) {
    int mode = refusesPrivileges ? 0 : binary.mode();
    int newUser = (mode & S_ISUID) != 0 ? binary.user() : user.effective;
    int newGroup = (~mode & (S_ISGID | S_IXGRP)) == 0 ? binary.group() : group.effective;
    long ambient = newUser != user.real || newGroup != group.real ? 0 : capabilities.ambient();
    long ofRoot =
        user.real == 0 || newUser == 0 ? capabilities.bounding() | capabilities.inheritable() : 0;
    long permitted = (refusesPrivileges ? ofRoot & capabilities.permitted() : ofRoot) | ambient;
    return CredentialsCopy.of(this)
        .user(new Ids(user.real, newUser, newUser, newUser))
        .group(new Ids(group.real, newGroup, newGroup, newGroup))
        .capabilities(
            capabilities
                .withAmbient(ambient)
                .with(newUser == 0 ? permitted : ambient, permitted, capabilities.inheritable()))
        .keepsCapabilities(false)
        .build();
  }
}

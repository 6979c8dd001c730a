package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.EPERM;

import dev.cascade.linux.kernel.Credentials.Ids;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The calls on a thread's {@link Credentials}, as in Linux's kernel/sys.c and commoncap.c. */
final class CredentialCalls {
  private static final int PR_GET_KEEPCAPS = 7;
  private static final int PR_SET_KEEPCAPS = 8;
  private static final int PR_CAPBSET_READ = 23;
  private static final int PR_CAPBSET_DROP = 24;
  private static final int PR_GET_SECUREBITS = 27;
  private static final int PR_SET_NO_NEW_PRIVS = 38;
  private static final int PR_GET_NO_NEW_PRIVS = 39;
  private static final int PR_CAP_AMBIENT = 47;
  private static final int PR_CAP_AMBIENT_IS_SET = 1;
  private static final int PR_CAP_AMBIENT_RAISE = 2;
  private static final int PR_CAP_AMBIENT_LOWER = 3;
  private static final int PR_CAP_AMBIENT_CLEAR_ALL = 4;
  private static final int SECBIT_KEEP_CAPS = 0x10;
  private static final int NGROUPS_MAX = 65_536;

  /** _LINUX_CAPABILITY_VERSION_1 to 3. The first has only the capabilities up to 31. */
  private static final List<Integer> VERSIONS = List.of(0x19980330, 0x20071026, 0x20080522);

  /** A __user_cap_data_struct. */
  private static final int SETS_BYTES = 12;

  /** The calls for users and for groups are twins. */
  private enum Side {
    USER,
    GROUP;

    Ids of(Task task) {
      return this == USER ? task.credentials.user() : task.credentials.group();
    }

    boolean mayAll(Task task) {
      return task.credentials.can(this == USER ? Capabilities.CAP_SETUID : Capabilities.CAP_SETGID);
    }

    void set(Task task, Ids ids) {
      task.credentials =
          this == USER
              ? task.credentials.withUser(ids)
              : CredentialsCopy.of(task.credentials).group(ids).build();
    }
  }

  private CredentialCalls() {}

  static void register(Calls calls) {
    for (Side side : Side.values()) {
      boolean isUser = side == Side.USER;
      calls.on(isUser ? Call.GETUID : Call.GETGID, task -> unsigned(side.of(task).real()));
      calls.on(isUser ? Call.GETEUID : Call.GETEGID, task -> unsigned(side.of(task).effective()));
      calls.onDone(isUser ? Call.GETRESUID : Call.GETRESGID, task -> putIds(task, side.of(task)));
      calls.onDone(isUser ? Call.SETUID : Call.SETGID, task -> setOne(task, side));
      calls.onDone(isUser ? Call.SETREUID : Call.SETREGID, task -> setTwo(task, side));
      calls.onDone(isUser ? Call.SETRESUID : Call.SETRESGID, task -> setThree(task, side));
      calls.on(isUser ? Call.SETFSUID : Call.SETFSGID, task -> setForFiles(task, side));
    }
    calls.on(Call.GETGROUPS, CredentialCalls::putGroups);
    calls.onDone(Call.SETGROUPS, CredentialCalls::setGroups);
    calls.onDone(Call.CAPGET, CredentialCalls::putCapabilities);
    calls.onDone(Call.CAPSET, CredentialCalls::setCapabilities);
  }

  private static long unsigned(int id) {
    return Integer.toUnsignedLong(id);
  }

  private static void putIds(Task task, Ids ids) {
    task.memory.putInt(task.argument(0), ids.real());
    task.memory.putInt(task.argument(1), ids.effective());
    task.memory.putInt(task.argument(2), ids.saved());
  }

  private static void setOne(Task task, Side side) {
    Ids old = side.of(task);
    int id = task.intArgument(0);
    EINVAL.failIf(id == -1);
    EPERM.failIf(!side.mayAll(task) && id != old.real() && id != old.saved());
    side.set(task, side.mayAll(task) ? Ids.all(id) : new Ids(old.real(), id, old.saved(), id));
  }

  private static int argumentOr(Task task, int index, int old) {
    return task.intArgument(index) == -1 ? old : task.intArgument(index);
  }

  private static void setTwo(Task task, Side side) {
    Ids old = side.of(task);
    int real = argumentOr(task, 0, old.real());
    int effective = argumentOr(task, 1, old.effective());
    EPERM.failIf(
        !side.mayAll(task)
            && ((real != old.real() && real != old.effective()) || !old.has(effective)));
    boolean saves =
        task.intArgument(0) != -1 || (task.intArgument(1) != -1 && effective != old.real());
    side.set(task, new Ids(real, effective, saves ? effective : old.saved(), effective));
  }

  private static void setThree(Task task, Side side) {
    Ids old = side.of(task);
    int real = argumentOr(task, 0, old.real());
    int effective = argumentOr(task, 1, old.effective());
    int saved = argumentOr(task, 2, old.saved());
    EPERM.failIf(!side.mayAll(task) && !IntStream.of(real, effective, saved).allMatch(old::has));
    side.set(task, new Ids(real, effective, saved, effective));
  }

  /** It reports no error. */
  private static long setForFiles(Task task, Side side) {
    Ids old = side.of(task);
    int id = argumentOr(task, 0, old.forFiles());
    if (side.mayAll(task) || old.has(id)) {
      side.set(task, new Ids(old.real(), old.effective(), old.saved(), id));
    }
    return unsigned(old.forFiles());
  }

  /** A size of 0 only asks for their number. */
  private static long putGroups(Task task) {
    List<Integer> groups = task.credentials.groups();
    int size = task.intArgument(0);
    EINVAL.failIf(size != 0 && size < groups.size());
    for (int i = 0; i < Math.min(size, groups.size()); i++) {
      task.memory.putInt(task.argument(1) + (long) i * Integer.BYTES, groups.get(i));
    }
    return groups.size();
  }

  private static void setGroups(Task task) {
    int count = task.intArgument(0);
    EPERM.failIf(!Side.GROUP.mayAll(task));
    EINVAL.failIf(count < 0 || count > NGROUPS_MAX);
    List<Integer> groups =
        IntStream.range(0, count)
            .mapToObj(i -> task.memory.getInt(task.argument(1) + (long) i * Integer.BYTES))
            .sorted()
            .toList();
    task.credentials = CredentialsCopy.of(task.credentials).groups(groups).build();
  }

  /** A caller with an unknown version is told the newest. Returns 0 for that one. */
  private static int bytesOfSets(Task task) {
    int version = VERSIONS.indexOf(task.memory.getInt(task.argument(0)));
    if (version < 0) {
      task.memory.putInt(task.argument(0), VERSIONS.getLast());
    }
    return Math.min(version + 1, 2) * SETS_BYTES;
  }

  private static boolean namesCaller(Task task) {
    int id = task.memory.getInt(task.argument(0) + Integer.BYTES);
    return id == 0 || id == task.id || id == task.process.id;
  }

  private static void putCapabilities(Task task) {
    int bytes = bytesOfSets(task);
    if (task.argument(1) != 0) {
      EINVAL.failIf(bytes == 0);
      UnsupportedCall.refuseIf(!namesCaller(task), "the capabilities of another process");
      Capabilities own = task.credentials.capabilities();
      ByteBuffer sets = Struct.ofSize(2 * SETS_BYTES);
      for (int shift : List.of(0, Integer.SIZE)) {
        for (long set : List.of(own.effective(), own.permitted(), own.inheritable())) {
          sets.putInt((int) (set >> shift));
        }
      }
      task.memory.put(task.argument(1), Arrays.copyOf(Struct.bytesOf(sets), bytes));
    }
  }

  private static void setCapabilities(Task task) {
    int bytes = bytesOfSets(task);
    EINVAL.failIf(bytes == 0 || task.argument(1) == 0);
    EPERM.failIf(!namesCaller(task));
    ByteBuffer sets =
        Struct.of(Arrays.copyOf(task.memory.get(task.argument(1), bytes), 2 * SETS_BYTES));
    long effective = setAt(sets, 0);
    long permitted = setAt(sets, Integer.BYTES);
    long inheritable = setAt(sets, 2 * Integer.BYTES);
    Capabilities old = task.credentials.capabilities();
    long addable =
        old.bounding() & (task.credentials.can(Capabilities.CAP_SETPCAP) ? -1 : old.permitted());
    EPERM.failIf(
        (inheritable & ~(old.inheritable() | addable)) != 0
            || (permitted & ~old.permitted()) != 0
            || (effective & ~permitted) != 0);
    task.credentials = task.credentials.with(old.with(effective, permitted, inheritable));
  }

  private static long setAt(ByteBuffer sets, int at) {
    long all = unsigned(sets.getInt(at)) | (long) sets.getInt(at + SETS_BYTES) << Integer.SIZE;
    return all & ((2L << Capabilities.CAP_LAST_CAP) - 1);
  }

  /** Handles the options of prctl(2) that concern them, and refuses any other. */
  static long control(Task task) {
    Credentials old = task.credentials;
    Capabilities sets = old.capabilities();
    switch (task.intArgument(0)) {
      case PR_GET_KEEPCAPS -> {
        return old.keepsCapabilities() ? 1 : 0;
      }
      case PR_GET_SECUREBITS -> {
        return old.keepsCapabilities() ? SECBIT_KEEP_CAPS : 0;
      }
      case PR_GET_NO_NEW_PRIVS -> {
        return old.refusesPrivileges() ? 1 : 0;
      }
      case PR_CAPBSET_READ -> {
        return (sets.bounding() & bitAt(task, 1)) == 0 ? 0 : 1;
      }
      case PR_CAP_AMBIENT -> {
        return controlAmbient(task, sets);
      }
      case PR_SET_KEEPCAPS ->
          task.credentials =
              CredentialsCopy.of(old).keepsCapabilities(task.argument(1) != 0).build();
      case PR_SET_NO_NEW_PRIVS ->
          task.credentials = CredentialsCopy.of(old).refusesPrivileges(true).build();
      case PR_CAPBSET_DROP -> {
        EPERM.failIf(!old.can(Capabilities.CAP_SETPCAP));
        task.credentials = old.with(sets.withBounding(sets.bounding() & ~bitAt(task, 1)));
      }
      default -> throw new UnsupportedCall("the option " + task.intArgument(0));
    }
    return 0;
  }

  private static long bitAt(Task task, int index) {
    EINVAL.failIf(task.argument(index) < 0 || task.argument(index) > Capabilities.CAP_LAST_CAP);
    return 1L << task.argument(index);
  }

  private static long controlAmbient(Task task, Capabilities sets) {
    long ambient =
        switch (task.intArgument(1)) {
          case PR_CAP_AMBIENT_IS_SET -> sets.ambient();
          case PR_CAP_AMBIENT_RAISE -> {
            EPERM.failIf((sets.permitted() & sets.inheritable() & bitAt(task, 2)) == 0);
            yield sets.ambient() | bitAt(task, 2);
          }
          case PR_CAP_AMBIENT_LOWER -> sets.ambient() & ~bitAt(task, 2);
          case PR_CAP_AMBIENT_CLEAR_ALL -> 0;
          default -> throw EINVAL.failure();
        };
    task.credentials = task.credentials.with(sets.withAmbient(ambient));
    return task.intArgument(1) == PR_CAP_AMBIENT_IS_SET && (ambient & bitAt(task, 2)) != 0 ? 1 : 0;
  }
}

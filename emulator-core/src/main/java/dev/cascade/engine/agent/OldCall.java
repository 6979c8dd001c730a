package dev.cascade.engine.agent;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/** A redirected call in a class from before Java 7, which can hold no method handle. */
record OldCall(
    Handle called,
    String descriptor,
    CallTable.Treatment treatment,
    String call,
    String caller,
    AtomicReference<@Nullable MethodHandle> linked) {
  /** Bounded by the code that is loaded. */
  private static final List<OldCall> ALL = new CopyOnWriteArrayList<>();

  static synchronized int register(
      Handle called, String descriptor, CallTable.Treatment treatment, String call, String caller) {
    ALL.add(new OldCall(called, descriptor, treatment, call, caller, new AtomicReference<>()));
    return ALL.size() - 1;
  }

  static OldCall numbered(int number) {
    return ALL.get(number);
  }

  MethodHandle target(MethodHandles.Lookup from) throws ReflectiveOperationException {
    MethodHandle target = linked.get();
    if (target == null) {
      ClassLoader loader = from.lookupClass().getClassLoader();
      Class<?> owner = from.findClass(called.getOwner().replace('/', '.'));
      MethodType own = MethodType.fromMethodDescriptorString(called.getDesc(), loader);
      MethodHandle original =
          switch (called.getTag()) {
            case Opcodes.H_INVOKESTATIC -> from.findStatic(owner, called.getName(), own);
            case Opcodes.H_NEWINVOKESPECIAL -> from.findConstructor(owner, own);
            default -> from.findVirtual(owner, called.getName(), own);
          };
      target =
          Hooks.link(
                  from,
                  called.getName(),
                  MethodType.fromMethodDescriptorString(descriptor, loader),
                  original,
                  treatment.redirect(),
                  treatment.rule(),
                  call,
                  caller)
              .getTarget();
      linked.set(target);
    }
    return target;
  }
}

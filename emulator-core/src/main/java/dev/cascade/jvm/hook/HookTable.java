package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_NATIVE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The hooks of some classes, matched with the methods of the running JDK. */
public final class HookTable {
  private final Map<String, Rule.Callee> callees = new LinkedHashMap<>();
  private final Map<String, Map<String, List<Rule>>> bodies = new LinkedHashMap<>();
  private final Map<String, List<Native>> nativesByName = new LinkedHashMap<>();
  private final List<String> unmatched = new ArrayList<>();

  /**
   * A method without a body, whose calls are rewritten.
   *
   * @param rules in the order in which they are tried; empty if it is refused
   * @param isInherited whether a program's class may have it
   */
  record Native(String owner, MethodNode method, List<Rule> rules, boolean isInherited) {
    String fullName() {
      return owner + "." + method.name + method.desc;
    }
  }

  /** Reads the annotations of these classes. */
  public HookTable(List<Class<?>> classes) {
    for (Class<?> type : classes) {
      Method[] methods = type.getDeclaredMethods();
      Arrays.sort(methods, Comparator.comparing(Method::toString));
      for (Method method : methods) {
        Hook hook = method.getAnnotation(Hook.class);
        if (hook != null) {
          add(method, hook);
        }
      }
      Confines confines = type.getAnnotation(Confines.class);
      if (confines != null) {
        add(confines);
      }
    }
    for (List<Native> named : nativesByName.values()) {
      List.copyOf(named).stream()
          .filter(
              one -> (one.method.access & (ACC_NATIVE | ACC_STATIC | ACC_PRIVATE)) == ACC_NATIVE)
          .forEach(one -> coverAbove(one.owner, one));
    }
  }

  /**
   * A call may name the abstract method that a native one implements, and would escape its hooks.
   */
  private void coverAbove(String owner, Native below) {
    ClassNode type = JdkClasses.outline(owner);
    if (type == null || type.superName == null) {
      return;
    }
    for (MethodNode method : type.methods) {
      if ((method.access & ACC_ABSTRACT) != 0
          && method.name.equals(below.method.name)
          && method.desc.equals(below.method.desc)) {
        List<Rule> rules = nativeOf(type, method).rules();
        rules.addAll(rules.isEmpty() ? below.rules : List.of());
      }
    }
    coverAbove(type.superName, below);
    type.interfaces.forEach(above -> coverAbove(above, below));
  }

  /** The hooks for which this JDK should have a target, and has none. */
  public List<String> unmatched() {
    return unmatched;
  }

  private void add(Method method, Hook hook) {
    Rule.Otherwise otherwise =
        switch (hook.at()) {
          case INSTEAD -> Rule.Otherwise.FORWARDED;
          case BEFORE -> Rule.Otherwise.LAST_ARGUMENT;
          case AFTER -> Rule.Otherwise.FIRST_ARGUMENT;
          case OUTSIDE, RECEIVER, ENTRY -> Rule.Otherwise.FALSE;
        };
    Rule.Callee guard =
        hook.when().isEmpty() ? null : callee(guardOf(method, hook), false, Rule.Otherwise.FALSE);
    Rule rule =
        new Rule(
            hook.at(),
            callee(
                method,
                hook.at() == Hook.At.ENTRY,
                hook.onEveryThread() ? Rule.Otherwise.FORWARDED : otherwise),
            guard);
    boolean hasModule = false;
    boolean isMatched = false;
    for (String target : hook.of()) {
      String[] parts = target.split("\\.", 2);
      hasModule |= JdkClasses.hasPackageOf(parts[0]);
      isMatched |= match(rule, parts[0], parts[1].contains("(") ? parts[1] : parts[1] + "(");
    }
    if (hasModule && !isMatched && !hook.isOptional()) {
      unmatched.add(hook.of()[0]);
    }
  }

  static Method guardOf(Method method, Hook hook) {
    return Stream.of(method.getDeclaringClass().getMethods())
        .filter(one -> one.getName().equals(hook.when()))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("The guard of %s is missing.".formatted(method)));
  }

  private Rule.Callee callee(Method method, boolean keepsName, Rule.Otherwise otherwise) {
    String name =
        keepsName
            ? method.getName()
            : method.getDeclaringClass().getSimpleName() + "$" + method.getName() + "$" + otherwise;
    return callees.computeIfAbsent(
        name + Type.getMethodDescriptor(method),
        any -> new Rule.Callee(name, Type.getMethodDescriptor(method), method, otherwise));
  }

  private boolean match(Rule rule, String owner, String prefix) {
    ClassNode type = JdkClasses.outline(owner);
    if (type == null) {
      return false;
    }
    boolean isMatched = false;
    for (MethodNode method : type.methods) {
      boolean hasBody = (method.access & (ACC_NATIVE | ACC_ABSTRACT)) == 0;
      String name = method.name + method.desc;
      if ((prefix.startsWith("*") ? name.contains(prefix.substring(1)) : name.startsWith(prefix))
          && (hasBody || rule.at() == Hook.At.INSTEAD)
          && rule.fits(
              Code.operands(owner, Code.isStatic(method.access), method.desc),
              Type.getReturnType(method.desc))) {
        List<Rule> rules =
            hasBody
                ? bodies
                    .computeIfAbsent(owner, any -> new LinkedHashMap<>())
                    .computeIfAbsent(method.name + method.desc, any -> new ArrayList<>())
                : nativeOf(type, method).rules();
        rules.add(rule.guard() == null ? rules.size() : 0, rule);
        isMatched = true;
      }
    }
    return isMatched;
  }

  /** The methods without a body that have a hook, or are refused. */
  List<Native> natives() {
    return nativesByName.values().stream().flatMap(List::stream).toList();
  }

  private void add(Confines confines) {
    for (String owner : confines.value()) {
      ClassNode type = JdkClasses.outline(owner);
      if (type != null) {
        type.methods.stream()
            .filter(
                method ->
                    (method.access & ACC_NATIVE) != 0
                        && !List.of(confines.harmless()).contains(method.name))
            .forEach(method -> nativeOf(type, method));
      }
    }
  }

  private Native nativeOf(ClassNode type, MethodNode method) {
    List<Native> named = nativesByName.computeIfAbsent(method.name, any -> new ArrayList<>());
    for (Native known : named) {
      if (known.owner.equals(type.name) && known.method.desc.equals(method.desc)) {
        return known;
      }
    }
    boolean isOpen =
        (type.access & (ACC_PUBLIC | ACC_FINAL)) == ACC_PUBLIC
            && type.methods.stream()
                .anyMatch(
                    one ->
                        one.name.equals("<init>")
                            && (one.access & (ACC_PUBLIC | ACC_PROTECTED)) != 0);
    Native added =
        new Native(
            type.name, method, new ArrayList<>(), isOpen && (method.access & ACC_PUBLIC) != 0);
    named.add(added);
    return added;
  }

  Collection<Rule.Callee> callees() {
    return callees.values();
  }

  /** The rules for the bodies of a class, by the name and descriptor of the method. */
  Map<String, List<Rule>> bodiesOf(String owner) {
    return bodies.getOrDefault(owner, Collections.emptyMap());
  }

  boolean has(Entry entry) {
    return callees.containsKey(entry.call().name + entry.call().desc);
  }

  boolean hasNative(String name) {
    return nativesByName.containsKey(name);
  }

  /** Returns the method that a call may reach; null if it has no hook. */
  @Nullable Native target(String owner, String name, String descriptor, boolean isStatic) {
    for (Native one : nativesByName.getOrDefault(name, List.of())) {
      if (one.method.desc.equals(descriptor)
          && Code.isStatic(one.method.access) == isStatic
          && (JdkClasses.hasPackageOf(owner)
              ? JdkClasses.declaring(owner, name, descriptor).equals(one.owner)
              : one.isInherited)) {
        return one;
      }
    }
    return null;
  }
}

package dev.cascade.architecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A method or constructor that must not be called or referenced, and its replacement.
 *
 * @param what readable name of the banned member
 * @param wayOut the recommended replacement
 * @param uses tests whether an access targets the banned member
 */
record Ban(String what, String wayOut, Predicate<JavaAccess<?>> uses) {

  /** Bans every method of this name, on a class and its subclasses. */
  static Ban method(Class<?> owner, String name, String wayOut) {
    return new Ban(
        owner.getSimpleName() + "." + name, wayOut, on(owner).and(a -> a.getName().equals(name)));
  }

  /** Bans the method or constructor without parameters of this name. */
  static Ban bare(Class<?> owner, String name, String wayOut) {
    return new Ban(
        owner.getSimpleName() + "." + name + "()",
        wayOut,
        on(owner).and(a -> a.getName().equals(name) && parameters(a).isEmpty()));
  }

  /** Bans everything static and every constructor of a class and its subclasses. */
  static Ban entirely(Class<?> owner, String wayOut) {
    return new Ban(owner.getSimpleName(), wayOut, on(owner));
  }

  static Predicate<JavaAccess<?>> on(Class<?> owner) {
    Map<JavaClass, Boolean> known = new IdentityHashMap<>(); // each answer walks a hierarchy
    return access ->
        known.computeIfAbsent(access.getTargetOwner(), type -> type.isAssignableTo(owner));
  }

  /** The types that a called method or constructor takes. */
  static List<String> parameters(JavaAccess<?> access) {
    return access instanceof JavaCodeUnitAccess<?> call
        ? call.getTarget().getRawParameterTypes().stream().map(JavaClass::getName).toList()
        : List.of();
  }

  /** Holds for classes that use none of these. */
  static ArchCondition<JavaClass> useNoneOf(List<Ban> bans) {
    return new ArchCondition<>("use nothing of the table of bans") {
      @Override
      public void check(JavaClass javaClass, ConditionEvents events) {
        for (JavaAccess<?> access : javaClass.getAccessesFromSelf()) {
          for (Ban ban : bans) {
            if (ban.uses.test(access)) {
              events.add(
                  SimpleConditionEvent.violated(
                      access,
                      "%s is banned: %s. %s"
                          .formatted(ban.what, ban.wayOut, access.getDescription())));
            }
          }
        }
      }
    };
  }

  /** Whether a class has this name, or is nested in the class that has it. */
  static boolean isWithin(JavaClass javaClass, String name) {
    String own = javaClass.getName();
    return own.startsWith(name)
        && (own.length() == name.length() || own.charAt(name.length()) == '$');
  }

  /** Classes that are none of these, nor nested in one. */
  static DescribedPredicate<JavaClass> otherThan(Iterable<String> names) {
    return DescribedPredicate.describe(
        "not among the named exceptions",
        javaClass -> {
          for (String name : names) {
            if (isWithin(javaClass, name)) {
              return false;
            }
          }
          return true;
        });
  }
}

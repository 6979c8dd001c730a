package dev.cascade.jvm.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.Installation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The hook of a native method sits at its calls, so each name that a call may use needs it. */
@EnabledOnOs(OS.LINUX)
@Tag("incident")
class NativeHooksTest {
  @Test
  void noCallEscapesThroughADirectSupertype() {
    Installation.require();
    HookTable table = JdkRewriter.installed().table;
    List<String> escaping = new ArrayList<>();
    for (HookTable.Native one : table.natives()) {
      ClassNode type = Objects.requireNonNull(JdkClasses.outline(one.owner()));
      MethodNode method = one.method();
      if ((method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_ABSTRACT))
          == 0) {
        Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
            .filter(
                parent ->
                    !JdkClasses.declaring(parent, method.name, method.desc).equals(Code.OBJECT))
            .filter(parent -> table.target(parent, method.name, method.desc, false) == null)
            .forEach(parent -> escaping.add(parent + "." + method.name));
      }
    }

    assertThat(table.natives()).isNotEmpty();
    assertThat(escaping).isEmpty();
  }
}

package dev.cascade.jvm.hook;

import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import org.objectweb.asm.tree.MethodInsnNode;

/** The hooks that the rewriters call by themselves. */
enum Entry {
  IS_EMULATED("isEmulated", "()Z"),
  BEGIN_OUTSIDE("beginOutside", "(Z)V"),
  END_OUTSIDE("endOutside", "()V"),
  REFUSE_NATIVE("refuseNative", "(Ljava/lang/String;)V"),
  REFUSE_WRITE("refuseWrite", "(Ljava/lang/String;)V"),
  INHERITS("inherits", "(Ljava/lang/Object;Ljava/lang/String;)Z"),
  ENTER("enter", "(Ljava/lang/Object;)V"),
  ENTER_JDK_BLOCK("enterJdkBlock", "(Ljava/lang/Object;)V"),
  ENTER_JDK_METHOD("enterJdkMethod", "(Ljava/lang/Object;)V"),
  EXIT("exitMonitor", "()V"),
  CAUGHT("caught", "(Ljava/lang/Object;ZZ)V"),
  REACH("reachPlace", "(Ljava/lang/String;)V"),
  REACH_COLLECTION("reachCollection", "(Ljava/lang/Object;Ljava/lang/String;)V"),
  REACH_IO("reachInputOrOutput", "(Ljava/lang/String;)V"),
  LOOP("loop", "()V"),
  SPIN("spin", "()V"),
  LIBRARY_FUTURE_FAILED("libraryFutureFailed", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  LIBRARY_FUTURE_READ("libraryFutureRead", "(Ljava/lang/Object;)V"),
  VERTX_FUTURE_FAILED("vertxFutureFailed", "(Ljava/lang/Object;)V"),
  VERTX_FUTURE_READ("vertxFutureRead", "(Ljava/lang/Object;)V"),
  VERTX_CALLBACK("vertxCallback", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  SCALA_FUTURE_COMPLETED("scalaFutureCompleted", "(Ljava/lang/Object;)V"),
  SCALA_FAILURE_READ("scalaFailureRead", "(Ljava/lang/Object;)V"),
  SCALA_ERROR_PROJECTED("scalaErrorProjected", "(Ljava/lang/Object;)V"),
  SCALA_CASES_RETURNED("scalaCasesReturned", "(Ljava/lang/Object;)V"),
  SCALA_CALLBACK("scalaCallback", "(Ljava/lang/Object;Ljava/lang/Object;)V"),
  SCALA_RECOVERY_DECLINED("scalaRecoveryDeclined", "(Ljava/lang/Object;)V"),
  ERROR_WITHOUT_HANDLER("errorWithoutHandler", "(Ljava/lang/Object;)V"),
  PUBLISH("publishObject", "(Ljava/lang/Object;)V"),
  PAY("payForCall", "(Ljava/lang/String;)V"),
  READS_CLOCK("readsClock", "()V"),
  READS_INSTANT("readsInstant", "()V"),
  ENDS_BATCH("endsBatch", "(Ljava/lang/String;I)V"),
  CREATED("createdWithoutConstructor", "(Ljava/lang/Object;)V"),
  ACCESS_MEMORY("accessMemory", "(Ljava/lang/Object;JJ)V"),
  STAMP("stamp", "(Ljava/lang/Object;)V"),
  STAMP_IDENTITY("stampIdentity", "(Ljava/lang/Object;)V"),
  KEY_TO_HASH("keyToHash", "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;"),
  BEGIN_INITIALIZER("beginInitializer", "(Ljava/lang/Class;)V"),
  END_INITIALIZER("endInitializer", "()V"),
  AWAIT_INITIALIZER("awaitInitializer", "(Ljava/lang/Class;)V"),
  INITIALIZE("initialize", "(I)V"),
  IS_SHARED("isShared", "(Ljava/lang/Class;)Z"),
  GET_REFERENCE("getReference", "(I)Ljava/lang/Object;"),
  PUT_REFERENCE("putReference", "(Ljava/lang/Object;I)V"),
  GET_BITS("getBits", "(I)J"),
  PUT_BITS("putBits", "(JI)V");

  private final String method;
  private final String descriptor;

  Entry(String method, String descriptor) {
    this.method = method;
    this.descriptor = descriptor;
  }

  MethodInsnNode call() {
    return new MethodInsnNode(INVOKESTATIC, Bridge.NAME, method, descriptor, false);
  }
}

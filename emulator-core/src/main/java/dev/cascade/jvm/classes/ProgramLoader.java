package dev.cascade.jvm.classes;

import dev.cascade.engine.agent.Origins;
import dev.cascade.jvm.hook.JdkClasses;
import dev.cascade.jvm.hook.StallPoints;
import dev.cascade.jvm.process.IdentityHashes;
import dev.cascade.jvm.process.Outside;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URL;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.SecureClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A program's system class loader. It sees the JDK, and of Cascade only the API of drivers and
 * stories, or what its adapter needs.
 */
final class ProgramLoader extends SecureClassLoader implements Origins.Isolated {
  static {
    registerAsParallelCapable();
  }

  final ClassPath path;

  /** Null if it serves one process. */
  final @Nullable SharedClasses shared;

  /** The names of the methods that have a cost. */
  final List<String> costed;

  /** Null if no stall may hold its threads. */
  final @Nullable StallPoints points;

  final @Nullable Adapter adapter;
  private final Class<?> api;

  ProgramLoader(
      ClassPath path,
      @Nullable SharedClasses shared,
      Class<?> api,
      List<String> costed,
      boolean mayStall,
      @Nullable Adapter adapter) {
    super(getPlatformClassLoader());
    this.path = path;
    this.shared = shared;
    this.api = api;
    this.costed = costed;
    this.points = mayStall ? path.stallPoints : null;
    this.adapter = adapter;
    clearAssertionStatus();
    IdentityHashes.stampWith(this, 1);
    IdentityHashes.stampWith(getUnnamedModule(), 2);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    Outside.beginOutside(true);
    try {
      String file = name.replace('.', '/');
      if (isApi(file)) {
        return api.getClassLoader().loadClass(name);
      } else if (JdkClasses.hasPackageOf(file)) {
        return getParent().loadClass(name);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : GeneratedClasses.visible(loaded);
      }
    } finally {
      Outside.endOutside();
    }
  }

  /** Takes a name with slashes. */
  boolean isApi(String name) {
    return name.startsWith("dev/cascade/")
        && (name.startsWith("dev/cascade/history/")
            || name.equals("dev/cascade/jvm/driver/StoryCalls")
            || name.equals(api.getName().replace('.', '/'))
            || (adapter != null && adapter.exposes(name)));
  }

  /** Takes a name with slashes, and returns null if there is no such class. */
  ClassPath.@Nullable ClassFile find(String name) {
    return (adapter != null && adapter.isInside(name) ? adapter.code : path).find(name);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    ClassPath.ClassFile file = name.contains("/") ? null : find(name.replace('.', '/'));
    if (file == null) {
      throw new ClassNotFoundException(name);
    }
    Manifest manifest = file.source.manifest();
    if (manifest != null && name.contains(".")) {
      describePackage(name.substring(0, name.lastIndexOf('.')), manifest.getMainAttributes());
    }
    if (file.source.jar() == null) { // the user's own classes, as in a test
      setClassAssertionStatus(name, true);
    }
    byte[] bytes = bytesOf(name.replace('.', '/'), file);
    return defineClass(
        name, bytes, 0, bytes.length, new CodeSource(file.source.url(), (CodeSigner[]) null));
  }

  /** The class file that it defines, before any agent changes it. Takes a name with slashes. */
  byte[] bytesOf(String name, ClassPath.ClassFile file) {
    return adapter == null || adapter.isInside(name) ? file.bytes : file.withHooksOf(adapter);
  }

  private synchronized void describePackage(String name, Attributes manifest) {
    if (getDefinedPackage(name) == null) {
      definePackage(
          name,
          manifest.getValue("Specification-Title"),
          manifest.getValue("Specification-Version"),
          manifest.getValue("Specification-Vendor"),
          manifest.getValue("Implementation-Title"),
          manifest.getValue("Implementation-Version"),
          manifest.getValue("Implementation-Vendor"),
          null);
    }
  }

  @Override
  public Enumeration<URL> getResources(String name) {
    return Collections.enumeration(Outside.get(() -> path.resources(name)));
  }

  @Override
  public @Nullable URL getResource(String name) {
    Enumeration<URL> all = getResources(name);
    return all.hasMoreElements() ? all.nextElement() : null;
  }

  @Override
  public @Nullable InputStream getResourceAsStream(String name) {
    URL url = getResource(name);
    return url == null ? null : new ByteArrayInputStream(Outside.get(() -> path.read(name, url)));
  }
}

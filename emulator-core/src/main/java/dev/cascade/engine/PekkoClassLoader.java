package dev.cascade.engine;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.JarFile;

/**
 * The class loader of the shards' actor systems. Each new system reads the manifest of every jar to
 * check that Pekko's modules have one version ({@code ManifestInfo}, Pekko 1.7.0), which takes half
 * of its start. The jars do not change, so only the first system gets to see the manifests.
 */
final class PekkoClassLoader extends ClassLoader {
  private volatile boolean hidesManifests;

  PekkoClassLoader() {
    super(PekkoClassLoader.class.getClassLoader());
  }

  /** Call when a system has started, and so has found the versions equal. */
  void hideManifests() {
    hidesManifests = true;
  }

  @Override
  public Enumeration<URL> getResources(String name) throws IOException {
    return hidesManifests && name.equals(JarFile.MANIFEST_NAME)
        ? Collections.emptyEnumeration()
        : super.getResources(name);
  }
}

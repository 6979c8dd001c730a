package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;

/** The application of docs/models/pekko.md: a jar without Cascade, and a folder with its driver. */
final class PekkoShop {
  private static final String SHOP =
      """
      package com.example;
      import com.typesafe.config.ConfigFactory;
      import org.apache.pekko.actor.typed.*;
      import org.apache.pekko.actor.typed.javadsl.Behaviors;
      public class Shop extends Thread { // inherits static methods of the JDK
        public static Behavior<String> guardian() {  return Behaviors.ignore(); }
        public static String title() { return "shop"; }
        public static void main(String[] arguments) {
          if (arguments.length > 0) {
            throw new IllegalStateException(ConfigFactory.load().getString(arguments[0]));
          }
          ActorSystem.create(guardian(), "shop");
        }
      }""";
  private static final String CUSTOMERS =
      """
      package com.example;
      public class Customers {
        public static void start(dev.cascade.models.pekko.PekkoNode node) { node.system().tell("hello"); }
        public static void read(dev.cascade.models.pekko.PekkoNode node) {
          throw new IllegalStateException("real file: " + new java.io.File("pom.xml").isFile());
        }

        public static void complain(dev.cascade.models.pekko.PekkoNode node) {
          throw new IllegalStateException(node.system().settings().config().getString("shop.sign"));
        }
      }""";
  private static final String CONFIGURATION =
      """
      pekko.actor.provider = cluster
      pekko.actor.typed.library-extensions = [] # the receptionist would need pekko-cluster-typed
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      shop { owner = ann, state = open, sign = ${shop.owner}-${shop.state} }
      """;

  private PekkoShop() {}

  /** Returns the value of --models. */
  static String build(Path folder) throws IOException {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "-d",
                    classes.toString(),
                    Files.writeString(folder.resolve("Shop.java"), SHOP).toString(),
                    Files.writeString(folder.resolve("Customers.java"), CUSTOMERS).toString()))
        .isZero();
    Path jar = folder.resolve("shop.jar");
    try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
      Files.move(
          classes.resolve("com/example/Shop.class"),
          Files.createDirectories(zip.getPath("com/example")).resolve("Shop.class"));
      Files.writeString(zip.getPath("application.conf"), CONFIGURATION);
      Files.writeString(zip.getPath("night.conf"), "include \"application\"\nshop.state = closed");
      Files.writeString(zip.getPath("cloud.conf"), "shop.owner = ${OWNER_OF_THE_SHOP}");
    }
    return jar + "," + classes;
  }

  static String scenario() throws IOException {
    String page = Files.readString(Path.of("../docs/models/pekko.md"));
    int start = page.indexOf("apiVersion");
    return page.substring(start, page.indexOf("```", start));
  }
}
